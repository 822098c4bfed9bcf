import { describe, expect, it } from 'vitest';
import type { Cluster } from '#core/cluster/cluster.ts';
import { holdableClock } from '#sim/testing/holdable-clock.ts';
import { startReceiver } from '#testing/http-receiver.ts';
import { startCluster } from '#testing/polled-cluster.ts';
import { waitFor } from '#testing/wait-for.ts';
import { evaluateGates, isSettling } from './gates.ts';
import { buildPlan } from './plan.ts';

/** The member list is stale after three intervals, which a busy machine can exceed at the default interval. */
const SLOW_POLL_MS = 60_000;

const gatesOf = (cluster: Cluster, member = 'node-2') => evaluateGates(cluster, member, Date.now);
const gateOf = async (cluster: Cluster, id: string, member?: string) =>
  (await gatesOf(cluster, member)).find((gate) => gate.id === id);
const failedWith = (text: string) => ({ state: 'failed', message: expect.stringContaining(text) });

describe('gates', () => {
  it.each(['lxd-5.0', 'lxd-6', 'incus-7'] as const)('all pass on a healthy %s cluster', async (version) => {
    const { cluster } = await startCluster({ version, pollMs: SLOW_POLL_MS });
    expect(await gatesOf(cluster)).toMatchObject(
      ['incident', 'quorum', 'capacity', 'operations'].map((id) => ({ id, state: 'passed' })),
    );
  });

  it('fails for a member that was killed since the last poll', async () => {
    const { sim, cluster } = await startCluster({ pollMs: SLOW_POLL_MS });
    await sim.control.kill('node-3');
    const [incident, quorum] = await gatesOf(cluster);
    expect(incident).toMatchObject(failedWith('node-3 is not responding'));
    expect(quorum?.state).toBe('failed');
    expect(isSettling([incident, quorum].flatMap((gate) => gate ?? []))).toBe(false);
    expect(await buildPlan(cluster, ['node-2'], Date.now)).toMatchObject({
      value: { members: [{ wouldWait: false }] },
    });
  });

  it('says to restart a renamed LXD 5.0 daemon, which still counts for the quorum', async () => {
    const { sim, cluster } = await startCluster({ version: 'lxd-5.0' });
    await sim.control.rename('node-3', 'node-x');
    await waitFor(async () =>
      expect((await gatesOf(cluster)).slice(0, 2)).toMatchObject([
        failedWith('Restart the daemon of node-x'),
        { id: 'quorum', state: 'passed' },
      ]),
    );
    await sim.control.stop('node-x');
    await sim.control.start('node-x');
    await waitFor(async () => expect(await gateOf(cluster, 'incident')).toMatchObject({ state: 'passed' }));
  });

  it('fails while an incident is open, even if it is acknowledged', async () => {
    const { cluster } = await startCluster();
    cluster.showIncident({
      id: 'one',
      cluster: 'prod',
      title: 'db is stopped',
      severity: 'degraded',
      currentSeverity: 'degraded',
      startedAtMs: 1,
      endedAtMs: null,
      acknowledgment: { atMs: 2, by: null, comment: '' },
    });
    await waitFor(async () =>
      expect(await gateOf(cluster, 'incident')).toMatchObject(failedWith('db is stopped')),
    );
  });

  it('waits for the vote of a restarted member on LXD 6', async () => {
    const clock = holdableClock();
    const { sim, cluster } = await startCluster({ version: 'lxd-6', clock, pollMs: SLOW_POLL_MS });
    const isVoter = async () =>
      (await sim.control.members()).some(({ name, role }) => name === 'node-3' && role === 'voter');
    // Roles change when a heartbeat round ends. Start right after one, so that the next comes later.
    clock.hold();
    await clock.passUntilSettled(sim.control.stop('node-3'));
    while (await isVoter()) clock.pass(20);
    expect((await gateOf(cluster, 'quorum'))?.state).toBe('failed');
    await clock.passUntilSettled(sim.control.start('node-3'));
    const gates = await gatesOf(cluster);
    clock.go();
    expect(gates[1]).toMatchObject(failedWith('node-3 is online but not voting'));
    expect(isSettling(gates)).toBe(true);
    await waitFor(async () => expect((await gateOf(cluster, 'quorum'))?.state).toBe('passed'));
  });

  it('allows a second attempt on a member that is still Evacuated', async () => {
    const { sim, cluster } = await startCluster({ version: 'lxd-6' });
    await sim.control.evacuate('node-2');
    await waitFor(async () => {
      expect(cluster.view().snapshot.members[1]?.status).toBe('Evacuated');
      expect((await gatesOf(cluster)).filter(({ state }) => state !== 'passed')).toEqual([]);
    });
  });

  it('fails quorum for the only voter of two members', async () => {
    const { cluster } = await startCluster({ members: 2 });
    expect(await gateOf(cluster, 'quorum', 'node-1')).toMatchObject(failedWith('needs three members'));
  });

  it.each([
    ['only stops', { config: { 'cluster.evacuate': 'stop' } }, 'passed', 'db will be down'],
    ['is deleted', { ephemeral: true }, 'failed', 'deletes db'],
    [
      'crashes the daemon',
      { devices: { d: { type: 'disk', source: '/srv', path: '/srv' } } },
      'failed',
      'crash',
    ],
    ['cannot migrate live', { config: { 'cluster.evacuate': 'live-migrate' } }, 'failed', 'fails at db'],
    ['does not fit', { config: { 'limits.memory': '9000GiB' }, type: 'virtual-machine' }, 'failed', 'memory'],
  ] as const)('assesses capacity for an instance that %s', async (_title, options, state, text) => {
    const { sim, cluster } = await startCluster({ version: 'lxd-5.21' });
    await sim.control.deleteInstance({ name: 'web' });
    await sim.control.createInstance({ name: 'other', member: 'node-1' });
    await sim.control.createInstance({ name: 'db', member: 'node-2', status: 'Running', ...options });
    expect(await gateOf(cluster, 'capacity')).toMatchObject({
      state,
      message: expect.stringContaining(text),
    });
  });

  it('fails for a running operation, but not for a session', async () => {
    const { sim, cluster } = await startCluster();
    await sim.control.startOperation({ member: 'node-1', description: 'Executing command', seconds: 9000 });
    expect((await gateOf(cluster, 'operations'))?.state).toBe('passed');
    await sim.control.startOperation({ member: 'node-3', description: 'Backing up instance', seconds: 9000 });
    expect(await gateOf(cluster, 'operations')).toMatchObject(failedWith('"Backing up instance" on node-3'));
    expect(await buildPlan(cluster, ['node-2'], Date.now)).toMatchObject({
      value: { members: [{ wouldWait: true }] },
    });
  });

  it('passes no gate if the cluster is unreachable', async () => {
    const { sim, cluster } = await startCluster();
    for (const member of ['node-1', 'node-2', 'node-3']) await sim.control.kill(member);
    expect((await gatesOf(cluster)).map(({ state }) => state)).toEqual([
      'failed',
      'unknown',
      'unknown',
      'unknown',
    ]);
  });
});

