import { describe, expect, it } from 'vitest';
import { availability } from '~domain/summary/availability.ts';
import { storedEvents, unfoldedRowsOf } from '~domain/testing/activity.ts';
import { problemInterval } from '~domain/testing/problem-intervals.ts';
import { verdictOf } from '~domain/testing/reasons.ts';
import {
  MINUTE,
  NOW_MS,
  failed,
  lifecycle,
  memberRow,
  online,
  snapshotOf,
} from '~domain/testing/snapshots.ts';
import type { StatusHistory } from '~wire/series.ts';
import type { TimelineFilter } from '../url/timeline-filter.ts';
import type { HistoryExtent } from './bounds.ts';
import { subjectAt } from './lanes/subject-lanes.ts';
import { cursorMs, eventsNear, stateAt, nextStop, stopsOf } from './navigation/cursor.ts';
import { type LanePosition, actionForKey } from './navigation/lane-keys.ts';
import { entriesOf } from './table-entries.ts';
import { type LiveClusterState, buildHistory, buildTimelineData } from './timeline-data.ts';

const ago = (ms: number): number => NOW_MS - ms;
const members = memberRow(30, (name) => online(name));
const snapshot = snapshotOf({ members, watchedSinceMs: ago(10 * MINUTE) });
const view = { seq: 1, snapshot, changes: [], events: [lifecycle(1, { atMs: ago(30_000) })] };
const statusHistory: StatusHistory = {
  nowMs: NOW_MS,
  fromMs: ago(10 * MINUTE),
  toMs: NOW_MS,
  firstMs: ago(10 * MINUTE),
  blind: [],
  members: Object.fromEntries(
    members.map(({ server_name }) => [
      server_name,
      [
        { fromMs: ago(10 * MINUTE), status: 'Online', ours: 'answering' as const },
        ...(server_name === 'node-2'
          ? [
              { fromMs: ago(90_000), status: 'Online', ours: 'silent' as const },
              { fromMs: ago(60_000), status: 'Offline', ours: 'silent' as const },
              { fromMs: ago(20_000), status: 'Online', ours: 'answering' as const },
            ]
          : []),
      ],
    ]),
  ),
  leaders: [{ fromMs: ago(10 * MINUTE), member: 'node-1' }],
  levels: [{ fromMs: ago(10 * MINUTE), level: 'ok' }],
};
const ALL: TimelineFilter = { member: '', text: '', kinds: [] };
const live = { changes: [], operations: [], warnings: [], members: [] };
const told = { entries: unfoldedRowsOf(storedEvents(view.events)), changes: [], occurrences: [], live };
const names = members.map(({ server_name }) => server_name);
const sceneAt = (filter: TimelineFilter, differs: Partial<LiveClusterState> = {}) =>
  buildTimelineData(
    names,
    buildHistory(statusHistory, true, told, filter),
    { view, verdict: verdictOf({ members }), nowMs: NOW_MS, ...differs },
    filter,
    undefined,
    ['node-2'],
  );
const timeline = sceneAt(ALL);
const bounds = { fromMs: ago(5 * MINUTE), toMs: NOW_MS };
const extent: HistoryExtent = { firstMs: ago(10 * MINUTE), nowMs: NOW_MS };

describe('a period without a member list', () => {
  it('does not mask probe results, unlike a period when Rollcall was stopped', () => {
    const dataGaps = [
      { fromMs: ago(90_000), toMs: ago(60_000), cause: 'unanswered' as const },
      { fromMs: ago(50_000), toMs: ago(40_000), cause: 'not-running' as const },
    ];
    const { dataGaps: spots, gaps } = buildTimelineData(
      names,
      buildHistory({ ...statusHistory, blind: dataGaps }, true, told, ALL),
      { view, verdict: verdictOf({ members }), nowMs: NOW_MS },
      ALL,
    );
    expect(spots.map(({ value }) => value)).toEqual(['unanswered', 'not-running']);
    expect(gaps.map(({ value }) => value)).toEqual(['not-running']);
  });
});

describe('the rows', () => {
  it('include the evidence of expanded members', () => {
    const labels = timeline.lanes.slice(0, 5).map(({ name, evidence }) => evidence ?? name);
    expect(labels).toEqual(['node-1', 'node-2', 'Server status', 'Probe', 'node-3']);
  });

  it('match the filter', () => {
    expect(sceneAt({ ...ALL, kinds: ['status', 'warnings'] }).headRows).toEqual(['notes']);
    expect(sceneAt({ ...ALL, kinds: ['config'] }).headRows).toEqual(['events', 'notes']);
    expect(sceneAt({ ...ALL, kinds: ['config'] }).events).toEqual([]);
    expect(sceneAt({ ...ALL, text: 'WEB-1 start' }).events).toHaveLength(1);
    expect(sceneAt({ ...ALL, text: 'web-2' }).events).toEqual([]);
    expect(sceneAt({ ...ALL, member: 'node-2' }).events).toEqual([]);
  });
});

