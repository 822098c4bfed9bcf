/** Finds the worst outage in a time range, with its affected members and the events that preceded it. */
import { MIGRATED } from '../../domain/instance-events.ts';
import { type ChronicleEntry, chronicle } from '../../domain/chronicle.ts';
import { criticalHeadline, createSentenceLookup } from '../../domain/level-sentences.ts';
import { isUnrecordedGap } from '../../domain/recording-gap.ts';
import { type TimeInterval, intervalsOf } from '../../domain/intervals.ts';
import type { RangeHistory } from '../../domain/summary.ts';
import { DAY_MS, MINUTE_MS, SECOND_MS } from '../../domain/time.ts';
import { type UnreachableCause, diagnoseUnreachable, lastKnownRunning } from '../../domain/unreachable.ts';
import type { HistoryReader } from '../../history/history.ts';
import type { StoreFailure } from '../../history/store.ts';
import { type Result, ok } from '../../result.ts';
import type { Range } from '../../http/request/range.ts';
import type { ChangeKind } from '../../wire/change.ts';
import type { StatusSpan, StatusHistory } from '../../wire/series.ts';
import type { Level } from '../../wire/verdict.ts';

/**
 * One period of an outage. `ms` is its duration, excluding data gaps. `began` and `ended` are true if
 * Rollcall observed the start and the end.
 */
export type Period = Range & { ms: number; began: boolean; ended: boolean };

export type Outage = {
  /** A sentence without the final period, such as `Quorum was lost`. */
  headline: string;
  /** The cluster's status sentence at the time, or null if `headline` is specific enough. */
  statusSentence: string | null;
  /** Other members that did not respond during the outage. */
  others: string[];
  /** The number of instances last seen running on the affected members, or 0 if unknown. */
  running: number;
  /** Whether the affected members refused connections, which means that their hosts were up. */
  isDaemonOnly: boolean;
  /** The outage's periods, oldest first. They may extend beyond the requested time range. */
  periods: Period[];
  /** The events that preceded the outage, oldest first. */
  before: ChronicleEntry[];
};

/** How far outside the range to search for the start and end of an outage. */
const SEARCH_MARGIN_MS = DAY_MS;
const PRECEDING_WINDOW_MS = 10 * MINUTE_MS;
const MAX_PRECEDING = 100;

/** Returns null if there was no outage. `happenings` must cover `range`. */
export async function findOutage(
  past: Pick<HistoryReader, 'trails' | 'view' | 'changes' | 'occurrences'>,
  happenings: RangeHistory,
  range: Range,
  nowMs: number,
): Promise<Result<Outage | null, StoreFailure>> {
  const extended = await past.trails(range.fromMs - SEARCH_MARGIN_MS, range.toMs + SEARCH_MARGIN_MS, nowMs);
  if (!extended.ok) return extended;
  const trails = extended.value;
  const candidate = trails === undefined ? null : findWorst(trails, happenings, range);
  const [first] = candidate?.periods ?? [];
  if (trails === undefined || candidate === null || first === undefined) return ok(null);
  const { affected, ...details } = candidate;
  const impact = await readImpact(past, affected, longestOf(candidate.periods));
  if (!impact.ok) return impact;
  const outage = { ...details, ...impact.value };
  if (!first.began) return ok({ ...outage, before: [] });
  const query = { fromMs: first.fromMs - PRECEDING_WINDOW_MS, toMs: first.fromMs, limit: MAX_PRECEDING };
  const changes = await past.changes(query);
  if (!changes.ok) return changes;
  const operations = await past.occurrences({ ...query, kinds: ['operation', 'action'] });
  if (!operations.ok) return operations;
  const lists = { changes: changes.value.items, occurrences: operations.value.items, notes: [] };
  const before = chronicle({ trails, ...lists }, query.fromMs, query.toMs).filter(
    (entry) => isChange(entry) && !isSymptom(entry, affected, first.fromMs),
  );
  return ok({ ...outage, before });
}

/**
 * A host that shuts down or boots also refuses connections for a short time, so the probe result is checked at
 * the start and at several later points.
 */
const IMPACT_SAMPLES = [0, 0.25, 0.5, 0.75];

