import { beforeEach, expect, it } from 'vitest';
import { member, ok, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import { ActionRun } from '#core/wire/action.ts';
import type { PartState } from '#core/wire/snapshot.ts';
import type { StoredRun } from './stored-run.ts';
import { createRunPublisher } from './visible-runs.ts';

const runOf = (id: string, overrides: Partial<ActionRun> = {}): StoredRun => ({
  cluster: 'prod',
  run: ActionRun.parse({
    id,
    action: { kind: 'evacuate', member: 'node-2', mode: 'auto' },
    by: null,
    startedAtMs: 1000,
    endedAtMs: 2000,
    state: 'failed',
    operation: 'operation',
    progress: null,
    message: null,
    ...overrides,
  }),
  requester: { name: null, by: 'open', address: '127.0.0.1' },
  plan: [],
  stepsLeft: 0,
  memberStatus: 'Evacuated',
});

let visibleAt: (nowMs: number, runs: StoredRun[], status?: string, list?: Partial<PartState>) => string[];
beforeEach(() => {
  let clockMs = 0;
  let snapshot = snapshotOf();
  let shown: readonly ActionRun[] = [];
  const publish = createRunPublisher(() => clockMs);
  const cluster: Parameters<typeof publish>[0] = {
    view: () => ({ seq: 0, snapshot, changes: [], events: [], flapping: [] }),
    showActions: (runs) => void (shown = runs),
  };
  visibleAt = (nowMs, runs, status = 'Evacuated', list = {}) => {
    clockMs = nowMs;
    snapshot = snapshotOf({
      members: [member('node-2', { status })],
      parts: { members: { ...ok(), observedAtMs: nowMs, ...list } },
    });
    publish(cluster, runs);
    return shown.map(({ id }) => id);
  };
});

it.each(['failed', 'unknown'] as const)('shows an evacuation that ended as %s for one hour', (state) => {
  const runs = [runOf('a', { state })];
  expect(visibleAt(HOUR_MS, runs)).toEqual(['a']);
  expect(visibleAt(HOUR_MS + 2000, runs)).toEqual([]);
});

it.each([
  ['succeeded', { state: 'done' }],
  ['was rejected by the server', { operation: null }],
] as const)('shows an evacuation that %s for 30 s', (_result, overrides) => {
  const runs = [runOf('a', overrides)];
  expect(visibleAt(31_000, runs)).toEqual(['a']);
  expect(visibleAt(32_000, runs)).toEqual([]);
});

it('hides a failure permanently once the member status changes', () => {
  const runs = [runOf('a')];
  expect(visibleAt(MINUTE_MS, runs, 'Online')).toEqual([]);
  expect(visibleAt(2 * MINUTE_MS, runs, 'Evacuated')).toEqual([]);
});

it('ignores a status that was observed before the failure', () => {
  expect(visibleAt(MINUTE_MS, [runOf('a')], 'Online', { observedAtMs: 1500 })).toEqual(['a']);
});

it('ignores a status that was restored from history after a restart', () => {
  expect(visibleAt(MINUTE_MS, [runOf('a')], 'Online', { status: 'pending' })).toEqual(['a']);
});

it('hides a failure when the server has accepted a later action on that member', () => {
  const later = { startedAtMs: 3000, endedAtMs: 4000 };
  const elsewhere = runOf('b', { ...later, state: 'done', action: { kind: 'move-back', member: 'node-1' } });
  const rejected = runOf('c', { ...later, operation: null });
  const running = runOf('d', { ...later, state: 'running', endedAtMs: null });
  expect(visibleAt(MINUTE_MS, [elsewhere, rejected, runOf('a')])).toEqual(['a']);
  expect(visibleAt(MINUTE_MS, [running, runOf('a')])).toEqual(['d']);
});
