import { expect, it } from 'vitest';
import { describeMemberEdit, listsOfEdit } from './member-config.ts';

it('stores only the keys that changed, and only harmless values', () => {
  const [before, after] = listsOfEdit(
    { 'user.kept': 'secret-1', 'user.bmc': 'secret-2', 'user.old': 'secret-3' },
    { 'user.kept': 'secret-1', 'user.bmc': 'secret-4', 'scheduler.instance': 'manual' },
  );
  expect(before + after).not.toMatch(/secret|kept/);
  expect(describeMemberEdit({ before, after })).toBe(
    'scheduler.instance unset → manual, user.bmc changed, user.old removed',
  );
});

it.each([
  ['[hidden:a.1]', '[hidden:a.2]', 'user.bmc changed'],
  ['[hidden:a.1]', '[hidden:b.2]', ''],
  ['[hidden:a.1]', 'now visible', ''],
])('describes the change from %s to %s as %j', (earlier, later, expected) => {
  const [before, after] = listsOfEdit({ 'user.bmc': earlier }, { 'user.bmc': later });
  expect(before === after ? '' : describeMemberEdit({ before, after })).toBe(expected);
});

it('shows only the keys that changed in a record that lists others too', () => {
  const before = 'scheduler.instance=all, user.bmc=a, password=b, user.rack=1';
  const after = 'scheduler.instance=manual, user.bmc=a, password=c, user.rack=1';
  expect(describeMemberEdit({ before, after })).toBe('scheduler.instance all → manual, user.bmc changed');
});