describe('keyboard navigation', () => {
  const PROBE = 6;
  const press = (key: string, place: LanePosition = { row: PROBE, atMs: NOW_MS - 1 }, shift = false) =>
    actionForKey(key, shift, place, { timeline, bounds, extent });
  const placeAfter = (key: string, place?: LanePosition): LanePosition | undefined => {
    const wish = press(key, place);
    return wish?.kind === 'go' ? wish.position : undefined;
  };

  it('moves between lanes and stops at the ends', () => {
    expect(placeAfter('ArrowUp')?.row).toBe(5);
    expect(placeAfter('ArrowDown')?.row).toBe(7);
    expect(placeAfter('PageUp')?.row).toBe(0);
    expect(placeAfter('PageDown', { row: 30, atMs: NOW_MS })?.row).toBe(34);
  });

  it('moves between the changes of a lane, and to its ends', () => {
    const stops: number[] = [];
    let place: LanePosition = { row: PROBE, atMs: NOW_MS - 1 };
    for (let step = 0; step < 5; step += 1) {
      place = placeAfter('ArrowLeft', place) ?? place;
      stops.push(NOW_MS - place.atMs);
    }
    expect(stops).toEqual([20_000, 90_000, 300_000, 300_000, 300_000]);
    expect(placeAfter('ArrowRight', place)?.atMs).toBe(ago(90_000));
    expect(placeAfter('Home')?.atMs).toBe(bounds.fromMs);
    expect(placeAfter('End')?.atMs).toBe(NOW_MS - 1);
  });

  it('moves between the changes of all lanes', () => {
    const at = (agoMs: number): LanePosition => ({ row: 0, atMs: ago(agoMs) });
    expect(placeAfter('p', at(1000))).toEqual(at(20_000));
    expect(placeAfter('p', at(20_000))).toEqual(at(30_000));
    expect(placeAfter('n', at(90_000))).toEqual(at(60_000));
  });

  it('moves between events in the event row', () => {
    expect(placeAfter('ArrowLeft', { row: 1, atMs: NOW_MS - 1 })?.atMs).toBe(ago(30_000));
  });

  it('zooms, pans, opens a member and exits', () => {
    const periodAfter = (key: string, shift = false) => {
      const action = press(key, undefined, shift);
      return action?.kind === 'period' ? action.step(bounds) : undefined;
    };
    expect(periodAfter('+')).toHaveProperty('kind');
    expect(periodAfter('-')).toEqual({ kind: 'last', range: 'all' });
    expect(press('m')).toMatchObject({ kind: 'open', lane: { name: 'node-2' } });
    expect(press('m', { row: 0, atMs: NOW_MS })).toBeNull();
    expect(press('Enter')).toEqual({ kind: 'moment', atMs: NOW_MS - 1 });
    expect(press('s')).toEqual({ kind: 'mark', atMs: NOW_MS - 1 });
    expect(press('z')).toEqual({ kind: 'zoom' });
    const earlier = { fromMs: ago(7.5 * MINUTE), toMs: ago(2.5 * MINUTE) };
    expect(periodAfter('[')).toEqual({ kind: 'between', ...earlier });
    expect(periodAfter('ArrowLeft', true)).toEqual(periodAfter('['));
    expect(periodAfter(']')).toBeNull();
    expect(press('Escape')).toEqual({ kind: 'leave' });
    expect(press('x')).toBeNull();
  });
});

