import { expect, it } from 'vitest';
import type { ChangeKind, RecordedChange } from '#core/wire/change.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import { entriesOf, storedEvents } from '../testing/activity.ts';
import { lifecycle } from '../testing/snapshots.ts';

const changeAt = (atMs: number, kind: ChangeKind = 'config'): RecordedChange => ({
  id: atMs,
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

const entries = (changes: RecordedChange[], events: LifecycleEvent[]): string[] =>
  entriesOf(storedEvents(events), changes).map(({ action, people }) => `${action} ${people.join()}`.trim());

it('gives each change the author of its event, and drops the event', () => {
  const events = [updateAt(5000, 'ben'), updateAt(1000, 'ana')];
  expect(entries([changeAt(6000), changeAt(2000)], events)).toEqual(['config ana', 'config ben']);
});

it('names both users whose edits share a poll', () => {
  expect(entries([changeAt(2000)], [updateAt(1500, 'ben'), updateAt(1000, 'ana')])).toEqual([
    'config ana,ben',
  ]);
});

it.each([
  ['another member', changeAt(2000), updateAt(1000, 'ana', 'node-2')],
  ['another time', changeAt(60_000), updateAt(1000, 'ana')],
])('keeps both entries for %s', (_title, change, event) => {
  expect(entries([change], [event])).toEqual(['cluster-member-updated ana', 'config']);
});

it.each([
  ['a save after the poll', [updateAt(1000, 'ana'), updateAt(9000, 'ben')], 'config ana'],
  ['a poll that overtook the event', [updateAt(2100, 'ana')], 'config ana'],
  ["another user's earlier save", [updateAt(-6000, 'ben'), updateAt(1000, 'ana')], 'config'],
])('names no wrong author after %s', (_title, events, entry) => {
  expect(entries([changeAt(2000)], events)).toContain(entry);
});

it("does not credit a group's edit to a user who saved one of its members", () => {
  const created = { ...updateAt(1000, 'ana', 'gpu'), action: 'cluster-group-created' };
  expect(entries([changeAt(2000, 'groups')], [updateAt(500, 'ben'), created])).toEqual([
    'cluster-member-updated ben',
    'cluster-group-created ana',
    'groups',
  ]);
});
