import { readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { TestCluster } from './clusters/cluster.ts';
import { realLxd } from './contract/targets.ts';
import { cleanEnvironment } from './launcher/environment.ts';
import { freshClone } from './launcher/fresh-clone.ts';
import {
  INSTALL_TIMEOUT_MS,
  TIMEOUT_MS,
  isResponding,
  expectDemoThenCluster,
  type RunningProgram,
  waitUntilServing,
  start,
} from './launcher/program.ts';

const { version } = JSON.parse(readFileSync(join(import.meta.dirname, '../package.json'), 'utf8'));

const lxd = await realLxd();

describe.skipIf(process.platform !== 'linux')('a fresh clone', () => {
  let clone: Awaited<ReturnType<typeof freshClone>>;
  let home: string;
  let cluster: TestCluster | undefined;
  let firstCommand: Awaited<ReturnType<typeof rollcall>>;
  let firstStart: { stderr: string };
  const running: RunningProgram[] = [];

  beforeAll(async () => {
    home = await mkdtemp(join(tmpdir(), 'rollcall-home-'));
    clone = await freshClone();
    if (!('missing' in lxd)) cluster = await lxd.start();
    firstCommand = await rollcall('--version');
    const program = startServing();
    await waitUntilServing(program, INSTALL_TIMEOUT_MS);
    firstStart = program.output();
    program.kill('SIGTERM');
    await program.ended;
  }, INSTALL_TIMEOUT_MS);

  afterAll(async () => {
    for (const program of running) program.kill('SIGTERM');
    await Promise.all(running.map(({ ended }) => ended));
    await cluster?.close();
    await clone.remove();
    await rm(home, { recursive: true });
  });

  function launch(args: string[], cwd: string, more: Record<string, string> = {}): RunningProgram {
    const options = { cwd, env: { ...cleanEnvironment(), HOME: home, ...more } };
    const program = start(process.execPath, [join(clone.path, 'rollcall.mjs'), ...args], options);
    running.push(program);
    return program;
  }

  async function rollcall(...args: string[]) {
    const program = launch(args, home);
    return { exitCode: await program.ended, ...program.output() };
  }

  const startServing = () =>
    launch(['start'], clone.path, {
      ROLLCALL_LISTEN: '127.0.0.1:0',
      ROLLCALL_DATA: join(clone.path, 'data'),
    });

  test('the first command installs the dependencies, reports it and runs', () => {
    expect(firstCommand).toEqual({
      exitCode: 0,
      stdout: `${version}\n`,
      stderr: expect.stringMatching(/^rollcall: installing dependencies \.\.\. [\d.]+ s\n$/),
    });
  });

  test('the second command runs without setup', async () => {
    expect(await rollcall('--version')).toEqual({ exitCode: 0, stdout: `${version}\n`, stderr: '' });
  });

  test('the exit code and one-line error message are passed through', async () => {
    const { exitCode, stderr } = await rollcall('strat');
    expect({ exitCode, stderr }).toEqual({
      exitCode: 2,
      stderr: expect.stringMatching(/^rollcall: unknown command strat.*\n$/),
    });
  });

  test('the first start builds the pages', () => {
    expect(firstStart.stderr).toMatch(/rollcall: building the web pages \.\.\. [\d.]+ s\n/);
  });

  test('it serves the pages, the demo, then a real cluster', async () => {
    const program = startServing();
    const address = await waitUntilServing(program);
    expect(await (await fetch(address)).text()).toContain('<script type="module"');
    if (cluster !== undefined)
      await expectDemoThenCluster(
        address,
        cluster,
        (...args) => launch(['enroll', ...args], clone.path).ended,
      );
    program.kill('SIGINT');
    expect(await program.ended).toBe(0);
    expect(await isResponding(address)).toBe(false);
  });

  test('a start with nothing changed installs and builds nothing', async () => {
    const program = startServing();
    await waitUntilServing(program);
    expect(program.output().stderr).not.toMatch(/installing|building/);
    program.kill('SIGTERM');
    expect(await program.ended).toBe(0);
  });

  test('no process survives when `npm start` is killed', async () => {
    const env = { ...cleanEnvironment(), ROLLCALL_LISTEN: '127.0.0.1:0' };
    const program = start('npm', ['start'], { cwd: clone.path, env });
    const address = await waitUntilServing(program);
    program.kill('SIGKILL');
    await expect.poll(() => isResponding(address), { timeout: TIMEOUT_MS }).toBe(false);
  });
});
