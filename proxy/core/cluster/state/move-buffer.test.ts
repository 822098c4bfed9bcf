import { expect, it } from 'vitest';
import { NOW_MS, SECOND, instance, lifecycle } from '#core/domain/testing/snapshots.ts';
import { createMoveBuffer } from './move-buffer.ts';

const unread = (): number => 0;
const migrated = lifecycle(1, { action: 'instance-migrated' });

it('delays a move until the instance list shows its target', () => {
  const buffer = createMoveBuffer();
  expect(buffer.pass([migrated], [instance('web-1', 'node-1')], NOW_MS, unread)).toEqual([]);
  expect(buffer.pass([], [instance('web-1', 'node-3')], NOW_MS + SECOND, unread)).toEqual([
    { ...migrated, movedTo: 'node-3' },
  ]);
});

it('publishes a move without a target if none shows up', () => {
  const buffer = createMoveBuffer();
  buffer.pass([migrated], [instance('web-1', 'node-1')], NOW_MS, unread);
  expect(buffer.pass([], [instance('web-1', 'node-1')], NOW_MS + 3 * SECOND, unread)).toEqual([migrated]);
});

it('publishes the deletion of a moved original together with the rename of its copy', () => {
  const buffer = createMoveBuffer();
  const copy = 'lxd-move-of-191769d6-92ae-4952-aba2-8074c7927f9f';
  const created = lifecycle(1, { action: 'instance-created', subject: copy });
  const deleted = lifecycle(2, { action: 'instance-deleted' });
  const renamed = lifecycle(3, { action: 'instance-renamed', previousName: copy });
  expect(buffer.pass([created, deleted], null, NOW_MS, unread)).toEqual([created]);
  expect(buffer.pass([renamed], null, NOW_MS, unread)).toEqual([deleted, renamed]);
});

it('drops the event for the source of a copy, which is read again and still runs in place', () => {
  const buffer = createMoveBuffer();
  const list = [instance('web-1', 'node-1', { lastUsedAtMs: 1 })];
  buffer.pass([migrated], list, NOW_MS, unread);
  expect(buffer.pass([], list, NOW_MS + 3 * SECOND, () => NOW_MS + SECOND)).toEqual([]);
});

it.each([
  [{ status: 'Stopped' }, false, 0],
  [{ lastUsedAtMs: NOW_MS + SECOND }, false, 0],
  [{ status: 'Stopped' }, true, 1],
])('with the source read as %j and a running move %s, publishes %i events', (fields, isMoving, count) => {
  const buffer = createMoveBuffer(() => isMoving);
  const list = [instance('web-1', 'node-1', fields)];
  buffer.pass([migrated], list, NOW_MS, unread);
  expect(buffer.pass([], list, NOW_MS + 3 * SECOND, () => NOW_MS + SECOND)).toHaveLength(count);
});
