import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { type InvocationSources, findInvocation } from './invocation.ts';

const dir = mkdtempSync(join(tmpdir(), 'rollcall-invocation-'));
afterAll(() => rmSync(dir, { recursive: true }));
const launcher = join(dir, 'rollcall.mjs');
writeFileSync(launcher, '');
for (const each of ['bin', 'other', 'node_modules/.bin']) mkdirSync(join(dir, each), { recursive: true });
symlinkSync(launcher, join(dir, 'bin/rollcall'));
symlinkSync(launcher, join(dir, 'node_modules/.bin/rollcall'));
writeFileSync(join(dir, 'other/rollcall'), '');

const inPath = (...names: string[]) => ({
  ROLLCALL_LAUNCHER: launcher,
  PATH: names.map((name) => join(dir, name)).join(':'),
});
const COMPOSE = 'docker compose exec rollcall rollcall';

it.each<[string, InvocationSources['env'], string, string, string]>([
  ['a checkout', inPath(), dir, './rollcall.mjs', './rollcall.mjs'],
  ['a checkout in another directory', inPath(), '/srv', launcher, './rollcall.mjs'],
  ['a global npm package', inPath('bin'), '/srv', 'rollcall', 'rollcall'],
  ['a link that only npm adds', inPath('node_modules/.bin'), dir, './rollcall.mjs', './rollcall.mjs'],
  ['a copy that another one hides', inPath('other', 'bin'), dir, './rollcall.mjs', './rollcall.mjs'],
  ['a command run with sudo', { ...inPath('bin'), SUDO_USER: 'ana' }, '/', 'sudo rollcall', 'sudo rollcall'],
  [
    'an archive',
    { ROLLCALL_LAUNCHER: '/opt/my apps/rollcall' },
    '/srv',
    "'/opt/my apps/rollcall'",
    'rollcall',
  ],
  ['a container', { ...inPath(), ROLLCALL_COMMAND: COMPOSE }, '/', COMPOSE, COMPOSE],
  ['a service outside PATH', { ROLLCALL_COMMAND: 'sudo /opt/r' }, '/', 'sudo /opt/r', 'sudo rollcall'],
])('finds the command of %s', (_, env, cwd, command, publicCommand) => {
  expect(findInvocation({ env, cwd, isWindows: false, supervisor: null })).toMatchObject({
    command,
    publicCommand,
  });
});
