import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, it, onTestFinished } from 'vitest';
import { ALLOCATOR, FLAGS } from '#bin/memory.mjs';

const ROOT = join(import.meta.dirname, '../..');

function temporaryDirectory(): string {
  const dir = mkdtempSync(join(tmpdir(), 'rollcall-start-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  return dir;
}

/** Runs `rollcall` in an npm package whose proxy is `main`, after the code in `preload`. */
function runPackage(command: string, main: string, preload = '') {
  const dir = temporaryDirectory();
  const { bin, files } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  for (const name of [
    'package.json',
    bin.rollcall,
    ...files.filter((file: string) => file.startsWith('bin/')),
  ])
    cpSync(join(ROOT, name), join(dir, name));
  mkdirSync(join(dir, 'compiled'));
  writeFileSync(join(dir, 'compiled/main.js'), main);
  writeFileSync(join(dir, 'preload.mjs'), preload);
  const args = ['--import', './preload.mjs', 'rollcall.mjs', command];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: dir, encoding: 'utf8' });
  return { status, stdout, stderr };
}

const STARTS = 'process.stdout.write("started")';
const STARTED = { status: 0, stdout: 'started', stderr: '' };
const pretendNode = (version: string): string =>
  `Object.defineProperty(process.versions, 'node', { value: '${version}' });`;

it.each(['8.17.0', '18.20.8', '25.99.0'])(
  'Node %s gets one error that names the required version',
  (version) => {
    const { status, stdout, stderr } = runPackage('start', STARTS, pretendNode(version));
    expect({ status, stdout }).toEqual({ status: 1, stdout: '' });
    expect(stderr).toMatch(new RegExp(`^rollcall: Node ${version} is too old: Rollcall needs 26.*\n$`));
  },
);

it.each(['27.0.0', '100.0.0'])('the npm package starts on Node %s', (version) => {
  expect(runPackage('start', STARTS, pretendNode(version))).toEqual(STARTED);
});

it('the npm package starts on Windows, where execve throws', () => {
  const windows = `Object.defineProperty(process, 'platform', { value: 'win32' });
    process.execve = () => { throw new Error('ERR_FEATURE_UNAVAILABLE_ON_PLATFORM'); };`;
  expect(runPackage('start', STARTS, windows)).toEqual(STARTED);
});

it.skipIf(process.platform === 'win32')(
  'the server runs with the memory settings, and without SIGUSR1',
  () => {
    const main = 'console.log(JSON.stringify({ flags: process.execArgv, env: process.env }))';
    expect(JSON.parse(runPackage('start', main).stdout)).toMatchObject({
      flags: expect.arrayContaining([...FLAGS, '--disable-sigusr1']),
      env: ALLOCATOR,
    });
  },
);

it.skipIf(process.platform === 'win32')('SIGUSR1 opens no inspector during another command', () => {
  // The inspector announces itself on stderr, and only a listener keeps the signal from it.
  const main = `process.stdout.write(String(process.listenerCount('SIGUSR1')));
    process.kill(process.pid, 'SIGUSR1');`;
  expect(runPackage('enroll', main)).toEqual({ status: 0, stdout: '1', stderr: '' });
});

it(
  'a server without a terminal keeps running after SIGHUP (not on Windows)',
  { tags: 'slow', timeout: 120_000 },
  async ({ skip }) => {
    // `skipIf(false)` would override the tag, and run this test in every tier.
    skip(process.platform === 'win32');
    const cwd = temporaryDirectory();
    const env = { ROLLCALL_LISTEN: '127.0.0.1:0' };
    const server = spawn(process.execPath, [join(ROOT, 'proxy/main.ts'), 'start'], { cwd, env });
    onTestFinished(() => void server.kill('SIGKILL'));
    const exit = once(server, 'exit');
    for await (const line of createInterface(server.stdout)) {
      if (line.includes(' is at http://')) server.kill('SIGHUP');
      if (line.includes('SIGHUP')) server.kill('SIGTERM');
    }
    expect(await exit).toEqual([0, null]);
  },
);
