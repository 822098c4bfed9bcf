import { mkdir } from 'node:fs/promises';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { makePair } from '#core/config/testing/certificates.ts';
import { DAY_MS } from '#core/domain/time.ts';
import { acquireLock } from '#core/history/location/lock.ts';
import { httpResponse, startStandaloneServer, startTlsServer } from '#core/lxd/testing/servers.ts';
import { type Sim, type SimOptions, startSim } from '#sim/sim.ts';
import { worstOf } from './finding.ts';
import {
  type TestInstallation,
  configureCluster,
  clusterLines,
  findingsAtLevel,
  createInstallation,
  messagesOf,
} from './testing/installation.ts';

let ward: TestInstallation;
beforeEach(async () => {
  ward = await createInstallation();
});
afterEach(() => ward.dispose());

async function start(options: SimOptions = {}): Promise<Sim> {
  const sim = await startSim({ members: 3, instances: 0, version: 'lxd-5.21', speed: 10, ...options });
  onTestFinished(() => sim.close());
  return sim;
}

/** Starts a cluster and configures only its first member, so the others must be discovered. */
async function settle(options: SimOptions = {}): Promise<Sim & { first: string }> {
  const sim = await start(options);
  const [first = ''] = sim.endpoints;
  await configureCluster(ward, { ...sim, endpoints: [first] });
  return { ...sim, first };
}

