import { describe, expect, test } from 'vitest';
import { hostTimeZone } from '../util/time-zone.ts';
import { DEFAULT_ALERTS } from './options/alerts.ts';
import {
  client,
  fileWith,
  GOOD_ENVIRONMENT,
  NOW_MS,
  parse,
  problemsOf,
  server,
  warningsOf,
} from './testing/settings.ts';

const DAY_MS = 86_400_000;

const cluster = {
  key: 'prod',
  name: 'prod',
  from: 'file',
  endpoints: ['https://10.0.0.1:8443'],
  clientCertPem: client.cert,
  clientKeyPem: client.key,
  serverFingerprint: server.fingerprint,
  clientCertNotAfterMs: Date.UTC(2036, 0, 1),
  serverCertNotAfterMs: Date.UTC(2036, 0, 1),
  files: {
    clientCert: '/etc/rollcall/client.crt',
    clientKey: '/etc/rollcall/client.key',
    serverCert: '/etc/rollcall/cluster.crt',
  },
};

test('returns the valid parts of an invalid configuration', () => {
  const second = fileWith({ name: 'name: lab', clientKey: 'clientKey: other.key' }).replace(
    'clusters:\n',
    '',
  );
  expect(parse(`listen: nonsense\ndata: state\n${fileWith()}${second}`)).toMatchObject({
    ok: false,
    partial: {
      dataDir: '/etc/rollcall/state',
      listen: { host: '127.0.0.1', port: 8484 },
      clusters: [cluster],
    },
  });
});

test.each([
  ['prod-eu', 'prod-eu'],
  ['Prod.EU_1', 'Prod.EU_1'],
  ['Büro Köln', 'buro-koln'],
  ['Großraum (2)', 'grossraum-2'],
  ['矫俊', 'cluster-5105a663'],
  ['矫俊\n    id: office', 'office'],
])('gives the cluster %j the URL-safe ID %s', (name, key) => {
  const parsed = parse(fileWith({ name: `name: ${name}` }));
  expect(parsed).toMatchObject({ ok: true, config: { clusters: [{ name: name.split('\n')[0], key }] } });
});

test.each(['Europe/Berlin', 'Asia/Kolkata', 'UTC'])('reads the time zone %s', (timeZone) => {
  expect(parse(`timeZone: ${timeZone}`)).toMatchObject({ ok: true, config: { timeZone } });
});

test.each(['Berlin', '+02:00', 'Etc/Unknown', 'BST'])('rejects the time zone %s with one error', (name) => {
  expect(problemsOf(parse(`timeZone: '${name}'`))).toEqual([
    expect.stringMatching(/timeZone: ".*" is .*; use an IANA name/),
  ]);
});

