import { describe, expect, it } from 'vitest';
import type { RecordedChange } from '~wire/change.ts';
import { NOW_MS, SECOND } from '~domain/testing/snapshots.ts';
import { subjectsOf, formatChangeTime, recentChanges } from './recent-changes.ts';

const turned = (id: number, member: string, atMs = NOW_MS): RecordedChange => ({
  id,
  atMs,
  kind: 'status',
  member,
  before: 'Online',
  after: 'Offline',
  note: null,
  sinceMs: null,
});
const lines = (changes: RecordedChange[]) => recentChanges({ changes, flapping: [] }, NOW_MS, 3);
const tell = (changes: RecordedChange[]) =>
  lines(changes).map((told) => `${subjectsOf(told)[0]} ${told.text}`);
const many = (count: number) =>
  Array.from({ length: count }, (_, index) => turned(count - index, `node-${index}`));

describe('recent changes', () => {
  it('show the time, and the date if it is not today', () => {
    expect(formatChangeTime(Date.UTC(2026, 10, 23, 3, 12, 7), 'utc', NOW_MS)).toBe('03:12:07');
    expect(formatChangeTime(Date.UTC(2026, 10, 22, 3, 12, 7), 'utc', NOW_MS)).toBe('22 Nov 2026 03:12:07');
  });

  it('omit failed requests and state how a problem ended', () => {
    const ended = {
      kind: 'instance-problem',
      before: 'db',
      after: 'no longer has a problem',
      note: 'is running again',
    } as const;
    expect(
      tell([
        { ...turned(2, 'node-1'), kind: 'part' },
        { ...turned(1, 'node-1'), ...ended },
      ]),
    ).toEqual(['node-1 instance db is running again']);
  });

  it('merge the same simultaneous change of several members into one line', () => {
    expect(tell(many(2))).toEqual(['node-0 and 1 other Online → Offline']);
    expect(tell(many(150))).toEqual(['node-0 and 149 others Online → Offline']);
  });

  it('show a failover as one line above its cause', () => {
    const changes: RecordedChange[] = [
      { ...turned(4, 'n3'), kind: 'roles', before: '', after: 'database-standby' },
      { ...turned(3, 'n2'), kind: 'roles', before: 'database-standby', after: 'database' },
      { ...turned(2, 'n1'), kind: 'roles', before: 'database', after: '' },
      turned(1, 'n1'),
    ];
    expect(lines(changes).map(({ text }) => text)).toEqual([
      'Database roles changed: n2 is now a voter, n3 a stand-by, n1 a spare',
      'Online → Offline',
    ]);
    expect(lines(changes)[0]?.shortText).toBe('Database roles changed: n2 is now a voter');
  });

  it('shorten a change of roles to the new role, and leave text from the cluster whole', () => {
    const changes: RecordedChange[] = [
      { ...turned(2, 'n2'), kind: 'roles', before: 'event-hub', after: 'ovn-chassis' },
      { ...turned(1, 'n1'), kind: 'message', before: '', after: 'Not ready, upgrading' },
    ];
    expect(lines(changes).map(({ shortText }) => shortText)).toEqual(['became ovn-chassis', undefined]);
  });

  it('show "at least" if the list may be truncated', () => {
    expect(tell(many(200))).toEqual(['node-0 and at least 199 others Online → Offline']);
  });

  it('stay separate for different times or the same member', () => {
    expect(tell([turned(2, 'a'), turned(1, 'b', NOW_MS - 6 * SECOND)])).toHaveLength(2);
    expect(tell([turned(2, 'a'), turned(1, 'a', NOW_MS - SECOND)])).toHaveLength(2);
  });

  it('have a short form of the member count', () => {
    expect(lines(many(2)).map(subjectsOf)).toEqual([['node-0 and 1 other', 'node-0 +1']]);
    expect(lines(many(200)).map((told) => subjectsOf(told)[1])).toEqual(['node-0 +199 or more']);
  });
});
