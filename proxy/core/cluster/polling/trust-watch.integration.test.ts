import { describe, expect, it, onTestFinished } from 'vitest';
import { changedCertificate } from '#core/domain/access/trust.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import { createLxdClient } from '#core/lxd/client.ts';
import { identityFor } from '#core/lxd/testing/connect.ts';
import { startSim } from '#sim/sim.ts';
import { type Watching, startCluster } from '#testing/watch.ts';

async function begin(options: Parameters<typeof startCluster>[0] = {}) {
  const cluster = await startCluster({ instances: 0, ...options });
  const watching = cluster.watch({ endpoints: [cluster.urlOf(1)] });
  await watching.settled();
  return { ...cluster, watching };
}

const reasonOf = (watching: Watching) => {
  const snapshot = watching.latest();
  return assess(snapshot, snapshot.observedAtMs).reasons.find(({ code }) => code === 'certificate-mismatch');
};

describe('client certificate access', () => {
  it.each([
    ['lxd-5.0', 'restricted', { kind: 'restricted', projects: [], groups: [] }],
    [
      'lxd-6',
      'restrictedWithProjects',
      { kind: 'restricted', projects: ['default'], groups: [], identity: 'projects' },
    ],
    ['incus-6', 'admin', { kind: 'unrestricted', projects: [], groups: [] }],
  ] as const)('is queried on %s for a certificate that is %s', async (version, who, grant) => {
    const { watching, until } = await begin({ version, who });
    await until(() => expect(watching.latest().trust.grant).toEqual(grant), 5000);
  });
});

describe('a changed cluster certificate', () => {
  it.each(['lxd-5.21', 'incus-6'] as const)(
    'on %s is detected at all members despite open connections',
    async (version) => {
      // Events reveal the change immediately, and Incus sends them only to a certificate that has a project.
      const { sim, watching, until } = await begin({ version, who: 'restrictedWithProjects' });
      await until(() => expect(watching.latest().rings.events.status).toBe('ok'));
      const pin = sim.serverFingerprint;
      const fingerprint = await sim.control.updateCertificate();
      await until(() =>
        expect(changedCertificate(watching.latest())).toMatchObject({
          fingerprint,
          by: ['node-1', 'node-2', 'node-3'],
          sinceMs: expect.any(Number),
        }),
      );
      expect(watching.latest().trust.pin).toBe(pin);
      const told = `(${fingerprint.slice(0, 12)}) than the pinned one (${pin.slice(0, 12)})`;
      expect(reasonOf(watching)?.text).toContain(told);
    },
  );

  it('blocks requests until accepted, then recovers immediately', async () => {
    const { sim, watching, until, pass, identity } = await begin();
    await sim.control.updateCertificate();
    // Simulates the loss of all existing connections.
    watching.use({ ...identity(), serverFingerprint: watching.latest().trust.pin ?? '' });
    await until(() => expect(reasonOf(watching)?.level).toBe('unknown'));
    await sim.control.clearRequests();
    const seen = watching.snapshots.length;
    await pass(20_000);
    expect(watching.snapshots.length).toBeGreaterThan(seen + 3);
    expect(await sim.control.requests()).toEqual([]);
    watching.use(identity());
    await until(() => expect(reasonOf(watching)).toBeUndefined(), 5000);
    await watching.settled();
    expect(watching.latest().trust).toMatchObject({ pin: sim.serverFingerprint, others: [] });
  });

  it('is not inferred from a removed member', async () => {
    const { sim, watching, until, during } = await begin();
    await during(sim.control.remove('node-3'));
    await until(() => expect(watching.latest().members).toHaveLength(2));
    expect(watching.latest().trust.others).toEqual([]);
    expect(reasonOf(watching)).toBeUndefined();
  });
});

it('checks over a new connection, regardless of existing ones', async () => {
  const sim = await startSim({ members: 1, instances: 0 });
  onTestFinished(() => sim.close());
  const [origin = ''] = sim.endpoints;
  const client = createLxdClient(identityFor(sim));
  onTestFinished(() => client.close());
  const get = () => client.get(origin, '/1.0', { deadlineMs: 60_000 });
  expect((await get()).ok).toBe(true);
  const fingerprint = await sim.control.updateCertificate();
  expect((await get()).ok).toBe(true);
  expect(client.pinMismatches().size).toBe(0);
  await client.fetchFingerprint(origin);
  expect(client.pinMismatches().get(origin)).toMatchObject({ fingerprint, notAfterMs: expect.any(Number) });
  client.use(identityFor(sim));
  expect(client.pinMismatches().size).toBe(0);
  expect((await get()).ok).toBe(true);
  expect(client.serverNotAfterMs()).not.toBeNull();
});
