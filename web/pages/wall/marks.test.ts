import { describe, expect, it } from 'vitest';
import { MAX_CHANGES, type RecordedChange } from '~wire/change.ts';
import type { Flapping } from '~wire/flapping.ts';
import { MINUTE, NOW_MS, SECOND, offline } from '~domain/testing/snapshots.ts';
import { marksOf } from './marks.ts';
import { recentChanges } from './recent-changes.ts';

let lastId = 0;
const change = (agoMs: number, differs: Partial<RecordedChange> = {}): RecordedChange => {
  lastId += 1;
  return {
    id: lastId,
    atMs: NOW_MS - agoMs,
    kind: 'status',
    member: 'node-3',
    before: 'Online',
    after: 'Offline',
    note: null,
    sinceMs: null,
    ...differs,
  };
};
const back = { before: 'Offline', after: 'Online' };
const flapping = (member: string | null, times: number): Flapping => ({
  member,
  times,
  atLeast: false,
  lastAtMs: NOW_MS,
});
const flaps = [1, 2, 3, 4].flatMap((minute) => [
  change(minute * MINUTE, back),
  change(minute * MINUTE + 20 * SECOND),
]);

describe('marks', () => {
  it('are fresh for a minute, and expire ten minutes after the last change', () => {
    const kindAfter = (agoMs: number) => marksOf([change(agoMs)], [], NOW_MS).get('node-3')?.kind;
    expect([0, MINUTE, MINUTE + 1, 10 * MINUTE, 10 * MINUTE + 1].map(kindAfter)).toEqual([
      'fresh',
      'fresh',
      'recent',
      'recent',
      undefined,
    ]);
  });

  it("use a member's last visible change", () => {
    const list = [
      change(5 * SECOND, { kind: 'message' }),
      change(10 * SECOND, { kind: 'verdict', member: null }),
      change(2 * MINUTE, back),
      change(3 * MINUTE),
    ];
    expect([...marksOf(list, [], NOW_MS)]).toEqual([
      ['node-3', { kind: 'recent', changedAtMs: NOW_MS - 2 * MINUTE, flapping: null }],
    ]);
  });

  it('identify flapping members', () => {
    const marks = marksOf(
      [...flaps, change(5 * MINUTE, { member: 'node-1' })],
      [flapping('node-3', 4)],
      NOW_MS,
    );
    expect(marks.get('node-3')?.flapping).toMatchObject({ times: 4 });
    expect(marks.get('node-1')?.flapping).toBeNull();
  });

  it('identify a flapping member whose changes are no longer listed', () => {
    const others = Array.from({ length: MAX_CHANGES }, (_, index) =>
      change(SECOND, { member: `other-${index}` }),
    );
    const mark = (agoMs: number) =>
      marksOf(others, [{ ...flapping('node-3', 4), lastAtMs: NOW_MS - agoMs }], NOW_MS).get('node-3');
    expect(mark(2 * MINUTE)).toMatchObject({
      kind: 'recent',
      changedAtMs: NOW_MS - 2 * MINUTE,
      flapping: { times: 4 },
    });
    expect(mark(SECOND)?.kind).toBe('fresh');
    expect(mark(11 * MINUTE)).toBeUndefined();
  });

  it('fall back to statusSince if the change list is truncated', () => {
    const others = Array.from({ length: MAX_CHANGES }, (_, index) =>
      change(SECOND, { member: `other-${index}` }),
    );
    const member = {
      ...offline('node-3', 2 * MINUTE),
      statusSince: { atMs: NOW_MS - 2 * MINUTE, witnessed: true },
    };
    const marked = (changes: RecordedChange[]) => marksOf(changes, [], NOW_MS, [member]).get('node-3')?.kind;
    expect(marked(others)).toBe('recent');
    expect(marked(others.slice(1))).toBeUndefined();
  });
});

describe('recentChanges', () => {
  it('shows one line for a flapping member, at its last change', () => {
    const other = change(30 * SECOND, {
      member: 'node-1',
      kind: 'leader',
      before: 'node-2',
      after: 'node-1',
    });
    const older = change(9 * MINUTE, { member: 'node-2', ...back });
    const verdict = change(10 * SECOND, { kind: 'verdict', member: null });
    const told = recentChanges(
      { changes: [verdict, other, ...flaps, older], flapping: [flapping('node-3', 4)] },
      NOW_MS,
      3,
    );
    expect(told.map(({ member, text }) => [member, text])).toEqual([
      ['node-1', 'took over as leader from node-2'],
      ['node-3', 'flapped 4x in 10 min'],
      ['node-2', 'Offline → Online'],
    ]);
    expect(told[1]?.atMs).toBe(NOW_MS - MINUTE);
  });

  it('shows one line for flapping leadership', () => {
    const moves = [1, 2, 3].map((minute) =>
      change(minute * MINUTE, {
        kind: 'leader',
        member: `node-${minute}`,
        before: 'x',
        after: `node-${minute}`,
      }),
    );
    const view = { changes: moves, flapping: [flapping(null, 3)] };
    expect(recentChanges(view, NOW_MS, 3).map(({ text }) => text)).toEqual([
      'Leader changed 3x in 10 min, latest: node-1',
    ]);
  });

  it('merges more than two flapping members into one line', () => {
    const names = ['a', 'b', 'c', 'd'];
    const changes = names.flatMap((member, index) => [
      change(index * SECOND, { member, ...back }),
      change((index + 20) * SECOND, { member }),
    ]);
    const older = change(9 * MINUTE, { member: 'node-2', ...back });
    const tell = (flappers: Flapping[]) =>
      recentChanges({ changes: [...changes, older], flapping: flappers }, NOW_MS, 3).map(
        ({ member, others, atLeast, text }) => [member, others, atLeast, text],
      );
    const all = names.map((name, index) => flapping(name, 3 + index));
    expect(tell(all)).toEqual([
      ['a', 3, false, 'flapped 3 to 6x in 10 min'],
      ['node-2', 0, false, 'Offline → Online'],
    ]);
    expect(tell(all.map((each) => ({ ...each, atLeast: true })))[0]?.[3]).toBe(
      'flapped at least 3x in 10 min',
    );
    expect(tell(names.map((name) => flapping(name, 5)))[0]?.[3]).toBe('flapped 5x in 10 min');
    expect(tell(all.slice(0, 2)).slice(0, 2)).toEqual([
      ['a', 0, false, 'flapped 3x in 10 min'],
      ['b', 0, false, 'flapped 4x in 10 min'],
    ]);
  });
});
