import type { BriefingItem } from '../../wire/briefing.ts';
import { areInstancesLive } from '../freshness.ts';
import { isStandalone } from '../members/standalone.ts';
import { instanceCount } from '../problems/phrases.ts';
import { type Situation, membersWhere } from '../problems/situation.ts';
import { describeCephCoverage } from '../resources/ceph.ts';
import { paragraph } from '../text/clause.ts';
import { describeCoverage, onlineClause, pendingClauses } from '../verdict/assess.ts';
import { statementOf } from './statement.ts';

function describeRunning({ snapshot, nowMs }: Situation): string {
  if (!areInstancesLive(snapshot.rings.instances, nowMs)) return '';
  const running = snapshot.members.reduce((sum, { vitals }) => sum + (vitals.instances?.running ?? 0), 0);
  return running === 0 ? '' : `${instanceCount(running)} ${running === 1 ? 'is' : 'are'} running.`;
}

function describeHeadroom({ snapshot, quorum: { state, headroom, sentence } }: Situation): string {
  if (isStandalone(snapshot)) return '';
  if (state !== 'holds' || headroom === 0) return sentence;
  return `The cluster database survives the loss of ${headroom} ${headroom === 1 ? 'member' : 'members'}.`;
}

/** The headline of a cluster in which every member is online or evacuated. */
export function healthyItem(situation: Situation): BriefingItem {
  const { members } = situation.snapshot;
  const evacuated = membersWhere(situation, ({ shape }) => shape === 'evacuated');
  return statementOf(
    'ok',
    isStandalone(situation.snapshot)
      ? 'The server is online'
      : onlineClause(members.length, members.length - evacuated.length),
    paragraph(
      ...pendingClauses(situation).map((clause) => `${clause}.`),
      describeRunning(situation),
      describeHeadroom(situation),
      describeCoverage(situation) ?? '',
      describeCephCoverage(situation.snapshot) ?? '',
    ),
  );
}
