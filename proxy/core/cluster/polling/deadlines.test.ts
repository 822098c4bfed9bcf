/** How long a change on the server takes to appear. Tests on real clusters check only the order. */

import { expect, it } from 'vitest';
import { startCluster } from '#testing/watch.ts';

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
