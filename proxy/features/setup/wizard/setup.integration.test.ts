import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { parseCommandLine } from '#core/cli/command-line.ts';
import { editConfigFile } from '#core/config/edit-file.ts';
import type { Environment } from '#core/config/environment.ts';
import { systemFiles } from '#core/config/files.ts';
import { type ConfigResult, parseConfig } from '#core/config/parse-config.ts';
import { P256, selfSigned } from '#core/util/self-signed.ts';
import { type Scene, scene } from '#testing/enrollment.ts';
import { failNameLookups } from '#testing/failing-resolver.ts';
import { createPlainDialog } from './dialog.ts';
import { runSetup } from './setup.ts';

const LOCAL = {
  ROLLCALL_LISTEN: '127.0.0.1:8484',
  ROLLCALL_COMMAND: 'docker compose exec rollcall rollcall',
};
const OPEN = { ...LOCAL, ROLLCALL_LISTEN: '0.0.0.0:8484' };
const OWN_TLS = { ...OPEN, ROLLCALL_TLS_CERT: 'own.crt', ROLLCALL_TLS_KEY: 'own.key' };
const UNCHANGED = 'Nothing was changed.';
const REPLACED = 'The certificate was replaced';
const HTTPS = { ok: true, config: { tls: { written: { cert: 'rollcall-https.crt' } } } };
const HTTP = { ok: true, config: { tls: null } };

let cluster: Scene;
let cwd = '';
const write = (name: string, text: string): void => writeFileSync(join(cwd, name), text, { mode: 0o600 });

beforeAll(async () => {
  cluster = await scene('lxd-5.21');
});
afterAll(() => cluster.sim.close());
beforeEach(async () => {
  cwd = mkdtempSync(join(tmpdir(), 'rollcall-setup-'));
  write('token', await cluster.token(['default']));
  write('password', 'correct horse 1');
  const own = await selfSigned({
    commonName: 'own',
    usage: 'server',
    algorithm: P256,
    fromMs: Date.now(),
    years: 1,
    hosts: ['own.example.org'],
  });
  write('own.crt', own.certPem);
  write('own.key', own.keyPem);
  return () => rmSync(cwd, { recursive: true });
});

/** Returns what setup printed, or throws its error. It is cut off when it prints `stopAt`. */
async function setup(env: Environment, options: string[] = [], stopAt?: string): Promise<string> {
  const line = parseCommandLine(
    ['setup', '--trust-token-file', 'token', '--operator-password-file', 'password', ...options],
    '1.0.0',
  );
  if (line.kind !== 'run') throw new Error(line.output.stderr);
  let printed = '';
  const output = {
    write(text: string): void {
      if (stopAt !== undefined && text.includes(stopAt)) throw new Error('stopped');
      printed += text;
    },
  };
  const { exitCode, stderr } = await runSetup({
    given: line.given,
    env,
    cwd,
    configCwd: cwd,
    configPath: join(cwd, 'rollcall.yaml'),
    isService: false,
    dialog: createPlainDialog(output, output),
  });
  if (exitCode !== 0) throw new Error(stderr);
  return printed;
}

const atStart = (env: Environment): ConfigResult =>
  parseConfig({ env, flags: {}, cwd, files: systemFiles, nowMs: Date.now() });

it('gives the address in ROLLCALL_LISTEN a login, HTTPS and a URL, once', async () => {
  expect(atStart(OPEN).ok).toBe(false);
  const printed = await setup(OPEN);
  expect(atStart(OPEN)).toMatchObject(HTTPS);
  expect(atStart(OPEN)).toMatchObject({ config: { publicUrl: expect.stringMatching(/^https:.*:8484$/) } });
  expect(readFileSync(join(cwd, 'rollcall.yaml'), 'utf8')).not.toMatch(/^listen/m);
  expect(printed).toContain(`docker compose cp rollcall:${cwd}/rollcall-https.crt .`);
  expect(printed).toContain('docker compose up');
  expect(printed).not.toContain(REPLACED);
  const repeated = await setup(OPEN);
  expect(repeated).toContain(UNCHANGED);
  expect(repeated).not.toContain(REPLACED);
});

it('keeps HTTP for an address in the file, which may be behind a reverse proxy', async () => {
  write('rollcall.yaml', 'listen: 0.0.0.0:8484\n');
  expect(await setup({})).toContain('--listen 0.0.0.0:8484');
  expect(atStart({})).toMatchObject(HTTP);
});

it.each(['https://proxy.example.org', 'http://192.0.2.1:8484'])('keeps HTTP for the URL %s', async (url) => {
  expect(await setup(OPEN, ['--public-url', url])).toContain('keeps HTTP');
  expect(atStart(OPEN)).toMatchObject(HTTP);
});

it('issues the certificate for the public URL and ROLLCALL_HOSTS', async () => {
  await setup({ ...OPEN, ROLLCALL_HOSTS: 'wall.example.org' }, [
    '--public-url',
    'https://rollcall.example.org:8484',
  ]);
  const names = expect.arrayContaining(['rollcall.example.org', 'wall.example.org']);
  expect(atStart(OPEN)).toMatchObject({ config: { tls: { pair: { names } } } });
});

it.each(['Created a self-signed', 'Configured HTTPS', 'Created the operator'])(
  'finishes a run that ended after "%s"',
  async (step) => {
    await expect(setup(OPEN, [], step)).rejects.toThrow('stopped');
    await setup(OPEN);
    expect(atStart(OPEN)).toMatchObject(HTTPS);
  },
);

