import { expect, test } from 'vitest';
import { MINUTE, SECOND } from '#core/domain/testing/snapshots.ts';
import { type Watching, startCluster } from '#testing/watch.ts';

const PAY = { name: 'pay', project: 'shop' };

async function begin() {
  const cluster = await startCluster({ version: 'lxd-6.10', who: 'viewer', instances: 0 });
  const config = { 'boot.autostart': 'true' };
  await cluster.sim.control.createInstance({ ...PAY, member: 'node-2', status: 'Running', config });
  const watch = async (): Promise<Watching> => {
    const watching = cluster.watch({ intervalMs: 10 * SECOND });
    await cluster.until(() => {
      const { events, instances, operations } = watching.latest().rings;
      expect([events.status, instances.status, operations.status]).toEqual(['ok', 'ok', 'ok']);
    });
    return watching;
  };
  return { ...cluster, watch };
}

const stateOfPay = ({ register, latest }: Watching) => {
  const { status, reason } = register.instances.annotated()?.[0] ?? {};
  return { status, reason, problems: (latest().instanceProblems ?? []).map(({ kind }) => kind) };
};

test.each(['before', 'during'])(
  "explains the freeze for a replicator's snapshot, but not beyond it, if Rollcall starts %s the run",
  async (when) => {
    const { sim, watch, pass } = await begin();
    const early = when === 'before' ? await watch() : undefined;
    await sim.control.runReplicator({ ...PAY, seconds: 7 * 60, staysFrozen: true });
    const watching = early ?? (await watch());
    await pass(6 * MINUTE);
    expect(stateOfPay(watching)).toMatchObject({
      status: 'Frozen',
      reason: { kind: 'operation', description: 'Snapshotting instance for replication' },
      problems: [],
    });
    await pass(7 * MINUTE);
    expect(stateOfPay(watching)).toEqual({ status: 'Frozen', reason: null, problems: ['frozen'] });
  },
);

test('does not blame a later run for a freeze that is older than Rollcall', async () => {
  const { sim, watch, pass } = await begin();
  await sim.control.freezeInstance(PAY);
  await pass(5 * MINUTE);
  const watching = await watch();
  await pass(30 * SECOND);
  await sim.control.runReplicator({ ...PAY, seconds: 30 });
  await pass(7 * MINUTE);
  expect(stateOfPay(watching)).toEqual({
    status: 'Frozen',
    reason: { kind: 'never-seen-running' },
    problems: [],
  });
});
