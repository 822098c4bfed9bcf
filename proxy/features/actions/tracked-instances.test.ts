import { expect, it } from 'vitest';
import {
  type InstanceState,
  type TrackedInstance,
  hasReachedOutcome,
  indexStates,
  stoppedInstances,
} from './tracked-instances.ts';

const DB: InstanceState = { project: 'default', name: 'db', location: 'node-2', status: 'Running' };

it.each([
  ['deleted', false, null, true],
  ['deleted', false, { status: 'Stopped' }, false],
  ['restarts', true, null, false],
  ['moves-stopped', true, null, false],
  ['restarts', true, {}, false],
  ['restarts', true, { location: 'node-1', status: 'Stopped' }, false],
  ['restarts', true, { location: 'node-1' }, true],
  ['starts', true, {}, false],
  ['starts', false, {}, true],
  ['stops', false, { status: 'Error' }, false],
  ['stops', false, { status: 'Stopped' }, true],
  ['fails', false, { status: 'Stopped' }, false],
  ['unknown', true, { location: 'node-1' }, true],
] as const)('outcome %s (moves: %s) with state %j is reached: %s', (outcome, moves, state, isReached) => {
  const states = indexStates(state === null ? [] : [{ ...DB, ...state }]);
  expect(hasReachedOutcome({ ...DB, outcome, moves }, states)).toBe(isReached);
});

it('names a stopped instance with its project if the name exists in another project', () => {
  const web = { ...DB, name: 'web' };
  const plan = [DB, web].map((each): TrackedInstance => ({ ...each, outcome: 'stops', moves: false }));
  const stopped = [DB, web].map((each) => ({ ...each, status: 'Stopped' }));
  const states = indexStates([...stopped, { ...DB, project: 'shop', location: 'node-1' }]);
  expect(stoppedInstances(plan, states)).toEqual(['default/db', 'web']);
});
