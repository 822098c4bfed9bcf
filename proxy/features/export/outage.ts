/** The worst outage of a range: what was so, from when to when, with whom, and what came just before. */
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

/** `ms`: of how much of it there are data. `began`, `ended`: whether that was seen. */
export type Period = Range & { ms: number; began: boolean; ended: boolean };

export type Outage = {
  /** A sentence without its end, as `Quorum was lost`. */
  what: string;
  /** What was said of the cluster then, where `what` does not tell it. */
  why: string | null;
  /** Who else did not answer meanwhile. */
  others: string[];
  /** How many instances were running on all of them when it began; 0: none, or that is not known. */
  running: number;
  /** Whole, even where they reach beyond the range; oldest first. */
  periods: Period[];
  /** Oldest first. */
  before: Entry[];
};

/** So far beyond the range it is looked for where an outage began and ended. */
const AROUND_MS = DAY_MS;
/** What counts as having come just before. */
const JUST_BEFORE_MS = 10 * MINUTE_MS;
const MOST_BEFORE = 100;

/** Null: there was none. `happenings`: those of the range. */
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

/** What of all that happened is told one by one: the rest is counted in the summary, and whole in the other formats. */
export const isChange = (entry: Entry): boolean =>
  entry.source === 'change' ||
  entry.source === 'blind' ||
  (entry.source === 'event' &&
    (entry.item.kind === 'action' ||
      (entry.item.kind === 'lifecycle' && entry.item.event.action === MIGRATED) ||
      (entry.item.kind === 'operation' && entry.item.operation.status_code === FAILED)));

const SIGNS: ReadonlySet<ChangeKind> = new Set(['status', 'answering', 'message', 'part']);
/** Within this time each witness notices the same outage. */
const NOTICED_WITHIN_MS = 30 * SECOND_MS;

/** Whether it is the outage itself that shows, and not what came before it. */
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

/** The first view of a proxy that has just started knows nothing for a moment. */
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
    const what = 'No member of the cluster answered';
    return { what, why: null, others: [], periods: nobody, affected: awayIn(nobody) };
  }

  const [worst] = away.toSorted((a, b) => compareAway(a.periods, b.periods, range));
  if (worst !== undefined) {
    const { member, periods, isSilent, isEvacuated } = worst;
    // Within weeks everybody is away at some time: those count who were while it was for longest.
    const affected = awayIn([longestOf(periods)]);
    const others = affected.filter((name) => name !== member);
    const what = `${member} ${isEvacuated ? 'was evacuated and ' : ''}${isSilent ? 'did not answer' : 'was offline'}`;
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
  ['unknown', 'The state of the cluster was unknown'],
  ['degraded', 'The cluster was degraded'],
] as const;

/** By our own word, which is there sooner than the cluster's; by the cluster's where we have none. Null: neither is known. */
function isAway({ ours, status }: Span): boolean | null {
  if (ours === 'pending' || ours === 'unknown') return status === null ? null : status === 'Offline';
  return ours === 'silent';
}

const longestOf = (periods: readonly Period[]): Period =>
  periods.reduce((longest, period) => (period.ms > longest.ms ? period : longest));

/** When both were so. */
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

/** The longest first; but one that had been away before and still was afterwards is not what happened here. */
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

/** What was the same before and after a time of which nothing is known went on. `isSo` null: the value says nothing. */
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
