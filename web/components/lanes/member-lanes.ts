/**
 * Builds the timeline lanes from reported statuses and probe results. An interval never extends past its last
 * observation.
 */
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import type { Span } from '~wire/series.ts';
import type { Level } from '~wire/verdict.ts';
import { type Shape, lxdWord, ourWord, shapeOf } from '~domain/witness.ts';
import { LEVEL_LOOKS } from '../../lib/levels.ts';
import { type Bounds, type Stretch, endedAt, indexAt, stretchesOf, within } from '../../lib/stretches.ts';

/** `unknown` means that Rollcall was not probing. `absent` means that the member was not in the cluster. */
export type Ours = Span['ours'] | 'slow';
export const oursOf = ({ ours, slow }: Span): Ours => (slow === true ? 'slow' : ours);

/**
 * Marks a time when the member was not in the cluster. Other `LaneStatus` values are the reported status, or
 * null if it is unknown.
 */
export const ABSENT = Symbol('no member');
export type Status = string | null | typeof ABSENT;

export type Lane = { name: string; status: Stretch<Status>[]; ours: Stretch<Ours>[] };

/** Returns a lookup that builds each member's lane on first use and caches it. */
export function lanesOf(members: Readonly<Record<string, readonly Span[]>>): (name: string) => Lane {
  const spans = new Map(Object.entries(members));
  const made = new Map<string, Lane>();
  return (name) => {
    const own = spans.get(name) ?? [];
    const lane: Lane = made.get(name) ?? {
      name,
      status: stretchesOf(own, ({ status, ours }) => (ours === 'absent' ? ABSENT : status)),
      ours: stretchesOf(own, oursOf),
    };
    made.set(name, lane);
    return lane;
  };
}

/** The time of the last observation from each source. */
export type LastSeen = { lxdMs: number; oursMs: number };

/** Returns `nowMs` for a fresh source and the time of the last observation for a stale one. */
export function heardUntil(member: Member, snapshot: ClusterSnapshot, nowMs: number): LastSeen {
  const { stale } = lxdWord(member, snapshot, nowMs);
  const blind = ourWord(member.probe, snapshot, nowMs).state === 'unknown';
  return {
    lxdMs: stale ? (snapshot.parts.members.observedAtMs ?? 0) : nowMs,
    oursMs: blind ? (member.probe.observedAtMs ?? 0) : nowMs,
  };
}

/**
 * Ends a lane at `endMs`. Each source is unknown after its last observation, unless the member has left the
 * cluster.
 */
export function endLane({ name, status, ours }: Lane, { lxdMs, oursMs }: LastSeen, endMs: number): Lane {
  const left = status.at(-1)?.value === ABSENT;
  return {
    name,
    status: endedAt(status, null, left ? endMs : lxdMs, endMs),
    ours: endedAt(ours, 'unknown', left ? endMs : oursMs, endMs),
  };
}

export const statusKind = (status: Status): Shape | null => (status === ABSENT ? null : statusShape(status));
export const statusShape = (status: Status): Shape =>
  typeof status === 'string' ? shapeOf(status) : 'unknown';
export function statusWord(status: Status): string {
  if (status === ABSENT) return 'not a member';
  return status ?? 'status unknown';
}
export const levelShape = (level: Level): Shape => LEVEL_LOOKS[level].shape;

const OURS_SHAPES: Readonly<Record<Ours, Shape>> = {
  answering: 'online',
  slow: 'attention',
  silent: 'offline',
  wrong: 'attention',
  pending: 'unknown',
  unknown: 'unknown',
  absent: 'unknown',
};
export const oursShape = (ours: Ours): Shape => OURS_SHAPES[ours];

const OURS_WORDS: Readonly<Record<Ours, string>> = {
  answering: 'reachable',
  slow: 'reachable, slow',
  silent: 'unreachable',
  wrong: 'unexpected response',
  pending: 'not probed yet',
  unknown: 'not probed',
  absent: 'not a member',
};
export const oursWord = (ours: Ours): string => OURS_WORDS[ours];

export const at = <S extends Bounds>(stretches: readonly S[], atMs: number): S | null =>
  stretches[indexAt(stretches, atMs)] ?? null;

const TROUBLE: ReadonlySet<Shape> = new Set(['offline', 'evacuated', 'attention']);

/** Whether neither source shows a problem within `bounds`. Unknown intervals do not count as problems. */
export const isQuiet = ({ status, ours }: Lane, bounds: Bounds): boolean =>
  !within(status, bounds).some(({ value }) => TROUBLE.has(statusShape(value))) &&
  !within(ours, bounds).some(({ value }) => TROUBLE.has(oursShape(value)));

/** Whether the member was in the cluster at any time within `bounds`. */
export const wasThere = ({ status }: Lane, bounds: Bounds): boolean =>
  within(status, bounds).some(({ value }) => value !== ABSENT);
