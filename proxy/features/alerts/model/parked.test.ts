import { expect, it } from 'vitest';
import { Scenario } from '../../../testing/incident-scenario.ts';
import { findParked } from './parked.ts';

function parkedIn(cluster: Scenario): ReturnType<typeof findParked> {
  cluster.memberOverrides = { 'node-5': { status: 'Evacuated' } };
  cluster.run(30);
  return findParked(cluster.snapshot(), cluster.silences, cluster.state.incident ?? undefined, cluster.nowMs);
}

it('attributes the incident to a parked member until another one fails', () => {
  const cluster = new Scenario().silence(600, { member: 'node-5' });
  expect(parkedIn(cluster)).toEqual({ names: ['node-5'], explainIncident: true });
  expect(parkedIn(cluster.stop('node-4'))).toEqual({ names: ['node-5'], explainIncident: false });
});

it.each([
  ['of the whole cluster', 600, null],
  ['of a member that is not evacuated', 600, 'node-4'],
  ['that has expired', 10, 'node-5'],
])('parks no member with a silence %s', (_title, seconds, member) => {
  expect(parkedIn(new Scenario().silence(seconds, { member }))).toBeUndefined();
});
