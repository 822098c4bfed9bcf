/** Determines which permission bits Rollcall depends on to read a key, so that advice never locks it out. */

import type { Stats } from 'node:fs';

/** The class of users in a file's mode that applies to Rollcall. */
export type AccessClass = 'owner' | 'group' | 'others';

/** The effective user and the groups of a process. */
export type ProcessUser = { uid: number; groups: readonly number[] };

export const currentUser = (): ProcessUser => ({
  uid: process.geteuid?.() ?? 0,
  groups: process.getgroups?.() ?? [],
});

export function accessClassOf(file: Pick<Stats, 'uid' | 'gid'>, user: ProcessUser): AccessClass {
  // Root may be checking the files of a service, which reads a file of root:GROUP through that group.
  if (user.uid === 0) return file.uid === 0 && file.gid !== 0 ? 'group' : 'owner';
  if (file.uid === user.uid) return 'owner';
  return user.groups.includes(file.gid) ? 'group' : 'others';
}
