/** Finds the worst outage in a time range, with its affected members and the events that preceded it. */
import { MIGRATED } from '../../domain/instance-events.ts';
import { type Entry, chronicle } from '../../domain/chronicle.ts';
import { criticalWords, sentencesOf } from '../../domain/level-sentences.ts';
import { sawNothing } from '../../domain/recording-gap.ts';
import { type Stretch, stretchesOf } from '../../domain/stretches.ts';
import type { Happenings } from '../../domain/summary.ts';
import { DAY_MS, MINUTE_MS, SECOND_MS } from '../../domain/time.ts';
import type { Past } from '../../history/history.ts';
import type { StoreFailure } from '../../history/store.ts';
import { type Result, ok } from '../../result.ts';
import type { Range } from '../../http/request/range.ts';
import type { ChangeKind } from '../../wire/change.ts';
import type { Span, Trails } from '../../wire/series.ts';
import type { Level } from '../../wire/verdict.ts';

/** `ms` excludes data gaps. `began` and `ended` are true if the start and the end were observed. */
export type Period = Range & { ms: number; began: boolean; ended: boolean };

export type Outage = {
  /** A sentence without the final period, such as `Quorum was lost`. */
  what: string;
  /** The cluster's status sentence at the time, or null if `headline` is specific enough. */
  why: string | null;
  /** Other members that did not respond during the outage. */
  others: string[];
  /** The number of instances running on the affected members when the outage started, or 0 if unknown. */
  running: number;
  /** Oldest first. Periods are not clipped to the range. */
  periods: Period[];
  /** The events that preceded the outage, oldest first. */
  before: Entry[];
};

/** How far outside the range to search for the start and end of an outage. */
const AROUND_MS = DAY_MS;
const JUST_BEFORE_MS = 10 * MINUTE_MS;
const MOST_BEFORE = 100;

/** Returns null if there was no outage. `happenings` must cover `range`. */
export async function findOutage(
  past: Pick<Past, 'trails' | 'view' | 'changes' | 'occurrences'>,
  happenings: Happenings,
  range: Range,
  nowMs: number,
): Promise<Result<Outage | null, StoreFailure>> {
  const around = await past.trails(range.fromMs - AROUND_MS, range.toMs + AROUND_MS, nowMs);
  if (!around.ok) return around;
  const trails = around.value;
  const found = trails === undefined ? null : worstOf(trails, happenings, range);
  const [first] = found?.periods ?? [];
  if (trails === undefined || found === null || first === undefined) return ok(null);
  const then = await past.view(longestOf(found.periods).fromMs);
  if (!then.ok) return then;
  const { affected, ...told } = found;
  const running = then.value.view.snapshot.members
    .filter(({ server_name }) => affected.includes(server_name))
    .reduce((sum, { vitals }) => sum + (vitals.instances?.running ?? 0), 0);
  const outage = { ...told, running };
  if (!first.began) return ok({ ...outage, before: [] });
  const query = { fromMs: first.fromMs - JUST_BEFORE_MS, toMs: first.fromMs, limit: MOST_BEFORE };
  const changes = await past.changes(query);
  if (!changes.ok) return changes;
  const operations = await past.occurrences({ ...query, kinds: ['operation', 'action'] });
  if (!operations.ok) return operations;
  const lists = { changes: changes.value.items, occurrences: operations.value.items, notes: [] };
  const before = chronicle({ trails, ...lists }, query.fromMs, query.toMs).filter(
    (entry) => isChange(entry) && !isSign(entry, affected, first.fromMs),
  );
  return ok({ ...outage, before });
}

const FAILED = 400;

/**
 * Whether the report lists the entry individually. Other entries are counted in the summary and included in
 * the CSV and JSON formats.
 */
export const isChange = (entry: Entry): boolean =>
  entry.source === 'change' ||
  entry.source === 'blind' ||
  (entry.source === 'event' &&
    (entry.item.kind === 'action' ||
      (entry.item.kind === 'lifecycle' && entry.item.event.action === MIGRATED) ||
      (entry.item.kind === 'operation' && entry.item.operation.status_code === FAILED)));

const SIGNS: ReadonlySet<ChangeKind> = new Set(['status', 'answering', 'message', 'part']);
/** The reported status and the probe both detect an outage within this time. */
const NOTICED_WITHIN_MS = 30 * SECOND_MS;

/** Whether the entry is a symptom of the outage rather than a preceding event. */
function isSign(entry: Entry, affected: readonly string[], beganMs: number): boolean {
  if (entry.source === 'blind') return !sawNothing(entry.item);
  if (entry.source !== 'change') return false;
  const { kind, member, atMs } = entry.item;
  if (kind === 'verdict') return true;
  return (
    SIGNS.has(kind) && atMs > beganMs - NOTICED_WITHIN_MS && (member === null || affected.includes(member))
  );
}

