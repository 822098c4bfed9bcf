/** The verdicts that Rollcall publishes while a simulated cluster recovers. */

import { expect, it } from 'vitest';
import { assess } from '#core/domain/verdict/assess.ts';
import { type Watching, startCluster } from '#testing/watch.ts';

const SECOND = 1000;

const verdictsSince = ({ snapshots }: Watching, fromMs: number) =>
  snapshots
    .filter(({ observedAtMs }) => observedAtMs > fromMs)
    .map((snapshot) => assess(snapshot, snapshot.observedAtMs));

it.each(['lxd-5.0', 'lxd-5.21', 'lxd-6'] as const)(
  'reports a recovery and the member that stays dead after a quorum loss on %s',
  async (version) => {
    const { sim, watch, pass, during, clock } = await startCluster({ version });
    const watching = watch();
    await watching.settled();
    await Promise.all([sim.control.kill('node-2'), sim.control.kill('node-3')]);
    await pass(40 * SECOND);
    const fromMs = clock.nowMs();
    await during(sim.control.start('node-3'));
    await pass(30 * SECOND);

    const verdicts = verdictsSince(watching, fromMs);
    const codes = verdicts.flatMap(({ reasons }) => reasons.map(({ code }) => code));
    expect(codes).toContain('quorum-recovering');
    expect(codes).not.toContain('electing');
    for (const { sentence } of verdicts) expect(sentence).toContain('node-2');
    expect(verdicts.at(-1)?.sentence).toBe('node-2 has been offline for 1 min.');
  },
);

it('does not degrade LXD 6 while a restarted member waits for its vote', async () => {
  const { sim, watch, pass, during, until, clock } = await startCluster({ version: 'lxd-6' });
  const watching = watch();
  await watching.settled();
  await sim.control.stop('node-2');
  await until(() => expect(watching.member('node-2').roles).toEqual([]), 30 * SECOND);
  const fromMs = clock.nowMs();
  await during(sim.control.start('node-2'));
  await pass(20 * SECOND);

  const reasons = verdictsSince(watching, fromMs).flatMap((verdict) => verdict.reasons);
  const votes = reasons.filter(({ code }) => code === 'few-voters');
  expect(votes.at(-1)?.text).toContain('node-2 has just come online');
  expect(new Set(votes.map(({ level }) => level))).toEqual(new Set(['notice']));
});

it.each([
  [false, 'degraded'],
  [true, 'ok'],
])(
  'is not healthy before the pools of a restarted member were checked (available: %s)',
  async (isAvailable, level) => {
    const { sim, watch, pass, during, until, clock } = await startCluster({ who: 'admin' });
    const watching = watch();
    await watching.settled();
    await pass(10 * SECOND);
    await sim.control.kill('node-3');
    await until(() => expect(watching.member('node-3').probe.state).toBe('silent'));
    const fromMs = clock.nowMs();
    await sim.control.setPoolAvailable('node-3', 'local', isAvailable);
    await during(sim.control.start('node-3'));
    await pass(4 * SECOND);

    const verdicts = verdictsSince(watching, fromMs);
    expect(verdicts.map(({ reasons }) => reasons[0]?.code)).toContain('checking-resources');
    expect(verdicts.some((verdict) => verdict.level === 'ok')).toBe(isAvailable);
    expect(verdicts.at(-1)?.level).toBe(level);
  },
);
