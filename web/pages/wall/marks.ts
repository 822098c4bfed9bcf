/**
 * Tracks recently changed members. A change is highlighted at first, then stays marked until the member is
 * stable.
 */
import { type ChangeKind, MAX_CHANGES, type RecordedChange } from '~wire/change.ts';
import type { Flapping } from '~wire/flapping.ts';
import type { Member } from '~wire/snapshot.ts';

/** How long a change is highlighted. */
const FRESH_MS = 60_000;
/** A member is no longer marked as changed after this long without a change. */
export const STEADY_MS = 10 * 60_000;

/** `changedAtMs` is the time of the latest change. `flapping` is null unless the member is flapping. */
export type ChangeMark = { kind: 'fresh' | 'recent'; changedAtMs: number; flapping: Flapping | null };

/** The kinds of change that are relevant to a member's tile. */
const TILE_CHANGE_KINDS: ReadonlySet<ChangeKind> = new Set<ChangeKind>([
  'member-added',
  'member-renamed',
  'status',
  'answering',
  'leader',
  'roles',
  'version',
]);

/**
 * Returns the recently changed members by name. `changes` must be sorted newest first. If that list is
 * truncated, older changes are inferred from the status and probe timestamps in `members`.
 */
export function marksOf(
  changes: readonly RecordedChange[],
  flapping: readonly Flapping[],
  nowMs: number,
  members: readonly Pick<Member, 'server_name' | 'statusSince' | 'probe'>[] = [],
): ReadonlyMap<string, ChangeMark> {
  const marks = new Map<string, ChangeMark>();
  const add = (member: string, changedAtMs: number, flaps: Flapping | null = null): void => {
    const agoMs = nowMs - changedAtMs;
    if (agoMs > STEADY_MS) return;
    marks.set(member, { kind: agoMs <= FRESH_MS ? 'fresh' : 'recent', changedAtMs, flapping: flaps });
  };
  for (const each of flapping) if (each.member !== null) add(each.member, each.lastAtMs, each);
  for (const { atMs, kind, member } of changes) {
    if (member !== null && !marks.has(member) && TILE_CHANGE_KINDS.has(kind)) add(member, atMs);
  }
  if (changes.length < MAX_CHANGES) return marks;
  for (const { server_name, statusSince, probe } of members) {
    const changedAtMs = Math.max(
      ...[statusSince, probe.since].map(({ atMs, witnessed }) => (witnessed ? atMs : -Infinity)),
    );
    if (!marks.has(server_name)) add(server_name, changedAtMs);
  }
  return marks;
}
