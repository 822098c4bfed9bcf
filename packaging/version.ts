import type { Commit } from '../bin/commit.mjs';

/**
 * Returns a version by which packages of later commits sort as newer. The time comes first, because it is also
 * right in a shallow clone. The count orders commits that were rebased within one second.
 */
export function packageVersion(release: string, commit: Commit | null): string {
  // In Debian versions, ~ marks a prerelease.
  const base = release.replace('-', '~');
  if (commit === null) return base;
  const time = new Date(commit.atMs).toISOString().slice(0, 19).replaceAll(/\D/g, '');
  return `${base}+${time}.${commit.count}.${commit.id}`;
}
