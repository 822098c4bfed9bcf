import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { instanceEvents } from '~domain/testing/instance-events.ts';
import { MINUTE, NOW_MS, SECOND, lifecycle } from '~domain/testing/snapshots.ts';
import type { RecordedChange } from '~wire/change.ts';
import type { RecordedEvent } from '~wire/event.ts';
import { type Activity, FOLD_WINDOW_MS, mergeActivity, rendersSame } from './activity.ts';

const change = (id: number, atMs: number): RecordedChange => ({
  id,
  atMs,
  kind: 'status',
  member: 'node-1',
  before: 'Online',
  after: 'Offline',
  note: null,
  sinceMs: null,
});
const event = (id: number, ageMs: number, differs: Partial<RecordedEvent> = {}): RecordedEvent =>
  lifecycle(id, { atMs: NOW_MS - ageMs, ...differs });

const idsOf = (lines: readonly Activity[]) =>
  lines.map((line) =>
    line.kind === 'changes'
      ? `change ${line.change.id}`
      : line.kind === 'failover' || line.kind === 'healing' || line.kind === 'short-lived'
        ? line.key
        : line.events.map(({ id }) => id),
  );

describe('mergeActivity', () => {
  it('sorts changes and events together, newest first', () => {
    const lines = mergeActivity(
      [change(2, NOW_MS - SECOND), change(1, NOW_MS - 3 * MINUTE)],
      [event(2, 0), event(1, 2 * MINUTE)],
    );
    expect(idsOf(lines)).toEqual([[2], 'change 2', [1], 'change 1']);
  });

  it('puts a change before an event with the same time', () => {
    expect(idsOf(mergeActivity([change(1, NOW_MS)], [event(7, 0)]))).toEqual(['change 1', [7]]);
  });
});

describe('a repeated event', () => {
  const root = { username: 'root', protocol: 'unix', address: '@' };
  it.each<[string, RecordedEvent[], number[][]]>([
    ['is merged into one line', [event(3, 0), event(2, 20 * SECOND), event(1, MINUTE)], [[3, 2, 1]]],
    [
      'is not merged after a minute',
      [event(3, 0), event(2, 50 * SECOND), event(1, MINUTE + SECOND)],
      [[3], [2, 1]],
    ],
    [
      'is not merged if the requestor differs',
      [event(2, 0, { requestor: root }), event(1, SECOND)],
      [[2], [1]],
    ],
    [
      'is not merged if one has no requestor',
      [event(2, 0, { requestor: null }), event(1, SECOND)],
      [[2], [1]],
    ],
    [
      'is not merged if the member differs',
      [event(2, 0, { location: 'node-2' }), event(1, SECOND)],
      [[2], [1]],
    ],
    [
      'is not merged if the action differs',
      [event(2, 0, { action: 'instance-stopped' }), event(1, SECOND)],
      [[2], [1]],
    ],
    [
      'is merged across other events',
      [event(3, 0), event(2, SECOND, { action: 'instance-stopped' }), event(1, 2 * SECOND)],
      [[3, 1], [2]],
    ],
  ])('%s', (_what, events, ids) => {
    expect(idsOf(mergeActivity([], events))).toEqual(ids);
  });

  it('keeps the key of its line', () => {
    const before = mergeActivity([], [event(1, SECOND)]);
    const after = mergeActivity([], [event(2, 0), event(1, SECOND)]);
    expect(after.map(({ key }) => key)).toEqual(before.map(({ key }) => key));
  });
});

