import type { BriefingItem } from '../../wire/briefing.ts';
import { NO_SPARE_VOTER, spareVotersOf } from '../account/spare-voters.ts';
import { hasRestarted } from '../disruptions/phase.ts';
import { areInstancesLive } from '../freshness.ts';
import { isStandalone } from '../members/standalone.ts';
import { instanceCount, namesWithBe } from '../problems/phrases.ts';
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

function describeHeadroom(situation: Situation): string {
  const { state, headroom, sentence } = situation.quorum;
  if (isStandalone(situation.snapshot)) return '';
  if (spareVotersOf(situation) === 0) return NO_SPARE_VOTER;
  if (state !== 'holds' || headroom === 0) return sentence;
  return `The cluster database survives the loss of ${headroom} ${headroom === 1 ? 'member' : 'members'}.`;
}

function titleOf(situation: Situation): string {
  const { length } = situation.snapshot.members;
  if (isStandalone(situation.snapshot)) return 'The server is online';
  const evacuated = membersWhere(situation, ({ shape }) => shape === 'evacuated');
  if (evacuated.length === 0) return onlineClause(length, length);
  const areBack = evacuated.every((each) => each.disruption?.outage?.planned === true && hasRestarted(each));
  return `${namesWithBe(evacuated)} ${areBack ? 'back and can be restored' : 'evacuated'}`;
}

/** The headline of a cluster in which every member is online or evacuated. */
export function healthyItem(situation: Situation): BriefingItem {
  return statementOf(
    'ok',
    titleOf(situation),
    paragraph(
      ...pendingClauses(situation).map((clause) => `${clause}.`),
      describeRunning(situation),
      describeHeadroom(situation),
      describeCoverage(situation) ?? '',
      describeCephCoverage(situation.snapshot) ?? '',
    ),
  );
}
