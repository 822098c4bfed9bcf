/** Builds the icons and short labels for members on the wall. */
import { formatDuration } from '~domain/duration.ts';
import { flapCount } from '~domain/flapping.ts';
import { isDownForMaintenance, isEvacuationIncomplete } from '~domain/maintenance.ts';
import { isLeader } from '~domain/roles.ts';
import type { ClusterSnapshot, Member, Probe } from '~wire/snapshot.ts';
import {
  type OurWord,
  type Shape,
  formatLatency,
  lxdWord,
  ourWord,
  shapeOf,
  trouble,
  troubleOf,
} from '~domain/witness.ts';
import type { Mark } from './marks.ts';
import { type WallNumber, numbersOf } from './wall-numbers.ts';

/**
 * A status icon. `past` marks stale data, which is drawn without color. A stale Online status is drawn as
 * unknown.
 */
export type MemberShape = { shape: Shape; past: boolean };

export type WallMember = {
  name: string;
  /** Icon for the reported status. */
  lxd: MemberShape;
  /** The worse of the reported status and the probe result, for layouts with only one icon. */
  worse: MemberShape;
  /** The reported status, with its duration unless it is Online. Stale data reads "was ...". */
  status: string;
  /** The status without its duration. */
  word: string;
  /** Short and long labels for the latest probe result. */
  seen: string;
  answer: string;
  seenState: OurWord['state'];
  /** Whether the latency is high compared with this member's baseline. */
  slow: boolean;
  /** The current probe failure, or the last known one if the data is stale. */
  unrest: Unrest;
  leader: boolean;
  /** Excludes unknown and stale metrics. */
  numbers: WallNumber[];
  /** Whether the verdict reports the member's memory or storage as full. */
  isFull: boolean;
  /** Null if the member has not changed recently. */
  mark: Mark | null;
  /** Higher is worse. Zero means no problem in the latest data. */
  trouble: number;
};

const OURS: Readonly<Record<Exclude<OurWord['state'], 'answering'>, string>> = {
  silent: 'unreachable',
  wrong: 'bad response',
  pending: 'not probed yet',
  unknown: 'no data',
};

/** Labels for a stale probe result. */
const SAW: Readonly<Record<NonNullable<Unrest>, string>> = {
  silent: 'was unreachable',
  wrong: 'had a bad response',
};

/** A flapping member needs attention regardless of its current status. */
const FLAPPING_TROUBLE = 35;
const FULL_TROUBLE = 25;

/** `stale` is true when the verdict is unknown. No member may then appear to be live. */
type WallMoment = {
  snapshot: ClusterSnapshot;
  nowMs: number;
  stale: boolean;
  marks: ReadonlyMap<string, Mark>;
  /** Names of the members whose storage or memory the verdict reports as full. */
  full: ReadonlySet<string>;
};

export function toWallMembers(members: readonly Member[], sight: WallMoment): WallMember[] {
  const saw = lastUnrest(sight.snapshot);
  return members.map((member) => toWallMember(member, sight, saw));
}

function toWallMember(
  member: Member,
  { snapshot, nowMs, stale, marks, full }: WallMoment,
  saw: ReturnType<typeof lastUnrest>,
): WallMember {
  const { probe } = member;
  const lxd = lxdWord(member, snapshot, nowMs);
  const ours = ourWord(probe, snapshot, nowMs);
  const { state } = ours;
  const mark = marks.get(member.server_name) ?? null;
  const flaps = (mark?.flapping ?? null) !== null;
  const isFull = full.has(member.server_name);
  const unrest = lxd.stale ? saw(probe) : unrestOf(state);
  const shape = lxd.stale ? shapeOf(member.status) : lxd.shape;
  // A probe failure can be current even when the member list is stale.
  const past = lxd.stale && (stale || unrestOf(state) === null);
  const seen = seenWord(member, state, unrest);
  const worse =
    isEvacuationIncomplete(member) && unrest === null
      ? 'attention'
      : worseOf(
          shape,
          isDownForMaintenance(member) && !lxd.stale ? null : unrest,
          flaps || isFull || ours.slow === true,
        );
  return {
    name: member.server_name,
    lxd: drawn(shape, lxd.stale),
    worse: drawn(worse, past),
    status: lxd.stale ? `was ${member.status}` : statusWords(member, lxd.word, mark, nowMs),
    word: lxd.stale ? `was ${member.status}` : lxd.word,
    seen,
    answer:
      state === 'answering' && probe.latencyMs !== null
        ? `latency ${formatLatency(probe.latencyMs)}${probe.slow ? ', slow' : ''}`
        : seen,
    seenState: state,
    slow: ours.slow === true,
    unrest,
    leader: isLeader(member.roles),
    numbers: numbersOf(member.vitals, snapshot.rings, nowMs),
    isFull,
    mark,
    trouble: Math.max(
      lxd.stale ? troubleOf(shape, unrest ?? 'answering') : trouble(member, snapshot, nowMs),
      flaps ? FLAPPING_TROUBLE : 0,
      isFull ? FULL_TROUBLE : 0,
    ),
  };
}

