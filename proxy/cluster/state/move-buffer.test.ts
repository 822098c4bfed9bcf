import { expect, it } from 'vitest';
import { NOW_MS, SECOND, instance, lifecycle } from '../../domain/testing/snapshots.ts';
import { createMoveBuffer } from './move-buffer.ts';

const migrated = lifecycle(1, { action: 'instance-migrated' });

it('delays a move until the instance list shows its target', () => {
  const buffer = createMoveBuffer();
  expect(buffer.pass([migrated], [instance('web-1', 'node-1')], NOW_MS)).toEqual([]);
  expect(buffer.pass([], [instance('web-1', 'node-3')], NOW_MS + SECOND)).toEqual([
    { ...migrated, movedTo: 'node-3' },
  ]);
});

it('publishes a move without a target if none shows up', () => {
  const buffer = createMoveBuffer();
  buffer.pass([migrated], [instance('web-1', 'node-1')], NOW_MS);
  expect(buffer.pass([], [instance('web-1', 'node-1')], NOW_MS + 3 * SECOND)).toEqual([migrated]);
});

it('publishes the deletion of a moved original together with the rename of its copy', () => {
  const buffer = createMoveBuffer();
  const copy = 'lxd-move-of-191769d6-92ae-4952-aba2-8074c7927f9f';
  const created = lifecycle(1, { action: 'instance-created', subject: copy });
  const deleted = lifecycle(2, { action: 'instance-deleted' });
  const renamed = lifecycle(3, { action: 'instance-renamed', previousName: copy });
  expect(buffer.pass([created, deleted], null, NOW_MS)).toEqual([created]);
  expect(buffer.pass([renamed], null, NOW_MS)).toEqual([deleted, renamed]);
});
