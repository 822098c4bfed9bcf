import { expect, it } from 'vitest';
import type { ActionRun } from '#core/wire/action.ts';
import { MINUTE, NOW_MS } from '../testing/snapshots.ts';
import { wallRuns } from './wall-runs.ts';

it('puts a running action first and drops a failure after five minutes', () => {
  const failed: ActionRun = {
    id: 'run',
    action: { kind: 'evacuate', member: 'node-3', mode: 'auto' },
    by: 'ana',
    startedAtMs: NOW_MS,
    endedAtMs: NOW_MS,
    state: 'failed',
    operation: null,
    progress: null,
    moving: null,
    instances: null,
    stopped: [],
    message: 'No space left',
  };
  const running: ActionRun = { ...failed, id: 'other', state: 'running', endedAtMs: null };
  expect(wallRuns([failed, running], NOW_MS + MINUTE)).toEqual([running, failed]);
  expect(wallRuns([failed, running], NOW_MS + 6 * MINUTE)).toEqual([running]);
});
