// Every client here is a mock script in a temporary directory, which is the only directory that is searched.

import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { z } from 'zod';
import { type ClientChoice, findAdminClient, query } from './client.ts';

let dir = '';
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'rollcall-client-'));
  chmodSync(dir, 0o755);
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

function install(path: string, script: string): void {
  mkdirSync(dirname(join(dir, path)), { recursive: true });
  writeFileSync(join(dir, path), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
}
const find = (choice: Partial<ClientChoice> = {}): ReturnType<typeof findAdminClient> =>
  findAdminClient({
    remote: null,
    client: null,
    env: { PATH: dir },
    fallbacks: [join(dir, 'snap')],
    ...choice,
  });

const RESPONDS = 'echo {}';
const HAS_REMOTE = `echo '{"site":{"Addr":"https://127.0.0.1:1"}}'`;
const failsWith = (message: string): string => `echo 'Welcome' >&2; echo 'Error: ${message}' >&2; exit 1`;
const failure = (field: 'what' | 'remedy', text: string): object => ({
  error: { [field]: expect.stringContaining(text) },
});

it('suggests a token if no client is installed', async () => {
  expect(await find()).toMatchObject(failure('remedy', 'rollcall enroll TOKEN'));
});

it('finds the snap outside PATH, and does not run the script that would install it', async () => {
  install('lxc', `# lxd-installer\n: > ${dir}/installed`);
  install('snap/lxc', RESPONDS);
  expect(await find()).toMatchObject({ value: { name: 'lxc' } });
  expect(existsSync(join(dir, 'installed'))).toBe(false);
});

it('selects the client whose server responds', async () => {
  install('lxc', failsWith('unix.socket: no such file or directory'));
  install('incus', RESPONDS);
  expect(await find()).toMatchObject({ value: { name: 'incus' } });
});

it.each([null, 'site'])('requires --client if both clients match the remote %s', async (remote) => {
  for (const name of ['lxc', 'incus']) install(name, HAS_REMOTE);
  expect(await find({ remote })).toMatchObject(failure('remedy', '--client'));
  expect(await find({ remote, client: 'incus' })).toMatchObject({ value: { name: 'incus' } });
  expect(await find({ remote, client: 'lxd' })).toMatchObject(failure('remedy', 'lxc or incus'));
});

it('suggests sudo if the socket denies access', async () => {
  install('lxc', failsWith('dial unix unix.socket: connect: permission denied'));
  expect(await find()).toMatchObject(failure('remedy', 'sudo'));
});

it('rejects a remote that is not configured', async () => {
  install('lxc', HAS_REMOTE);
  expect(await find({ remote: 'constructor' })).toMatchObject(failure('remedy', 'lxc remote list'));
  expect(await find({ remote: 'site:' })).toMatchObject({ value: { remote: { name: 'site' } } });
});

it('passes arguments unchanged and ignores the default remote', async () => {
  install('lxc', `printf '['; printf '"%s",' "$@"; echo 'null]'`);
  const client = await find();
  expect(client.ok && (await client.value.send({ method: 'DELETE', path: '/1.0/a b;$c' }))).toEqual({
    ok: true,
    value: ['query', '--force-local', '--request', 'DELETE', '--', 'local:/1.0/a b;$c', null],
  });
});

it.each(['echo SECRET', 'echo SECRET; exit 1', `echo '"SECRET"'`])(
  'keeps standard output out of the error for: %s',
  async (script) => {
    install('lxc', RESPONDS);
    const client = await find();
    install('lxc', script);
    const result = client.ok && (await query(client.value, { method: 'GET', path: '/1.0' }, z.object({})));
    expect(result).toMatchObject(failure('what', 'lxc failed on GET /1.0'));
    expect(JSON.stringify(result)).not.toContain('SECRET');
  },
);

it.runIf(process.geteuid?.() === 0)(
  'uses the remote of the user who ran sudo, as that user (requires root)',
  async () => {
    install('getent', 'echo user:x:4321:4322::/home/user:/bin/sh');
    install(
      'lxc',
      `[ "$HOME $(/usr/bin/id -u) $(/usr/bin/id -g)" = '/home/user 4321 4322' ] && ${HAS_REMOTE}`,
    );
    expect(await find({ remote: 'site' })).toMatchObject({ ok: false });
    const client = await find({ remote: 'site', env: { PATH: dir, HOME: '/root', SUDO_UID: '4321' } });
    expect(client.ok && (await client.value.send({ method: 'GET', path: '/1.0' }))).toMatchObject({
      ok: true,
    });
  },
);