describe('the cursor', () => {
  it('reports the start and end of a state, and flags an unknown start', () => {
    const readAt = (atMs: number) =>
      stateAt(timeline.lanes[2]?.states ?? [], atMs, NOW_MS, ({ label, shape }) => ({ text: label, shape }));
    const offline = { text: 'Offline', atMs: ago(60_000), endMs: ago(20_000), atLeast: false };
    expect(readAt(ago(40_000))).toMatchObject([offline]);
    expect(readAt(ago(1000))).toMatchObject([{ atMs: ago(20_000), endMs: null }]);
    expect(readAt(ago(5 * MINUTE))).toMatchObject([{ atLeast: true }]);
    expect(readAt(ago(11 * MINUTE))).toEqual([]);
  });

  it('follows the pointer or keyboard position, and finds nearby events', () => {
    expect(cursorMs({ row: 0, by: 'pointer', px: 50 }, { fromMs: 0, toMs: 1000 }, 100)).toBe(500);
    expect(cursorMs({ row: 0, by: 'pointer', px: 500 }, { fromMs: 0, toMs: 1000 }, 100)).toBe(999);
    expect(cursorMs({ row: 0, by: 'keys', atMs: -5 }, { fromMs: 0, toMs: 1000 }, 100)).toBe(0);
    const found = eventsNear(timeline.events, ago(31_000), bounds, 600, 6);
    expect(found.map(({ text }) => text)).toEqual(['Started web-1']);
    expect(eventsNear(timeline.events, ago(60_000), bounds, 600, 6)).toEqual([]);
  });

  it('stops at the starts of intervals and events', () => {
    expect(stopsOf([timeline.levels], timeline.events, bounds)).toEqual([bounds.fromMs, ago(30_000)]);
    expect([nextStop([1, 5], 1, 1), nextStop([1, 5], 5, 1), nextStop([1, 5], 4, -1)]).toEqual([5, 5, 1]);
  });
});

describe('the table', () => {
  it('lists all intervals and events in the range, newest first', () => {
    const entries = entriesOf(timeline, bounds, ALL);
    const times = entries.map(({ atMs }) => atMs);
    expect(times).toEqual(times.toSorted((a, b) => b - a));
    // One status and one probe entry per member, two more of each for node-2, the verdict, the leader and one
    // event.
    expect(entries).toHaveLength(30 * 2 + 2 * 2 + 2 + 1);
    expect(entries.slice(0, 3).map(({ kind }) => kind)).toEqual(['status', 'answers', 'events']);
  });

  it('lists only entries that match the filter', () => {
    const kindsOf = (filter: Partial<TimelineFilter>) => {
      const wanted = { ...ALL, ...filter };
      const entries = entriesOf(sceneAt(wanted), bounds, wanted);
      return [...new Set(entries.map(({ kind }) => kind))].toSorted();
    };
    expect(kindsOf({ kinds: ['leader', 'events'] })).toEqual(['events', 'leader']);
    expect(kindsOf({ text: 'unreachable' })).toEqual(['answers']);
    expect(kindsOf({ text: 'offline' })).toEqual(['status']);
    expect(kindsOf({ member: 'node-1', kinds: ['leader', 'verdict'] })).toEqual(['leader']);
  });

  it('adds no entry for a member that left the list after the history was fetched', () => {
    const read = buildHistory({ ...statusHistory, toMs: ago(3000) }, true, told, ALL);
    const without = snapshotOf({ members: members.slice(0, -1), watchedSinceMs: ago(10 * MINUTE) });
    const now = { view: { ...view, snapshot: without }, verdict: verdictOf({ members }), nowMs: NOW_MS };
    const entries = entriesOf(buildTimelineData(names, read, now, ALL), bounds, ALL);
    const left = entries.filter(({ member }) => member === names.at(-1));
    expect(left.map(({ text }) => text)).toEqual(['Online', 'reachable']);
  });

  it('omits entries outside the range', () => {
    const early = entriesOf(timeline, { fromMs: ago(5 * MINUTE), toMs: ago(4 * MINUTE) }, ALL);
    expect(early).toHaveLength(30 * 2 + 2);
  });
});

describe('the end of a lane', () => {
  const staleMs = 30_000;
  const stale = {
    view: {
      ...view,
      snapshot: snapshotOf({ members, parts: { members: failed('timeout', staleMs) } }),
    },
    verdict: { ...verdictOf({ members }), level: 'unknown' as const },
  };

  it('is now for live data, and the last observation for stale data', () => {
    expect(timeline.levels.at(-1)).toMatchObject({ toMs: NOW_MS, value: 'ok' });
    const old = sceneAt(ALL, stale);
    expect(old.levels.at(-1)).toEqual({ fromMs: ago(staleMs), toMs: NOW_MS, value: 'unknown' });
    expect(old.leaders.at(-1)).toEqual({ fromMs: ago(staleMs), toMs: NOW_MS, value: null });
  });

  it('is the end of the fetched history for a past range', () => {
    const over = buildHistory({ ...statusHistory, toMs: ago(MINUTE) }, false, told, ALL);
    const then = buildTimelineData(
      names,
      over,
      { view, verdict: verdictOf({ members }), nowMs: NOW_MS },
      ALL,
    );
    expect(then.endMs).toBe(ago(MINUTE));
    expect(then.levels.at(-1)?.toMs).toBe(ago(MINUTE));
    const [row] = then.rows;
    expect(row?.ended.status.at(-1)).toMatchObject({ toMs: ago(MINUTE), value: 'Online' });
  });
});

