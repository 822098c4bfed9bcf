import { expect, it } from 'vitest';
import { currentAccount } from '#core/domain/account/recorded.ts';
import { isFault } from '#core/domain/problems/interval.ts';
import { reasonsOf } from '#core/domain/problems/reasons.ts';
import { situationOf } from '#core/domain/problems/situation.ts';
import {
  MINUTE,
  SECOND,
  type SnapshotOverrides,
  evacuated,
  offline,
  threeHealthy,
} from '#core/domain/testing/snapshots.ts';
import { type CephScene as Scene, DEGRADED, cephResponses } from '#testing/ceph-metrics.ts';
import { createCephSensor } from './ceph-sensor.ts';
import { TrackedSensor } from './testing/tracked-sensor.ts';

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

/** Its counter starts at `first`. */
const collecting =
  (scene: Scene, intervalMs: number, fromMs = 0, first = 1): Manager =>
  (atMs) => ({
    ...scene,
    count: first + Math.floor((atMs - fromMs) / intervalMs),
  });

/** Null stands for a standby manager. */
type Manager = (atMs: number) => Scene | null;

/** Includes the problems that have ended. */
const recorded = ({ snapshot }: TrackedSensor) =>
  (snapshot.problems ?? []).filter(({ code }) => code === 'ceph-health');

function setUp() {
  let managers: Manager[] = [];
  const sensor: TrackedSensor = new TrackedSensor('ceph-health', () =>
    createCephSensor({
      read: async () => cephResponses(...managers.map((each) => each(sensor.nowMs))),
      onState: () => {},
      instances: () => [],
      published: () => sensor.snapshot,
      now: () => sensor.nowMs,
    }),
  );
  sensor.config = { ceph: { managers: [] } };
  const runWith = (all: Manager[], ms: number, cluster: SnapshotOverrides = {}) => {
    managers = all;
    return sensor.run(ms, { pools, ...cluster });
  };
  const run = (scene: Scene | null, ms = MINUTE, cluster: SnapshotOverrides = {}) =>
    runWith([scene === null ? () => null : collecting(scene, 15 * SECOND)], ms, cluster);
  /** Returns a manager that keeps serving what it has collected by now. */
  const frozen = (manager: Manager): Manager => {
    const last = manager(sensor.nowMs - 10 * SECOND);
    return () => last;
  };
  return { sensor, run, runWith, frozen };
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
  [
    'an error that began as a warning',
    { checks: { PG_DAMAGED: 'HEALTH_WARN' }, status: 2 },
    'degraded',
    'error',
  ],
  ['a muted error', { checks: { PG_DAMAGED: 'HEALTH_ERR' }, status: 1 }, 'notice', 'warning'],
  ['a muted monitor', { checks: { MON_DOWN: 'HEALTH_WARN' }, status: 0 }, 'notice', 'warning'],
  [
    'muted redundancy',
    { ...ONE_DOWN, checks: { PG_DEGRADED: 'HEALTH_WARN' }, status: 0 },
    'notice',
    'warning',
  ],
  [
    'a full pool in use, although muted',
    { checks: FULL, pools: { remote: AT_QUOTA }, status: 0 },
    'critical',
    'full',
  ],
  [
    'a full data pool',
    { checks: FULL, pools: { remote: {}, data: AT_QUOTA }, erasure: ['data'] },
    'critical',
    'full',
  ],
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
  expect(await run(null, 2 * MINUTE)).toMatchObject([{ state: 'unobserved' }]);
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

it('reports values that stand still, even during maintenance, until they change', async () => {
  const { runWith, frozen } = setUp();
  const manager = collecting({}, 15 * SECOND);
  await runWith([manager], MINUTE);
  const blocked = frozen(manager);
  expect(await runWith([blocked], 100 * SECOND, MAINTENANCE)).toEqual([]);
  expect(await runWith([blocked], MINUTE, MAINTENANCE)).toMatchObject([
    { level: 'degraded', params: { isStale: true } },
  ]);
  expect(await runWith([manager], 40 * SECOND)).toEqual([]);
});

it('does not take old values for a recovery after a restart', async () => {
  const { runWith, frozen, sensor } = setUp();
  const blocked = frozen(collecting({}, 15 * SECOND));
  expect(await runWith([blocked], 4 * MINUTE)).toHaveLength(1);
  sensor.restart();
  expect(await runWith([blocked], MINUTE)).toMatchObject([{ state: 'present', params: { isStale: true } }]);
});

it('allows for a long interval once it has measured it', async () => {
  const { runWith, sensor } = setUp();
  const slow = collecting({}, 5 * MINUTE);
  await runWith([slow], 25 * MINUTE);
  await runWith([slow], 9 * MINUTE);
  expect(recorded(sensor)).toEqual([]);
});

it.each<[string, Scene, Scene, string[]]>([
  ['a fault', {}, ALL_DOWN, ['stopped']],
  ['a recovery', ALL_DOWN, {}, []],
])(
  'believes the successor of a manager that was cut off about %s',
  async (_title, old, current, conditions) => {
    const { runWith, frozen, sensor } = setUp();
    const first = collecting(old, 15 * SECOND);
    await runWith([first, () => null], MINUTE);
    const open = await runWith([frozen(first), collecting(current, 15 * SECOND, sensor.nowMs)], 5 * MINUTE);
    expect(open.map(({ params }) => params.condition)).toEqual(conditions);
    expect(recorded(sensor)).toMatchObject([{ params: { id: 'stopped' } }]);
  },
);

it('takes the worst of managers without a counter', async () => {
  expect(await setUp().runWith([() => ({}), () => ALL_DOWN], MINUTE)).toMatchObject([{ level: 'critical' }]);
});

it('reports nothing for a failover with an interval of a minute', async () => {
  const { runWith, sensor } = setUp();
  await runWith([collecting({}, MINUTE), () => null], 5 * MINUTE);
  await runWith([() => null], 40 * SECOND);
  const startMs = sensor.nowMs;
  await runWith(
    [() => null, collecting({ pools: { remote: { pg_active: 0 } } }, MINUTE, startMs)],
    50 * SECOND,
  );
  await runWith([() => null, collecting({}, MINUTE, startMs)], 3 * MINUTE);
  expect(recorded(sensor)).toEqual([]);
});

it('gives stopped I/O its own start and end within a loss of redundancy', async () => {
  const { run, sensor } = setUp();
  await run(ONE_DOWN, 5 * MINUTE);
  const stoppedAtMs = sensor.nowMs;
  await run({ ...ONE_DOWN, pools: { remote: { ...DEGRADED, pg_active: 0 } } });
  await run(ONE_DOWN);
  const [degraded, stopped] = recorded(sensor);
  expect(degraded).toMatchObject({ level: 'degraded', state: 'present' });
  expect(degraded?.since.atMs).toBeLessThan(stoppedAtMs);
  expect(stopped).toMatchObject({ level: 'critical', end: { outcome: 'recovered' } });
  expect(stopped?.since.atMs).toBeGreaterThan(stoppedAtMs);
});

it('states only stopped I/O while redundancy is lost too', async () => {
  const { run, sensor } = setUp();
  await run(ONE_DOWN);
  await run({ ...ONE_DOWN, pools: { remote: { ...DEGRADED, pg_active: 0 } } });
  const situation = situationOf(sensor.snapshot, sensor.nowMs);
  expect(reasonsOf(recorded(sensor), situation)).toMatchObject([{ level: 'critical' }]);
  expect(currentAccount(recorded(sensor), situation).open).toMatchObject([{ severity: 'critical' }]);
});
