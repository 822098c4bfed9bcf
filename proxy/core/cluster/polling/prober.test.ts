import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { LxdClient } from '#core/lxd/client.ts';
import { createEndpoints } from '#core/lxd/endpoints.ts';
import { connectAs, identityFor } from '#core/lxd/testing/connect.ts';
import { CLOSED_ORIGIN, startSilentServer, startStandaloneServer } from '#core/lxd/testing/servers.ts';
import { selfSigned } from '#core/util/self-signed.ts';
import { type Sim, startSim } from '#sim/sim.ts';
import { type TestTime, startTime } from '#testing/time.ts';
import type { ProbeFinding } from '../state/snapshot.ts';
import { type Prober, createProber } from './prober.ts';
import { createSpacing } from './spacing.ts';

type Target = { server_name: string; url: string };
type Found = { name: string; finding: ProbeFinding; by: string | null };

let time: TestTime;
let sim: Sim;
let client: LxdClient;
let found: Found[];
let stop: AbortController;
/** The names in the current member list. */
let listed: string[];

/** Creates a prober that records its results and advances the clock while probing. */
function probing(through: LxdClient): Pick<Prober, 'probe'> {
  const prober = createProber({
    client: through,
    endpoints: createEndpoints([]),
    spacing: createSpacing(time.clock),
    clock: time.clock,
    signal: stop.signal,
    isListed: (name) => listed.includes(name),
    onFinding: ({ server_name: name }, finding, server) =>
      void found.push({ name, finding, by: server?.info.serverName ?? null }),
  });
  return { probe: (members) => time.during(prober.probe(members)) };
}

beforeEach(async () => {
  time = startTime();
  const started = await startSim({ members: 3, instances: 0, clock: time.clock });
  onTestFinished(() => started.close());
  sim = started;
  time.include(sim);
  client = time.through(connectAs(identityFor(sim)));
  found = [];
  listed = ['node-1', 'node-2', 'node-3'];
  stop = new AbortController();
});

const targets = (): Target[] =>
  sim.endpoints.map((url, index) => ({ server_name: `node-${index + 1}`, url }));
const failureOf = (name: string): string | undefined =>
  found.flatMap((one) => (one.name === name && 'failure' in one.finding ? one.finding.failure.kind : []))[0];

describe('a probe', () => {
  it('of a healthy member returns latency, version and identity', async () => {
    await probing(client).probe(targets());
    expect(found.map(({ name, by }) => `${name} is ${by}`).toSorted()).toEqual([
      'node-1 is node-1',
      'node-2 is node-2',
      'node-3 is node-3',
    ]);
    for (const { finding } of found)
      expect(finding).toEqual({ latencyMs: expect.any(Number), version: '5.21.7' });
  });

  it('distinguishes removed, mismatched and unreachable members', async () => {
    await time.during(sim.control.remove('node-2'));
    const swapped = { server_name: 'node-3', url: sim.endpoints[0] ?? '' };
    await probing(client).probe([
      ...targets().slice(0, 2),
      swapped,
      { server_name: 'away', url: CLOSED_ORIGIN },
    ]);
    expect(failureOf('node-1')).toBeUndefined();
    // The removed daemon keeps running with its own certificate.
    expect(failureOf('node-2')).toBe('pin-mismatch');
    expect(failureOf('node-3')).toBe('other-member');
    expect(failureOf('away')).toBe('refused');
  });

  it('recognizes a renamed member that still reports its old name', async () => {
    listed = ['node-1', 'node-2', 'renamed'];
    await probing(client).probe([{ server_name: 'renamed', url: sim.endpoints[2] ?? '' }]);
    expect(found).toMatchObject([{ name: 'renamed', finding: { version: '5.21.7' }, by: 'node-3' }]);
  });

  it('detects an unclustered server', async () => {
    const certificate = await selfSigned({
      commonName: 'root@test',
      usage: 'server',
      fromMs: Date.now(),
      years: 1,
    });
    const { origin: url } = await startStandaloneServer(certificate);
    const own = connectAs({ ...identityFor(sim), serverFingerprint: certificate.fingerprint });
    await probing(own).probe([{ server_name: 'lonely', url }]);
    expect(failureOf('lonely')).toBe('not-clustered');
  });

  it('of an invalid address still returns a result', async () => {
    await probing(client).probe([{ server_name: 'odd', url: 'unix:///socket' }]);
    expect(found).toEqual([
      { name: 'odd', finding: { failure: expect.objectContaining({ kind: 'unreachable' }) }, by: null },
    ]);
  });

  it('needs no database', async () => {
    await sim.control.loseQuorum();
    await probing(client).probe(targets());
    expect(found.filter(({ finding }) => 'latencyMs' in finding)).toHaveLength(1);
  });
});

describe('a member', () => {
  it('has only one probe in flight at a time', async () => {
    const prober = probing(client);
    await Promise.all([prober.probe(targets()), prober.probe(targets()), prober.probe(targets())]);
    expect(found).toHaveLength(3);
    await prober.probe(targets());
    expect(found).toHaveLength(6);
  });

  it('that hangs does not delay other probes', async () => {
    const prober = probing(client);
    const url = await startSilentServer();
    time.include({ unanswered: (origin) => (origin === url ? Infinity : 0) });
    await Promise.all([prober.probe([{ server_name: 'frozen', url }]), prober.probe(targets())]);
    const names = found.map(({ name }) => name);
    expect([...names.slice(0, 3).toSorted(), names[3]]).toEqual(['node-1', 'node-2', 'node-3', 'frozen']);
    expect(failureOf('frozen')).toBe('timeout');
  });
});

it('limits probe concurrency, even across poll intervals', { tags: 'slow' }, async () => {
  const [url = ''] = sim.endpoints;
  let inFlight = 0;
  let most = 0;
  const gate = Promise.withResolvers<void>();
  const counting: LxdClient = {
    ...client,
    async get(_origin, path, options) {
      inFlight += 1;
      most = Math.max(most, inFlight);
      await gate.promise;
      const answer = await client.get(url, path, options);
      inFlight -= 1;
      return answer;
    },
  };
  const prober = probing(counting);
  const many = Array.from({ length: 600 }, (_, index) => ({
    server_name: `member-${index}`,
    url: `https://member-${index}.example:8443`,
  }));
  const probed = Promise.all([prober.probe(many.slice(0, 300)), prober.probe(many), prober.probe(many)]);
  await expect.poll(() => inFlight, { timeout: 60_000 }).toBe(400);
  gate.resolve();
  await probed;
  expect(found).toHaveLength(600);
  expect(most).toBe(400);
});

it('reports no results once stopped', async () => {
  const prober = probing(client);
  const pending = prober.probe(targets());
  stop.abort();
  await pending;
  expect(found).toEqual([]);
});
