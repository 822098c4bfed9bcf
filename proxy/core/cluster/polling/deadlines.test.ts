/** How long a change on the server takes to appear. Tests on real clusters check only the order. */

import { expect, it } from 'vitest';
import { startCluster } from '../../../testing/watch.ts';

const DEADLINE_MS = 3000;

it.each([
  ['follower', 'node-3'],
  ['leader', 'node-1'],
])('shows the status of a killed %s and the leader within 3 s of the server', async (_role, name) => {
  const { sim, watch, until, pass, during } = await startCluster({ who: 'restricted' });
  const watching = watch();
  await watching.settled();
  const expectShown = async (status: string): Promise<void> => {
    // After an election, the server's own list is stale until the new leader's first heartbeats.
    const isListed = async (): Promise<boolean> =>
      (await sim.control.leader()) !== null &&
      (await sim.control.members()).every((each) => each.status === (each.name === name ? status : 'Online'));
    while (!(await isListed())) await pass(250);
    const expected = [status, await sim.control.leader()];
    await until(
      () => expect([watching.member(name).status, watching.latest().leadership?.member]).toEqual(expected),
      DEADLINE_MS,
    );
  };

  await sim.control.kill(name);
  await expectShown('Offline');
  await during(sim.control.start(name));
  await expectShown('Online');
});

it('does not take responses that were read after a suspension for current ones', async () => {
  const { watch, until, pass } = await startCluster({ who: 'restricted' });
  let suspendedMs = 0;
  const watching = watch({ slowMs: () => suspendedMs });
  await watching.settled();
  const observedAtMs = () => [
    watching.latest().parts.members.observedAtMs,
    watching.member('node-2').probe.observedAtMs,
  ];

  suspendedMs = 60_000;
  await pass(1000);
  const before = observedAtMs();
  await pass(4000);
  expect(observedAtMs()).toEqual(before);

  suspendedMs = 0;
  await until(() => {
    for (const [index, atMs] of observedAtMs().entries()) expect(atMs).toBeGreaterThan(before[index] ?? 0);
  }, DEADLINE_MS);
});

it('dates an uptime that was read after a suspension by its request', async () => {
  const { watch, until } = await startCluster({ who: 'restricted' });
  let suspendedMs = 0;
  const watching = watch({ slowMs: (path) => (path.endsWith('/state') ? suspendedMs : 0) });
  await watching.settled();
  const stateAtMs = () => watching.member('node-2').vitals.stateAtMs;
  await until(() => expect(stateAtMs()).not.toBeNull());
  const before = stateAtMs();

  suspendedMs = 600_000;
  await until(() => expect(stateAtMs()).not.toBe(before), 15_000);
  expect(watching.latest().observedAtMs - (stateAtMs() ?? Infinity)).toBeGreaterThanOrEqual(suspendedMs);
});
