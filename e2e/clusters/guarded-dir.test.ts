import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { access, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { makeGuardedDir } from './guarded-dir.ts';

const exists = (path: string) =>
  access(path).then(
    () => true,
    () => false,
  );

/** Starts a process that looks like a daemon logging below `dir`, or like a container helper. */
async function pretendDaemon(dir: string, args = ['--logfile', join(dir, 'm1.log')]) {
  const child = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)', '--', ...args], {
    env: { LXD_DIR: join(dir, 'm1') },
  });
  await once(child, 'spawn');
  return { child, ended: once(child, 'exit') };
}

describe.runIf(process.platform === 'linux')('a guarded directory (requires Linux)', () => {
  let parent: string;
  beforeAll(async () => {
    parent = await mkdtemp(join(tmpdir(), 'rollcall-guard-test-'));
  });
  afterAll(() => rm(parent, { recursive: true }));

  it('is removed along with only its own daemons and their children', async () => {
    const guarded = await makeGuardedDir();
    const guardedDaemon = await pretendDaemon(guarded.path);
    const ofContainer = await pretendDaemon(guarded.path, ['forkproxy']);
    const other = await pretendDaemon(`${guarded.path}-beside`);
    await guarded.release();
    expect(await guardedDaemon.ended).toEqual([null, 'SIGKILL']);
    expect(await ofContainer.ended).toEqual([null, 'SIGKILL']);
    expect(await exists(guarded.path)).toBe(false);
    expect(other.child.exitCode).toBeNull();
    expect(other.child.signalCode).toBeNull();
    other.child.kill();
    await guarded.release();
  });

  it('stops a container, and lets its monitor clean up', async () => {
    const guarded = await makeGuardedDir();
    const script = `require('node:child_process').spawn('sleep', ['60']).on('spawn', () => console.log('started'));`;
    const monitor = spawn(process.execPath, ['-e', script], {
      argv0: '[lxc monitor]',
      env: { ...process.env, LXD_DIR: join(guarded.path, 'm1') },
    });
    const ended = once(monitor, 'exit');
    await once(monitor.stdout, 'data');
    await guarded.release();
    expect(await ended).toEqual([0, null]);
  });

  it("saves the daemons' output in the test results", async ({ onTestFinished }) => {
    const guarded = await makeGuardedDir();
    const saved = join(import.meta.dirname, '../../test-results/daemons', basename(guarded.path));
    onTestFinished(() => rm(saved, { recursive: true, force: true }));
    await writeFile(join(guarded.path, 'm1.out'), 'panic');
    await guarded.release();
    expect(await readFile(join(saved, 'm1.out'), 'utf8')).toBe('panic');
  });

  it('is removed when its owner process is killed', async () => {
    const path = join(parent, 'of-killed');
    const module = join(import.meta.dirname, 'guarded-dir.ts');
    const script = `const { makeGuardedDir } = await import(${JSON.stringify(module)});
      await makeGuardedDir(${JSON.stringify(path)}); console.log('made'); setInterval(() => {}, 1000);`;
    const maker = spawn(process.execPath, ['--input-type=module', '-e', script], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    await once(maker.stdout, 'data');
    expect(await exists(path)).toBe(true);
    maker.kill('SIGKILL');
    await expect.poll(() => exists(path)).toBe(false);
  });

  it('rejects a non-empty directory and keeps its files', async () => {
    await writeFile(join(parent, 'mine'), '');
    await expect(makeGuardedDir(parent)).rejects.toThrow('not empty');
    expect(await exists(join(parent, 'mine'))).toBe(true);
  });
});
