import { mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { cheapHash } from '../auth/testing/cheap-hash.ts';
import type { ClusterConfig, Config } from '../config/config.ts';
import type { ConfigResult } from '../config/parse-config.ts';
import { progressFile } from '../config/progress-file.ts';
import { SECRETS, fileWith, own, parse } from '../config/testing/settings.ts';
import { type ConfigReloader, watchConfig } from './reload.ts';

const EVERY_MS = 5000;
const SETTLED_MS = 200;
const OLD = fileWith();
const RENEWED = fileWith({ clientCert: 'clientCert: own.crt', clientKey: 'clientKey: own.key' });
const HALF = fileWith({ clientKey: 'clientKey: own.key' });
const WITHOUT_KEY = fileWith({ clientKey: 'clientKey: gone.key' });

let now: ConfigResult;
let taken: (readonly ClusterConfig[])[];
let replaced: ConfigResult[];
let obstacle: string | null;
/** If set, applying the clusters fails with this message. */
let trouble: string | null;
let logged: { level: number; msg: string }[];
let reloading: ConfigReloader;
let suspended: readonly string[];

const configIn = (settings: ConfigResult): Config => {
  if (!settings.ok) throw new Error('these settings can not be used');
  return settings.config;
};
const begin = (everyMs = EVERY_MS): void => {
  reloading = watchConfig({
    running: configIn(now),
    readConfig: () => now,
    async applyClusters(clusters) {
      taken.push(clusters);
      if (trouble !== null) throw new Error(trouble);
    },
    replace(read) {
      replaced.push(read);
      return obstacle;
    },
    log: pino({ base: null }, { write: (line: string) => void logged.push(JSON.parse(line)) }),
    suspendAccounts: (names) => void (suspended = names),
    now: Date.now,
    everyMs,
  });
};
beforeEach(() => {
  vi.useFakeTimers();
  now = parse(OLD);
  suspended = [];
  [taken, replaced, logged, obstacle, trouble] = [[], [], [], null, null];
});
afterEach(async () => {
  await reloading.stop();
  vi.useRealTimers();
});
const find = async (yaml: string | null, times = 1): Promise<void> => {
  now = parse(yaml);
  await vi.advanceTimersByTimeAsync(times * EVERY_MS + SETTLED_MS);
};
const certificates = (): (string | undefined)[] => taken.map(([cluster]) => cluster?.clientCertPem);

it('applies a change once', async () => {
  begin();
  await find(OLD, 3);
  expect(taken).toEqual([]);
  await find(RENEWED, 3);
  expect(certificates()).toEqual([own.cert]);
  await find(OLD);
  expect(certificates()).toHaveLength(2);
});

it('ends a demo as soon as the settings name a cluster', async () => {
  now = parse(null);
  begin();
  await find(null, 3);
  expect([replaced, logged]).toEqual([[], []]);
  obstacle = 'the data directory is in use';
  await find(OLD, 3);
  expect(replaced).toEqual([now]);
  expect(taken).toEqual([]);
  expect(logged).toHaveLength(1);
});

it('ignores a partially written file and reports it if it persists', async () => {
  begin();
  now = parse(HALF);
  await vi.advanceTimersByTimeAsync(EVERY_MS);
  await find(RENEWED);
  expect(certificates()).toEqual([own.cert]);
  expect(logged).toEqual([]);
  await find(HALF, 4);
  expect(taken).toHaveLength(1);
  expect(logged.map(({ level, msg }) => [level, msg])).toEqual([
    [40, 'the new configuration is invalid; the previous one stays in use'],
  ]);
  for (const secret of SECRETS) expect(JSON.stringify(logged)).not.toContain(secret);
});

it('keeps the loaded key and reports its missing file', async () => {
  begin();
  await find(WITHOUT_KEY, 3);
  expect(taken).toEqual([]);
  expect(logged).toMatchObject([{ level: 40, reason: expect.stringContaining('no such file') }]);
  await find(RENEWED);
  expect(certificates()).toEqual([own.cert]);
});

it('reports a cluster that fails to load and applies the next change', async () => {
  begin();
  trouble = 'no such file';
  await find(RENEWED);
  expect(logged).toMatchObject([{ level: 50, err: { message: 'no such file' } }]);
  trouble = null;
  await find(OLD);
  expect(certificates()).toEqual([own.cert, expect.any(String)]);
});

it('keeps the clusters if the new configuration has none', async () => {
  begin();
  await find(null, 2);
  expect(taken).toEqual([]);
  expect(logged).toMatchObject([{ level: 40, reason: 'no cluster is configured' }]);
});

it.each(['{}', 'intervals: { rollCall: 3s }'])(
  'stops the last cluster for unenroll, leaving %s',
  async (rest) => {
    const dir = await mkdtemp(join(tmpdir(), 'rollcall-reload-'));
    onTestFinished(() => rm(dir, { recursive: true }));
    const config = { ...configIn(now), file: join(dir, 'rollcall.yaml') };
    now = { ok: true, config, warnings: [] };
    begin();
    const record = progressFile(config.file, 'removal', config.clusters[0]?.serverFingerprint ?? '');
    await writeFile(record, '{}');
    await find(rest, 2);
    await rm(record);
    await find(rest, 2);
    expect([taken, replaced]).toEqual([[[]], []]);
    expect(reloading.problem()?.kind).not.toBe('rejected');
  },
);

it('explains how a renamed cluster keeps its history', async () => {
  begin();
  await find(fileWith({ name: 'name: prod-eu' }), 2);
  expect(taken).toHaveLength(1);
  expect(logged).toMatchObject([
    { level: 40, cluster: 'prod-eu', msg: expect.stringContaining('"id: prod"') },
  ]);
  await find(fileWith({ name: 'name: prod-eu\n    id: prod' }));
  expect(taken.at(-1)).toMatchObject([{ key: 'prod', name: 'prod-eu' }]);
  expect(logged).toHaveLength(1);
});

it('replaces the whole configuration when a non-cluster setting changes', async () => {
  begin();
  await find(`intervals: { rollCall: 3s }\n${RENEWED}`, 3);
  expect(replaced).toMatchObject([{ config: { rollCallIntervalMs: 3000 } }]);
  expect(taken).toEqual([]);
});

it('reports settings that need a restart and still applies the clusters', async () => {
  begin();
  obstacle = 'listen was changed';
  await find(`listen: 127.0.0.1:9999\n${RENEWED}`, 3);
  expect(certificates()).toEqual([own.cert]);
  expect(logged).toMatchObject([{ level: 40, reason: obstacle }]);
});

it('treats an equivalent full configuration as unchanged', async () => {
  const all = [
    'tls: { cert: own.crt, key: own.key }',
    'publicUrl: https://rollcall.example.org',
    'trustedProxies: [10.0.0.0/8]',
    'access: { header: { name: X-User, from: [10.0.0.1], everyone: true } }',
    OLD,
  ].join('\n');
  now = parse(all);
  begin();
  await find(all, 3);
  expect([taken, replaced, logged]).toEqual([[], [], []]);
});

it('reads the file as soon as it is replaced', async () => {
  vi.useRealTimers();
  const dir = await mkdtemp(join(tmpdir(), 'rollcall-reload-'));
  const file = join(dir, 'rollcall.yaml');
  const never = 2 ** 31 - 1;
  configIn(now).file = file;
  begin(never);
  now = parse(RENEWED);
  configIn(now).file = file;
  await writeFile(`${file}.new`, '');
  await rename(`${file}.new`, file);
  await expect.poll(certificates, { timeout: 60_000 }).toEqual([own.cert]);
  await rm(dir, { recursive: true });
});

it('reports a rejected configuration with its error and time until it is fixed', async () => {
  begin();
  await find(`intervals: { rollCall: soon }\n${OLD}`);
  const atMs = Date.now();
  await vi.advanceTimersByTimeAsync(3 * EVERY_MS);
  expect(reloading.problem()).toEqual({
    kind: 'rejected',
    atMs,
    errors: [expect.stringContaining('intervals.rollCall: "soon" is not a duration')],
    errorCount: 1,
    suspendedAccounts: 0,
  });
  await find(OLD);
  expect(reloading.problem()).toBeNull();
});

it.each([
  'access: { accounts: "ana:hunter2" }',
  'access: { accounts: [{ name: ana, role: viewer, password: a,hunter2 }] }',
  'access: { oidc: { issuer: "https://sso.example.org", clientId: a, clientSecretFile: hunter2 } }',
  'store: hunter2',
  'alerts: { channels: [{ type: slack, urlFile: "https://chat.example.org/hunter2" }] }',
  'history: "https://chat.example.org/?token=hunter2"',
  '"https://chat.example.org/hunter2": x',
])('does not report the secret in %s', async (line) => {
  begin();
  await find(`${line}\n${OLD}`);
  expect(reloading.problem()?.errors.join()).toContain('rollcall.yaml:1');
  expect(reloading.problem()?.errors.join()).not.toContain('hunter2');
});

const HASH = cheapHash('one');
const ANA = `{ name: ana, role: operator, password: '${HASH}' }`;
const BEN = ANA.replace('ana', 'ben');
const withAccounts = (...accounts: string[]): string => `access: { accounts: [${accounts.join()}] }\n${OLD}`;
const INVALID = 'intervals: { rollCall: soon }\n';

it.each([
  ['is removed', withAccounts(ANA), ['ben']],
  ['has another password', withAccounts(ANA, BEN.replace(HASH, cheapHash('two'))), ['ben']],
  ['has another role', withAccounts(ANA, BEN.replace('operator', 'viewer')), ['ben']],
  ['is limited to some clusters', withAccounts(ANA, BEN.replace('{', '{ clusters: [prod],')), ['ben']],
  ['is removed with all others', OLD, ['ana', 'ben']],
  ['is unchanged', withAccounts(BEN, ANA), []],
  ['is in a misspelled section', withAccounts(ANA, BEN).replace('accounts', 'acounts'), []],
  ['is in a file that is not YAML', `{{\n${withAccounts(ANA)}`, []],
])('locks the right accounts if one %s in a rejected edit', async (_what, yaml, expected) => {
  now = parse(withAccounts(ANA, BEN));
  begin();
  await find(INVALID + withAccounts(ANA, BEN));
  await find(INVALID + yaml);
  expect([suspended, reloading.problem()?.suspendedAccounts]).toEqual([expected, expected.length]);
});

it('keeps an account locked through later errors, and unlocks it when the edit is undone', async () => {
  now = parse(withAccounts(ANA, BEN));
  begin();
  obstacle = 'listen was changed';
  await find(`listen: 127.0.0.1:9999\n${withAccounts(ANA)}`);
  expect(reloading.problem()).toMatchObject({ kind: 'restart-required', errors: [obstacle] });
  for (const damaged of ['{{', '', null]) {
    await find(damaged);
    expect(suspended).toEqual(['ben']);
  }
  await find(withAccounts(ANA, BEN));
  expect([suspended, reloading.problem()]).toEqual([[], null]);
});

it('stops watching once stopped', async () => {
  begin();
  await reloading.stop();
  await find(RENEWED, 3);
  expect(taken).toEqual([]);
});

it('applies a change on request, and repeats the error of an invalid one', async () => {
  begin();
  now = parse(RENEWED);
  reloading.reload();
  await vi.advanceTimersByTimeAsync(SETTLED_MS);
  expect(certificates()).toEqual([own.cert]);
  await find(HALF);
  logged = [];
  reloading.reload();
  expect(logged).toMatchObject([{ level: 40 }]);
  expect(reloading.problem()).toMatchObject({ kind: 'rejected' });
});
