/** Members as a wall shows them, in few words. Pure. */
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

/** How something is drawn. `past`: as what was, without a colour of its own; who was online is not known to be anything now. */
export type MemberShape = { shape: Shape; past: boolean };

export type WallMember = {
  name: string;
  /** LXD's word. */
  lxd: MemberShape;
  /** The worse of the two witnesses, for what has room for one form only. */
  worse: MemberShape;
  /** LXD's word now; for how long, where it is not Online. Of old data: what it was. */
  status: string;
  /** The same without how long. */
  word: string;
  /** What our own probe sees, or saw last, in few words; and in more. */
  seen: string;
  answer: string;
  seenState: OurWord['state'];
  /** Against its own usual time. */
  slow: boolean;
  /** What our probe finds wrong, or found last. */
  unrest: Unrest;
  leader: boolean;
  /** What its machine has to do and to give, as far as it is known and not old. */
  numbers: WallNumber[];
  /** Some of that is full, and the verdict says so. */
  isFull: boolean;
  /** What has changed about it of late; null: it has been steady. */
  mark: Mark | null;
  /** Higher is worse; 0: nothing is wrong, or was when it was seen last. */
  trouble: number;
};

const OURS: Readonly<Record<Exclude<OurWord['state'], 'answering'>, string>> = {
  silent: 'unreachable',
  wrong: 'wrong answer',
  pending: 'not probed yet',
  unknown: 'no data',
};

/** Of a probe that is old. */
const SAW: Readonly<Record<NonNullable<Unrest>, string>> = {
  silent: 'was unreachable',
  wrong: 'gave a wrong answer',
};

/** What flaps needs eyes, however it stands in this second. */
const FLAPPING_TROUBLE = 35;
const FULL_TROUBLE = 25;

/** `stale`: the verdict is that nothing is known, so that nothing on the board may look like the present. */
type WallMoment = {
  snapshot: ClusterSnapshot;
  nowMs: number;
  stale: boolean;
  marks: ReadonlyMap<string, Mark>;
  /** Whose storage or memory the verdict names as full. */
  full: ReadonlySet<string>;
};

/** These members of a snapshot, in the same order. */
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
  // That somebody does not answer us can be known while the list is old.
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
        ? `answers in ${formatLatency(probe.latencyMs)}${probe.slow ? ', slow' : ''}`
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

/** `restless`: it flaps, is full or slow. */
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

/** What is wrong with a member, or was, in words that are shorter each time. */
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

/** `disk 97%` */
function fullest(numbers: readonly WallNumber[]): string {
  const [most] = numbers
    .filter(({ kind }) => kind === 'mem' || kind === 'disk')
    .toSorted((a, b) => (b.part ?? 0) - (a.part ?? 0));
  return most === undefined ? 'full' : `${most.kind} ${most.value}`;
}

/** What our probe sees that LXD's word alone would hide; null: nothing. */
function unexpected(shape: Shape, seenState: OurWord['state'], unrest: Unrest, seen: string): string | null {
  if (unrest === 'wrong') return seen;
  if (shape === 'offline') return seenState === 'answering' ? 'reachable' : null;
  return unrest === 'silent' ? seen : null;
}

/** Those who need eyes, the worst first. */
export const troubled = (members: readonly WallMember[]): WallMember[] =>
  members.filter((member) => member.trouble > 0).toSorted((a, b) => b.trouble - a.trouble);

/** What is shown of old data: the last that was known of each member, and nothing that came of the data's end itself. Pure. */

/** What our probe found wrong with a member; null: nothing. */
type Unrest = 'silent' | 'wrong' | null;

const unrestOf = (state: Probe['state'] | 'unknown'): Unrest =>
  state === 'silent' || state === 'wrong' ? state : null;

/**
 * What our probe saw last of a member whose word in the list is old. Where nobody answers, it is the way to all of them that is
 * cut, and only who was silent while there was a list is told apart from the others.
 */
function lastUnrest(snapshot: ClusterSnapshot): (probe: Probe) => Unrest {
  const someAnswered = snapshot.members.some(({ probe }) => probe.state === 'answering');
  const listedAtMs = snapshot.parts.members.observedAtMs ?? -Infinity;
  return ({ state, since }) => (someAnswered || since.atMs <= listedAtMs ? unrestOf(state) : null);
}
