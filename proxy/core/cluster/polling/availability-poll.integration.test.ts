import { describe, expect, it, vi } from 'vitest';
import { diff } from '#core/domain/activity/diff.ts';
import { assessmentOf } from '#core/domain/briefing/assessment.ts';
import { poolSpacesOf } from '#core/domain/resources/pools.ts';
import { NOW_MS, answering, member, silent, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import { createEndpoints } from '#core/lxd/endpoints.ts';
import { systemClock } from '#core/util/clock.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { serverFacts } from '#testing/server-facts.ts';
import { type Watching, startCluster } from '#testing/watch.ts';
import { createMemberDetails } from '../state/member-details.ts';
import { type AvailabilityPollDeps, createAvailabilityPoll } from './availability-poll.ts';
import { createPollFailures } from './poll-failures.ts';

const reasonsOf = ({ latest }: Watching, code: string) =>
  assess(latest(), latest().observedAtMs).reasons.filter((reason) => reason.code === code);

const changesOf = ({ snapshots }: Watching, ...kinds: string[]) =>
  snapshots
    .flatMap((snapshot, index) => diff(snapshots[index - 1] ?? snapshot, snapshot))
    .filter(({ kind }) => kinds.includes(kind));

const checksOf = ({ asked }: Watching) =>
  asked.filter(({ path }) => /^\/1\.0\/(?:storage-pools|networks)\/.*target=/.test(path));

describe('unavailable pools and networks', () => {
  it.each(['lxd-5.0', 'incus-6', 'incus-7'] as const)(
    'finds a pool that is unavailable at startup with a restricted certificate on %s',
    async (version) => {
      const { sim, watch, until } = await startCluster({ version, who: 'restricted' });
      await sim.control.setPoolAvailable('node-2', 'local', false);
      const watching = watch();
      await until(() => expect(reasonsOf(watching, 'pool-unavailable')).toHaveLength(1), 30_000);
      expect(reasonsOf(watching, 'pool-unavailable')).toMatchObject([
        {
          level: 'degraded',
          witnessed: false,
          subjects: [{ kind: 'pool', name: 'local', member: 'node-2' }],
        },
      ]);
      expect(watching.member('node-2').unavailable).toMatchObject([{ instances: null }]);
      expect(poolSpacesOf(watching.member('node-2').vitals).map(({ name }) => name)).not.toContain('local');
    },
  );

  it.each([
    ['pool', 'local', 'setPoolAvailable'],
    ['network', 'br0', 'setNetworkAvailable'],
  ] as const)('follows a %s through a restart and its recovery', async (kind, name, setAvailable) => {
    const { sim, watch, until, during } = await startCluster({ who: 'admin' });
    const watching = watch();
    const reasons = () => reasonsOf(watching, `${kind}-unavailable`);
    await until(() => expect(checksOf(watching).length).toBeGreaterThanOrEqual(9), 30_000);
    await sim.control.kill('node-3');
    await sim.control[setAvailable]('node-3', name, false);
    await during(sim.control.start('node-3'));
    await until(() => expect(reasons()).toMatchObject([{ members: ['node-3'] }]), 10_000);
    await until(() => expect(reasons()[0]?.text).toMatch(/is unavailable on node-3\. \d+ instances depend/));
    expect(reasons()[0]).not.toHaveProperty('witnessed');

    await sim.control.kill('node-3');
    await until(() => expect(watching.member('node-3').probe.state).toBe('silent'));
    expect(reasons()).toEqual([]);
    await during(sim.control.start('node-3'));
    await until(() => expect(reasons()[0]?.text).toContain('is unavailable'));

    await sim.control[setAvailable]('node-3', name, true);
    await until(() => expect(reasons()).toEqual([]), 20_000);
    expect(changesOf(watching, kind)).toMatchObject([
      { member: 'node-3', before: name, after: 'unavailable' },
      { member: 'node-3', before: name, after: 'no longer unavailable' },
    ]);
  });

  it('has the warning as soon as a network is unavailable', async () => {
    const { sim, watch, until, during } = await startCluster({ who: 'admin', instances: 0 });
    const watching = watch();
    await until(() => expect(checksOf(watching).length).toBeGreaterThanOrEqual(9), 30_000);
    await sim.control.kill('node-3');
    await until(() => expect(watching.member('node-3').probe.state).toBe('silent'));
    await sim.control.setNetworkAvailable('node-3', 'br0', false);
    await during(sim.control.start('node-3'));
    await until(() => expect(reasonsOf(watching, 'network-unavailable')).toHaveLength(1), 10_000);
    const details = () => assessmentOf(watching.latest()).briefing.map(({ detail }) => detail);
    await until(() => expect(details().join()).toContain('Parent interface not found'), 2000);
  });

  it('checks each resource of a healthy member once, and then rarely', async () => {
    const { watch, until, clock } = await startCluster({ who: 'admin' });
    const watching = watch();
    const countAfter = async (ms: number): Promise<number> => {
      const endMs = clock.nowMs() + ms;
      await until(() => expect(clock.nowMs()).toBeGreaterThan(endMs), 2 * ms);
      return checksOf(watching).length;
    };
    expect(await countAfter(10_000)).toBe(9);
    expect(await countAfter(40_000)).toBe(9);
  });
});

it.each([
  { case: 'a member that returns', wasRemoved: false, awaitsCheck: true },
  { case: 'no replacement of a removed member', wasRemoved: true, awaitsCheck: undefined },
])('awaits the check of $case', ({ wasRemoved, awaitsCheck }) => {
  const details = createMemberDetails();
  const [other, back] = [member('node-1'), member('node-2', { probe: answering({ forMs: 0 }) })];
  details.updateServer(back.url, serverFacts(), NOW_MS);
  const poll = createAvailabilityPoll({
    client: { get: vi.fn<AvailabilityPollDeps['client']['get']>() },
    endpoints: createEndpoints([]),
    details,
    poolNames: () => ['local'],
    onResult: () => {},
    clock: { ...systemClock, nowMs: () => NOW_MS },
    failures: createPollFailures(() => NOW_MS),
    signal: AbortSignal.abort(),
  });
  const publish = (...members: Member[]): Member[] => {
    const snapshot = poll.markUnchecked(snapshotOf({ members }));
    poll.onPublish(snapshot, []);
    return snapshot.members;
  };
  publish(other, { ...back, probe: silent() });
  if (wasRemoved) publish(other);
  expect(publish(other, back)[1]?.awaitsCheck).toBe(awaitsCheck);
});

describe('restarts', () => {
  it.each([
    ['incus-7', 'reboot'],
    ['lxd-5.0', 'daemon-restart'],
  ] as const)('a reboot with a new kernel on %s is reported as %s', async (version, kind) => {
    const { sim, watch, until, during } = await startCluster({ version, who: 'restricted' });
    const watching = watch();
    await watching.settled();
    await until(() => expect(watching.member('node-3').vitals.memory).not.toBeNull());
    await during(sim.control.reboot({ member: 'node-3', kernel: '6.9.0' }));
    await until(() => expect(changesOf(watching, 'kernel')).toHaveLength(1), 30_000);
    expect(changesOf(watching, 'reboot', 'daemon-restart', 'kernel')).toMatchObject([
      { kind, member: 'node-3', sinceMs: null },
      { kind: 'kernel', after: '6.9.0' },
    ]);
  });

  it('distinguishes an evacuation at shutdown from a requested one', async () => {
    const { sim, watch, until, during } = await startCluster({
      version: 'incus-7',
      who: 'admin',
      members: 5,
    });
    await sim.control.setServerConfig({ 'core.shutdown_action': 'evacuate' });
    const watching = watch();
    const reasons = () => reasonsOf(watching, 'evacuated-at-shutdown');
    await watching.settled();
    await until(() => expect(watching.latest().rings.events.status).toBe('ok'));
    await during(sim.control.evacuate('node-4'));
    await during(sim.control.stop('node-4'));
    await during(sim.control.shutdown('node-5'));
    await until(() => expect(reasons()).toMatchObject([{ members: ['node-5'] }]), 20_000);
    await during(sim.control.start('node-5'));
    await during(sim.control.restore('node-5'));
    await until(() => expect(watching.member('node-5').status).toBe('Online'));
    expect(watching.member('node-5')).not.toHaveProperty('evacuatedAtShutdown');
  });
});
