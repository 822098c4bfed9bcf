import { chownSync, linkSync, mkdtempSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parseCommandLine } from '#core/cli/command-line.ts';
import { needsRoot, targetsService } from './context.ts';
import { restoreDataOwnership } from './data-ownership.ts';

function parse(line: string) {
  const parsed = parseCommandLine(line.split(' '), '1');
  if (parsed.kind !== 'run') throw new Error(parsed.output.stderr);
  return parsed;
}

test.runIf(process.platform !== 'win32').each([
  ['enroll --local', {}, '', true],
  ['token list --config /etc/rollcall/rollcall.yaml', {}, '/home/ann/rollcall.yaml', true],
  ['token list --config other.yaml', {}, '', false],
  ['token list', {}, '/home/ann/rollcall.yaml', false],
  ['token list', {}, '/home/ann/data/rollcall.db', false],
  ['token list', { ROLLCALL_DATA: '/srv' }, '', false],
  ['doctor', { LXD_ENDPOINTS: 'https://lxd.example.org' }, '', false],
  ['start', {}, '', false],
  ['service install', {}, '', false],
])('"%s" with %o and the file "%s" targets the service: %s', (line, env, file, expected) => {
  expect(targetsService({ ...parse(line), env, cwd: '/home/ann' }, (path) => path === file)).toBe(expected);
});

test.each([
  ['enroll --local', true],
  ['unenroll', true],
  ['user add ann', true],
  ['history backup copy.db', true],
  ['history export', false],
  ['token create ci', false],
  ['doctor', false],
])('"%s" needs root: %s', (line, expected) => {
  const { command, given } = parse(line);
  expect(needsRoot(command, given)).toBe(expected);
});

test.runIf(process.getuid?.() === 0)(
  "gives root's history files to the directory's owner, except links (requires root)",
  () => {
    const directory = mkdtempSync(join(tmpdir(), 'rollcall-ownership-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    chownSync(directory, 12_345, 12_345);
    const files = ['rollcall.db', 'rollcall.lock', 'linked', 'symlinked'].map((name) =>
      join(directory, name),
    );
    for (const file of files) writeFileSync(file, '');
    linkSync(join(directory, 'linked'), join(directory, 'rollcall.db-wal'));
    symlinkSync('symlinked', join(directory, 'rollcall.db-shm'));
    restoreDataOwnership(directory);
    expect(files.map((file) => statSync(file).uid)).toEqual([12_345, 12_345, 0, 0]);
  },
);
