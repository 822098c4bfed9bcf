/** Finds the facts by which `verdict/attention.ts` ranks an item of the briefing. */

import type { BriefingItem, Standing } from '#core/wire/briefing.ts';
import type { LiveIncident } from '#core/wire/incident.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { tally } from '../account/instance-groups.ts';
import type { Detected } from '../problems/finding.ts';
import { DATABASE_KEY, UNREACHABLE_KEY, isMemberOutage } from '../problems/record.ts';
import { silenceFinder } from '../problems/silence.ts';
import { type Situation, cannotSeeInstances } from '../problems/situation.ts';
import { isTotalOutage } from '../verdict/look.ts';
import { isFaultItem } from './statement.ts';

export type Explained = { item: BriefingItem; problems: readonly Detected[] };

/** `causedBy` is the key of a problem's cause, if that is still open. */
type ItemProblem = Detected & { causedBy: string | undefined; isSilenced: boolean };

const isUnreachable = (problem: Detected): boolean => isTotalOutage(problem, problem.level);

const isOutage = (problem: Detected): boolean =>
  problem.key === DATABASE_KEY || problem.key === UNREACHABLE_KEY || isMemberOutage(problem);

/** This is known as soon as a member fails, long before a list of instances shows their new state. */
const lastRunningOn = (members: readonly Member[]): number =>
  members.reduce(
    (sum, { vitals: { instances } }) =>
      sum + Math.max(instances?.running ?? 0, instances?.lastKnown?.running ?? 0),
    0,
  );

function handlingOf(
  problems: readonly ItemProblem[],
  incident: LiveIncident | undefined,
): Standing['handling'] {
  const { acknowledgment = null, acknowledgedProblems = [] } = incident ?? {};
  // The consequences of a handled problem are no news.
  const roots = [
    problems.filter(isOutage),
    problems.filter(({ causedBy }) => causedBy === undefined),
    problems,
  ].find(({ length }) => length > 0);
  // An acknowledgment stays for a moment after a new problem has begun, until the incident includes that one.
  const isAcknowledged = ({ key, since }: ItemProblem): boolean =>
    acknowledgedProblems.includes(key) ||
    (acknowledgment !== null && (since?.atMs ?? 0) <= acknowledgment.atMs);
  const unsilenced = (roots ?? []).filter(({ isSilenced }) => !isSilenced);
  if (!unsilenced.every(isAcknowledged)) return null;
  return unsilenced.length === 0 ? 'silenced' : 'acknowledged';
}

/** A cluster that stops responding is Degraded for a moment before it is Unknown, so the probes decide as well. */
function isUnconfirmed(
  item: BriefingItem,
  problems: readonly ItemProblem[],
  { snapshot }: Situation,
): boolean {
  const probes = new Set(snapshot.members.map(({ probe }) => probe.state));
  const isUnresponsive = probes.has('silent') && !probes.has('answering') && problems.some(isOutage);
  if (item.level !== 'unknown' && !isUnresponsive) return false;
  const confirmed = snapshot.incident?.openProblems ?? [];
  // A cluster without quorum is out of service already, and does not get better by falling silent.
  if (confirmed.includes(DATABASE_KEY)) return false;
  const isInIncident = ({ key }: ItemProblem): boolean => confirmed.includes(key);
  // An earlier outage of one member confirms nothing about the others.
  const outages = problems.filter(problems.some(isUnreachable) ? isUnreachable : isOutage);
  return !(outages.length > 0 ? outages.every(isInIncident) : problems.some(isInIncident));
}

/** `cause` is the key of another item that explains this one. */
function standingOf(
  item: BriefingItem,
  problems: readonly ItemProblem[],
  cause: string | undefined,
  situation: Situation,
): Standing {
  const { members, incident, lastRunning = 0 } = situation.snapshot;
  const hasNoDatabase = problems.some(({ key, level }) => key === DATABASE_KEY && level === 'critical');
  const outage = problems.some(isUnreachable) ? 'unreachable' : hasNoDatabase ? 'quorum' : undefined;
  const failed = new Set(problems.filter(isMemberOutage).map(({ subject }) => subject.member));
  const lost = outage === undefined ? members.filter(({ server_name }) => failed.has(server_name)) : members;
  // The groups keep the instances that are back, so the count does not shrink during a recovery.
  const instances = Math.max(
    lastRunningOn(lost),
    outage === undefined ? 0 : lastRunning,
    tally(item.instances).total,
    problems.filter(({ subject }) => subject.kind === 'instance').length,
  );
  // A member with a full pool still serves.
  const isOutOfService = ({ server_name: name, status }: Member): boolean =>
    failed.has(name) || (item.members.includes(name) && status !== 'Online');
  const isCounted =
    instances > 0 ||
    (!cannotSeeInstances(situation) && members.some(({ vitals }) => vitals.instances !== null));
  return {
    instances: isCounted ? instances : null,
    members: outage === undefined ? members.filter(isOutOfService).length : members.length,
    handling: handlingOf(problems, incident),
    ...(outage && { outage }),
    ...(isUnconfirmed(item, problems, situation) && { unconfirmed: true }),
    ...(cause !== undefined && { cause }),
  };
}

/** Adds its standing to each fault. `records` are the recorded problems by key. */
export function withStandings(
  explained: readonly Explained[],
  records: ReadonlyMap<string, ProblemRecord>,
  situation: Situation,
): BriefingItem[] {
  const itemKeys = new Map(
    explained.flatMap(({ item, problems }) => problems.map(({ key }) => [key, item.key])),
  );
  const silenceOf = silenceFinder(
    explained.flatMap(({ problems }) => problems),
    situation.snapshot.silences ?? [],
  );
  return explained.map(({ item, problems }) => {
    if (!isFaultItem(item)) return item;
    const own = problems.map((problem) => {
      const causedBy = records.get(problem.key)?.causedBy;
      const isSilenced = silenceOf({ ...problem, causedBy }) !== undefined;
      return { ...problem, isSilenced, causedBy: itemKeys.has(causedBy ?? '') ? causedBy : undefined };
    });
    const cause = own
      .map(({ causedBy = '' }) => itemKeys.get(causedBy))
      .find((key) => key !== undefined && key !== item.key);
    return { ...item, standing: standingOf(item, own, cause, situation) };
  });
}
