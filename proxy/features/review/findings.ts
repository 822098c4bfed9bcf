/** Reads the facts for a report's opening paragraph: trigger, impact, recovery and access. */

import { isLimitedToProjects } from '#core/domain/access/grant.ts';
import { accountOfEpisode, listsInstances } from '#core/domain/account/recorded.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { isReported, problemsWithin } from '#core/domain/problems/interval.ts';
import { endOf, isMemberOutage } from '#core/domain/problems/record.ts';
import { withoutRepeats } from '#core/domain/problems/repeats.ts';
import type { Situation } from '#core/domain/problems/situation.ts';
import {
  type CountedOutage,
  type DownInstance,
  downInstancesIn,
  totalOf,
} from '#core/domain/summary/downtime.ts';
import { type Episode, episodeOfIncident, episodesOf } from '#core/domain/summary/episodes.ts';
import { distinctInstances } from '#core/domain/summary/incident-impact.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { instanceName } from '#core/history/facts.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { readMemberImpact, readProblemImpact } from '#core/history/read/impact.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { Interruption } from '#core/history/read/transitions.ts';
import type { Range } from '#core/http/request/range.ts';
import type { Account } from '#core/wire/account.ts';
import type { Incident, IncidentSummary } from '#core/wire/incident.ts';
import type { InstanceSpan } from '#core/wire/instance-history.ts';
import type { AffectedInstance, ReviewResponse } from '#core/wire/review.ts';
import type { StatusHistory } from '#core/wire/series.ts';
import { readPreceding } from './preceding.ts';

/** A report describes this many incidents beside the worst, and as many unwatched instances. It counts the rest. */
export const MAX_DESCRIBED = 3;

export type Findings = {
  /** Worst first. */
  episodes: Episode[];
  /** The accounts of the first episodes, which a report describes. */
  accounts: Account[];
  /** Every affected instance once, including those of the other episodes. */
  instances: AffectedInstance[];
  /** By qualified name. They are those of the timeline. */
  outages: ReadonlyMap<string, CountedOutage[]>;
  /** What may have caused the first episode, as a clause. */
  preceding: string | null;
  instanceAccess: ReviewResponse['instanceAccess'];
  hasEvents: boolean;
};

type Past = Pick<
  HistoryReader,
  'view' | 'instances' | 'allInstances' | 'transitions' | 'changes' | 'occurrences' | 'spans'
>;

const ALL_TIME: Range = { fromMs: -Infinity, toMs: Infinity };

/** A reboot is detected within this time after the member's return. */
const RESTART_DETECTION_MS = MINUTE_MS;

/**
 * Call within `catchStoreErrors`. `statusHistory` must cover `range`, and `incidents` are those in it. `situation` is the
 * current state, for an open incident.
 */
export async function investigate(
  past: Past,
  statusHistory: StatusHistory,
  range: Range,
  nowMs: number,
  incident: Incident | null,
  incidents: readonly IncidentSummary[] = [],
  situation: Situation | null = null,
): Promise<Findings> {
  const records = problemsWithin(statusHistory, range.fromMs, range.toMs);
  const episodes =
    incident === null
      ? episodesOf(withoutRepeats(records), incidents, range.fromMs, nowMs)
      : episodeOfIncident(incident, records, nowMs);
  const [worst, ...others] = episodes;
  const impacts = await readMemberImpact(past, worst?.problems ?? [], records, nowMs);
  const otherImpacts = await readMemberImpact(
    past,
    others.flatMap(({ problems }) => problems),
    records,
    nowMs,
  );
  const own = await readProblemImpact(past, worst?.problems ?? [], nowMs);
  const ofWorst = [...impacts.flatMap((each) => each.instances), ...own];
  const affected = [
    ...ofWorst,
    ...otherImpacts.flatMap((each) => each.instances),
    ...(await readProblemImpact(past, incident === null ? records.filter(isReported) : [], nowMs)),
  ];
  const first = worst?.problems[0];
  const lists = records.filter(listsInstances);
  const accounts = episodes
    .slice(0, MAX_DESCRIBED + 1)
    .map((each) => accountOfEpisode(each, lists, each === worst ? ofWorst : [], situation));
  // A member without instances has no workload whose record would show its reboot.
  if (worst && accounts[0]) {
    const hosts = impacts.flatMap(({ member, hostRebooted }) => (hostRebooted === true ? member : []));
    const rebooted = [...accounts[0].rebooted, ...hosts, ...(await readReboots(past, worst, nowMs))];
    accounts[0] = { ...accounts[0], rebooted: [...new Set(rebooted)] };
  }
  const spans = await unwrap(past.spans({ ...range, toMs: Math.min(range.toMs, nowMs), instances: null }));
  return {
    episodes,
    accounts,
    // An instance can have gone down before the incident's first problem, as in a shutdown of its host.
    ...withOutages(
      distinctInstances(affected),
      downInstancesIn(spans, incident ? ALL_TIME : range),
      incident === null,
    ),
    preceding:
      first?.since.witnessed === true && first.params.operation === undefined
        ? await readPreceding(past, first)
        : null,
    ...(await readAccess(
      past,
      Math.min((worst?.since.atMs ?? range.toMs) - 1, nowMs),
      Math.min(range.toMs, nowMs),
    )),
  };
}

