/** Groups the mounts that look alike, without comparing every pair of them. */

import { classOf } from '#core/domain/resources/file-systems.ts';
import { type Attachment, hasRealDevice, isHostPath, looksAlike } from './mount-identity.ts';

export type Group<T> = [T, ...T[]];

/** Over twice the tolerance of `isClose`, so that figures which look alike are in the same or in adjacent cells. */
const CELL_WIDTH = 0.0025;
const CELLS_PER_ROW = 1000;
const ADJACENT = [-1, 0, 1].flatMap((row) => [-1, 0, 1].map((column) => row * CELLS_PER_ROW + column));

/** The row stands for the size, and the column for the share that is available. */
const cellOf = ({ mount: { size = 0, avail = 0 } }: Attachment): number =>
  Math.floor(Math.log(size) / CELL_WIDTH) * CELLS_PER_ROW + Math.floor(avail / size / CELL_WIDTH);

/** Returns the keys under which a mount is filed, and those of the mounts that `looksAlike` can accept for it. */
function keysOf(attachment: Attachment): { own: string[]; sought: string[] } {
  const { instance, mount } = attachment;
  const isReal = hasRealDevice(attachment);
  const own = isReal ? [`device ${mount.device}`] : [];
  const sought = [...own];
  if (isHostPath(attachment)) {
    own.push(isReal ? 'mount point' : 'folder');
    sought.push('folder', ...(isReal ? [] : ['mount point']));
  }
  const local = (key: string): string => `${instance.location}/${key}`;
  return {
    own: classOf(mount) === 'network' ? own : own.map(local),
    sought: [...sought, ...sought.map(local)],
  };
}

/** Adds each group to the earliest one whose first mount looks like its own. All sizes must be above 0. */
export function mergeAlike<T extends Attachment>(
  groups: readonly Group<T>[],
  areDistinct: (a: T, b: T) => boolean,
): Group<T>[] {
  const merged: Group<T>[] = [];
  const filed = new Map<string, Map<number, { position: number; group: Group<T> }[]>>();
  for (const group of groups) {
    const [first] = group;
    const [cell, { own, sought }] = [cellOf(first), keysOf(first)];
    const [match] = sought
      .flatMap((key) => filed.get(key) ?? [])
      .flatMap((cells) =>
        ADJACENT.flatMap(
          (step) =>
            cells
              .get(cell + step)
              ?.find(({ group: [other] }) => looksAlike(other, first) && !areDistinct(other, first)) ?? [],
        ),
      )
      .toSorted((a, b) => a.position - b.position);
    if (match !== undefined) {
      match.group.push(...group);
      continue;
    }
    const entry = { position: merged.length, group: [...group] satisfies Group<T> };
    merged.push(entry.group);
    for (const key of own) {
      filed.getOrInsert(key, new Map()).getOrInsert(cell, []).push(entry);
    }
  }
  return merged;
}
