import { nameAt } from '~domain/members/renames.ts';
import type { Change } from '~wire/change.ts';

/**
 * Returns the name at `atMs` of the member that was called `name` earlier or later. Returns null if there is none,
 * or if the last member of that name was removed. `changes` can be in any order, and can repeat.
 */
export function otherNameOf(name: string, changes: readonly Change[], atMs: number): string | null {
  const sorted = changes.toSorted((a, b) => a.atMs - b.atMs);
  const renames = sorted.flatMap(({ kind, before, after, atMs: renamedAtMs }) =>
    kind === 'member-renamed' && before !== null && after !== null
      ? { atMs: renamedAtMs, before, after }
      : [],
  );
  const removal = sorted.findLast(
    (each) => each.kind === 'member-removed' && each.member === name && each.atMs <= atMs,
  );
  const lost = renames.findLast((each) => each.before === name && each.atMs <= atMs);
  if (removal !== undefined && (lost === undefined || lost.atMs < removal.atMs)) return null;
  const namedAtMs = lost
    ? lost.atMs - 1
    : renames.find((each) => each.after === name && each.atMs > atMs)?.atMs;
  return namedAtMs === undefined ? null : nameAt(renames, name, namedAtMs, atMs);
}