const drawn = (shape: Shape, past: boolean): MemberShape => ({
  shape: past && shape === 'online' ? 'unknown' : shape,
  past,
});

/** `hasWarning` is true if the member is flapping, full or slow. */
function worseOf(shape: Shape, unrest: Unrest, restless: boolean): Shape {
  if (unrest === 'silent') return 'offline';
  if (unrest === 'wrong' && shape !== 'offline') return 'attention';
  return shape === 'online' && restless ? 'attention' : shape;
}

function statusWords(
  { status, statusSince }: Member,
  word: string,
  mark: Mark | null,
  nowMs: number,
): string {
  const flapping = mark?.flapping ?? null;
  if (flapping !== null) return `${word}, flapped ${flapping.times}x`;
  return shapeOf(status) === 'online' ? word : `${word} ${formatDuration(nowMs - statusSince.atMs)}`;
}

function seenWord({ probe }: Member, state: OurWord['state'], unrest: Unrest): string {
  if (state === 'answering') return `${probe.slow ? 'slow: ' : ''}${formatLatency(probe.latencyMs)}`;
  return state === 'unknown' && unrest !== null ? SAW[unrest] : OURS[state];
}

/** Returns labels for the member's current or last known problem, from longest to shortest. */
export function troubleWords({
  lxd,
  worse,
  status,
  word,
  seen,
  seenState,
  unrest,
  mark,
  isFull,
  numbers,
}: WallMember): string[] {
  const flapping = mark?.flapping ?? null;
  if (flapping !== null) return [`flapped ${flapCount(flapping)}`, `flapped ${flapping.times}x`];
  if (lxd.shape === 'online' || lxd.shape === 'unknown') {
    if (isFull && unrest === null) return [fullest(numbers)];
    const before = lxd.past ? [`${status}, ${seen}`] : [];
    return unrest === null ? [seen] : [...before, seen, worse.past ? `was ${unrest}` : unrest];
  }
  const besides = unexpected(lxd.shape, seenState, unrest, seen);
  return besides === null ? [status, word] : [`${status}, ${besides}`, `${word}, ${besides}`, word];
}

/** Returns a label such as `disk 97%`. */
function fullest(numbers: readonly WallNumber[]): string {
  const [most] = numbers
    .filter(({ kind }) => kind === 'mem' || kind === 'disk')
    .toSorted((a, b) => (b.part ?? 0) - (a.part ?? 0));
  return most === undefined ? 'full' : `${most.kind} ${most.value}`;
}

/** Returns the probe result if the reported status does not already imply it, otherwise null. */
function unexpected(shape: Shape, seenState: OurWord['state'], unrest: Unrest, seen: string): string | null {
  if (unrest === 'wrong') return seen;
  if (shape === 'offline') return seenState === 'answering' ? 'reachable' : null;
  return unrest === 'silent' ? seen : null;
}

/** Returns the members with problems, worst first. */
export const troubled = (members: readonly WallMember[]): WallMember[] =>
  members.filter((member) => member.trouble > 0).toSorted((a, b) => b.trouble - a.trouble);

/** Null means that the probe found no problem. */
type Unrest = 'silent' | 'wrong' | null;

const unrestOf = (state: Probe['state'] | 'unknown'): Unrest =>
  state === 'silent' || state === 'wrong' ? state : null;

/**
 * Returns a lookup for probe failures while the member list is stale. If no member responds, Rollcall has
 * probably lost its connection to the cluster, so only failures that started before the last member list
 * count.
 */
function lastUnrest(snapshot: ClusterSnapshot): (probe: Probe) => Unrest {
  const someAnswered = snapshot.members.some(({ probe }) => probe.state === 'answering');
  const listedAtMs = snapshot.parts.members.observedAtMs ?? -Infinity;
  return ({ state, since }) => (someAnswered || since.atMs <= listedAtMs ? unrestOf(state) : null);
}
