import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readCommit } from '../bin/commit.mjs';
import { packageVersion } from './version.ts';

const hasDpkg = spawnSync('dpkg', ['--version']).error === undefined;
const commit = { id: 'ffffffff', atMs: Date.UTC(2026, 11, 28, 9, 5, 7), count: 99 };
const current = packageVersion('1.0.0', commit);

test('a package version contains the time, number and hash of the commit', () => {
  expect(current).toBe('1.0.0+20261228090507.99.ffffffff');
  expect(packageVersion('1.0.0', null)).toBe('1.0.0');
});

test.runIf(hasDpkg)('dpkg sorts later commits and releases as newer (requires dpkg)', () => {
  const versions = [
    '0.1.0',
    packageVersion('1.0.0-rc.1', commit),
    current,
    packageVersion('1.0.0', { ...commit, id: '11111111', count: 100 }),
    packageVersion('1.0.0', { id: '00000000', atMs: commit.atMs + 1000, count: 1 }),
    packageVersion('1.0.1', null),
  ];
  const misplaced = versions
    .slice(1)
    .filter(
      (newer, index) =>
        spawnSync('dpkg', ['--compare-versions', versions[index] ?? '', 'lt', newer]).status !== 0,
    );
  expect(misplaced).toEqual([]);
});

test('readCommit marks uncommitted changes and ignores an enclosing repository', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'rollcall-commit-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const git = (...args: string[]) => execFileSync('git', args, { cwd, encoding: 'utf8' });
  git('init', '--quiet');
  expect(readCommit(cwd)).toBeNull();

  writeFileSync(join(cwd, 'file'), 'committed');
  git('add', 'file');
  git(
    '-c',
    'user.name=test',
    '-c',
    'user.email=test@example.org',
    'commit',
    '--no-gpg-sign',
    '-m',
    'Add a file',
  );
  const id = git('rev-parse', 'HEAD').slice(0, 8);
  expect(readCommit(cwd)).toMatchObject({ id, count: 1 });

  writeFileSync(join(cwd, 'file'), 'edited');
  expect(readCommit(cwd)?.id).toBe(`${id}.dirty`);
  mkdirSync(join(cwd, 'unpacked'));
  expect(readCommit(join(cwd, 'unpacked'))).toBeNull();
});
