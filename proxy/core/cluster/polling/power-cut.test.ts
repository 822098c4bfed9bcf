import { expect, it } from 'vitest';
import { startCluster } from '../../../testing/watch.ts';
import { assess } from '../../domain/verdict/assess.ts';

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
