import { expect, test } from 'vitest';
import { type Watching, startCluster } from '../../../testing/watch.ts';

const countRequests = ({ asked }: Watching): number =>
  asked.filter(({ path }) => path === '/1.0/metrics').length;

test('reads each member once a minute, and drops the readings of an unreachable member', async () => {
  const { watch, until, pass, clock, sim } = await startCluster();
  const watching = watch();
  const list = (member?: string) => watching.register.usage.list(clock.nowMs(), member);
  await pass(75_000);
  expect(countRequests(watching)).toBe(6);
  const running = watching.register.instances.list()?.filter(({ status }) => status === 'Running') ?? [];
  expect(running.length).toBeGreaterThan(0);
  for (const { name, project, location } of running) {
    expect(list(location).value).toContainEqual(
      expect.objectContaining({
        name,
        project,
        cpuCores: expect.any(Number),
        memoryBytes: expect.any(Number),
      }),
    );
  }
  await sim.control.kill('node-3');
  await until(
    () => expect(list('node-3')).toMatchObject({ part: { status: 'failed' }, value: null }),
    10_000,
  );
});

test("treats a restricted certificate's empty response as denied, after one request", async () => {
  const { watch, pass, clock } = await startCluster({ who: 'restricted' });
  const watching = watch();
  await pass(30_000);
  for (const member of [undefined, 'node-1', 'node-2', 'node-3']) {
    const usage = watching.register.usage.list(clock.nowMs(), member);
    expect(usage).toMatchObject({ part: { status: 'refused' }, value: null });
  }
  expect(countRequests(watching)).toBe(1);
});
