import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { acquireLock } from './lock.ts';

const HOLDER = fileURLToPath(new URL('../testing/hold-lock.ts', import.meta.url));

let dir: string;
const holders: ChildProcess[] = [];
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'rollcall-lock-'));
});
afterEach(async () => {
  for (const holder of holders.splice(0)) await end(holder);
  await rm(dir, { recursive: true });
});

async function end(holder: ChildProcess): Promise<void> {
  if (holder.exitCode !== null || holder.signalCode !== null) return;
  holder.kill('SIGKILL');
  await once(holder, 'close');
}

/** Starts another process that tries to acquire the lock, and returns its output. */
async function another(): Promise<{ holder: ChildProcess; said: string }> {
  const holder = spawn(process.execPath, [HOLDER, dir], { stdio: ['pipe', 'pipe', 'inherit'] });
  holders.push(holder);
  const [said] = await once(holder.stdout.setEncoding('utf8'), 'data');
  return { holder, said };
}

test("rejects a second lock and reports the holder's PID", () => {
  expect(acquireLock(dir, 11).ok).toBe(true);
  expect(acquireLock(dir, 12)).toEqual({ ok: false, error: { kind: 'held', pid: 11 } });
});

test('can be acquired after a release, and ignores a repeated release', () => {
  const first = acquireLock(dir, 11);
  if (!first.ok) throw new Error('nobody else is here');
  first.value.release();
  expect(acquireLock(dir, 12).ok).toBe(true);
  first.value.release();
  expect(acquireLock(dir, 13)).toEqual({ ok: false, error: { kind: 'held', pid: 12 } });
});

test('is released when the holder is killed, even if its PID is reused', async () => {
  const { holder, said } = await another();
  expect(said).toBe('taken\n');
  expect(acquireLock(dir, process.pid)).toEqual({ ok: false, error: { kind: 'held', pid: holder.pid } });
  await end(holder);
  expect(acquireLock(dir, holder.pid ?? 0).ok).toBe(true);
});

test('grants the lock to one of several concurrent processes', async () => {
  const all = await Promise.all(Array.from({ length: 6 }, another));
  expect(all.map(({ said }) => said).toSorted()).toEqual([...Array(5).fill('held\n'), 'taken\n']);
});

test('creates a missing directory', () => {
  expect(acquireLock(join(dir, 'not/yet'), 11).ok).toBe(true);
});

test('reports why the lock is unavailable', async () => {
  await writeFile(join(dir, 'file'), '');
  const refused = acquireLock(join(dir, 'file'), 11);
  expect(refused).toEqual({
    ok: false,
    error: { kind: 'unavailable', message: expect.stringContaining('EEXIST') },
  });
  await writeFile(join(dir, 'rollcall.lock'), 'x'.repeat(5000));
  expect(acquireLock(dir, 11)).toMatchObject({ ok: false, error: { kind: 'unavailable' } });
});
