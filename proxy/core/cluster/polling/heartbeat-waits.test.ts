import { expect, it } from 'vitest';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import { heartbeatTimings } from '#sim/timings.ts';
import { startCluster } from '#testing/watch.ts';

it(
  'names the session that holds up a restart, also after the list has dropped it',
  { tags: 'slow' },
  async () => {
    const { sim, clock, until, pass, watch } = await startCluster({ who: 'admin', version: 'incus-6' });
    const watching = watch();
    const verdict = () =>
      assess(
        watching.snapshots.reduce((before, observed) => trackProblems(before, observed)),
        clock.nowMs(),
      );
    await watching.settled();
    await pass(40_000);
    await sim.control.startOperation({ member: 'node-2', description: 'Executing command', seconds: 3600 });
    void sim.control.stop('node-2');
    await until(() => expect(verdict().reasons[0]?.code).toBe('offline-yet-answering'), 40_000);
    await until(() => expect(watching.latest().operations).toEqual([]), 240_000);
    expect(verdict().level).toBe('degraded');
    expect(verdict().reasons[0]?.text).toContain('Executing command');
    await until(() => expect(verdict().reasons[0]?.code).toBe('offline'), 300_000);
  },
);

it('reads the offline threshold from the server', async () => {
  const { until, watch } = await startCluster({ who: 'admin', timings: heartbeatTimings(120) });
  const watching = watch();
  await until(() => expect(watching.latest().cluster.offlineThresholdMs).toBe(120_000));
});
