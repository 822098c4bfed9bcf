import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, it, onTestFinished } from 'vitest';

const ROOT = join(import.meta.dirname, '../..');

function temporaryDirectory(): string {
  const dir = mkdtempSync(join(tmpdir(), 'rollcall-start-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  return dir;
}

it('the npm package starts on Windows, where execve throws', () => {
  const dir = temporaryDirectory();
  for (const name of ['rollcall.mjs', 'bin', 'package.json'])
    cpSync(join(ROOT, name), join(dir, name), { recursive: true });
  mkdirSync(join(dir, 'compiled'));
  writeFileSync(join(dir, 'compiled/main.js'), 'process.stdout.write("started")');
  writeFileSync(
    join(dir, 'windows.mjs'),
    `Object.defineProperty(process, 'platform', { value: 'win32' });
    process.execve = () => { throw new Error('ERR_FEATURE_UNAVAILABLE_ON_PLATFORM'); };`,
  );
  const args = ['--import', './windows.mjs', 'rollcall.mjs', 'start'];
  expect(spawnSync(process.execPath, args, { cwd: dir, encoding: 'utf8' })).toMatchObject({
    status: 0,
    stdout: 'started',
  });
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