it.each([
  ['quorum-lost', 'critical'],
  ['cut-off', 'unknown'],
] as const)('draws %s as critical for as long as the availability counts it as %s', (code, level) => {
  const subject = { kind: 'cluster', name: 'prod', member: null } as const;
  const problems = [problemInterval(code, subject, ago(71_000), ago(20_000), { level: 'critical' })];
  const recorded: StatusHistory = {
    ...statusHistory,
    problems,
    levels: [
      ...statusHistory.levels,
      { fromMs: ago(60_000), level: 'critical' },
      { fromMs: ago(20_000), level: 'ok' },
    ],
  };
  const { levels } = buildHistory(recorded, true, { ...told, problems }, ALL);
  expect(levels.filter(({ value }) => value !== 'ok')).toEqual([
    { fromMs: ago(71_000), toMs: ago(20_000), value: 'critical' },
  ]);
  expect(availability(recorded, bounds.fromMs, NOW_MS).cluster.levels[level]).toBe(51_000);
});

it('has no leader while the listed one is down', () => {
  const recorded = { ...statusHistory, leaders: [{ fromMs: ago(10 * MINUTE), member: 'node-2' }] };
  const problems = [problemInterval('offline', 'node-2', ago(95_000), ago(20_000))];
  expect(buildHistory(recorded, true, { ...told, problems }, ALL).leaders).toEqual([
    { fromMs: ago(10 * MINUTE), toMs: ago(95_000), value: 'node-2' },
    { fromMs: ago(95_000), toMs: ago(20_000), value: null },
    { fromMs: ago(20_000), toMs: Infinity, value: 'node-2' },
  ]);
});

it('does not draw an open critical problem through a data gap', () => {
  const problems = [problemInterval('offline', 'node-2', ago(70_000), null, { level: 'critical' })];
  const gap = { fromMs: ago(50_000), toMs: ago(40_000) };
  const recorded: StatusHistory = {
    ...statusHistory,
    blind: [{ ...gap, cause: 'not-running' }],
    levels: [{ fromMs: gap.fromMs, level: 'unknown' }],
  };
  expect(buildHistory(recorded, true, { ...told, problems }, ALL).levels).toEqual([
    { fromMs: ago(70_000), toMs: gap.fromMs, value: 'critical' },
    { ...gap, value: 'unknown' },
    { fromMs: gap.toMs, toMs: Infinity, value: 'critical' },
  ]);
});

describe('the lane of a renamed member', () => {
  const renames = [{ atMs: ago(10_000), before: 'old', after: 'node-2' }];
  const problems = [problemInterval('offline', 'old', ago(90_000), ago(20_000))];
  const { lanes } = buildTimelineData(
    ['node-2'],
    buildHistory({ ...statusHistory, renames }, true, { ...told, problems }, ALL),
    { view, verdict: verdictOf({ members }), nowMs: NOW_MS },
    ALL,
  );

  it('shows the outage from before the rename', () => {
    expect(lanes[0]?.states.filter(({ value }) => value.shape === 'offline')).toMatchObject([
      { fromMs: ago(90_000), toMs: ago(20_000) },
    ]);
  });

  it('links to the name at the selected time', () => {
    const linked = (atMs: number) => lanes.map((lane) => subjectAt(lane, renames, atMs).member);
    expect([ago(MINUTE), NOW_MS].flatMap(linked)).toEqual(['old', 'node-2']);
  });
});

describe('the cluster lane of a confirmed outage', () => {
  const looksAt = (nowMs: number) => {
    const outage: StatusHistory = {
      ...statusHistory,
      levels: [...statusHistory.levels, { fromMs: ago(MINUTE), level: 'unknown' }],
      unreachable: [{ fromMs: ago(MINUTE), toMs: null }],
    };
    const verdict = { ...verdictOf({ members }), level: 'unknown' } as const;
    const { levels } = buildTimelineData(
      names,
      buildHistory(outage, true, told, ALL),
      { view, verdict, nowMs },
      ALL,
    );
    return levels.map(({ value, toMs }) => [value, toMs]).slice(1);
  };

  it('reaches the present', () => {
    expect(looksAt(NOW_MS + 1000)).toEqual([['unreachable', NOW_MS + 1000]]);
  });

  it('ends at the last update if the page has lost Rollcall', () => {
    const nowMs = NOW_MS + 10 * MINUTE;
    expect(looksAt(nowMs)).toEqual([
      ['unreachable', snapshot.observedAtMs],
      ['unknown', nowMs],
    ]);
  });
});
