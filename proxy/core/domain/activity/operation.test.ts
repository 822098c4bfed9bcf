import { expect, it } from 'vitest';
import type { Operation } from '#core/wire/operation.ts';
import { NOW_MS, SECOND, operation } from '../testing/snapshots.ts';
import { maintenanceOf, currentMove, moveTarget } from './operation.ts';

const at = (seconds: number, id: string, location: string, differs: Partial<Operation> = {}): Operation =>
  operation(id, {
    location,
    createdAtMs: NOW_MS + seconds * SECOND,
    subjects: ['/1.0/instances/c4'],
    ...differs,
  });

const evacuation = at(0, 'Evacuating cluster member', 'node-1');
const sending = at(1, 'Migrating instance', 'node-1', { class: 'websocket' });
const making = at(1.1, 'Creating instance', 'node-3');
const all = [evacuation, sending, making];

it('infers the move target from concurrent migrate and create operations', () => {
  expect(all.map((each) => moveTarget(each, all))).toEqual(['node-3', 'node-3', null]);
});

it('does not attribute a later move to a finished operation', () => {
  const made = { ...making, status_code: 200, updatedAtMs: NOW_MS + 2 * SECOND };
  const further = at(18, 'Migrating instance', 'node-3', { class: 'websocket' });
  const again = at(18.1, 'Creating instance', 'node-2');
  expect(moveTarget(made, [evacuation, sending, made, further, again])).toBeNull();
});

it.each([
  ['no operation creates the instance', [evacuation, sending]],
  ['no operation sends the instance', [evacuation, making]],
  ['a different instance is created', [evacuation, sending, { ...making, subjects: ['/1.0/instances/c5'] }]],
  [
    'the instance is created after the transfer ended',
    [evacuation, { ...sending, status_code: 200, updatedAtMs: NOW_MS + SECOND }, making],
  ],
])('finds no move target if %s', (_what, known) => {
  expect(moveTarget(evacuation, known)).toBeNull();
});

it.each([
  ['LXD 6, by the operations of the instance', {}, { instance: 'c4', project: 'default', to: 'node-3' }],
  ['LXD 6, in another project', { project: 'web' }, { instance: 'c4', project: 'web', to: 'node-3' }],
  [
    'the progress text of an evacuation',
    { subjects: [], progress: 'Migrating "c5" in project "web" to "node-2"' },
    { instance: 'c5', project: 'web', to: 'node-2' },
  ],
  [
    'the progress text of a restore',
    { subjects: [], progress: 'Migrating "c5" in project "web" from "node-2"' },
    { instance: 'c5', project: 'web', to: 'node-1' },
  ],
  [
    'no source (null) while an instance is stopping',
    { subjects: [], progress: 'Stopping "c5" in project "web"' },
    null,
  ],
])('currentMove returns the move reported by %s', (_who, differs, told) => {
  expect(currentMove({ ...evacuation, ...differs }, all)).toEqual(told);
});

it.each([
  ['Evacuating cluster member', 'node-1', { kind: 'evacuate', member: 'node-1' }],
  ['Restoring cluster member', 'node-2', { kind: 'restore', member: 'node-2' }],
  ['Restoring snapshot', 'node-1', null],
  ['Evacuating cluster member', '', null],
])('maintenanceOf classifies "%s" on "%s"', (description, location, expected) => {
  expect(maintenanceOf({ description, location })).toEqual(expected);
});
