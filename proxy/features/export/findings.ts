/** Reads the facts for a report's opening paragraph: trigger, impact, recovery and access. */
import { isLimitedToProjects } from '../../domain/access/grant.ts';
import { MINUTE_MS } from '../../domain/time.ts';
import type { HistoryReader } from '../../history/history.ts';
import { unwrap } from '../../history/read/store-reads.ts';
import type { Range } from '../../http/request/range.ts';
import type { RecordedChange } from '../../wire/change.ts';
import type { Incident, IncidentSummary } from '../../wire/incident.ts';
import type { AffectedInstance, ReviewResponse } from '../../wire/review.ts';
import { distinctInstances, readMemberImpact, readProblemImpact } from '../../history/read/impact.ts';
import type { MemberImpact } from '../../history/read/transitions.ts';
import { type Preceding, readPreceding } from './preceding.ts';
import { endOf, isMemberOutage, isReported, problemsWithin } from '../../domain/problems/interval.ts';
import type { StatusHistory } from '../../wire/series.ts';
import { type Episode, episodeOfIncident, episodesOf } from '../../domain/summary/episodes.ts';

export type Findings = {
  /** Worst first. */
  episodes: Episode[];
  /** The impact of the first episode. */
  impacts: MemberImpact[];
  dependents: AffectedInstance[];
  /** Every affected instance once, including those of the other episodes. */
  instances: AffectedInstance[];
  preceding: Preceding | null;
  /** The reboots and daemon restarts that were detected during the outage or right after it. */
  restarts: RecordedChange[];
  instanceAccess: ReviewResponse['instanceAccess'];
  hasEvents: boolean;
};

type Past = Pick<HistoryReader, 'view' | 'instances' | 'transitions' | 'changes' | 'occurrences'>;

/** A restart is detected within this time after the member's return. */
export const RESTART_DETECTION_MS = MINUTE_MS;

/** Call within `catchStoreErrors`. `trails` must cover `range`, and `incidents` are those in it. */
export async function investigate(
  past: Past,
  trails: StatusHistory,
  range: Range,
  nowMs: number,
  incident: Incident | null,
  incidents: readonly IncidentSummary[] = [],
): Promise<Findings> {
  const records = problemsWithin(trails, range.fromMs, range.toMs);
  const episodes =
    incident === null
      ? episodesOf(records, incidents, range.fromMs, nowMs)
      : episodeOfIncident(incident, records, nowMs);
  const [worst, ...others] = episodes;
  const impacts = await readMemberImpact(past, worst?.problems ?? [], records, nowMs);
  const otherImpacts = await readMemberImpact(
    past,
    others.flatMap(({ problems }) => problems),
    records,
    nowMs,
  );
  const own = await readProblemImpact(past, worst?.problems ?? []);
  const affected = [
    ...impacts.flatMap((each) => each.instances),
    ...own,
    ...otherImpacts.flatMap((each) => each.instances),
    ...(await readProblemImpact(past, incident === null ? records.filter(isReported) : [])),
  ];
  const first = worst?.problems[0];
  return {
    episodes,
    impacts,
    dependents: own.filter(({ effect }) => effect === 'dependent'),
    instances: distinctInstances(affected),
    preceding: first?.since.witnessed === true ? await readPreceding(past, first) : null,
    restarts: worst?.problems.some(isMemberOutage) === true ? await readRestarts(past, worst, nowMs) : [],
    ...(await readAccess(
      past,
      Math.min((worst?.since.atMs ?? range.toMs) - 1, nowMs),
      Math.min(range.toMs, nowMs),
    )),
  };
}

async function readRestarts(past: Past, episode: Episode, nowMs: number): Promise<RecordedChange[]> {
  const toMs = Math.min(endOf(episode), nowMs) + RESTART_DETECTION_MS;
  const query = {
    fromMs: episode.since.atMs,
    toMs,
    kinds: ['reboot', 'daemon-restart'],
    limit: 1000,
  } as const;
  return (await unwrap(past.changes(query))).items;
}

/** Uses the time before the failure, or `endMs` if recording had not started by then. */
async function readAccess(
  past: Past,
  atMs: number,
  endMs: number,
): Promise<Pick<Findings, 'instanceAccess' | 'hasEvents'>> {
  const before = await unwrap(past.view(atMs));
  const isKnown = before.view.snapshot.rings.instances.status !== 'pending';
  const { rings, trust } = (isKnown ? before : await unwrap(past.view(endMs))).view.snapshot;
  const isDenied = ({ status }: { status: string }): boolean =>
    status === 'refused' || status === 'unsupported';
  const isUnread = rings.instances.status === 'failed' && rings.instances.observedAtMs === null;
  const visible = isLimitedToProjects(trust.grant) ? 'some-projects' : 'all';
  return {
    instanceAccess: isDenied(rings.instances) || isUnread ? 'none' : visible,
    hasEvents: !isDenied(rings.events),
  };
}