describe('valid configuration', () => {
  test('defaults to the demo on the loopback address', () => {
    const config = {
      listen: { host: '127.0.0.1', port: 8484 },
      insecureListen: false,
      hosts: [],
      tls: null,
      publicUrl: null,
      trustedProxies: [],
      access: null,
      alerts: DEFAULT_ALERTS,
      timeZone: hostTimeZone(),
      dataDir: '/etc/rollcall/data',
      store: null,
      logLevel: 'info',
      rollCallIntervalMs: 2000,
      probeIntervalMs: 2000,
      history: {
        retention: {
          changesMs: 400 * DAY_MS,
          rawMs: 2 * DAY_MS,
          minuteMs: 30 * DAY_MS,
          quarterMs: 400 * DAY_MS,
          maxBytes: 4 * 2 ** 30,
        },
      },
      clusters: [],
      file: null,
      source: 'defaults',
    };
    expect(parse(null)).toEqual({ ok: true, config, warnings: [] });
  });

  test('resolves paths relative to the file', () => {
    const yaml = `listen: "[::1]:80"\ndata: ../state\nintervals: { rollCall: 500ms, probe: 1.5m }\n${fileWith()}`;
    expect(parse(yaml)).toMatchObject({
      ok: true,
      config: {
        listen: { host: '::1', port: 80 },
        dataDir: '/etc/state',
        rollCallIntervalMs: 500,
        probeIntervalMs: 90_000,
        clusters: [cluster],
        file: '/etc/rollcall/rollcall.yaml',
        source: 'rollcall.yaml',
      },
      warnings: [],
    });
  });

  test('accepts addresses and durations as other programs print them', () => {
    const yaml = `listen: "*:80"\nintervals: { rollCall: 1m30s, probe: 1min 5 sec }\n${fileWith()}`;
    expect(parse(yaml, {}, { insecureListen: true })).toMatchObject({
      ok: true,
      config: {
        listen: { host: '0.0.0.0', port: 80 },
        rollCallIntervalMs: 90_000,
        probeIntervalMs: 65_000,
      },
    });
    expect(problemsOf(parse(yaml))).toEqual([expect.stringContaining('is open to other machines')]);
  });

  test('reads environment variables', () => {
    const env = {
      ...GOOD_ENVIRONMENT,
      ROLLCALL_LOG_LEVEL: 'DEBUG',
      ROLLCALL_DATA: '/srv',
      ROLLCALL_LISTEN: ':9000',
    };
    const endpoints = ['https://10.0.0.1:8443', 'https://10.0.0.2:8443'];
    expect(parse(null, env)).toMatchObject({
      ok: true,
      config: {
        listen: { host: '127.0.0.1', port: 9000 },
        dataDir: '/srv',
        logLevel: 'debug',
        clusters: [{ ...cluster, key: 'lxd', name: 'lxd', from: 'environment', endpoints }],
        source: 'environment',
      },
    });
  });

  test('prefers the environment to the file for listen and data', () => {
    const yaml = `listen: 127.0.0.1:1\ndata: file-data\n${fileWith()}`;
    expect(parse(yaml, { ROLLCALL_LISTEN: '127.0.0.1:2', ROLLCALL_DATA: 'env-data' })).toMatchObject({
      config: {
        listen: { port: 2 },
        dataDir: '/etc/rollcall/env-data',
        source: 'rollcall.yaml, environment',
      },
    });
  });

  test('normalizes hosts and adds the listen host name', () => {
    const file = `hosts: [Rollcall.Example.ORG., board]\n${fileWith()}`;
    expect(parse(file)).toMatchObject({ ok: true, config: { hosts: ['rollcall.example.org', 'board'] } });
    const env = { ROLLCALL_HOSTS: 'wall.example.org, board', ROLLCALL_LISTEN: 'localhost:80' };
    expect(parse(file, env)).toMatchObject({
      ok: true,
      config: { hosts: ['wall.example.org', 'board', 'localhost'] },
    });
    expect(problemsOf(parse(null, { ROLLCALL_HOSTS: 'https://board:80,*' }))).toEqual([
      expect.stringMatching(/^environment: ROLLCALL_HOSTS: "https:\/\/board:80" is not a host name; use /),
      expect.stringMatching(/^environment: ROLLCALL_HOSTS: "\*" is not a host name; use /),
    ]);
    expect(problemsOf(parse(`hosts: []\n${fileWith()}`))).toEqual([
      'rollcall.yaml:1: hosts: is an empty list; list a name, such as rollcall.example.org, or remove the line',
    ]);
    expect(problemsOf(parse(`hosts: board\n${fileWith()}`))).toEqual([
      'rollcall.yaml:1: hosts: is the single value "board"; use a list (lines that start with "- ")',
    ]);
  });

  test('reads history retention in any unit, with defaults for omitted values', () => {
    const yaml = 'history: { keep: { changes: 1.5d, raw: 90m, minutes: 12 h }, maxSize: 1.5GiB }';
    expect(parse(yaml)).toMatchObject({
      ok: true,
      config: {
        history: {
          retention: {
            changesMs: 1.5 * DAY_MS,
            rawMs: 5_400_000,
            minuteMs: 43_200_000,
            quarterMs: 400 * DAY_MS,
            maxBytes: 1.5 * 2 ** 30,
          },
        },
      },
    });
  });

  test.each([
    ['64MB', 64_000_000],
    ['64MiB', 67_108_864],
    ['2 tb', 2_000_000_000_000],
    ['700000kB', 700_000_000],
    ['80000000B', 80_000_000],
  ])('parses the size %s', (maxSize, maxBytes) => {
    const result = parse(`history: { maxSize: ${maxSize} }`);
    expect(result.ok && result.config.history.retention.maxBytes).toBe(maxBytes);
  });

  test('keeps typographic quotes in a name', () => {
    const result = parse(fileWith({ name: 'name: “Prod”' }));
    expect(result.ok && result.config.clusters[0]?.name).toBe('“Prod”');
  });

  const colons = server.fingerprint.toUpperCase().replace(/(..)(?!$)/g, '$1:');
  test.each([
    ['openssl writes it', colons],
    ['openssl prints it', `sha256 Fingerprint=${colons}`],
    ['an older openssl prints it', `SHA256 Fingerprint=${colons}`],
    ['openssl dgst prints it', `SHA2-256(stdin)= ${server.fingerprint}`],
    ['an older openssl dgst prints it', `SHA256(cluster.der)= ${server.fingerprint}`],
    ['sha256sum prints it', `${server.fingerprint}  cluster.der`],
    ['Windows copies it', `\u200e${colons.replaceAll(':', ' ')}`],
    ['lxc info prints it', `certificate_fingerprint: ${server.fingerprint}`],
    ['browsers show it', colons.replaceAll(':', ' ')],
    ['ssh and others mark it', `SHA-256: ${server.fingerprint}`],
  ])('accepts a server fingerprint as %s', (_who, written) => {
    expect(parse(fileWith({ serverCert: `serverFingerprint: "${written}"` }))).toMatchObject({
      config: {
        clusters: [
          { serverFingerprint: server.fingerprint, serverCertNotAfterMs: null, files: { serverCert: null } },
        ],
      },
    });
  });

  test('accepts trailing commas and surrounding quotes in environment lists', () => {
    const env = {
      ...GOOD_ENVIRONMENT,
      LXD_ENDPOINTS: '"https://a.example:8443, https://b.example:8443,"',
      ROLLCALL_HOSTS: 'rollcall.example.org, nas.example.org,',
    };
    expect(parse(null, env)).toMatchObject({
      ok: true,
      config: {
        hosts: ['rollcall.example.org', 'nas.example.org'],
        clusters: [{ endpoints: ['https://a.example:8443', 'https://b.example:8443'] }],
      },
    });
  });

  test('accepts addresses without https://, in uppercase or with a trailing comma', () => {
    const endpoints = ['10.0.0.1:8443,', 'HTTPS://Node-2.Example.org,', '"[FD42::3]:8443"'];
    const yaml = fileWith({ endpoints: ['endpoints:', ...endpoints].join('\n      - ') });
    expect(parse(yaml)).toMatchObject({
      config: {
        clusters: [
          {
            endpoints: ['https://10.0.0.1:8443', 'https://node-2.example.org:8443', 'https://[fd42::3]:8443'],
          },
        ],
      },
    });
  });

  test('ignores blank variables', () => {
    expect(parse(fileWith(), { LXD_ENDPOINTS: '', LXD_CLIENT_KEY: ' ' })).toMatchObject({
      ok: true,
      config: { clusters: [cluster] },
    });
  });

  test('preserves the order of clusters', () => {
    const second = fileWith({ name: 'name: lab' }).replace('clusters:\n', '');
    const result = parse(fileWith() + second);
    expect(result.ok && result.config.clusters.map(({ name }) => name)).toEqual(['prod', 'lab']);
  });
});

