import { expect, it } from 'vitest';
import { isFault } from '../../domain/problems/interval.ts';
import {
  MINUTE,
  SECOND,
  type SnapshotOverrides,
  evacuated,
  offline,
  threeHealthy,
} from '../../domain/testing/snapshots.ts';
import { DEGRADED, cephMetrics } from '../../../testing/ceph-metrics.ts';
import { err, ok } from '../../util/result.ts';
import { parseCephMetrics } from '../ceph/metrics.ts';
import { createCephSensor } from './ceph-sensor.ts';
import { TrackedSensor } from './testing/tracked-sensor.ts';

type Scene = Parameters<typeof cephMetrics>[0];

const pools = [{ name: 'remote', driver: 'ceph', remote: true, usedBytes: 1, totalBytes: 9, members: 3 }];
const ONE_DOWN: Scene = {
  checks: { OSD_DOWN: 'HEALTH_WARN' },
  pools: { remote: DEGRADED },
  down: ['node-3'],
};
const ALL_DOWN: Scene = { checks: { OSD_DOWN: 'HEALTH_WARN' }, pools: { remote: { pg_stale: 8 } } };
const AT_QUOTA = { pool_quota_bytes: 100 };
const FULL = { POOL_FULL: 'HEALTH_WARN' } as const;
const MAINTENANCE = { members: threeHealthy().with(2, evacuated('node-3')) };

function setUp() {
  let text = '';
  const sensor: TrackedSensor = new TrackedSensor('ceph-health', () =>
    createCephSensor({
      async read() {
        const reading = parseCephMetrics(text);
        return reading === null ? err('no response') : ok(reading);
      },
      instances: () => [],
      published: () => sensor.snapshot,
      now: () => sensor.nowMs,
    }),
  );
  sensor.config = { ceph: { managers: [] } };
  /** A scene of null stands for a standby manager. */
  const run = (scene: Scene | null, ms = MINUTE, cluster: SnapshotOverrides = {}) => {
    text = scene === null ? '' : cephMetrics(scene);
    return sensor.run(ms, { pools, ...cluster });
  };
  return { sensor, run };
}

it.each<[string, Scene, string, string]>([
  ['stale placement groups', ALL_DOWN, 'critical', 'stopped'],
  ['inactive placement groups', { pools: { remote: { pg_active: 7 } } }, 'critical', 'stopped'],
  ['a full pool in use', { checks: FULL, pools: { remote: AT_QUOTA } }, 'critical', 'full'],
  [
    "another client's full pool",
    { checks: FULL, pools: { lxd_remote: {}, s3: AT_QUOTA } },
    'notice',
    'warning',
  ],
  ['a full pool that may be in use', { checks: FULL, pools: { vms: {}, s3: AT_QUOTA } }, 'critical', 'full'],
  ['lost redundancy', ONE_DOWN, 'degraded', 'degraded'],
  ['a monitor that is down', { checks: { MON_DOWN: 'HEALTH_WARN' } }, 'degraded', 'degraded'],
  ['damaged data', { checks: { PG_DAMAGED: 'HEALTH_ERR' } }, 'degraded', 'error'],
  ['noout', { checks: { OSDMAP_FLAGS: 'HEALTH_WARN' } }, 'notice', 'warning'],
])('reports %s', async (_title, scene, level, condition) => {
  expect(await setUp().run(scene)).toMatchObject([{ level, params: { condition } }]);
});

it('ignores placement groups that are inactive in one reading', async () => {
  const { run } = setUp();
  await run({});
  expect(await run(ALL_DOWN, 20 * SECOND)).toEqual([]);
  expect(await run({})).toEqual([]);
});

it('keeps a fault open until a manager reports its end', async () => {
  const { run, sensor } = setUp();
  await run(ONE_DOWN);
  sensor.restart();
  expect(await run(null)).toMatchObject([{ state: 'unobserved' }]);
  expect(await run(null, 2 * MINUTE)).toMatchObject([{ state: 'unobserved' }, { params: { id: 'unread' } }]);
  expect(await run({})).toEqual([]);
});

it('expects lost redundancy during maintenance and the recovery after it', async () => {
  const { run } = setUp();
  expect(await run(ONE_DOWN, 20 * MINUTE, MAINTENANCE)).toMatchObject([{ level: 'notice', planned: true }]);
  expect(await run({ pools: { remote: DEGRADED } }, 14 * MINUTE)).toMatchObject([{ level: 'notice' }]);
  expect(await run({ pools: { remote: DEGRADED } }, 2 * MINUTE)).toMatchObject([{ level: 'degraded' }]);
});

it.each<[string, Scene, string]>([
  ['stopped I/O', ALL_DOWN, 'critical'],
  ["the failure of another member's OSD", { ...ONE_DOWN, down: ['node-1'] }, 'degraded'],
])('does not let maintenance excuse %s', async (_title, scene, level) => {
  const { run } = setUp();
  await run(ONE_DOWN, MINUTE, MAINTENANCE);
  expect((await run(scene, MINUTE, MAINTENANCE)).filter(isFault)).toMatchObject([{ level }]);
});

it("makes lost redundancy a consequence of a member's outage, but not stopped I/O", async () => {
  const { run } = setUp();
  const outage = { members: threeHealthy().with(2, offline('node-3')) };
  await run({}, 20 * SECOND, outage);
  const consequences = await run(ONE_DOWN, MINUTE, outage);
  expect(consequences).toMatchObject([{ level: 'degraded', causedBy: 'member-down/node-3' }]);
  expect(consequences.filter(isFault)).toEqual([]);
  expect((await run(ALL_DOWN, MINUTE, outage)).filter(isFault)).toMatchObject([{ level: 'critical' }]);
});
