import { expect, it, vi } from 'vitest';
import { diff } from '#core/domain/activity/diff.ts';
import {
  NOW_MS,
  SECOND,
  evacuated,
  instance,
  lifecycle,
  ok,
  online,
  operation,
  pendingPart,
  pollState,
  snapshotOf,
  threeHealthy,
} from '#core/domain/testing/snapshots.ts';
import type { ActionRun } from '#core/wire/action.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { ClusterSnapshot, Member, SlowPolls } from '#core/wire/snapshot.ts';
import { createMaintenanceTracker } from './maintenance-tracker.ts';

const running = operation('op', {
  description: 'Evacuating cluster member',
  location: 'node-3',
  createdAtMs: NOW_MS,
});
const succeeded = { ...running, status_code: 200 };
const failed = { ...running, status_code: 400, err: 'No space left' };
const run: ActionRun = {
  id: 'run',
  action: { kind: 'evacuate', member: 'node-3', mode: 'auto' },
  by: 'ana',
  startedAtMs: NOW_MS,
  endedAtMs: null,
  state: 'running',
  operation: null,
  progress: null,
  moving: null,
  instances: null,
  stopped: [],
  message: null,
};
const [web, db] = [instance('web', 'node-3'), instance('db', 'node-3', { project: 'shop' })];

type Step = {
  member?: Member;
  operations?: Operation[];
  runs?: ActionRun[];
  instances?: Instance[] | null;
  instancesRequestedAtMs?: number;
  rings?: Partial<SlowPolls>;
};

/** Each step is one publish, a second after the previous one. It returns node-3. */
function setUp(remembered: Member[] = []) {
  const refreshInstances = vi.fn<() => void>();
  const tracker = createMaintenanceTracker({
    members: remembered,
    refreshMembers: () => {},
    refreshInstances,
  });
  const snapshots: ClusterSnapshot[] = [];
  const step = ({
    member = evacuated('node-3', 0),
    operations = [],
    runs = [],
    instances = [web, db],
    instancesRequestedAtMs = NOW_MS - SECOND,
    rings: slowPolls,
  }: Step): Member | undefined => {
    const elapsedMs = snapshots.length * SECOND;
    const snapshot = snapshotOf({
      observedAtMs: NOW_MS + elapsedMs,
      parts: { members: ok(-elapsedMs) },
      rings: { operations: pollState(-elapsedMs), ...slowPolls },
      members: [...threeHealthy().slice(0, 2), member],
      operations,
    });
    snapshots.push(tracker.apply({ snapshot, runs, instances, instancesRequestedAtMs }));
    return snapshots.at(-1)?.members[2];
  };
  const changes = (): (string | null)[][] =>
    snapshots
      .slice(1)
      .flatMap((after, index) => diff(snapshots[index] ?? after, after))
      .filter(({ kind }) => kind === 'maintenance')
      .map(({ after, note }) => [after, note]);
  if (remembered.length === 0) step({ member: online('node-3') });
  return { step, changes, tracker, refreshInstances };
}

it('counts progress and records only the start and the end', () => {
  const { step, changes } = setUp();
  const moved = { ...web, location: 'node-1' };
  expect(step({ operations: [running], instances: [moved, db] })?.maintenance?.progress).toEqual({
    total: 2,
    moved: 1,
    stopped: 0,
  });
  const instances = [moved, { ...db, status: 'Stopped' }];
  expect(step({ operations: [running], instances })?.maintenance?.progress).toEqual({
    total: 2,
    moved: 1,
    stopped: 1,
  });
  for (let count = 0; count < 4; count += 1) step({ operations: [succeeded], instances });
  expect(changes()).toEqual([
    ['evacuation started', null],
    ['evacuation finished', null],
  ]);
});

it('counts the instances that a restore brings back', () => {
  const { step } = setUp();
  const away = [web, db].map((each) => ({ ...each, location: 'node-1', evacuatedFrom: 'node-3' }));
  step({ instances: away });
  const operations = [{ ...running, description: 'Restoring cluster member' }];
  const member = step({ member: online('node-3'), operations, instances: [web, ...away.slice(1)] });
  expect(member?.maintenance).toMatchObject({ kind: 'restore', progress: { total: 2, moved: 1 } });
});

