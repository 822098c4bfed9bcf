import { expect, test } from 'vitest';
import { MINUTE, SECOND } from '#core/domain/testing/snapshots.ts';
import { startCluster } from '#testing/watch.ts';

async function begin(fails: (path: string) => boolean = () => false) {
  const cluster = await startCluster({ version: 'lxd-5.21', who: 'viewer', instances: 1 });
  const watching = cluster.watch({ fails, intervalMs: 10 * SECOND });
  await cluster.until(() => expect(watching.latest().rings.events.status).toBe('ok'));
  await cluster.sim.control.startOperation({
    member: 'node-2',
    description: 'Snapshotting instance',
    seconds: 3600,
  });
  const runningAfter = async (ms: number): Promise<number> => {
    await cluster.pass(ms);
    return watching.latest().operations.filter(({ status }) => status === 'Running').length;
  };
  return { ...cluster, runningAfter };
}

test("keeps a task that a viewer's list omits, until its member is down", async () => {
  const { sim, runningAfter } = await begin();
  expect(await runningAfter(3 * MINUTE)).toBe(1);
  await sim.control.kill('node-2');
  expect(await runningAfter(MINUTE)).toBe(0);
});

test('keeps such a task through failed requests, but not for long', async () => {
  const { runningAfter } = await begin((path) => path.startsWith('/1.0/operations/'));
  expect([await runningAfter(MINUTE), await runningAfter(2 * MINUTE)]).toEqual([1, 0]);
});
