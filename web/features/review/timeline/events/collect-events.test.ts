import { describe, expect, it } from 'vitest';
import {
  MINUTE,
  NOW_MS,
  heartbeatWarning,
  lifecycle,
  operation,
  threeHealthy,
  warning,
} from '~domain/testing/snapshots.ts';
import type { ActionRun } from '~wire/action.ts';
import type { RecordedChange } from '~wire/change.ts';
import type { Occurrence } from '~wire/occurrence.ts';
import { collectEvents } from './collect-events.ts';
import type { EventSources } from './event-sources.ts';

const change = (id: number, differs: Partial<RecordedChange> = {}): RecordedChange => ({
  id,
  atMs: NOW_MS + id,
  kind: 'roles',
  member: 'node-1',
  before: 'database',
  after: null,
  note: null,
  sinceMs: null,
  ...differs,
});

const NOTHING = { changes: [], events: [], operations: [], warnings: [], members: [] };
const told = (differs: Partial<EventSources>): EventSources => ({
  changes: [],
  occurrences: [],
  live: null,
  ...differs,
});

describe('collectEvents', () => {
  it('merges changes and events, oldest first, without status changes', () => {
    const rangeHistory = collectEvents({
      changes: [
        change(9),
        change(5, { kind: 'status' }),
        change(2, { member: null, kind: 'cluster-groups' }),
      ],
      occurrences: [],
      live: { ...NOTHING, events: [lifecycle(7), lifecycle(1, { requestor: null })] },
    });
    expect(rangeHistory.map(({ kind, member, by }) => [kind, member, by])).toEqual([
      ['events', 'node-1', null],
      ['config', null, null],
      ['events', 'node-1', 'ops'],
      ['roles', 'node-1', null],
    ]);
    expect(rangeHistory.map(({ text }) => text)).toEqual([
      'web-1 started',
      'cluster groups database → none',
      'web-1 started',
      'is no longer database voter',
    ]);
  });

  it('deduplicates entries that are both recorded and live', () => {
    const { id: _id, ...event } = lifecycle(4);
    const recorded: Occurrence = { id: 1000, atMs: event.atMs, member: 'node-1', kind: 'lifecycle', event };
    const rangeHistory = collectEvents({
      changes: [change(3)],
      occurrences: [recorded],
      live: { ...NOTHING, changes: [change(3)], events: [lifecycle(4)] },
    });
    expect(rangeHistory.map(({ kind }) => kind)).toEqual(['roles', 'events']);
  });

  it('assigns an event to the member it affects, or else to its location', () => {
    const rangeHistory = collectEvents({
      changes: [change(3)],
      occurrences: [],
      live: {
        ...NOTHING,
        events: [
          lifecycle(1, {
            action: 'cluster-member-evacuated',
            source: '/1.0/cluster/members/node-3',
            subject: 'node-3',
          }),
          lifecycle(2, { location: null }),
        ],
      },
    });
    expect(rangeHistory.map(({ member }) => member)).toEqual(['node-3', null, 'node-1']);
  });
});

describe('an operation', () => {
  const ended = (code: number, status: string): Occurrence => ({
    id: 1,
    atMs: NOW_MS,
    member: 'node-1',
    kind: 'operation',
    operation: operation('a', { status_code: code, status, err: code === 400 ? 'no space' : '' }),
  });
  const only = (differs: Partial<EventSources>) => collectEvents(told(differs));

  it('spans from creation to completion, and shows an unsuccessful outcome', () => {
    expect(only({ occurrences: [ended(200, 'Success')] })).toMatchObject([
      { atMs: NOW_MS - MINUTE, endMs: NOW_MS, text: 'Creating instance web-1', shape: null },
    ]);
    expect(only({ occurrences: [ended(400, 'Failure')] })).toMatchObject([
      { text: 'Creating instance web-1: Failure, no space', shape: 'offline' },
    ]);
    expect(only({ occurrences: [ended(401, 'Cancelled')] })).toMatchObject([{ shape: 'attention' }]);
  });

  it.each([
    [1410, 'Creating instance web-1 (1,410 times in 23 h 30 min)'],
    [1, 'Creating instance web-1'],
  ])('says how many runs it stands for, with a count of %i', (count, text) => {
    const repeats = { count, sinceMs: NOW_MS - 1410 * MINUTE };
    const counted = operation('a', { status_code: 200, status: 'Success', updatedAtMs: NOW_MS, repeats });
    const occurrence: Occurrence = {
      id: 1,
      atMs: NOW_MS,
      member: 'node-1',
      kind: 'operation',
      operation: counted,
    };
    expect(only({ occurrences: [occurrence] })).toMatchObject([{ member: 'node-1', text, shape: null }]);
  });

  it('has no end time until its completion is recorded', () => {
    const live = { ...NOTHING, operations: [operation('a')] };
    expect(only({ live })).toMatchObject([{ endMs: null, text: 'Creating instance web-1 (in progress)' }]);
    expect(only({ live, occurrences: [ended(200, 'Success')] })).toMatchObject([{ endMs: NOW_MS }]);
  });
});

