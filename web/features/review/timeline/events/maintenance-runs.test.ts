import { expect, it } from 'vitest';
import { actionOfRun } from '~domain/maintenance/maintenance-history.ts';
import { actionLines } from '~domain/summary/event-lines.ts';
import { storedEvents, unfoldedRowsOf } from '~domain/testing/activity.ts';
import { lifecycle } from '~domain/testing/snapshots.ts';
import type { MaintenanceRun } from '~wire/maintenance-run.ts';
import type { Occurrence } from '~wire/occurrence.ts';
import { collectEvents } from './collect-events.ts';
import type { EventSources } from './event-sources.ts';

const evacuation = (id: string, fields: object = { maintenanceRun: 'run-1' }): Occurrence => ({
  ...{ id: -1, kind: 'action', atMs: 20_000, member: 'node-1' },
  action: {
    ...{ id, verb: 'evacuate', what: 'node-1', by: 'ana', startedAtMs: 10_000 },
    ...{ state: 'done', message: null, instances: null, ...fields },
  },
});

const wholeRun = (state: 'done' | 'aborted'): Occurrence => ({
  ...{ id: -2, kind: 'action', atMs: 90_000, member: null },
  action: actionOfRun({
    ...{ id: 'run-1', by: 'ana', state, startedAtMs: 5000, endedAtMs: 90_000 },
    ...{ total: 2, done: state === 'done' ? 2 : 1, skipped: 0, interrupted: null },
  }),
});

const ACTIVE: MaintenanceRun = {
  ...{ id: 'run-1', by: 'ana', state: 'running', waitFor: 'reboot', startedAtMs: 5000, endedAtMs: null },
  ...{ pause: null, current: 'node-1', commands: [], log: [] },
  members: ['node-1', 'node-2'].map((name) => ({
    ...{ name, step: 'ready', stepSinceMs: 0, gates: [] },
    ...{ evidence: null, kernelBefore: null, kernelAfter: null },
  })),
};

const collect = ({ changes = [], occurrences = [], ...more }: Partial<EventSources>, expandsRuns = false) =>
  collectEvents(
    { entries: unfoldedRowsOf(occurrences, changes), changes, occurrences, live: null, ...more },
    expandsRuns,
  );

it('shows a finished run as one entry in place of its evacuation', () => {
  const change = {
    id: 1,
    kind: 'maintenance',
    atMs: 11_000,
    member: 'node-1',
    before: null,
    after: 'evacuation started',
    note: null,
    sinceMs: null,
  } as const;
  expect(collect({ occurrences: [evacuation('a'), wholeRun('done')], changes: [change] })).toMatchObject([
    {
      atMs: 5000,
      endMs: 90_000,
      maintenanceRun: 'run-1',
      text: 'ana ran rolling maintenance (2 of 2 members done)',
    },
  ]);
});

it('collapses the events that the run caused, and no others', () => {
  const events = [lifecycle(1, { atMs: 12_000, maintenanceOf: 'node-1' }), lifecycle(2, { atMs: 13_000 })];
  const sources = { occurrences: [evacuation('a'), wholeRun('done'), ...storedEvents(events)] };
  expect(collect(sources).map(({ atMs }) => atMs)).toEqual([5000, 13_000]);
  expect(collect(sources, true).map(({ atMs }) => atMs)).toEqual([5000, 10_000, 12_000, 13_000]);
});

it('shows an active run without an end', () => {
  expect(collect({ runs: [ACTIVE], occurrences: [evacuation('a')] })).toMatchObject([
    { atMs: 5000, endMs: null, text: 'ana is running rolling maintenance (node-1, 1 of 2)' },
  ]);
});

it('keeps failed actions and actions outside the run', () => {
  const failed = evacuation('a', { maintenanceRun: 'run-1', state: 'failed' });
  const outside = { ...evacuation('b', { startedAtMs: 70_000 }), id: 3, atMs: 80_000 };
  const events = collect({ occurrences: [failed, outside, wholeRun('done')] });
  expect(events.map(({ key }) => key)).toEqual(['run-run-1', 'entry-e-1', 'entry-e3']);
});

it('summarizes a run in one line that states an abort', () => {
  expect(actionLines([evacuation('a'), wholeRun('aborted')]).map(({ text }) => text)).toEqual([
    'ana ran rolling maintenance (1 of 2 members done), which was aborted',
  ]);
});
