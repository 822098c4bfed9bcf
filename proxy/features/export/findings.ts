/** Reads the facts for a report's opening paragraph: trigger, impact, recovery and access. */
import { isLimitedToProjects } from '../../domain/grant.ts';
import { instanceKey } from '../../domain/instance-events.ts';
import type { RangeHistory } from '../../domain/summary.ts';
import { DAY_MS, MINUTE_MS } from '../../domain/time.ts';
import type { HistoryReader } from '../../history/history.ts';
import { unwrap } from '../../history/store-reads.ts';
import type { Range } from '../../http/request/range.ts';
import type { RecordedChange } from '../../wire/change.ts';
import type { Incident } from '../../wire/incident.ts';
import type { AffectedInstance, ReviewResponse } from '../../wire/review.ts';
import { type Downtime, type Downtimes, downtimesAround, downtimesOfIncident } from './downtime.ts';
import { type MemberImpact, readMemberImpact, readProblemImpact } from './impact.ts';
import { type Outage, findOutage } from './outage.ts';
import { longestOf } from './periods.ts';
import { type Onset, type Preceding, readPreceding } from './preceding.ts';

export type Findings = {
  downtimes: Downtimes;
  /** The impact of `downtimes.outage`. */
  impacts: MemberImpact[];
  /** Every affected instance once, including those of separate downtimes. */
  instances: AffectedInstance[];
  preceding: Preceding | null;
  /** The reboots and daemon restarts that were detected during the outage or right after it. */
  restarts: RecordedChange[];
  instanceAccess: ReviewResponse['instanceAccess'];
  hasEvents: boolean;
};

type Past = Pick<HistoryReader, 'trails' | 'view' | 'instances' | 'changes' | 'occurrences'>;

/** How far outside the range to search for the start and end of an outage. */
const SEARCH_MARGIN_MS = DAY_MS;
/** A restart is detected within this time after the member's return. */
export const RESTART_DETECTION_MS = MINUTE_MS;

/** Call within `catchStoreErrors`. `happenings` must cover `range`. */
export async function investigate(
  past: Past,
  happenings: RangeHistory,
  range: Range,
  nowMs: number,
  incident: Incident | null,
): Promise<{ outage: Outage | null; findings: Findings }> {
  const extended = past.trails(range.fromMs - SEARCH_MARGIN_MS, range.toMs + SEARCH_MARGIN_MS, nowMs);
  const trails = (await unwrap(extended)) ?? happenings.trails;
  const outage = incident === null ? findOutage(trails, happenings, range) : null;
  const worst = outage === null ? null : longestOf(outage.periods);
  const downtimes =
    incident === null ? downtimesAround(trails, worst, range) : downtimesOfIncident(incident, trails, nowMs);
  const impacts = await readMemberImpact(past, downtimes.outage);
  const affected = [
    ...[...impacts, ...(await readMemberImpact(past, downtimes.separate))].flatMap((each) => each.instances),
    ...(await readProblemImpact(past, incident?.problems ?? [])),
  ];
  const onset = onsetOf(downtimes.outage, incident);
  const accessAtMs = onset === null ? (worst?.fromMs ?? range.toMs) : onset.atMs;
  return {
    outage,
    findings: {
      downtimes,
      impacts,
      instances: [...Map.groupBy(affected, instanceKey).values()].flatMap((same) => same.slice(0, 1)),
      preceding: onset === null ? null : await readPreceding(past, onset),
      restarts: await readRestarts(past, downtimes.outage),
      ...(await readAccess(past, Math.min(accessAtMs - 1, nowMs), Math.min(range.toMs, nowMs))),
    },
  };
}

/** Returns the first member failure, or else the incident's first problem. Null if it was not observed. */
function onsetOf([first]: readonly Downtime[], incident: Incident | null): Onset | null {
  if (first !== undefined) return first.began ? { atMs: first.fromMs, member: first.member } : null;
  const [problem] = incident?.problems ?? [];
  if (problem === undefined || !problem.witnessed) return null;
  const { kind, name, member } = problem.subject;
  return {
    atMs: problem.startedAtMs,
    member,
    ...(kind === 'instance' && name !== null && { instance: name }),
  };
}

async function readRestarts(past: Past, downtimes: readonly Downtime[]): Promise<RecordedChange[]> {
  const [first] = downtimes;
  if (first === undefined) return [];
  const toMs = downtimes.reduce((last, each) => Math.max(last, each.toMs), 0) + RESTART_DETECTION_MS;
  const query = { fromMs: first.fromMs, toMs, kinds: ['reboot', 'daemon-restart'], limit: 1000 } as const;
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