describe('buildPlan', () => {
  it('puts the leader last, previews each member and runs each check once', async () => {
    const { url, requests } = await startReceiver();
    const check = { name: 'ceph', url, login: null, token: null, caPem: null, timeoutMs: 60_000 };
    const { cluster } = await startCluster({
      monitoring: { maintenanceChecks: [check] },
      pollMs: SLOW_POLL_MS,
    });
    const plan = await buildPlan(cluster, ['node-1', 'node-3', 'node-2'], Date.now);
    const members = plan.ok ? plan.value.members : [];
    expect(members).toMatchObject([
      { name: 'node-3', isLeader: false, evacuation: { instances: [] } },
      { name: 'node-2', isLeader: false, evacuation: { instances: [{ name: 'web', outcome: 'restarts' }] } },
      { name: 'node-1', isLeader: true },
    ]);
    expect(members.flatMap(({ gates }) => gates.map(({ state }) => state))).toEqual(Array(15).fill('passed'));
    expect(requests).toHaveLength(1);
  });

  it('rejects unknown, duplicate and evacuated members', async () => {
    const { sim, cluster } = await startCluster();
    await sim.control.evacuate('node-3');
    for (const [names, refusal] of [
      [['node-9', 'node-1'], 'There is no member node-9'],
      [['node-1', 'node-1'], 'node-1 is selected more than once'],
      [['node-1', 'node-3'], 'node-3 is already evacuated'],
    ] as const)
      expect(await buildPlan(cluster, names, Date.now)).toMatchObject({
        value: { refusal: expect.stringContaining(refusal), members: [] },
      });
  });

  it('rejects a standalone server', async () => {
    const { cluster } = await startCluster({ standalone: true, members: 1 });
    expect(await buildPlan(cluster, ['node-1'], Date.now)).toMatchObject({
      value: { refusal: expect.stringContaining('needs a cluster') },
    });
  });

  it('warns about an unavailable network on a possible target', async () => {
    const { sim, cluster } = await startCluster({ reader: 'admin' });
    await sim.control.setNetwork({ name: 'lan', type: 'bridge' });
    await sim.control.setNetworkAvailable('node-3', 'lan', false);
    await sim.control.setNetwork({ name: 'wan', type: 'bridge' });
    await sim.control.sendLifecycle({
      member: 'node-1',
      action: 'network-created',
      source: '/1.0/networks/wan',
    });
    await waitFor(async () =>
      expect(JSON.stringify(await buildPlan(cluster, ['node-2'], Date.now))).toContain(
        'lan is unavailable on node-3. Instances that use it cannot start there',
      ),
    );
  });
});
