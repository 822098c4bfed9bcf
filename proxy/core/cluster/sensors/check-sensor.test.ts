import { expect, it, vi } from 'vitest';
import {
  MINUTE,
  NOW_MS,
  SECOND,
  type SnapshotOverrides,
  evacuated,
  failed,
  threeHealthy,
} from '#core/domain/testing/snapshots.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { createCheckSensor } from './check-sensor.ts';
import { TrackedSensor } from './testing/tracked-sensor.ts';

const CHECK = {
  name: 'ceph',
  url: 'http://127.0.0.1/SECRET',
  login: null,
  token: 'SECRET',
  caPem: null,
  timeoutMs: SECOND,
};
const TURN: SnapshotOverrides = {
  members: threeHealthy().with(2, evacuated('node-3')),
  maintenanceRun: {
    id: 'run',
    startedAtMs: NOW_MS,
    member: 'node-3',
    position: 1,
    total: 2,
    step: 'ready',
    stepSinceMs: NOW_MS,
    pause: null,
  },
};
const FAULT = [{ level: 'degraded' }];
const PLANNED = [{ level: 'notice', planned: true }];

function setUp(options: { member?: string } = {}) {
  const request = vi.fn<() => Promise<Result<number, string>>>().mockResolvedValue(ok(503));
  const sensor: TrackedSensor = new TrackedSensor('check-failing', () =>
    createCheckSensor({ request, published: () => sensor.snapshot, now: () => sensor.nowMs }),
  );
  sensor.config = { maintenanceChecks: [{ ...CHECK, intervalMs: 10 * SECOND, ...options }] };
  return { sensor, request };
}

it('opens after two minutes, survives a restart and ends after a minute of success', async () => {
  const { sensor, request } = setUp();
  expect(await sensor.run(2 * MINUTE)).toEqual([]);
  const open = await sensor.run(MINUTE);
  expect(open).toMatchObject(FAULT);
  sensor.restart();
  expect(await sensor.run(MINUTE)).toEqual(open);
  request.mockResolvedValue(ok(200));
  expect(await sensor.run(MINUTE)).toMatchObject([{ state: 'recovering' }]);
  expect(await sensor.run(MINUTE)).toEqual([]);
});

it("treats a failure during or shortly after a member's maintenance as planned", async () => {
  const { sensor } = setUp();
  expect(await sensor.run(30 * MINUTE, TURN)).toMatchObject(PLANNED);
  sensor.restart();
  expect(await sensor.run(14 * MINUTE)).toMatchObject(PLANNED);
  expect(await sensor.run(2 * MINUTE)).toMatchObject(FAULT);
  expect(await sensor.run(MINUTE, TURN)).toMatchObject(FAULT);
});

it("does not treat another member's failed check as planned", async () => {
  const { sensor } = setUp({ member: 'node-1' });
  expect(await sensor.run(3 * MINUTE, TURN)).toMatchObject([{ level: 'degraded', members: ['node-1'] }]);
});

it('reports a connection error only while the cluster responds, and without its text', async () => {
  const { sensor, request } = setUp();
  request.mockResolvedValue(err('SECRET refused the connection'));
  expect(await sensor.run(3 * MINUTE, { parts: { members: failed('timeout', 0) } })).toEqual([]);
  expect(await sensor.run(3 * MINUTE)).toMatchObject(FAULT);
  expect(JSON.stringify(sensor.snapshot)).not.toContain('SECRET');
});

it('ends the problem and the requests when the interval is removed', async () => {
  const { sensor, request } = setUp();
  await sensor.run(3 * MINUTE);
  request.mockClear();
  sensor.config = { maintenanceChecks: [CHECK] };
  expect(await sensor.run(MINUTE)).toEqual([]);
  expect(request).not.toHaveBeenCalled();
});
