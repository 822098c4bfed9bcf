import { expect, it } from 'vitest';
import { ActionRun } from '~wire/action.ts';
import type { MaintenanceSummary } from '~wire/maintenance-summary.ts';
import { separateActions } from './maintenance-actions.ts';

const actionAt = (startedAtMs: number, state: ActionRun['state'], maintenanceRun?: string): ActionRun =>
  ActionRun.parse({
    id: String(startedAtMs),
    action: { kind: 'evacuate', member: 'node-1', mode: 'auto' },
    by: null,
    startedAtMs,
    endedAtMs: null,
    state,
    operation: null,
    progress: null,
    message: null,
    ...(maintenanceRun !== undefined && { maintenanceRun }),
  });

const active: MaintenanceSummary = {
  id: 'run',
  member: 'node-1',
  position: 1,
  total: 3,
  step: 'evacuating',
  stepSinceMs: 0,
  startedAtMs: 0,
  pause: null,
};

it('leaves out the actions of the active run', () => {
  const other = actionAt(1, 'done');
  const actions = [other, actionAt(2, 'running', 'run')];
  expect(separateActions({ actions, maintenanceRun: active })).toEqual([other]);
});

it('shows the action that an aborted run left running, but not a failure that was retried', () => {
  const failed = actionAt(1, 'failed', 'run');
  const running = actionAt(2, 'running', 'run');
  expect(separateActions({ actions: [failed, running] })).toEqual([running]);
  expect(separateActions({ actions: [failed, actionAt(2, 'done', 'run')] })).toEqual([]);
});