const OUTCOMES = {
  restarted: 'restarted',
  moved: 'healed',
  removed: 'removed',
  started: 'failed',
  stopped: 'failed',
  dismissed: 'failed',
} as const;

const effectOf = (last: InstanceSpan | undefined): Pick<AffectedInstance, 'effect' | 'outcome'> =>
  last?.cause?.kind === 'host' && last.ending
    ? { effect: 'unknown', outcome: OUTCOMES[last.ending.kind] }
    : { effect: 'problem' };

/** With `addsOthers`, the result also has the instances that were down without a recorded problem. */
function withOutages(
  affected: readonly AffectedInstance[],
  down: readonly DownInstance[],
  addsOthers: boolean,
): Pick<Findings, 'instances' | 'outages'> {
  const namesOf = (each: DownInstance): string[] => [...each.formerNames, each].map(qualifiedName);
  const byName = new Map(down.flatMap((each) => namesOf(each).map((name) => [name, each])));
  const listed = new Set(affected.map(qualifiedName));
  const others = down
    .filter((each) => addsOthers && !namesOf(each).some((name) => listed.has(name)))
    .map(({ project, name, last }): AffectedInstance => ({
      project,
      name,
      member: last?.member ?? null,
      ...effectOf(last),
    }));
  const instances = [...affected, ...others].map((each): AffectedInstance => {
    const own = byName.get(qualifiedName(each));
    if (own === undefined) return each;
    const { project, name, member } = each;
    // It survived its member's outage, but was down at another time.
    const isContradicted = each.outcome === 'keptRunning' || each.effect === 'degraded';
    return {
      ...(isContradicted ? { project, name, member, ...effectOf(own.last) } : each),
      downtime: totalOf(own.outages),
    };
  });
  return { instances, outages: new Map([...byName].map(([name, { outages }]) => [name, outages])) };
}

/** Returns the recorded interruptions of the instances in the range. They give each instance its own bars. */
export async function readInterruptions(
  past: Past,
  instances: readonly AffectedInstance[],
  range: Range,
  nowMs: number,
  signal: AbortSignal | undefined,
): Promise<Interruption[]> {
  const recordedByMs = Math.min(nowMs, range.toMs + RESTART_DETECTION_MS);
  // Every stop of a short-lived instance has a record too, and they can outnumber the others by far.
  const names = instances.map(instanceName);
  return (await unwrap(past.transitions(range.fromMs, recordedByMs, ['instance-state'], signal, names)))
    .interruptions;
}

async function readReboots(past: Past, episode: Episode, nowMs: number): Promise<string[]> {
  const members = new Set(episode.problems.filter(isMemberOutage).map(({ subject }) => subject.member));
  if (members.size === 0) return [];
  const toMs = Math.min(endOf(episode), nowMs) + RESTART_DETECTION_MS;
  const { items } = await unwrap(
    past.changes({ fromMs: episode.since.atMs, toMs, kinds: ['reboot'], limit: 1000 }),
  );
  return items.flatMap(({ member }) => (members.has(member) && member) || []);
}

/** Uses the time before the failure, or `endMs` if recording had not started by then. */
async function readAccess(
  past: Past,
  atMs: number,
  endMs: number,
): Promise<Pick<Findings, 'instanceAccess' | 'hasEvents'>> {
  const before = await unwrap(past.view(atMs));
  const isKnown = before.view.snapshot.rings.instances.status !== 'pending';
  const { rings: slowPolls, trust } = (isKnown ? before : await unwrap(past.view(endMs))).view.snapshot;
  const isDenied = ({ status }: { status: string }): boolean =>
    status === 'refused' || status === 'unsupported';
  const isUnread = slowPolls.instances.status === 'failed' && slowPolls.instances.observedAtMs === null;
  const visible = isLimitedToProjects(trust.grant) ? 'some-projects' : 'all';
  return {
    instanceAccess: isDenied(slowPolls.instances) || isUnread ? 'none' : visible,
    hasEvents: !isDenied(slowPolls.events),
  };
}
