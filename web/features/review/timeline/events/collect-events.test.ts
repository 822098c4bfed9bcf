import { describe, expect, it } from 'vitest';
import { ran, sent, storedEvents, unfoldedRowsOf } from '~domain/testing/activity.ts';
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
import { matchesEvent } from '../filter.ts';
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

const NOTHING = { changes: [], operations: [], warnings: [], members: [] };
const told = ({ changes = [], occurrences = [], live = null }: Partial<EventSources>): EventSources => ({
  entries: unfoldedRowsOf(occurrences, changes),
  changes,
  occurrences,
  live,
});

describe('collectEvents', () => {
  it('merges entries and automatic changes, oldest first, without status changes', () => {
    const events = collectEvents(
      told({
        changes: [
          change(9),
          change(5, { kind: 'status' }),
          change(2, { member: null, kind: 'cluster-groups' }),
        ],
        occurrences: storedEvents([lifecycle(7), lifecycle(1, { requestor: null })]),
      }),
    );
    expect(events.map(({ kind, member, by, text }) => [kind, member, by, text])).toEqual([
      ['events', 'node-1', null, 'web-1 started'],
      ['config', null, null, 'Cluster groups database → none'],
      ['events', 'node-1', 'ops', 'Started web-1'],
      ['roles', 'node-1', null, 'is no longer database voter'],
    ]);
  });

  it('finds a move by either member', () => {
    const [move] = collectEvents(
      told({ occurrences: [sent(0, 'instance-migrated', 'db', 'ana', { movedTo: 'node-2' })] }),
    );
    const found = ['node-1', 'node-2', 'node-3'].map(
      (member) => move && matchesEvent({ member, text: '', kinds: [] }, move),
    );
    expect(found).toEqual([true, true, false]);
  });

  it('has a change once that is both recorded and live', () => {
    const sources = told({ changes: [change(3)], live: { ...NOTHING, changes: [change(3)] } });
    expect(collectEvents(sources).map(({ kind }) => kind)).toEqual(['roles']);
  });

  it("has a user's change of roles once, with its author", () => {
    const occurrences = [sent(0, 'cluster-member-updated', '/cluster/members/node-1', 'ana')];
    expect(collectEvents(told({ changes: [change(3)], occurrences }))).toMatchObject([
      { kind: 'roles', by: 'ana' },
    ]);
  });

  it('has one event for a request and its operation, which lasts as long as the operation', () => {
    const occurrences = [
      sent(5, 'instance-started', 'db', 'ana'),
      ran([0, 5], 'Starting instance', 'db', 'ana'),
    ];
    expect(collectEvents(told({ occurrences }))).toMatchObject([
      { atMs: NOW_MS, endMs: NOW_MS + 5000, isOperation: true, text: 'Started db' },
    ]);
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
      { atMs: NOW_MS - MINUTE, endMs: NOW_MS, text: 'web-1 was created', shape: null },
    ]);
    expect(only({ occurrences: [ended(400, 'Failure')] })).toMatchObject([
      { text: 'The creation of web-1 failed: “no space”', shape: 'offline' },
    ]);
    expect(only({ occurrences: [ended(401, 'Cancelled')] })).toMatchObject([{ shape: 'attention' }]);
  });

  it('has no end time until its completion is recorded', () => {
    const live = { ...NOTHING, operations: [operation('a')] };
    expect(only({ live })).toMatchObject([{ endMs: null, text: 'Creating instance web-1 (in progress)' }]);
    const finished = { ...NOTHING, operations: [operation('a', { status_code: 200 })] };
    expect(only({ live: finished, occurrences: [ended(200, 'Success')] })).toMatchObject([{ endMs: NOW_MS }]);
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
    const finished = { ...NOTHING, actions: [{ ...run, endedAtMs: NOW_MS }] };
    expect(collectEvents(told({ live }))).toMatchObject([
      { atMs: NOW_MS - MINUTE, endMs: null, member: 'node-3', text: 'ana is evacuating node-3' },
    ]);
    expect(collectEvents(told({ live: finished, occurrences: [ended('done', null)] }))).toMatchObject([
      { endMs: NOW_MS, by: 'ana', text: 'Evacuated node-3: 2 instances moved, 1 stopped', shape: null },
    ]);
    expect(collectEvents(told({ occurrences: [ended('failed', 'no space')] }))).toMatchObject([
      {
        text: 'The evacuation of node-3 failed: 2 instances moved, 1 stopped, “no space”',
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