test('checks each member of a healthy cluster at its own address', async () => {
  const sim = await settle();
  const findings = await ward.examine({ sampleIntervalMs: 230 });
  expect(findingsAtLevel(findings, 'problem')).toEqual([]);
  const servers = [`prod ${sim.first}`, ...[1, 2].map((n) => `prod node-${n + 1} ${sim.endpoints[n] ?? ''}`)];
  for (const server of servers) {
    const about = findings.filter(({ subject }) => subject === server);
    // Ignore the round-trip level, which can be a valid warning on a busy machine.
    expect(
      about.map(({ check, finding }) => (check === 'round-trip' ? check : `${finding} ${check}`)),
    ).toEqual(['ok tcp', 'ok tls', 'ok pin', 'ok trust', 'round-trip', 'ok clock']);
    expect(about.every(({ cluster }) => cluster === 'prod')).toBe(true);
    const { skewMs = NaN, uncertaintyMs = NaN } = about.at(-1)?.figures ?? {};
    expect(Math.abs(skewMs)).toBeLessThanOrEqual(uncertaintyMs);
    const roundTripMs = about.find(({ check }) => check === 'round-trip')?.figures['roundTripMs'] ?? 0;
    expect(roundTripMs).toBeGreaterThan(0);
    // A single sample could not be this precise.
    expect(uncertaintyMs).toBeLessThan(500 + roundTripMs / 2);
  }
  expect(messagesOf(findings, 'members')).toEqual(['ok prod: 3 members listed']);
  expect(messagesOf(findings, 'settings', 'files', 'data', 'disk').map((line) => line.split(' ')[0])).toEqual(
    ['ok', 'ok', 'note', 'ok'],
  );
  expect(messagesOf(findings, 'client-certificate', 'cluster-certificate')).toEqual([
    expect.stringMatching(/^ok .*client\.crt: Rollcall's certificate is valid until \d{4}-/),
    expect.stringMatching(/^ok prod: the cluster certificate is valid until \d{4}-/),
  ]);
});

test('reports an untrusted client with its fingerprint and the trust command', async () => {
  const { control } = await settle();
  await control.refuseCertificate(true);
  const findings = await ward.examine();
  const untrusted = findings.find(({ check }) => check === 'trust');
  expect(untrusted).toMatchObject({ finding: 'problem' });
  expect(untrusted?.what).toMatch(/^the server does not trust Rollcall's certificate \([0-9a-f]{64}\)$/);
  expect(untrusted?.remedy).toContain(
    `lxc config trust add ${ward.path('client.crt')} --name rollcall --restricted`,
  );
  // The clock is still checked, because skew may be the cause.
  expect(messagesOf(findings, 'clock')).toHaveLength(1);
});

test('reports a pin mismatch with both fingerprints and a remedy', async () => {
  const { first, serverFingerprint } = await settle();
  const pin = 'ab'.repeat(32);
  await ward.write(
    'rollcall.yaml',
    `clusters:\n${clusterLines('prod', [first], `serverFingerprint: "${pin}"`)}`,
  );
  const findings = await ward.examine();
  const wrong = findings.find(({ check }) => check === 'pin');
  expect(wrong).toMatchObject({ finding: 'problem' });
  expect(wrong?.what).toContain(serverFingerprint);
  expect(wrong?.what).toContain(pin);
  expect(wrong?.remedy).toContain('certificate_fingerprint');
  // No request is sent to a server that fails the pin check.
  expect(messagesOf(findings, 'trust', 'clock')).toEqual([]);
});

test('checks previously known members if lost quorum blocks the member list', { tags: 'slow' }, async () => {
  const { control, endpoints } = await settle();
  const others = endpoints.slice(1);
  await mkdir(ward.path('data'));
  await ward.write('data/prod.endpoints.json', JSON.stringify({ endpoints: others }));
  await Promise.all(['node-2', 'node-3'].map((name) => control.kill(name)));
  const findings = await ward.examine();
  expect(messagesOf(findings, 'members')).toEqual([
    expect.stringMatching(/^problem prod: the member list cannot be read: GET \/1\.0\/cluster\/members/),
  ]);
  expect(findingsAtLevel(findings, 'problem')).toEqual([
    'problem members prod',
    ...others.map((origin) => `problem tcp prod ${origin}`),
  ]);
});

test('warns about a server that responds once and then times out', async () => {
  const { cert, key } = await makePair('root@lonely', new Date(0), new Date(Date.now() + DAY_MS));
  const pair = { certPem: cert, keyPem: key };
  const environment = { server: 'lxd', server_name: 'a', server_version: '5.0.2', server_clustered: false };
  const metadata = { auth: 'trusted', api_extensions: [], environment };
  const body = JSON.stringify({ type: 'sync', status: 'Success', status_code: 200, metadata });
  const { origin } = await startTlsServer(pair, (socket, request) => {
    if (request === 1) socket.write(httpResponse(body));
  });
  await configureCluster(ward, { restricted: pair, serverCertPem: cert, endpoints: [origin] });
  const findings = await ward.examine({ clockMs: 20, listMs: 20 });
  expect(findings.filter(({ subject }) => subject === `prod ${origin}`).slice(-3)).toMatchObject([
    { check: 'trust', finding: 'ok' },
    { check: 'round-trip', finding: 'warning' },
    { check: 'clock', finding: 'note' },
  ]);
});

test('reports expired client and cluster certificates', async () => {
  const [from, until] = [new Date('2020-01-01'), new Date('2024-02-29')];
  const [restrictedPair, otherPair] = await Promise.all([
    makePair('rollcall', from, until),
    makePair('root@lonely', from, until),
  ]);
  const { origin } = await startStandaloneServer({ certPem: otherPair.cert, keyPem: otherPair.key });
  const restricted = { certPem: restrictedPair.cert, keyPem: restrictedPair.key };
  await configureCluster(ward, { restricted, serverCertPem: otherPair.cert, endpoints: [origin] });
  const findings = await ward.examine();
  expect(messagesOf(findings, 'client-certificate', 'cluster-certificate')).toEqual([
    expect.stringMatching(
      /^problem .*client\.crt: Rollcall's certificate expired on 2024-02-29, so servers reject it$/,
    ),
    expect.stringMatching(
      /^problem prod: the cluster certificate expired on 2024-02-29: Rollcall still works/,
    ),
  ]);
  expect(messagesOf(findings, 'members')).toEqual(['ok prod: standalone server, shown as one member']);
});

test('falls back to stored endpoints if no configured endpoint works', async () => {
  const sim = await start();
  const gone = 'https://127.0.0.1:1';
  await configureCluster(ward, { ...sim, endpoints: [gone] });
  await mkdir(ward.path('data'));
  await ward.write('data/prod.endpoints.json', JSON.stringify({ endpoints: [sim.endpoints[1]] }));
  const findings = await ward.examine();
  expect(findingsAtLevel(findings, 'problem', 'warning')).toEqual([`warning tcp prod ${gone}`]);
  expect(messagesOf(findings, 'trust')).toHaveLength(3);
  expect(messagesOf(findings, 'trust')[1]).toMatch(
    `ok prod node-2 ${sim.endpoints[1] ?? ''}: trusts Rollcall: node-2`,
  );
  expect(messagesOf(findings, 'members')).toEqual(['ok prod: 3 members listed']);
});

test('reports every configuration error and still checks valid clusters', async () => {
  const { first } = await settle();
  await ward.write(
    'rollcall.yaml',
    `listen: nowhere\nclusters:\n${clusterLines('prod', [first])}${clusterLines('lab', ['http://a'])}`,
  );
  const findings = await ward.examine();
  expect(messagesOf(findings, 'settings')).toEqual([
    expect.stringMatching(
      /^problem rollcall\.yaml:\d+ clusters\[1\]\.endpoints\[0\]: "http:\/\/a" is not an https URL$/,
    ),
    'problem rollcall.yaml:1 listen: "nowhere" is not a listen address',
  ]);
  expect(findings.filter(({ check }) => check === 'settings').every(({ remedy }) => remedy)).toBe(true);
  expect(messagesOf(findings, 'members')).toEqual(['ok prod: 3 members listed']);
});

test('reports invalid YAML as a problem and no clusters as a note', async () => {
  await ward.write('rollcall.yaml', 'clusters: [');
  expect(messagesOf(await ward.examine(), 'settings')).toEqual([
    expect.stringMatching(/^problem rollcall\.yaml:1:\d+: not valid YAML/),
  ]);
  await ward.write('rollcall.yaml', 'listen: 127.0.0.1:0\n');
  const findings = await ward.examine();
  expect(findings.map(({ check, finding }) => `${finding} ${check}`)).toEqual(['note settings']);
  expect(worstOf(findings)).toBe('note');
});

test('reports the lock of a running Rollcall as a note', async () => {
  await settle();
  const lock = acquireLock(ward.path('data'), 12);
  onTestFinished(() => {
    if (lock.ok) lock.value.release();
  });
  const findings = await ward.examine();
  expect(messagesOf(findings, 'lock')).toEqual([
    `note ${ward.path('data')}: Rollcall is running as process 12`,
  ]);
  expect(findingsAtLevel(findings, 'problem')).toEqual([]);
});

test('reports the permissions of the actions certificate', async () => {
  const sim = await start();
  const examineAs = async ({ certPem, keyPem }: Sim['admin']): Promise<string[]> => {
    await configureCluster(ward, sim);
    await ward.write('actions.crt', certPem);
    await ward.write('actions.key', keyPem);
    const actions = '    actions: { clientCert: actions.crt, clientKey: actions.key }\n';
    await ward.write('rollcall.yaml', `clusters:\n${clusterLines('prod', sim.endpoints)}${actions}`);
    return messagesOf(await ward.examine(), 'actions');
  };
  expect(await examineAs(sim.admin)).toEqual([
    'ok prod: operators can change instances, profiles, storage pools, cluster groups, cluster members',
  ]);
  expect(await examineAs(sim.restrictedWithProjects)).toEqual([
    'warning prod: operators can change instances, profiles',
  ]);
});
