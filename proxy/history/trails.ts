/** Builds the status history of a time range from `lane` and `watch` facts. */
import type { BlindSpot } from '../wire/moment.ts';
import type { Span, Trails } from '../wire/series.ts';
import { LEADER_LANE, VERDICT_LANE, memberOfLane } from './facts.ts';
import type { Fact } from './store.ts';
import { sawNothing } from '../domain/recording-gap.ts';
import { WatchFact } from './stored/cluster.ts';
import { LeaderLane, MemberLane, VerdictLane } from './stored/lanes.ts';
import { type Unreadable, readRow } from './stored/read.ts';

type Range = { fromMs: number; toMs: number };

/**
 * Returns the data gaps described by `watch` facts. The last gap may be open. An unreadable fact counts as a
 * gap.
 */
export function blindSpotsOf(facts: readonly Fact[], unreadable: Unreadable[]): BlindSpot[] {
  const spots: BlindSpot[] = [];
  for (const fact of facts.filter(({ kind }) => kind === 'watch')) {
    const { fromMs } = fact;
    const last = spots.at(-1);
    if (last?.toMs === null) last.toMs = fromMs;
    const watch = readRow(WatchFact, fact, unreadable) ?? { state: 'blind', cause: 'not-recorded' };
    if (watch.state === 'blind') spots.push({ fromMs, toMs: null, cause: watch.cause });
  }
  return spots;
}

type Stretch = { fromMs: number };
const isAlike = (a: Stretch, b: Stretch): boolean =>
  JSON.stringify({ ...a, fromMs: 0 }) === JSON.stringify({ ...b, fromMs: 0 });

function merged<T extends Stretch>(stretches: readonly T[]): T[] {
  const list: T[] = [];
  for (const stretch of stretches) {
    const last = list.at(-1);
    if (last === undefined || !isAlike(last, stretch)) list.push(stretch);
  }
  return list;
}

/**
 * Clips the intervals to the range and fills each data gap with `unknown`. After a gap, the earlier value
 * resumes unless a new interval has started.
 */
export function overlaid<T extends Stretch>(
  stretches: readonly T[],
  spots: readonly BlindSpot[],
  unknown: (fromMs: number) => T,
  { fromMs, toMs }: Range,
): T[] {
  const edges = new Set([fromMs, ...stretches.map((stretch) => stretch.fromMs)]);
  for (const spot of spots) {
    edges.add(spot.fromMs);
    if (spot.toMs !== null) edges.add(spot.toMs);
  }
  const sorted = [...edges].filter((atMs) => atMs >= fromMs && atMs < toMs).toSorted((a, b) => a - b);
  let next = 0;
  let holding: T | undefined;
  const found = sorted.map((atMs): T => {
    for (let stretch = stretches[next]; stretch !== undefined && stretch.fromMs <= atMs;) {
      holding = stretch;
      next += 1;
      stretch = stretches[next];
    }
    const blind = spots.some((spot) => spot.fromMs <= atMs && (spot.toMs === null || atMs < spot.toMs));
    return blind || holding === undefined ? unknown(atMs) : { ...holding, fromMs: atMs };
  });
  return merged(found);
}

export type Renaming = { atMs: number; before: string; after: string };

export type TrailsOf = {
  /** The `lane` and `watch` facts, as returned by `HistoryStore.over`. */
  facts: readonly Fact[];
  /** Oldest first. */
  renamings: readonly Renaming[];
  blind: readonly BlindSpot[];
  firstMs: number | null;
  range: Range;
  nowMs: number;
  /** Collects the facts that fail to parse. Their intervals are shown as unknown. */
  unreadable: Unreadable[];
};

export function trailsOf({ facts, renamings, blind, firstMs, range, nowMs, unreadable }: TrailsOf): Trails {
  const lanes = Map.groupBy(
    facts.filter(({ kind }) => kind === 'lane'),
    ({ name }) => name,
  );
  const members = new Map<string, Span[]>();
  for (const [name, list] of lanes) {
    const member = memberOfLane(name);
    if (member !== null)
      members.set(
        member,
        list.map((fact) => spanOf(fact, unreadable)),
      );
  }
  for (const [atMs, together] of Map.groupBy(renamings, (each) => each.atMs)) follow(members, atMs, together);
  const nothing = blind.filter(sawNothing);
  // The time before the first record is also a gap.
  const spots =
    firstMs === null
      ? nothing
      : [{ fromMs: Number.NEGATIVE_INFINITY, toMs: firstMs, cause: 'not-running' as const }, ...nothing];
  const lay = <T extends Stretch>(stretches: readonly T[], unknown: (fromMs: number) => T): T[] =>
    overlaid(stretches, spots, unknown, range);
  const unseen = (fromMs: number): Span => ({ fromMs, status: null, ours: 'unknown' });
  const absent: Span = { fromMs: Number.NEGATIVE_INFINITY, status: null, ours: 'absent' };
  const laneOf = <T>(name: string, read: (fact: Fact) => T): T[] => (lanes.get(name) ?? []).map(read);
  return {
    nowMs,
    ...range,
    firstMs,
    members: Object.fromEntries([...members].map(([name, spans]) => [name, lay([absent, ...spans], unseen)])),
    blind: blind.map((spot) => ({ ...spot })),
    leaders: lay(
      laneOf(LEADER_LANE, (fact) => ({
        fromMs: fact.fromMs,
        ...(readRow(LeaderLane, fact, unreadable) ?? { member: null }),
      })),
      (fromMs): Trails['leaders'][number] => ({ fromMs, member: null }),
    ),
    levels: lay(
      laneOf(VERDICT_LANE, (fact) => ({
        fromMs: fact.fromMs,
        ...(readRow(VerdictLane, fact, unreadable) ?? { level: 'unknown' }),
      })),
      (fromMs): Trails['levels'][number] => ({ fromMs, level: 'unknown' }),
    ),
  };
}

function spanOf(fact: Fact, unreadable: Unreadable[]): Span {
  const { fromMs } = fact;
  if (fact.value === null) return { fromMs, status: null, ours: 'absent' };
  return { fromMs, ...(readRow(MemberLane, fact, unreadable) ?? { status: null, ours: 'unknown' }) };
}

/**
 * Moves a renamed member's history to its new name, even if the old name is reused later. The lane of an old
 * name that is not reused is removed. Simultaneous renames may swap names.
 */
function follow(members: Map<string, Span[]>, atMs: number, renamings: readonly Renaming[]): void {
  const known = new Map(members);
  const isBefore = ({ fromMs }: Span): boolean => fromMs < atMs;
  const since = (name: string): Span[] => (known.get(name) ?? []).filter((span) => !isBefore(span));
  const moved = renamings.filter(({ before, after }) => known.has(before) && known.has(after));
  for (const { before } of moved) {
    if (since(before).some(({ ours }) => ours !== 'absent')) members.set(before, since(before));
    else members.delete(before);
  }
  for (const { before, after } of moved)
    members.set(after, [...(known.get(before) ?? []).filter(isBefore), ...since(after)]);
}
