/** Groups the database role changes of one failover, so that they do not push its cause out of view. */

import { type DatabaseRole, databaseRole } from '~domain/database/roles.ts';
import type { RecordedChange } from '~wire/change.ts';

export type RoleMove = { member: string; role: DatabaseRole; change: RecordedChange };

/** `moves` starts with the new voters. `atMs` is the time of the latest change. */
export type Failover = { key: string; atMs: number; moves: readonly RoleMove[] };

export const FAILOVER_TITLE = 'Database roles changed';

/** The cluster reassigns roles one at a time, so a failover can span several polls. */
const FAILOVER_WINDOW_MS = 15_000;

const ROLE_ORDER: readonly DatabaseRole[] = ['leader', 'voter', 'stand-by', 'spare'];

const rolesIn = (list: string | null): string[] =>
  (list ?? '').split(', ').filter((role) => role !== '' && role !== 'none');

const otherRolesIn = (list: string | null): string =>
  rolesIn(list)
    .filter((role) => databaseRole([role]) === 'spare')
    .join();

/** Returns null if the change has more to report than a new database role, such as a data gap. */
function moveOf(change: RecordedChange): RoleMove | null {
  const { kind, member, before, after, sinceMs } = change;
  if (kind !== 'roles' || member === null || sinceMs !== null) return null;
  const role = databaseRole(rolesIn(after));
  if (role === databaseRole(rolesIn(before)) || otherRolesIn(before) !== otherRolesIn(after)) return null;
  return { member, role, change };
}

/** Maps each change that belongs to a failover to that failover. `changes` must be sorted newest first. */
export function failoversByChange(changes: readonly RecordedChange[]): ReadonlyMap<RecordedChange, Failover> {
  const groups: { first: RecordedChange; moves: Map<string, RoleMove> }[] = [];
  // Start with the oldest change, so that new changes do not regroup existing lines.
  for (const move of changes.flatMap((change) => moveOf(change) ?? []).toReversed()) {
    const open = groups.at(-1);
    const { member, change } = move;
    if (open !== undefined && change.atMs - open.first.atMs <= FAILOVER_WINDOW_MS && !open.moves.has(member))
      open.moves.set(member, move);
    else groups.push({ first: change, moves: new Map([[member, move]]) });
  }
  return new Map(
    groups
      .filter(({ moves }) => moves.size > 1)
      .flatMap(({ first, moves: byMember }) => {
        const moves = [...byMember.values()].toSorted(
          (a, b) => ROLE_ORDER.indexOf(a.role) - ROLE_ORDER.indexOf(b.role),
        );
        const atMs = Math.max(...moves.map(({ change }) => change.atMs));
        const failover: Failover = { key: `change-${first.id}`, atMs, moves };
        return moves.map(({ change }) => [change, failover] as const);
      }),
  );
}

/** Returns the phrase that follows the member's name in a list of moves. */
export const describeMove = ({ role }: RoleMove, index: number): string =>
  index === 0 ? `is now a ${role}` : `a ${role}`;
