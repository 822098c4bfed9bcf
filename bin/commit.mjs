import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/**
 * @typedef {object} Commit
 * @property {string} id the abbreviated hash, followed by `.dirty` if tracked files have changed
 * @property {number} atMs
 * @property {number} count the number of commits up to this one; a shallow clone has fewer
 */

/**
 * Describes the commit that is checked out, or returns null if Git cannot tell.
 *
 * @param {string} root the package directory
 * @returns {Commit | null}
 */
export function readCommit(root) {
  // Git would otherwise describe a repository that merely contains an unpacked source archive.
  if (!existsSync(join(root, '.git'))) return null;
  const git = (...args) => {
    const { status, stdout } = spawnSync('git', ['--no-optional-locks', ...args], {
      cwd: root,
      encoding: 'utf8',
    });
    return status === 0 ? stdout.trim() : '';
  };
  const [seconds, hash] = git('rev-list', '--max-count=1', '--timestamp', 'HEAD').split(' ');
  if (hash === undefined) return null;
  const isDirty = git('status', '--porcelain', '--untracked-files=no') !== '';
  return {
    id: hash.slice(0, 8) + (isDirty ? '.dirty' : ''),
    atMs: Number(seconds) * 1000,
    count: Number(git('rev-list', '--count', 'HEAD')),
  };
}
