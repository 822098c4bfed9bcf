import { describe, expect, it } from 'vitest';
import { cheapHash } from '#core/auth/testing/cheap-hash.ts';
import type { Config } from '#core/config/config.ts';
import { SECRETS, client, fileWith, own, parse } from '#core/config/testing/settings.ts';
import { NOW_MS, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { SettingsResponse } from '#core/wire/settings.ts';
import { remnantFinder } from '#testing/key-remnants.ts';
import { type RuntimeState, buildSettingsResponse } from './settings-response.ts';

const HASH = cheapHash('correct horse');
const CLIENT_SECRET = 'the-client-secret-of-the-provider';

/** Sets every option, with a recognizable value for each secret. */
const FULL = `
listen: 0.0.0.0:8484
publicUrl: https://rollcall.example.org
trustedProxies: [10.0.0.0/8]
hosts: [board]
timeZone: Asia/Tokyo
tls: { cert: own.crt, key: own.key }
access:
  accounts:
    - { name: ana-the-operator, password: "${HASH}", role: operator }
    - { name: ben, password: "${HASH}", role: viewer }
    - { name: cid, password: "${HASH}", role: viewer }
  oidc:
    issuer: https://sso.example.org/realms/main
    clientId: rollcall-client-id
    rolesClaim: secret-claim
    roles: { operator: [secret-group] }
  header: { name: X-Forwarded-User, from: [127.0.0.1], operators: [secret-person] }
${fileWith()}`;

function configOf(yaml: string | null, env: Record<string, string> = {}): Config {
  const result = parse(yaml, env);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.config;
}
const full = (): Config => configOf(FULL, { ROLLCALL_OIDC_CLIENT_SECRET: CLIENT_SECRET });

const runningWith = (config: Config, differs: Partial<RuntimeState> = {}): RuntimeState => ({
  version: '1.2.3',
  startedAtMs: NOW_MS - 60_000,
  nowMs: NOW_MS,
  clusters: config.clusters.map((cluster) => ({ cluster, snapshot: snapshotOf() })),
  pair: config.tls?.pair ?? null,
  port: null,
  file: { path: '/srv/rollcall.db', bytes: 4096 },
  ...differs,
});

describe('buildSettingsResponse', () => {
  it('omits every secret in the configuration', () => {
    const config = full();
    // Confirm that the secrets are really in the configuration.
    expect(config.access?.oidc?.clientSecret).toBe(CLIENT_SECRET);
    expect(config.access?.accounts[0]?.password).toBe(HASH);
    expect(config.tls?.pair.keyPem).toBe(own.key);
    expect(config.clusters[0]?.clientKeyPem).toBe(client.key);
    const told = JSON.stringify(buildSettingsResponse(config, runningWith(config)));
    for (const secret of [...SECRETS, HASH, HASH.split('$').at(-1) ?? HASH, CLIENT_SECRET, 'PRIVATE KEY'])
      expect(told).not.toContain(secret);
    for (const { key } of [client, own]) expect(remnantFinder(key)(told)).toBeNull();
    // The response must also omit key paths and values that would help an attacker guess a secret.
    for (const hint of [
      'ana-the-operator',
      'rollcall-client-id',
      'secret-',
      'client.key',
      'own.key',
      'BEGIN',
    ])
      expect(told).not.toContain(hint);
  });

  it('omits new configuration fields that are not on the allowlist', () => {
    const config = full();
    const [cluster] = config.clusters;
    const { tls, access } = config;
    const oidc = access?.oidc ?? null;
    if (cluster === undefined || tls === null || access === null || oidc === null) throw new Error('less');
    const more = { passphrase: 'LEAK' };
    const fuller: Config = {
      ...config,
      ...more,
      access: {
        ...access,
        ...more,
        sessions: { ...access.sessions, ...more },
        oidc: { ...oidc, ...more },
      },
      history: { retention: { ...config.history.retention, ...more } },
      clusters: [{ ...cluster, ...more }],
      tls: { ...tls, pair: { ...tls.pair, ...more } },
    };
    expect(JSON.stringify(fuller)).toContain('LEAK');
    expect(JSON.stringify(buildSettingsResponse(fuller, runningWith(fuller)))).not.toContain('LEAK');
  });

  it('returns the settings in the response schema', () => {
    const config = full();
    const told = buildSettingsResponse(config, runningWith(config));
    expect(SettingsResponse.parse(told)).toEqual(told);
    expect(told).toMatchObject({
      nowMs: NOW_MS,
      clusters: [{ key: 'prod', from: 'file', endpoints: ['https://10.0.0.1:8443'] }],
      access: {
        logIn: {
          accounts: { operator: 1, viewer: 2 },
          provider: { host: 'sso.example.org' },
          header: { name: 'x-forwarded-user', from: ['127.0.0.1'] },
          sessions: { idleMs: 43_200_000 },
        },
        listen: '0.0.0.0:8484',
        loopback: false,
        publicUrl: 'https://rollcall.example.org',
        trustedProxies: ['10.0.0.0/8'],
        tls: { fingerprint: own.fingerprint },
      },
      record: { store: 'sqlite', file: '/srv/rollcall.db', bytes: 4096 },
      program: {
        timeZone: 'Asia/Tokyo',
        version: '1.2.3',
        configFile: '/etc/rollcall/rollcall.yaml',
        source: 'rollcall.yaml, environment',
      },
    });
    expect(told.access.hosts).toContain('board');
  });

  it('reports current values instead of startup values', () => {
    const config = full();
    const [cluster] = config.clusters;
    if (cluster === undefined) throw new Error('no cluster');
    const pin = 'cd'.repeat(32);
    const grant = { kind: 'unrestricted' as const, projects: [], groups: [] };
    const told = buildSettingsResponse(config, {
      ...runningWith(config),
      clusters: [
        {
          cluster: { ...cluster, serverFingerprint: pin, clientCertNotAfterMs: 1 },
          snapshot: snapshotOf({ trust: { pin, grant, others: [] } }),
        },
      ],
      port: 49_152,
    });
    expect(told.clusters).toMatchObject([{ pin, grant, clientNotAfterMs: 1 }]);
    expect(told.access.listen).toBe('0.0.0.0:49152');
  });

  it('reports environment-only configuration and in-memory history', () => {
    const config = configOf(null, {
      LXD_ENDPOINTS: 'https://10.0.0.1:8443',
      LXD_CLIENT_CERT: 'client.crt',
      LXD_CLIENT_KEY: 'client.key',
      LXD_SERVER_CERT: 'cluster.crt',
    });
    expect(buildSettingsResponse(config, runningWith(config, { file: null }))).toMatchObject({
      clusters: [{ key: 'lxd', from: 'environment' }],
      access: { logIn: null, loopback: true, tls: null },
      record: { store: 'memory', file: null, bytes: null },
      program: { configFile: null, source: 'environment' },
    });
  });
});
