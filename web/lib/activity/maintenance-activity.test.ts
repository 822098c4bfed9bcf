import { expect, it } from 'vitest';
import { foldMoves, instancesIn } from '~domain/instances/instance-events.ts';
import { MOVE_COPY, instanceEvents } from '~domain/testing/instance-events.ts';
import { NOW_MS, SECOND } from '~domain/testing/snapshots.ts';
import type { RecordedChange } from '~wire/change.ts';
import { mergeActivity } from './activity.ts';
import { instanceSteps } from './maintenance-activity.ts';

const phase = (id: number, after: string): RecordedChange => ({
  id,
  atMs: NOW_MS + id * SECOND,
  kind: 'maintenance',
  member: 'node-2',
  before: null,
  after,
  note: null,
  sinceMs: null,
});

it('shows each evacuation and restore as one entry with its own events', () => {
  const changes = ['evacuation started', 'evacuation failed', 'restore started'].map((after, id) =>
    phase(id, after),
  );
  const events = instanceEvents(['shutdown web node-2', 'shutdown db node-2'], { maintenanceOf: 'node-2' });
  expect(mergeActivity(changes, events)).toMatchObject([
    { kind: 'maintenance', last: { after: 'restore started' }, events: [] },
    { kind: 'maintenance', last: { after: 'evacuation failed' }, events },
  ]);
});

it('reports the net effect on each instance', () => {
  const events = foldMoves(
    instanceEvents([
      ...[
        'shutdown db node-2',
        `created ${MOVE_COPY} node-3`,
        'deleted db node-2',
        `renamed db node-3 ${MOVE_COPY}`,
        'started db node-3',
      ],
      ...['shutdown shop/db node-2', 'deleted temp node-2', 'shutdown temp node-2', 'migrated cold node-2'],
      ...['migrated auto node-2', 'started auto node-1'],
    ]),
  );
  expect(
    instanceSteps(events, instancesIn(events)).map(({ label, outcome }) => `${label} ${outcome}`),
  ).toEqual([
    'default/db moved to node-3',
    'shop/db stopped',
    'temp deleted',
    'cold moved from node-2',
    'auto moved to node-1 and started',
  ]);
});

it('never groups events of different projects', () => {
  const events = instanceEvents(['deleted a node-1', 'deleted shop/b node-1', 'deleted c node-1']);
  expect(mergeActivity([], events)).toMatchObject([
    { events: [{ subject: 'c' }, { subject: 'a' }] },
    { events: [{ subject: 'b' }] },
  ]);
});
