/**
 * Keeps files usable by the service when a command runs as root, such as `sudo rollcall enroll`. For other
 * users, these functions leave the ownership unchanged.
 */

import { fchownSync, lchownSync, mkdirSync, type Stats, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

type Owner = Pick<Stats, 'uid' | 'gid' | 'mode'>;

const isRoot = (): boolean => process.geteuid?.() === 0;

/**
 * Gives a file that this process created the user and group of `models`: the first one that exists and does
 * not belong to root, or else the first one whose group is not root's. Pass an open descriptor if possible,
 * because the owner of the directory could replace the path. Returns the new owner, or null if it is unchanged.
 */
export function inheritOwner(file: number | string, ...models: readonly string[]): Owner | null {
  if (!isRoot()) return null;
  const owners = models.flatMap((path) => statSync(path, { throwIfNoEntry: false }) ?? []);
  const owner = owners.find(({ uid }) => uid !== 0) ?? owners.find(({ gid }) => gid !== 0);
  if (owner === undefined) return null;
  if (typeof file === 'number') fchownSync(file, owner.uid, owner.gid);
  else lchownSync(file, owner.uid, owner.gid);
  return owner;
}

/** Creates a directory and its missing parents, with the owner of the nearest existing parent. */
export function makeDirectory(path: string): void {
  const first = mkdirSync(resolve(path), { recursive: true });
  if (first === undefined) return;
  for (let created = resolve(path); created.length >= first.length; created = dirname(created))
    inheritOwner(created, dirname(first));
}
