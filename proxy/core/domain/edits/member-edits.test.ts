import { expect, it } from 'vitest';
import type { Change, ChangeKind } from '#core/wire/change.ts';
import { lifecycle } from '../testing/snapshots.ts';
import { mergeMemberEdits } from './member-edits.ts';

const changeAt = (atMs: number, kind: ChangeKind = 'config'): Change => ({
  atMs,
  kind,
  member: 'node-1',
  before: '',
  after: 'scheduler.instance=manual',
  note: null,
  sinceMs: null,
});
const updateAt = (atMs: number, username: string, subject = 'node-1') =>
  lifecycle(atMs, {
    atMs,
    action: 'cluster-member-updated',
    source: `/1.0/cluster/members/${subject}`,
    subject,
    requestor: { username, protocol: 'tls', address: '' },
  });

it('gives each change the author of its event, and drops the event', () => {
  const merged = mergeMemberEdits(
    [changeAt(6000), changeAt(2000)],
    [updateAt(5000, 'ben'), updateAt(1000, 'ana')],
  );
  expect(merged).toMatchObject({ changes: [{ by: 'ben' }, { by: 'ana' }], events: [] });
});

it('names both users whose edits share a poll', () => {
  const { changes } = mergeMemberEdits([changeAt(2000)], [updateAt(1500, 'ben'), updateAt(1000, 'ana')]);
  expect(changes).toMatchObject([{ by: 'ana and ben' }]);
});

it.each([
  ['another member', changeAt(2000), updateAt(1000, 'ana', 'node-2')],
  ['another time', changeAt(60_000), updateAt(1000, 'ana')],
  ['a change of roles, which can be automatic', changeAt(2000, 'roles'), updateAt(1000, 'ana')],
])('keeps both entries for %s', (_title, change, event) => {
  expect(mergeMemberEdits([change], [event])).toEqual({ changes: [change], events: [event] });
});

it.each([
  ['a save after the poll', [updateAt(1000, 'ana'), updateAt(9000, 'ben')], 'ana'],
  ['a poll that overtook the event', [updateAt(2100, 'ana')], 'ana'],
  ["another user's earlier save", [updateAt(-6000, 'ben'), updateAt(1000, 'ana')], undefined],
])('names no wrong author after %s', (_title, events, author) => {
  expect(mergeMemberEdits([changeAt(2000)], events).changes[0]?.by).toBe(author);
});

it("does not credit a group's edit to a user who saved one of its members", () => {
  const created = { ...updateAt(1000, 'ana', 'gpu'), action: 'cluster-group-created' };
  const [change, events] = [changeAt(2000, 'groups'), [updateAt(500, 'ben'), created]];
  expect(mergeMemberEdits([change], events)).toEqual({ changes: [change], events });
});
