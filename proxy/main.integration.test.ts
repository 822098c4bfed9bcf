import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempDisposableSync, readdirSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { systemFileSystem } from './features/setup/enroll/system-file-system.ts';
import { scene } from './testing/enrollment.ts';

const MAIN = join(import.meta.dirname, 'main.ts');

test('unenroll finishes the removal although nobody reads its output', async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'rollcall-main-'));
  const cwd = directory.path;
  const { sim, enroll, token } = await scene('lxd-5.21', { members: 1 });
  onTestFinished(() => sim.close());
  await enroll(await token([]), {
    name: 'prod',
    place: systemFileSystem,
    configPath: join(cwd, 'rollcall.yaml'),
  });
  expect(readdirSync(cwd)).toContain('prod.key');

  const args = [MAIN, 'unenroll', '--yes', '--no-revoke'];
  const child = spawn(process.execPath, args, { cwd, env: { ROLLCALL_DATA: cwd } });
  child.stdout.destroy();
  const [stderr, [exitCode]] = await Promise.all([text(child.stderr), once(child, 'close')]);
  expect({ stderr, exitCode }).toEqual({ stderr: '', exitCode: 0 });
  expect(readdirSync(cwd).filter((file) => /prod|removal/.test(file))).toEqual([]);
});

test.skipIf(!existsSync('/dev/full'))('a command fails if its result is lost on a full disk', async () => {
  await using full = await open('/dev/full', 'w');
  const child = spawn(process.execPath, [MAIN, '--version'], { stdio: ['ignore', full.fd, 'pipe'] });
  const [stderr, [exitCode]] = await Promise.all([child.stderr && text(child.stderr), once(child, 'close')]);
  expect(stderr).toMatch(/^rollcall: the output could not be written: ENOSPC.*\n$/);
  expect(exitCode).toBe(1);
});
