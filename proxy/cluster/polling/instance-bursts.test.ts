import { expect, it } from 'vitest';
import { startCluster } from '../../testing/watch.ts';

const isList = (path: string): boolean => path.startsWith('/1.0/instances?');

/** Polls a cluster whose instance list takes a second, until the load limit delays the next list. */
async function startWithDelayedList() {
  const cluster = await startCluster({ who: 'admin', instances: 30 });
  const watching = cluster.watch({ slowMs: (path) => (isList(path) ? 1000 : 0) });
  const { control } = cluster.sim;
  const isOutdated = (): boolean => watching.latest().rings.instances.outdated === true;
  await watching.settled();
  // Each change of a member's status requests the list.
  for (let round = 0; round < 4; round += 1) {
    await control.block('node-2');
    await cluster.pass(4000);
    await control.unblock('node-2');
    await cluster.pass(4000);
  }
  return { ...cluster, watching, control, isOutdated };
}

it('marks the instances as outdated while the load limit delays a needed list', async () => {
  const { isOutdated, watching } = await startWithDelayedList();
  expect(watching.latest().rings.instances.status).toBe('ok');
  expect(isOutdated()).toBe(true);
});

it('reloads the list after an evacuation despite the load limit', async () => {
  const { control, during, until, watching, isOutdated, clock } = await startWithDelayedList();
  await during(control.evacuate('node-3'));
  const endedAtMs = clock.nowMs();
  await until(() => {
    expect(watching.register.instances.readAtMs()).toBeGreaterThanOrEqual(endedAtMs);
    expect(isOutdated()).toBe(false);
  }, 10_000);
  expect(watching.register.instances.on('node-3').map(({ status }) => status)).not.toContain('Running');
});