describe('an operator action', () => {
  const run: ActionRun = {
    id: 'a',
    action: { kind: 'evacuate', member: 'node-3', mode: 'auto' },
    by: 'ana',
    startedAtMs: NOW_MS - MINUTE,
    endedAtMs: null,
    state: 'running',
    operation: null,
    progress: null,
    moving: null,
    instances: null,
    stopped: [],
    message: null,
  };
  const ended = (state: 'done' | 'failed', message: string | null): Occurrence => ({
    id: 1,
    atMs: NOW_MS,
    member: 'node-3',
    kind: 'action',
    action: {
      id: 'a',
      verb: 'evacuate',
      what: 'node-3',
      by: 'ana',
      startedAtMs: run.startedAtMs,
      state,
      message,
      instances: { moved: 2, stopped: 1, started: 0 },
    },
  });

  it('appears once, with the operator and the outcome', () => {
    const live = { ...NOTHING, actions: [run] };
    expect(collectEvents(told({ live }))).toMatchObject([
      { atMs: NOW_MS - MINUTE, endMs: null, member: 'node-3', text: 'ana is evacuating node-3' },
    ]);
    expect(collectEvents(told({ live, occurrences: [ended('done', null)] }))).toMatchObject([
      { endMs: NOW_MS, text: 'ana evacuated node-3: 2 instances moved, 1 stopped', shape: null },
    ]);
    expect(collectEvents(told({ occurrences: [ended('failed', 'no space')] }))).toMatchObject([
      {
        text: 'ana tried to evacuate node-3, which failed after 2 instances moved, 1 stopped: no space',
        shape: 'offline',
      },
    ]);
  });
});

describe('a warning', () => {
  const phase = (id: number, atMs: number, what: 'began' | 'ended'): Occurrence => ({
    id,
    atMs,
    member: 'node-1',
    kind: 'warning',
    phase: what,
    warning: warning('w', { firstSeenAtMs: NOW_MS - 10 * MINUTE }),
  });
  const spans = (...occurrences: Occurrence[]) =>
    collectEvents(told({ occurrences })).map(({ atMs, endMs }) => [
      NOW_MS - atMs,
      endMs === null ? null : NOW_MS - endMs,
    ]);

  it('spans from its start to its end, and can recur', () => {
    expect(
      spans(
        phase(1, NOW_MS - 9000, 'began'),
        phase(2, NOW_MS - 6000, 'ended'),
        phase(3, NOW_MS - 3000, 'began'),
      ),
    ).toEqual([
      [9000, 6000],
      [3000, null],
    ]);
  });

  it('is on the lane of the affected member, not the reporting one', () => {
    const warnings = [heartbeatWarning('x', 'node-3', { location: 'node-1' })];
    const live = { ...NOTHING, warnings, members: threeHealthy() };
    const began: Occurrence = { ...phase(1, NOW_MS, 'began'), member: 'node-2' };
    const rangeHistory = collectEvents(told({ live, occurrences: [began] }));
    expect(new Set(rangeHistory.map(({ member }) => member))).toEqual(new Set(['node-2', 'node-3']));
  });

  it('starts at its first-seen time if no start was recorded', () => {
    expect(spans(phase(2, NOW_MS - 6000, 'ended'))).toEqual([[10 * MINUTE, 6000]]);
    const live = { ...NOTHING, warnings: [warning('x')] };
    expect(collectEvents(told({ live }))).toMatchObject([{ atMs: NOW_MS - MINUTE, endMs: null }]);
  });
});

it('replaces a stored edit without an author once the live list has joined it with its event', () => {
  const edit = { differences: [{ key: 'limits.cpu', kind: 'added', after: '2' } as const] };
  const updated = (id: number, differs: object) =>
    lifecycle(id, { action: 'instance-updated', atMs: NOW_MS + id, requestor: null, ...differs });
  const stored = [updated(1, {}), updated(2, { sinceMs: NOW_MS - MINUTE, edit })];
  const occurrences = stored.map((event): Occurrence => ({
    ...event,
    kind: 'lifecycle',
    member: null,
    event,
  }));
  const editsOf = (sources: Partial<EventSources>) =>
    collectEvents(told(sources)).map(({ text, sinceMs }) => [text.includes('limits.cpu'), sinceMs]);
  expect(editsOf({ occurrences })).toEqual([
    [false, null],
    [true, NOW_MS - MINUTE],
  ]);
  expect(editsOf({ occurrences, live: { ...NOTHING, events: [updated(1, { edit })] } })).toEqual([
    [true, null],
  ]);
});

it('has one entry for the instances that got the same differences through a profile', () => {
  const events = ['db', 'web'].map((subject, id) =>
    lifecycle(id, {
      action: 'instance-updated',
      source: `/1.0/instances/${subject}`,
      subject,
      location: `node-${id}`,
      requestor: null,
      edit: { differences: [{ key: 'user.note', kind: 'added' }], inherited: true },
    }),
  );
  expect(collectEvents(told({ live: { ...NOTHING, events } }))).toMatchObject([
    { text: 'db and web changed (user.note added, through a profile)', member: null, by: null },
  ]);
});