describe('for arbitrary changes and events', () => {
  const times = fc.integer({ min: 0, max: 5 * MINUTE });
  const events = fc
    .array(fc.tuple(times, fc.constantFrom('instance-started', 'instance-stopped'), fc.boolean()))
    .map((rows) =>
      rows.map(([ageMs, action, there], index) =>
        event(index, ageMs, { action, location: there ? 'node-1' : 'node-2' }),
      ),
    );
  const changes = fc.array(times).map((ages) => ages.map((ageMs, index) => change(index, NOW_MS - ageMs)));

  it('each appears once, in order, and no line spans more than a minute', async () => {
    await fc.assert(
      fc.property(changes, events, (seen, told) => {
        const lines = mergeActivity(seen, told);
        const atMs = lines.map((line) => line.atMs);
        expect(atMs).toEqual(atMs.toSorted((a, b) => b - a));
        expect(new Set(lines.map(({ key }) => key)).size).toBe(lines.length);
        const ids = lines.flatMap((line) => (line.kind === 'events' ? line.events.map(({ id }) => id) : []));
        expect(ids.toSorted((a, b) => a - b)).toEqual(told.map(({ id }) => id));
        expect(lines.filter(({ kind }) => kind === 'changes')).toHaveLength(seen.length);
        for (const line of lines) {
          if (line.kind !== 'events') continue;
          const those = line.events.map((each) => each.atMs);
          expect(Math.max(...those) - Math.min(...those)).toBeLessThanOrEqual(FOLD_WINDOW_MS);
          expect(line.atMs).toBe(Math.max(...those));
          expect(new Set(line.events.map(({ action, location }) => action + location)).size).toBe(1);
        }
      }),
    );
  });

  it('a new event does not change lines outside the fold window', async () => {
    await fc.assert(
      fc.property(events, (told) => {
        const [newest, ...older] = told.toSorted((a, b) => b.atMs - a.atMs || b.id - a.id);
        if (newest === undefined) return;
        const before = mergeActivity([], older).filter(({ atMs }) => newest.atMs - atMs > FOLD_WINDOW_MS);
        expect(mergeActivity([], told)).toEqual(expect.arrayContaining(before));
      }),
    );
  });
});

it('a line renders the same until an event is folded into it, or another change reuses its ID', () => {
  const shown = (changes: RecordedChange[], events: RecordedEvent[]): Activity => {
    const [line] = mergeActivity(changes, events);
    if (line === undefined) throw new Error('no line');
    return line;
  };
  const [first, second] = [event(1, 5 * MINUTE), event(2, 5 * MINUTE)];
  expect(rendersSame(shown([], [first]), shown([], [first]))).toBe(true);
  expect(rendersSame(shown([], [first]), shown([], [second, first]))).toBe(false);
  const other = { ...change(1, 0), member: 'node-2' };
  expect(rendersSame(shown([change(1, 0)], []), shown([other], []))).toBe(false);
});

describe('healing', () => {
  const logged = (id: number, differs: Partial<RecordedChange>): RecordedChange => ({
    ...change(id, NOW_MS + id * SECOND),
    before: null,
    ...differs,
  });
  const evacuation = logged(1, { kind: 'healing' });

  it('is one line with its instances, also if the server shows it as an evacuation', () => {
    const changes = [
      logged(4, { kind: 'maintenance', after: 'evacuation ended, result unknown' }),
      logged(3, { kind: 'healing', before: 'shop/web' }),
      logged(2, { kind: 'healing', before: 'db' }),
      evacuation,
      logged(0, { kind: 'maintenance', after: 'evacuation started' }),
    ];
    const events = instanceEvents(
      ['migrated db node-1', 'started db node-2', 'started shop/web node-3', 'migrated cold node-1'],
      { maintenanceOf: 'node-1' },
    );
    expect(mergeActivity(changes, events)).toMatchObject([
      { kind: 'healing', instances: ['db', 'shop/web'] },
      { kind: 'events', events: [{ subject: 'cold' }] },
    ]);
  });

  it('does not absorb the restore or the next healing', () => {
    const restore = logged(2, { kind: 'maintenance', after: 'restore started' });
    const lines = mergeActivity([logged(3, { kind: 'healing' }), restore, evacuation], []);
    expect(lines.map(({ kind }) => kind)).toEqual(['healing', 'maintenance', 'healing']);
  });
});

it.each([
  [['a'], MINUTE, ['events', 'events']],
  [['a', 'b'], MINUTE, ['short-lived']],
  [['a', 'b'], 120 * MINUTE, ['events', 'events']],
])('shows the instances %j that lived for %d ms as %j', (names, lifeMs, kinds) => {
  const events = names.flatMap((subject, index) => [
    event(2 * index, lifeMs, { action: 'instance-created', subject, source: `/1.0/instances/${subject}` }),
    event(2 * index + 1, 0, { action: 'instance-deleted', subject, source: `/1.0/instances/${subject}` }),
  ]);
  expect(mergeActivity([], events).map(({ kind }) => kind)).toEqual(kinds);
});

it('has one line for equal differences through a profile, whatever their members and bounds', () => {
  const got = (id: number, key: string, differs: Partial<RecordedEvent> = {}) =>
    event(id, -id, {
      action: 'instance-updated',
      source: `/1.0/instances/c${id}`,
      location: `node-${id}`,
      edit: { differences: [{ key, kind: 'added' }], inherited: true },
      ...differs,
    });
  const events = [got(3, 'b'), got(2, 'a', { sinceMs: NOW_MS - MINUTE }), got(1, 'a')];
  expect(idsOf(mergeActivity([], events))).toEqual([[3], [2, 1]]);
});
