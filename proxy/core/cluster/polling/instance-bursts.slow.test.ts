import { expect, it } from 'vitest';
import { startCluster } from '#testing/watch.ts';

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

it('reloads the list when a member goes offline despite the load limit', async () => {
  const { control, until, watching, isOutdated } = await startWithDelayedList();
  await control.kill('node-3');
  await until(
    () => expect(watching.latest().members.map(({ status }) => status)).toContain('Offline'),
    40_000,
  );
  await until(() => expect(isOutdated()).toBe(false), 5000);
});

it.each([
  ['a member', ['node-3'], 5000],
  ['quorum', ['node-2', 'node-3'], 25_000],
])('reloads the list when %s returns despite the load limit', async (_, names, downMs) => {
  const { control, during, pass, until, watching, isOutdated, clock } = await startWithDelayedList();
  for (const name of names) await control.kill(name);
  await pass(downMs);
  await during(Promise.all(names.map((name) => control.start(name))));
  const returnedAtMs = clock.nowMs();
  await until(() => {
    expect(watching.register.instances.readAtMs()).toBeGreaterThanOrEqual(returnedAtMs);
    expect(isOutdated()).toBe(false);
  }, 15_000);
  expect(watching.latest().rings.instances.everyMs).toBeLessThanOrEqual(90_000);
});

it('reads each change of the healing setting despite slow responses', async () => {
  const { sim, watch, until } = await startCluster({ who: 'admin' });
  const watching = watch({ slowMs: (path) => (path.startsWith('/1.0/projects') ? 500 : 0) });
  await until(() => expect(watching.latest().rings.events.status).toBe('ok'));
  for (let seconds = 30; seconds < 38; seconds += 1) {
    await sim.control.setServerConfig({ 'cluster.healing_threshold': String(seconds) });
    await until(
      () => expect(watching.register.placementSettings()?.healingThresholdMs).toBe(seconds * 1000),
      10_000,
    );
  }
});

it('keeps the instances current while a member joins', async () => {
  const { control, during, pass, watching, isOutdated } = await startWithDelayedList();
  while (isOutdated()) await pass(1000);
  const seen = watching.snapshots.length;
  await during(control.add('node-9'));
  await pass(10_000);
  expect(watching.latest().members.map(({ server_name }) => server_name)).toContain('node-9');
  expect(watching.snapshots.slice(seen).some(({ rings }) => rings.instances.outdated)).toBe(false);
});
