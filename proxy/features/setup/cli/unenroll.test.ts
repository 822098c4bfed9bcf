// Covers a cluster that cannot be reached. The removal from real servers is tested in e2e/system.

import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { beforeEach, expect, it } from 'vitest';
import { parseCommandLine } from '#core/cli/command-line.ts';
import { systemFiles } from '#core/config/files.ts';
import { parseConfig } from '#core/config/parse-config.ts';
import { type Scene, scene } from '#testing/enrollment.ts';
import { fingerprintOf } from '../enroll/client-pair.ts';
import { systemFileSystem } from '../enroll/system-file-system.ts';
import { unenrollCommand } from './unenroll.ts';

let here: Scene;
let cwd = '';
const enroll = async (name = 'prod') =>
  here.enroll(await here.token([]), {
    name,
    place: systemFileSystem,
    configPath: join(cwd, 'rollcall.yaml'),
  });
const filesOf = (name: string): string[] => readdirSync(cwd).filter((file) => file.startsWith(name));

beforeEach(async () => {
  here = await scene('lxd-5.21', { members: 1 });
  cwd = mkdtempSync(join(tmpdir(), 'rollcall-unenroll-'));
  writeFileSync(join(cwd, 'lxc'), '#!/bin/sh\necho "Error: connection refused" >&2\nexit 1\n', {
    mode: 0o755,
  });
  await enroll();
  return async () => {
    await here.sim.close();
    rmSync(cwd, { recursive: true });
  };
});

/** With `typed`, the command runs in a terminal. */
async function unenroll(args: string[], typed?: string, whileWaiting = (): void => {}) {
  const line = parseCommandLine(['unenroll', '--client', 'lxc', ...args], '1.0.0');
  if (line.kind !== 'run') throw new Error(line.output.stderr);
  const stream = () => Object.assign(new PassThrough(), { isTTY: typed !== undefined, setRawMode() {} });
  const [stdin, stdout] = [stream(), stream()];
  stdin.write(typed ?? '');
  const env = { PATH: cwd, ROLLCALL_DATA: cwd };
  const readSettings = (files = systemFiles) =>
    parseConfig({ env, flags: {}, cwd, files, nowMs: Date.now() });
  let filesWhileWaiting: string[] = [];
  const pause = async () => {
    filesWhileWaiting = readdirSync(cwd);
    whileWaiting();
  };
  const output = await unenrollCommand({ given: line.given, env, cwd, stdin, stdout, readSettings, pause });
  return { ...output, filesWhileWaiting, plan: String(stdout.read()) };
}

it('does not skip the revocation for --yes, and names the option that does', async () => {
  expect(await unenroll(['--yes'])).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('--no-revoke'),
  });
  expect(filesOf('prod')).toHaveLength(3);
});

it('lists what stays trusted, and leaves nothing in the way of a replacement', async () => {
  await enroll('lab');
  writeFileSync(join(cwd, 'prod.endpoints.json'), '{"endpoints":[]}');
  const fingerprint = fingerprintOf(readFileSync(join(cwd, 'prod.crt'), 'utf8'));
  expect(await unenroll(['prod', '--yes', '--no-revoke'])).toMatchObject({
    exitCode: 0,
    plan: expect.stringContaining(fingerprint),
  });
  expect(filesOf('prod')).toEqual([]);
  expect(filesOf('lab')).toHaveLength(3);
  expect(await enroll()).toMatchObject({ ok: true });
});

it('keeps the record of the removal until a running Rollcall has read the configuration', async () => {
  const { filesWhileWaiting } = await unenroll(['--yes', '--no-revoke']);
  expect(filesWhileWaiting).toContainEqual(expect.stringContaining('removal'));
  expect(readdirSync(cwd)).not.toContainEqual(expect.stringContaining('removal'));
});

async function interruptRemovalOfProd(): Promise<void> {
  const run = unenroll(['prod', '--yes', '--no-revoke'], undefined, () => {
    throw new Error('interrupted');
  });
  await expect(run).rejects.toThrow('interrupted');
}

it.each([[['prod']], [[]]])('finishes an interrupted removal of the last cluster, given %j', async (name) => {
  const fingerprint = fingerprintOf(readFileSync(join(cwd, 'prod.crt'), 'utf8'));
  await interruptRemovalOfProd();
  expect(await unenroll([...name, '--yes', '--no-revoke'])).toMatchObject({
    exitCode: 0,
    plan: expect.stringContaining(fingerprint),
  });
  expect(readdirSync(cwd).toSorted()).toEqual(['lxc', 'rollcall.yaml']);
});

it('finishes an interrupted removal instead of removing the cluster that is left', async () => {
  await enroll('lab');
  await interruptRemovalOfProd();
  await unenroll(['--yes', '--no-revoke']);
  expect([filesOf('prod').length, filesOf('lab').length]).toEqual([0, 3]);
});

it('does not finish the removal of another cluster than the named one', async () => {
  await interruptRemovalOfProd();
  expect(await unenroll(['lab', '--yes', '--no-revoke'])).toMatchObject({ exitCode: 2 });
  expect(filesOf('prod')).toHaveLength(3);
});

it('keeps the files of an interrupted removal if the configuration uses them again', async () => {
  const path = join(cwd, 'rollcall.yaml');
  const text = readFileSync(path, 'utf8');
  await interruptRemovalOfProd();
  writeFileSync(path, text.replace('name: prod', 'name: main'));
  expect(await unenroll(['prod', '--yes', '--no-revoke'])).toMatchObject({ exitCode: 2 });
  expect(filesOf('prod')).toHaveLength(3);
});

it('does not ask after a mistyped remote', async () => {
  expect(await unenroll(['--remote', 'typo'], 'y')).toMatchObject({ exitCode: 2 });
  expect(filesOf('prod')).toHaveLength(3);
});

it('needs a name among several clusters', async () => {
  await enroll('lab');
  expect(await unenroll(['--yes', '--no-revoke'])).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('prod, lab'),
  });
});

it.each([
  ['\r', 3],
  ['y', 0],
])('asks in a terminal, where %j leaves %i files', async (typed, count) => {
  expect((await unenroll([], typed)).plan).toContain('connection refused');
  expect(filesOf('prod')).toHaveLength(count);
});

it('names all files that a removal by hand has left, when the replacement is enrolled', async () => {
  rmSync(join(cwd, 'rollcall.yaml'));
  writeFileSync(join(cwd, 'prod-actions.key'), 'old');
  const outcome = JSON.stringify(await enroll());
  for (const file of ['prod.key', 'prod.crt', 'prod-cluster.crt', 'prod-actions.key'])
    expect(outcome).toContain(file);
});