async function readImpact(
  past: Pick<HistoryReader, 'view'>,
  affected: readonly string[],
  { fromMs, toMs }: Period,
): Promise<Result<Pick<Outage, 'running' | 'isDaemonOnly'>, StoreFailure>> {
  let running = 0;
  const causes = new Set<UnreachableCause>();
  for (const share of affected.length === 0 ? [] : IMPACT_SAMPLES) {
    const result = await past.view(fromMs + Math.floor((toMs - fromMs) * share));
    if (!result.ok) return result;
    const { snapshot } = result.value.view;
    const members = snapshot.members.filter(({ server_name }) => affected.includes(server_name));
    // The counts at the start can predate the stops of a clean shutdown, so prefer a later last known state.
    if (share === 0 || members.some(({ vitals }) => vitals.instances?.lastKnown !== undefined))
      running = members.reduce((sum, each) => sum + (lastKnownRunning(each, snapshot)?.running ?? 0), 0);
    for (const { cause } of diagnoseUnreachable(members, snapshot, snapshot.observedAtMs)) causes.add(cause);
  }
  // An undetermined sample is no contradiction: a killed daemon often resets the first probe.
  const isRefused = causes.has('daemon-down') || causes.has('daemon-down-idle');
  return ok({ running, isDaemonOnly: isRefused && !causes.has('no-response') });
}

const FAILED = 400;

/**
 * Whether the report lists the entry individually. Other entries are counted in the summary and included in
 * the CSV and JSON formats.
 */
export const isChange = (entry: ChronicleEntry): boolean =>
  entry.source === 'change' ||
  entry.source === 'blind' ||
  (entry.source === 'event' &&
    (entry.item.kind === 'action' ||
      (entry.item.kind === 'lifecycle' && entry.item.event.action === MIGRATED) ||
      (entry.item.kind === 'operation' && entry.item.operation.status_code === FAILED)));

const SYMPTOM_KINDS: ReadonlySet<ChangeKind> = new Set(['status', 'answering', 'message', 'part']);
/** Both the cluster and Rollcall's probe detect an outage within this time. */
const DETECTION_WINDOW_MS = 30 * SECOND_MS;

/** Whether the entry is a symptom of the outage rather than a preceding event. */
function isSymptom(entry: ChronicleEntry, affected: readonly string[], beganMs: number): boolean {
  if (entry.source === 'blind') return !isUnrecordedGap(entry.item);
  if (entry.source !== 'change') return false;
  const { kind, member, atMs } = entry.item;
  if (kind === 'verdict') return true;
  return (
    SYMPTOM_KINDS.has(kind) &&
    atMs > beganMs - DETECTION_WINDOW_MS &&
    (member === null || affected.includes(member))
  );
}

type OutageCandidate = Omit<Outage, 'running' | 'isDaemonOnly' | 'before'> & { affected: string[] };

/** Shorter periods are ignored, such as the brief unknown status right after Rollcall starts. */
const MIN_DURATION_MS = SECOND_MS;

function findWorst(trails: StatusHistory, happenings: RangeHistory, range: Range): OutageCandidate | null {
  const sentenceAt = createSentenceLookup(happenings.trails, happenings.changes);
  const sentenceOf = (level: Level, { fromMs }: Period): string | null =>
    sentenceAt(Math.max(fromMs, range.fromMs), level);
  const periodsIn = <T extends { fromMs: number }>(
    spans: readonly T[],
    matches: (span: T) => boolean | null,
  ) =>
    periodsOf(intervalsOf(spans, trails, trails.fromMs, trails.toMs), matches).filter(
      (period) => overlap(period, range) > 0,
    );
  const atLevel = (level: Level): Period[] => periodsIn(trails.levels, (span) => span.level === level);
  const down = Object.entries(trails.members)
    .map(([member, spans]) => ({
      member,
      periods: periodsIn(spans, isDown),
      isEvacuated:
        periodsIn(spans, (span) => isDown(span) === true && span.status !== 'Evacuated').length === 0,
      isSilent: periodsIn(spans, ({ ours }) => ours === 'silent').length > 0,
    }))
    .filter(({ periods }) => periods.length > 0);
  const downDuring = (periods: readonly Period[]): string[] =>
    down
      .filter((each) => each.periods.some((own) => periods.some((period) => overlap(own, period) > 0)))
      .map(({ member }) => member);

  const critical = Map.groupBy(atLevel('critical'), (period) =>
    criticalHeadline(sentenceOf('critical', period)),
  );
  const [lost] = [...critical].toSorted(([, a], [, b]) => overlapOf(b, range) - overlapOf(a, range));
  if (lost !== undefined) {
    const [headline, periods] = lost;
    const others = downDuring(periods);
    return { headline, statusSentence: null, others, periods, affected: others };
  }

  const allDown = Object.values(trails.members)
    .map((spans) => periodsIn(spans, (span) => span.ours === 'absent' || isDown(span)))
    .reduce(intersect, down.length > 1 ? (down[0]?.periods ?? []) : [])
    .filter((period) => overlap(period, range) > 0);
  if (allDown.length > 0) {
    const headline = 'No member of the cluster responded';
    return { headline, statusSentence: null, others: [], periods: allDown, affected: downDuring(allDown) };
  }

  const [worst] = down.toSorted((a, b) => compareOutages(a.periods, b.periods, range));
  if (worst !== undefined) {
    const { member, periods, isSilent, isEvacuated } = worst;
    // Over a long time range most members are down at some point, so count only those that were down during
    // the longest outage period.
    const affected = downDuring([longestOf(periods)]);
    const others = affected.filter((name) => name !== member);
    const headline = `${member} ${isEvacuated ? 'was evacuated and ' : ''}${isSilent ? 'did not respond' : 'was offline'}`;
    return { headline, statusSentence: null, others, periods, affected };
  }

  for (const [level, headline] of OTHER_LEVELS) {
    const periods = atLevel(level).filter(({ ms }) => ms >= MIN_DURATION_MS);
    const [first] = periods;
    if (first !== undefined) {
      return { headline, statusSentence: sentenceOf(level, first), others: [], periods, affected: [] };
    }
  }
  return null;
}

