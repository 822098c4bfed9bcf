import type { BriefingItem } from '#core/wire/briefing.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { NO_SPARE_VOTER, spareVotersOf } from '../account/spare-voters.ts';
import { hasRestarted } from '../disruptions/phase.ts';
import { areInstancesLive } from '../freshness.ts';
import { countOf } from '../instances/instance-lists.ts';
import { totalInstances } from '../instances/instance.ts';
import { isStandalone } from '../members/standalone.ts';
import { instanceCount, leftStoppedClause, namesWithBe } from '../problems/phrases.ts';
import { isOpenProblem } from '../problems/record.ts';
import { type Situation, membersWhere } from '../problems/situation.ts';
import { describeCephCoverage } from '../resources/ceph.ts';
import { paragraph } from '../text/clause.ts';
import { describeCoverage, onlineClause, pendingClauses } from '../verdict/assess.ts';
import { statementOf } from './statement.ts';

function describeRunning({ snapshot, nowMs }: Situation): string {
  if (!areInstancesLive(snapshot.rings.instances, nowMs)) return '';
  const running = snapshot.members.reduce((sum, { vitals }) => sum + (vitals.instances?.running ?? 0), 0);
  const [only] = snapshot.members;
  // A cluster's overview has the total on a card.
  const total = isStandalone(snapshot) && only?.vitals.instances ? totalInstances(only.vitals.instances) : 0;
  if (total > running)
    return `${running} of ${instanceCount(total)} ${running === 1 || total === 1 ? 'is' : 'are'} running.`;
  return running === 0 ? '' : `${instanceCount(running)} ${running === 1 ? 'is' : 'are'} running.`;
}

function describeHeadroom(situation: Situation): string {
  const { state, headroom, sentence } = situation.quorum;
  if (isStandalone(situation.snapshot)) return '';
  if (spareVotersOf(situation) === 0) return NO_SPARE_VOTER;
  if (state !== 'holds' || headroom === 0) return sentence;
  return `The cluster database survives the loss of ${headroom} ${headroom === 1 ? 'member' : 'members'}.`;
}

/** Continues a title about evacuated members with the watched instances that wait for their restore. */
export function leftStoppedSuffix(
  members: readonly Member[],
  { snapshot: { problems = [] } }: Situation,
): string {
  const own = problems.filter(
    (each) => isOpenProblem(each) && members.some(({ server_name }) => server_name === each.subject.member),
  );
  // A member's evacuation and its downtime can be open together, with the same list.
  const lists = [
    ...new Map(
      own.filter((each) => countOf(each, 'leftStopped') > 0).map((each) => [each.subject.member, each]),
    ).values(),
  ];
  const clause = leftStoppedClause(lists, 2);
  return clause && `, ${clause}`;
}

function titleOf(situation: Situation): string {
  const { length } = situation.snapshot.members;
  if (isStandalone(situation.snapshot)) return `${situation.snapshot.cluster.name} is online`;
  const evacuated = membersWhere(situation, ({ shape }) => shape === 'evacuated');
  if (evacuated.length === 0) return onlineClause(length, length);
  const areBack = evacuated.every((each) => each.disruption?.outage?.planned === true && hasRestarted(each));
  return `${namesWithBe(evacuated)} ${areBack ? 'back and can be restored' : 'evacuated'}${leftStoppedSuffix(evacuated, situation)}`;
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
