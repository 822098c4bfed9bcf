import { expect, it } from 'vitest';
import { assess } from '~domain/verdict/assess.ts';
import { MINUTE, NOW_MS, offline, silent, snapshotOf, threeHealthy } from '~domain/testing/snapshots.ts';
import type { Member } from '~wire/snapshot.ts';
import type { Quorum } from '~wire/verdict.ts';
import { downSteps } from './down-steps.ts';

function stepsFor(members: Member[], state: Quorum['state'] = 'holds') {
  const snapshot = snapshotOf({ members: [...threeHealthy(), ...members] });
  return downSteps(snapshot, { ...assess(snapshot, NOW_MS).quorum, state }, NOW_MS, 3);
}
const down = (name: string, kind: 'refused' | 'timeout'): Member =>
  offline(name, MINUTE, { probe: silent({}, kind) });

it('has no step for a healthy cluster', () => {
  expect(stepsFor([])).toEqual([]);
});

it('offers to start the daemon only if the host is known to be up', () => {
  const steps = stepsFor([down('node-4', 'refused'), down('node-5', 'timeout')]);
  expect(steps.map(({ members, commands }) => [members, commands[0]?.command])).toEqual([
    [['node-4'], 'sudo systemctl start snap.lxd.daemon'],
    [['node-5'], 'systemctl status snap.lxd.daemon'],
  ]);
});

it('explains lost quorum in the first step', () => {
  const steps = stepsFor([down('node-4', 'timeout')], 'lost');
  const recovery = { text: expect.stringContaining('recovers automatically') };
  expect(steps).toMatchObject([{ key: 'down/no-response', recovery }]);
  expect(stepsFor([], 'lost')).toMatchObject([{ key: 'quorum', recovery }]);
});