it("does not name Rollcall's certificate as the user of a run without a login", () => {
  const operations = [{ ...running, requestor: 'a'.repeat(64) }];
  expect(setUp().step({ runs: [{ ...run, by: null }], operations })?.maintenance?.by).toBe('an operator');
});

it("treats Rollcall's run and its operation as one evacuation", () => {
  const { step, changes } = setUp();
  step({ runs: [run] });
  step({ runs: [run], operations: [{ ...running, requestor: 'rollcall' }] });
  const over: ActionRun = {
    ...run,
    operation: 'op',
    state: 'failed',
    message: 'No space left',
    endedAtMs: NOW_MS,
  };
  for (let count = 0; count < 20; count += 1)
    step({ member: online('node-3'), runs: [over], operations: [failed] });
  expect(changes()).toEqual([
    ['evacuation started', 'by ana'],
    ['evacuation failed', 'No space left'],
  ]);
});

it('records nothing for a request that the server has rejected', () => {
  const { step, changes } = setUp();
  const member = online('node-3');
  const rejected: ActionRun = { ...run, state: 'failed', message: 'LXD: 409', endedAtMs: NOW_MS };
  step({ member, runs: [run] });
  for (let count = 0; count < 4; count += 1) step({ member, runs: [rejected] });
  expect(changes()).toEqual([]);
  step({ runs: [rejected], operations: [{ ...running, requestor: 'ben' }] });
  expect(changes()).toEqual([['evacuation started', 'by ben']]);
});

it('records a request without a response, because the server may have accepted it', () => {
  const { step, changes } = setUp();
  step({ runs: [run] });
  step({ runs: [{ ...run, state: 'unknown', endedAtMs: NOW_MS }] });
  expect(changes()).toEqual([['evacuation started', 'by ana']]);
});

it('has no counts if instances are not visible', () => {
  const { step } = setUp();
  expect(step({ runs: [{ ...run, operation: 'op' }], instances: null })?.maintenance).toMatchObject({
    state: 'running',
    progress: null,
  });
});

it('counts instances left running only from a list requested after the end', () => {
  const { step, refreshInstances } = setUp();
  step({ operations: [running] });
  step({ operations: [failed] });
  const stale = step({ operations: [failed], instancesRequestedAtMs: NOW_MS + SECOND });
  expect([stale?.maintenance?.state, stale?.leftRunning]).toEqual(['failed', undefined]);
  expect(refreshInstances).toHaveBeenCalledOnce();
  expect(step({ operations: [failed], instancesRequestedAtMs: NOW_MS + 3 * SECOND })?.leftRunning).toBe(2);
});

it('does not count instances that were listed while the daemon was down as stopped', () => {
  const { step } = setUp();
  const instancesRequestedAtMs = NOW_MS + SECOND;
  expect(
    step({ instances: [{ ...web, status: 'Error' }], instancesRequestedAtMs })?.leftRunning,
  ).toBeUndefined();
  expect(step({ instances: [web], instancesRequestedAtMs })?.leftRunning).toBe(1);
});

it('continues after a restart, and reports an unobserved end as unknown', () => {
  const before = setUp().step({ runs: [run], operations: [running] });
  const { step } = setUp(before === undefined ? [] : [before]);
  const unread = { rings: { operations: { ...pendingPart, everyMs: 0 } } };
  step(unread);
  expect(step(unread)?.maintenance).toMatchObject({ state: 'running', by: 'ana', progress: null });
  step({});
  expect(step({})?.maintenance).toMatchObject({ state: 'unknown', by: 'ana' });
});

it('attributes only events of the affected instances', () => {
  const { step, tracker } = setUp();
  step({ operations: [running] });
  const events = ['web', 'other'].map((subject) => lifecycle(1, { subject }));
  expect(events.map((event) => tracker.attribute(event).maintenanceOf)).toEqual(['node-3', undefined]);
});
