/**
 * Summarizes recent changes for the wall. Flapping and failovers are collapsed into one line each, so that
 * they do not displace other changes.
 */
import type { ChangeKind, RecordedChange } from '~wire/change.ts';
import { MAX_CHANGES } from '~domain/activity/limits.ts';
import { describeChange, roleClauses } from '~domain/activity/change.ts';
import { withOutcome } from '~domain/activity/problem-changes.ts';
import type { ClusterView } from '~wire/delta.ts';
import type { Flapping } from '~wire/flapping.ts';
import { flapCount } from '~domain/problems/flapping.ts';
import {
  FAILOVER_TITLE,
  type Failover,
  describeMove,
  failoversByChange,
} from '../../../lib/activity/failovers.ts';
import { type Zone, formatClock, formatDay } from '../../../lib/time/instant.ts';

/**
 * `others` counts the additional members with the same change. If `atLeast` is set, that count is a lower
 * bound.
 */
export type RecentChange = {
  key: string;
  atMs: number;
  member: string | null;
  others: number;
  atLeast: boolean;
  text: string;
  /** The first of several clauses, for a line that has no room for `text`. */
  shortText: string | undefined;
};

/** Identical changes to several members within this window (about two polls) are grouped into one line. */
const GROUP_WINDOW_MS = 5000;

/** The changes that each outage of a flapping member can cause. */
const FLAPPING_KINDS: ReadonlySet<ChangeKind> = new Set(['status', 'answering', 'daemon-restart', 'reboot']);

/** If more members than this are flapping, they share one line. */
const MAX_FLAPPING_LINES = 2;

/**
 * A line of the change list while it is being built. `others` collects the other members with the same
 * change. If `otherCount` is not null, it is used instead of the size of that set.
 */
type Line = {
  key: string;
  atMs: number;
  member: string | null;
  text: string;
  shortText?: string | undefined;
  others: Set<string>;
  otherCount: number | null;
};

/** Returns up to `limit` lines, newest first. */
export function recentChanges(
  { changes, flapping }: Pick<ClusterView, 'changes' | 'flapping'>,
  nowMs: number,
  limit: number,
): RecentChange[] {
  const flappers = new Map(flapping.map((each) => [each.member, each]));
  const failovers = failoversByChange(changes);
  const lines = new Map<string, Line>();
  for (const change of changes) {
    // The verdict is already shown in the banner, and it covers requests that keep failing.
    if (change.kind === 'verdict' || change.kind === 'part') continue;
    const failover = failovers.get(change);
    const line =
      failover === undefined
        ? (flappingLine(change, flappers) ?? singleLine(change))
        : failoverLine(failover);
    const { member } = change;
    const match = line.otherCount === null ? findMatchingLine(lines.values(), line) : undefined;
    if (match !== undefined && member !== null) match.others.add(member);
    else if (!lines.has(line.key) && lines.size < limit) lines.set(line.key, line);
  }
  // If the list is truncated, groups near the cutoff may be incomplete.
  const cutMs = changes.length >= MAX_CHANGES ? (changes.at(-1)?.atMs ?? nowMs) : -Infinity;
  return [...lines.values()].map(({ key, atMs, member, text, shortText, others, otherCount }) => ({
    key,
    atMs,
    member,
    text,
    shortText,
    others: otherCount ?? others.size,
    atLeast: otherCount === null && atMs - cutMs <= GROUP_WINDOW_MS,
  }));
}

const singleLine = (change: RecordedChange): Line => ({
  key: String(change.id),
  atMs: change.atMs,
  member: change.member,
  text: describeChange(withOutcome(change)),
  shortText: change.kind === 'roles' ? roleClauses(change.before, change.after)[0] : undefined,
  others: new Set(),
  otherCount: null,
});

function failoverLine({ key, atMs, moves }: Failover): Line {
  const phrases = moves.map((move, index) => `${move.member} ${describeMove(move, index)}`);
  const text = `${FAILOVER_TITLE}: ${phrases.join(', ')}`;
  const shortText = `${FAILOVER_TITLE}: ${phrases[0]}`;
  return { key, atMs, member: null, text, shortText, others: new Set(), otherCount: 0 };
}

/** Finds the line of another member that had the same change at about the same time. */
const findMatchingLine = (lines: Iterable<Line>, { member, text, atMs }: Line): Line | undefined =>
  [...lines].find(
    (each) =>
      each.text === text &&
      each.member !== null &&
      each.member !== member &&
      each.atMs - atMs <= GROUP_WINDOW_MS,
  );

/** Returns the summary line for a change of a flapping member, or null for any other change. */
function flappingLine(
  { kind, member, atMs }: RecordedChange,
  flappers: ReadonlyMap<string | null, Flapping>,
): Line | null {
  const leader = flappers.get(null);
  if (kind === 'leader' && leader !== undefined) {
    const shortText = `Leader changed ${flapCount(leader)}`;
    const text = `${shortText}, latest: ${member ?? 'none'}`;
    return { key: 'leadership', atMs, member: null, text, shortText, others: new Set(), otherCount: 0 };
  }
  const own = member === null ? undefined : flappers.get(member);
  if (own === undefined || !FLAPPING_KINDS.has(kind)) return null;
  const members = [...flappers.values()].filter((each) => each.member !== null);
  const group = members.length > MAX_FLAPPING_LINES ? members : [own];
  return {
    key: group.length > 1 ? 'flapping' : `flapping ${member}`,
    atMs,
    member,
    text: `flapped ${flapCount(...group)}`,
    others: new Set(),
    otherCount: group.length - 1,
  };
}

/** Formats a time as `03:12:07`, with the date unless it is today. The zone is shown next to the clock. */
export const formatChangeTime = (atMs: number, zone: Zone, nowMs: number): string =>
  [formatDay(atMs, zone, nowMs), formatClock(atMs, zone)].filter((part) => part !== null).join(' ');

/** Returns labels for the affected members, from longest to shortest. */
export function subjectsOf({ member, others, atLeast }: RecentChange): string[] {
  if (member === null) return [];
  if (others === 0) return [member];
  return [
    `${member} and ${atLeast ? 'at least ' : ''}${others} ${others === 1 ? 'other' : 'others'}`,
    `${member} +${others}${atLeast ? ' or more' : ''}`,
  ];
}