export const DEGRADED_HEADLINE = 'The cluster was degraded';

const OTHER_LEVELS = [
  ['unknown', 'The cluster status was unknown'],
  ['degraded', DEGRADED_HEADLINE],
] as const;

/**
 * Whether the member was down. Prefers the probe result, which detects an outage sooner, over the reported
 * status. Returns null if neither is known.
 */
function isDown({ ours, status }: StatusSpan): boolean | null {
  if (ours === 'pending' || ours === 'unknown') return status === null ? null : status === 'Offline';
  return ours === 'silent';
}

const longestOf = (periods: readonly Period[]): Period =>
  periods.reduce((longest, period) => (period.ms > longest.ms ? period : longest));

/** Intersects two lists of periods. */
const intersect = (some: readonly Period[], others: readonly Period[]): Period[] =>
  some.flatMap((a) =>
    others
      .filter((b) => overlap(a, b) > 0)
      .map((b) => {
        const [last, first] = [a.fromMs > b.fromMs ? a : b, a.toMs < b.toMs ? a : b];
        const { fromMs, began } = last;
        const { toMs, ended } = first;
        return { fromMs, toMs, ms: Math.min(a.ms, b.ms, toMs - fromMs), began, ended };
      }),
  );

const overlap = (a: Range, b: Range): number => Math.min(a.toMs, b.toMs) - Math.max(a.fromMs, b.fromMs);
const overlapOf = (periods: readonly Period[], range: Range): number =>
  periods.reduce((sum, period) => sum + overlap(period, range), 0);

/**
 * Sorts the longest outage first. An outage that spans the entire range sorts last, because it is not part of
 * this incident.
 */
function compareOutages(a: readonly Period[], b: readonly Period[], range: Range): number {
  const isOld = (periods: readonly Period[]): boolean =>
    periods.some(({ fromMs, toMs }) => fromMs < range.fromMs && toMs > range.toMs);
  const beganMs = ([first]: readonly Period[]): number => first?.fromMs ?? 0;
  return (
    Number(isOld(a)) - Number(isOld(b)) ||
    overlapOf(b, range) - overlapOf(a, range) ||
    beganMs(b) - beganMs(a)
  );
}

/**
 * Merges matching intervals into periods. A period continues across a data gap if the condition is true on
 * both sides. `matches` returns null for an unknown state.
 */
function periodsOf<T>(
  stretches: readonly TimeInterval<T>[],
  matches: (value: T) => boolean | null,
): Period[] {
  const periods: Period[] = [];
  let open: Period | null = null;
  let wasKnown = false;
  for (const { fromMs, toMs, value } of stretches) {
    const isMatch = value === null ? null : matches(value);
    if (isMatch === true) {
      if (open === null) periods.push((open = { fromMs, toMs, ms: 0, began: wasKnown, ended: false }));
      open.toMs = toMs;
      open.ms += toMs - fromMs;
    } else if (isMatch === false && open !== null) {
      open.ended = wasKnown;
      open = null;
    }
    wasKnown = isMatch !== null;
  }
  return periods;
}
