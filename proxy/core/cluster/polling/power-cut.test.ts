import { expect, it } from 'vitest';
import { assess } from '#core/domain/verdict/assess.ts';
import { startCluster } from '#testing/watch.ts';

it('never reports a member as back if it turns Offline before its probe times out', async () => {
  const { sim, watch, until, pass } = await startCluster({ speed: 20 });
  const watching = watch({ intervalMs: 1000 });
  await watching.settled();
  await sim.control.cutPower('node-3');
  await until(() => expect(watching.member('node-3').probe.state).toBe('silent'));
  await pass(2000);

  const codes = watching.snapshots
    .filter(({ members }) =>
      members.some(({ status, probe }) => status === 'Offline' && probe.state === 'answering'),
    )
    .map((snapshot) => assess(snapshot, snapshot.observedAtMs).reasons[0]?.code);
  expect(new Set(codes)).toEqual(new Set(['offline']));
});

it(
  'reads the warnings more often while a member has not started its instances',
  { tags: 'slow' },
  async () => {
    const { sim, watch, until, pass } = await startCluster({ instances: 0 });
    await sim.control.createInstance({ name: 'db', member: 'node-3', status: 'Running' });
    const watching = watch();
    await watching.settled();
    await pass(3000);
    const requestsIn = async (ms: number): Promise<number> => {
      await sim.control.clearRequests();
      await pass(ms);
      return (await sim.control.requests()).filter(({ path }) => path.startsWith('/1.0/warnings')).length;
    };
    await sim.control.setStartError({ name: 'db', error: 'Missing source path' });
    await sim.control.cutPower('node-3');
    await until(() => expect(watching.member('node-3').probe.state).toBe('silent'));
    const booted = sim.control.start('node-3');
    await until(() => expect(watching.member('node-3').disruption?.phase).toBe('starting'));
    await booted;
    expect(await requestsIn(20_000)).toBeGreaterThanOrEqual(3);
    await until(() => expect(watching.member('node-3').disruption?.phase).not.toBe('starting'));
    expect(await requestsIn(20_000)).toBeLessThanOrEqual(2);
  },
);