type Found = Omit<Outage, 'running' | 'before'> & { affected: string[] };

/** Ignores the brief unknown status right after the proxy starts. */
const WORTH_TELLING_MS = SECOND_MS;

function worstOf(trails: Trails, happenings: Happenings, range: Range): Found | null {
  const sentenceAt = sentencesOf(happenings.trails, happenings.changes);
  const sentenceOf = (level: Level, { fromMs }: Period): string | null =>
    sentenceAt(Math.max(fromMs, range.fromMs), level);
  const periodsIn = <T extends { fromMs: number }>(spans: readonly T[], isSo: (span: T) => boolean | null) =>
    periodsOf(stretchesOf(spans, trails, trails.fromMs, trails.toMs), isSo).filter(
      (period) => overlap(period, range) > 0,
    );
  const atLevel = (level: Level): Period[] => periodsIn(trails.levels, (span) => span.level === level);
  const away = Object.entries(trails.members)
    .map(([member, spans]) => ({
      member,
      periods: periodsIn(spans, isAway),
      isEvacuated:
        periodsIn(spans, (span) => isAway(span) === true && span.status !== 'Evacuated').length === 0,
      isSilent: periodsIn(spans, ({ ours }) => ours === 'silent').length > 0,
    }))
    .filter(({ periods }) => periods.length > 0);
  const awayIn = (periods: readonly Period[]): string[] =>
    away
      .filter((each) => each.periods.some((own) => periods.some((period) => overlap(own, period) > 0)))
      .map(({ member }) => member);

  const critical = Map.groupBy(atLevel('critical'), (period) =>
    criticalWords(sentenceOf('critical', period)),
  );
  const [lost] = [...critical].toSorted(([, a], [, b]) => overlapOf(b, range) - overlapOf(a, range));
  if (lost !== undefined) {
    const [what, periods] = lost;
    const others = awayIn(periods);
    return { what, why: null, others, periods, affected: others };
  }

  const nobody = Object.values(trails.members)
    .map((spans) => periodsIn(spans, (span) => span.ours === 'absent' || isAway(span)))
    .reduce(inCommon, away.length > 1 ? (away[0]?.periods ?? []) : [])
    .filter((period) => overlap(period, range) > 0);
  if (nobody.length > 0) {
    const what = 'No member of the cluster responded';
    return { what, why: null, others: [], periods: nobody, affected: awayIn(nobody) };
  }

  const [worst] = away.toSorted((a, b) => compareAway(a.periods, b.periods, range));
  if (worst !== undefined) {
    const { member, periods, isSilent, isEvacuated } = worst;
    // In a long range most members are down at some point, so count only those that were down during the
    // longest period.
    const affected = awayIn([longestOf(periods)]);
    const others = affected.filter((name) => name !== member);
    const what = `${member} ${isEvacuated ? 'was evacuated and ' : ''}${isSilent ? 'did not respond' : 'was offline'}`;
    return { what, why: null, others, periods, affected };
  }

  for (const [level, what] of OTHER_LEVELS) {
    const periods = atLevel(level).filter(({ ms }) => ms >= WORTH_TELLING_MS);
    const [first] = periods;
    if (first !== undefined) {
      return { what, why: sentenceOf(level, first), others: [], periods, affected: [] };
    }
  }
  return null;
}

const OTHER_LEVELS = [
  ['unknown', 'The cluster status was unknown'],
  ['degraded', 'The cluster was degraded'],
] as const;

/**
 * Prefers the probe result, which detects an outage sooner, and falls back to the reported status. Returns
 * null if neither is known.
 */
function isAway({ ours, status }: Span): boolean | null {
  if (ours === 'pending' || ours === 'unknown') return status === null ? null : status === 'Offline';
  return ours === 'silent';
}

const longestOf = (periods: readonly Period[]): Period =>
  periods.reduce((longest, period) => (period.ms > longest.ms ? period : longest));

/** Intersects two lists of periods. */
const inCommon = (some: readonly Period[], others: readonly Period[]): Period[] =>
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
 * Sorts the longest outage first. A member that was down both before and after the range sorts last, because
 * it is not part of this incident.
 */
function compareAway(a: readonly Period[], b: readonly Period[], range: Range): number {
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
function periodsOf<T>(stretches: readonly Stretch<T>[], isSo: (value: T) => boolean | null): Period[] {
  const periods: Period[] = [];
  let open: Period | null = null;
  let wasKnown = false;
  for (const { fromMs, toMs, value } of stretches) {
    const so = value === null ? null : isSo(value);
    if (so === true) {
      if (open === null) periods.push((open = { fromMs, toMs, ms: 0, began: wasKnown, ended: false }));
      open.toMs = toMs;
      open.ms += toMs - fromMs;
    } else if (so === false && open !== null) {
      open.ended = wasKnown;
      open = null;
    }
    wasKnown = so !== null;
  }
  return periods;
}