it.each(['publicUrl: https://example.org', 'trustedProxies: [192.0.2.1]'])(
  'keeps HTTP behind a reverse proxy with %s',
  async (line) => {
    write('rollcall.yaml', `${line}\n`);
    expect(await setup(OPEN)).not.toMatch(/rollcall-https|unencrypted/);
    expect(atStart(OPEN)).toMatchObject(HTTP);
    expect(await setup(OPEN)).toContain(UNCHANGED);
  },
);

it('does not call a configuration insecure that cannot start', async () => {
  write('rollcall.yaml', 'access: 5\n');
  const printed = await setup(OPEN).catch(String);
  expect(printed).toContain('access');
  expect(printed).not.toContain('INSECURE');
});

it('keeps HTTP on loopback', async () => {
  expect(await setup(LOCAL)).not.toMatch(/rollcall-https|unencrypted/);
  expect(atStart(LOCAL)).toMatchObject(HTTP);
});

it('tells a reverse proxy which scheme a loopback address has', async () => {
  expect(await setup(LOCAL)).toMatch(/Without tls.*http:\/\/127\.0\.0\.1:8484/);
  expect(await setup({}, ['--listen', '0.0.0.0:8484'])).not.toContain('Reverse proxy');
  expect(await setup({}, ['--listen', '127.0.0.1:8484'])).toMatch(/https:\/\/127\.0\.0\.1:8484.*remove tls/s);
  expect(atStart({})).toMatchObject(HTTPS);
});

it('switches a working HTTP installation to HTTPS only on request', async () => {
  await setup(LOCAL);
  const printed = await setup(OPEN);
  expect(printed).toContain(UNCHANGED);
  expect(printed).toContain('--listen 0.0.0.0:8484');
  await setup(OPEN, ['--listen', '0.0.0.0:8484']);
  expect(atStart(OPEN)).toMatchObject(HTTPS);
});

it('refuses an address that ROLLCALL_LISTEN would override', async () => {
  await expect(setup(LOCAL, ['--listen', '0.0.0.0:8484'])).rejects.toThrow('ROLLCALL_LISTEN overrides');
});

it.each([
  ['ROLLCALL_HOSTS', { ...LOCAL, ROLLCALL_HOSTS: 'a.example.org' }, ['--hosts', 'b.example.org']],
  ['ROLLCALL_TLS_CERT', OWN_TLS, ['--tls-cert', 'other.crt', '--tls-key', 'other.key']],
])('warns of an option that %s would override', async (name, env, options) => {
  expect(await setup(env, options)).toContain(`${name} overrides`);
});

it('ignores its own certificate while ROLLCALL_TLS_CERT names another', async () => {
  write('rollcall.yaml', 'tls: { cert: rollcall-https.crt, key: rollcall-https.key }\n');
  const printed = await setup(OWN_TLS);
  expect(printed).not.toMatch(/self-signed/i);
  expect(printed).toContain('open https://own.example.org:8484');
});

it('says that clients need a certificate that it replaced', async () => {
  await setup(OPEN);
  expect(await setup(OPEN, ['--hosts', 'new.example.org', '--dry-run'])).toContain('kiosks');
  expect(await setup(OPEN, ['--hosts', 'new.example.org'])).toContain(REPLACED);
  write('rollcall-https.crt', 'damaged');
  expect(await setup(OPEN)).toContain(REPLACED);
  expect(await setup(OPEN, ['--tls-cert', 'own.crt', '--tls-key', 'own.key'])).toContain(REPLACED);
});

it('reads the cluster through a discovered member if no endpoint responds', async () => {
  const env = { ...LOCAL, ROLLCALL_DATA: cwd };
  await setup(env);
  const retired = await scene('lxd-5.21', { members: 1 });
  editConfigFile(join(cwd, 'rollcall.yaml'), [
    { set: ['clusters', 0, 'endpoints'], value: [...retired.sim.endpoints] },
  ]);
  await retired.sim.close();
  await expect(setup(env)).rejects.toThrow('cannot be read');
  write('lxd.endpoints.json', JSON.stringify({ endpoints: cluster.sim.endpoints }));
  expect(await setup(env)).toContain('Members: 3');
});

it("keeps the user's certificate if it does not cover the URL, and names the command", async () => {
  const printed = await setup(OWN_TLS, ['--public-url', 'https://other.example.org:8484']);
  expect(printed).toMatch(/does not cover other\.example\.org.*--tls-cert FILE/s);
  expect(atStart(OWN_TLS)).toMatchObject({ config: { tls: { pair: { names: ['own.example.org'] } } } });
});

it('names a member whose host name does not resolve, until it has a URL', async ({ onTestFinished }) => {
  const named = await scene('lxd-5.21', { hostNames: { 'node-3': 'three.invalid' } });
  onTestFinished(() => named.sim.close());
  failNameLookups();
  write('token', await named.token(['default']));
  expect(await setup(LOCAL)).toContain('three.invalid does not resolve');

  const members = { 'node-3': named.sim.endpoints[2] };
  editConfigFile(join(cwd, 'rollcall.yaml'), [{ set: ['clusters', 0, 'members'], value: members }]);
  expect(await setup(LOCAL)).not.toContain('three.invalid');
});