test('reports all errors at once', () => {
  const yaml = `listen: nowhere\n${fileWith({ name: 'name: "--"', serverCert: 'serverCrt: x', clientKey: '' })}`;
  expect(problemsOf(parse(yaml, { ROLLCALL_LOG_LEVEL: 'loud' }))).toHaveLength(6);
});

describe('warnings', () => {
  test.each([
    [
      'a key that others can read',
      parse(fileWith({ clientKey: 'clientKey: open.key' })),
      'rollcall.yaml:5: clusters[0].clientKey: the key can be read by others (mode 0644); chmod 600 the file',
    ],
    [
      'an expired client certificate',
      parse(fileWith({ clientCert: 'clientCert: expired.crt', clientKey: 'clientKey: expired.key' })),
      'rollcall.yaml:4: clusters[0].clientCert: expired on 2026-01-01; renew the certificate',
    ],
    [
      'a server certificate from the future',
      parse(null, { ...GOOD_ENVIRONMENT, LXD_SERVER_CERT: 'early.crt' }),
      "environment: LXD_SERVER_CERT: is not valid until 2036-01-01; check this machine's clock",
    ],
    [
      'a public listen address with the insecure override',
      parse(null, { ROLLCALL_LISTEN: '0.0.0.0:80' }, { insecureListen: true }),
      'environment: ROLLCALL_LISTEN: INSECURE: "0.0.0.0:80" is open to other machines, without login; anyone who can reach this address can see all data',
    ],
  ])('%s', (_title, result, line) => {
    expect(result.ok).toBe(true);
    expect(warningsOf(result)).toEqual([line]);
  });

  test('include the expiration date of an expired certificate', () => {
    const result = parse(
      fileWith({ clientCert: 'clientCert: expired.crt', clientKey: 'clientKey: expired.key' }),
    );
    expect(result.ok && result.config.clusters[0]?.clientCertNotAfterMs).toBeLessThan(NOW_MS);
  });
});
