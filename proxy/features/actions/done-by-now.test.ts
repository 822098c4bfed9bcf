import { expect, it } from 'vitest';
import type { Action } from '#core/wire/action.ts';
import { isDoneByNow } from './done-by-now.ts';
import { type InstanceState, type TrackedInstance, indexStates } from './tracked-instances.ts';

const EVACUATE: Action = { kind: 'evacuate', member: 'node-3', mode: 'auto' };
const RESTORE: Action = { kind: 'restore', member: 'node-3', moveBack: true };
const at = (location: string, status = 'Running'): InstanceState => ({
  project: 'default',
  name: 'db-1',
  location,
  status,
});
const change = (what: 'start' | 'stop' | 'restart'): Action => ({
  kind: 'change-instances',
  change: what,
  instances: [
    { project: 'default', name: 'other' },
    { project: 'default', name: 'db-1' },
  ],
  force: false,
});
const MOVE: Action = {
  kind: 'move-instances',
  instances: [{ project: 'default', name: 'db-1' }],
  to: 'node-1',
};

it.each([
  ['evacuated, and its instance is elsewhere', EVACUATE, 'Evacuated', at('node-1'), true],
  ['Evacuated while its instance still runs on it', EVACUATE, 'Evacuated', at('node-3'), false],
  ['evacuated and down with its instance', EVACUATE, 'Evacuated', at('node-3', 'Error'), false],
  ['evacuated, with its instance stopped in place', EVACUATE, 'Evacuated', at('node-3', 'Stopped'), null],
  ['not evacuated', EVACUATE, 'Online', at('node-3'), false],
  ['still evacuated after a restore', RESTORE, 'Evacuated', at('node-1'), false],
  ['gone', EVACUATE, null, at('node-1'), null],
])('isDoneByNow handles a member that is %s', (_how, action, status, instance, done) => {
  const plan: TrackedInstance[] = [{ ...at('node-3'), outcome: 'restarts', moves: true }];
  const members = status === null ? [] : [{ server_name: 'node-3', status }];
  expect(isDoneByNow(action, { step: 0, plan, members, states: indexStates([instance]) })).toBe(done);
});

it.each([
  ['Stopped after a stop', change('stop'), at('node-3', 'Stopped'), true],
  ['Running after a stop', change('stop'), at('node-3'), false],
  ['ephemeral and deleted after a stop', change('stop'), undefined, true],
  ['Running after a restart', change('restart'), at('node-3'), null],
  ['on a member that is down', change('start'), at('node-3', 'Error'), null],
  ['on the target after a move', MOVE, at('node-1', 'Stopped'), true],
  ['still on the source after a move', MOVE, at('node-3', 'Stopped'), false],
])('isDoneByNow handles an instance that is %s', (_how, action, instance, done) => {
  const step = action.kind === 'change-instances' ? 1 : 0;
  const states = indexStates(instance === undefined ? [] : [instance]);
  expect(isDoneByNow(action, { step, plan: [], members: [], states })).toBe(done);
});

it('does not infer success from the status of a member that LXD 6 left Evacuated after a failure', () => {
  const plan: TrackedInstance[] = [
    { ...at('node-3'), name: 'build', outcome: 'deleted', moves: false },
    { ...at('node-3'), outcome: 'unchanged', moves: false },
  ];
  const members = [{ server_name: 'node-3', status: 'Evacuated' }];
  expect(isDoneByNow(EVACUATE, { step: 0, plan, members, states: indexStates([at('node-3')]) })).toBe(false);
});

it('does not infer the success of a restore that was expected to fail', () => {
  const plan: TrackedInstance[] = [{ ...at('node-1'), outcome: 'fails', moves: true }];
  const members = [{ server_name: 'node-3', status: 'Online' }];
  const states = indexStates([at('node-3', 'Stopped')]);
  expect(isDoneByNow(RESTORE, { step: 0, plan, members, states })).toBeNull();
});
