import { expect, it } from 'vitest';
import { Scenario } from '#testing/incident-scenario.ts';
import { findOutOfService } from './out-of-service.ts';

function outOfServiceIn(cluster: Scenario): ReturnType<typeof findOutOfService> {
  cluster.memberOverrides = { 'node-5': { status: 'Evacuated' } };
  cluster.run(30);
  return findOutOfService(
    cluster.snapshot(),
    cluster.silences,
    cluster.state.incident ?? undefined,
    cluster.nowMs,
  );
}

it('attributes the incident to an out-of-service member until another one fails', () => {
  const cluster = new Scenario().silence(600, { member: 'node-5' });
  expect(outOfServiceIn(cluster)).toEqual({ names: ['node-5'], explainIncident: true });
  expect(outOfServiceIn(cluster.stop('node-4'))).toEqual({ names: ['node-5'], explainIncident: false });
});

it.each([
  ['of the whole cluster', 600, null],
  ['of a member that is not evacuated', 600, 'node-4'],
  ['that has expired', 10, 'node-5'],
])('takes no member out of service with a silence %s', (_title, seconds, member) => {
  expect(outOfServiceIn(new Scenario().silence(seconds, { member }))).toBeUndefined();
});
