import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { NOW_MS, instance, operation, snapshotOf, threeHealthy } from '#core/domain/testing/snapshots.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import { systemClock } from '#core/util/clock.ts';
import { err, ok } from '#core/util/result.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { MonitoredInstance, SnapshotPolicy } from '#core/wire/placement.ts';
import { createPollFailures } from '../polling/poll-failures.ts';
import { createSnapshotSensor } from '../sensors/snapshot-overdue.ts';
import { createMemberDetails } from '../state/member-details.ts';
import { succeededAt } from '../state/part.ts';
import { createInspectionPoll } from './inspection-poll.ts';
import { summarizeSnapshots } from './snapshot-policy.ts';

const db = (
  policy: Partial<SnapshotPolicy> = {},
  overrides: Partial<MonitoredInstance> = {},
): MonitoredInstance => ({
  ...instance('db', 'node-1', { createdAtMs: NOW_MS - 30 * DAY_MS, lastUsedAtMs: NOW_MS - 30 * DAY_MS }),
  snapshotPolicy: { schedule: '@hourly', expiry: '', whenStopped: false, ...policy },
  ...overrides,
});

const withScope = (scope: string, ...addresses: string[]) => addresses.map((address) => ({ address, scope }));
const network = {
  docker0: { addresses: withScope('global', '172.17.0.1', '<b>') },
  eth0: { host_name: 'veth1', addresses: withScope('global', 'fd42::7', '10.0.0.7') },
  lo: { addresses: withScope('local', '127.0.0.1') },
};

const disk = { data: { usage: 900 }, main: { usage: 4096 } };

function setUp(...list: MonitoredInstance[]) {
  let nowMs = NOW_MS;
  const server = {
    /** The paths of the requests for which the server measures a disk. */
    measured: [] as string[],
    measuringMs: 1,
    isDenied: false,
    snapshots: (_nowMs: number): number[] => [NOW_MS - DAY_MS],
  };
  const events: LifecycleEvent[] = [];
  const details = createMemberDetails();
  details.instances.replace(list);
  const poll = createInspectionPoll({
    failures: createPollFailures(() => 0),
    client: {
      async get(_origin, path, { deadlineMs }) {
        if (server.isDenied) return err({ kind: 'forbidden', message: 'not authorized' });
        // Like the server, this numbers the snapshots in order and so reuses the names of deleted ones.
        const times = server.snapshots(nowMs).toSorted((a, b) => a - b);
        let metadata: unknown = times.map((_, index) => `/1.0/instances/db/snapshots/snap${index}`);
        if (path.includes('/backups?')) metadata = [];
        else if (!path.endsWith('/snapshots?project=default')) {
          server.measured.push(path);
          if (server.measuringMs > deadlineMs) return err({ kind: 'timeout', message: 'no response' });
          const atMs = times[Number(/\/snap(\d+)/.exec(path)?.[1])];
          metadata = atMs === undefined ? { network, disk } : { created_at: new Date(atMs) };
        }
        return ok({
          status: 200,
          ms: server.measuringMs,
          etag: null,
          contentType: 'application/json',
          date: null,
          body: Buffer.from(JSON.stringify({ type: 'sync', status_code: 200, metadata })),
        });
      },
    },
    endpoints: { originFor: ({ url }) => url },
    candidates: () => [],
    details,
    clock: { ...systemClock, nowMs: () => nowMs },
    signal: new AbortController().signal,
  });
  const sensor = createSnapshotSensor(poll);
  const base = snapshotOf({ members: threeHealthy() });
  const snapshot = () => ({
    ...base,
    observedAtMs: nowMs,
    rings: { ...base.rings, instances: { ...succeededAt(nowMs), everyMs: MINUTE_MS } },
  });
  const symptoms = () => sensor(snapshot(), {}).symptoms;
  /** Resolves to the state of the problem of `db`. */
  const run = async (minutes: number): Promise<string> => {
    for (let step = 0; step < minutes * 2; step += 1) {
      nowMs += MINUTE_MS / 2;
      poll.onPublish(snapshot(), events.splice(0));
      await setImmediate();
    }
    const [symptom] = symptoms();
    if (symptom) return symptom.isConfirmed ? symptom.level : 'unconfirmed';
    const recovery = sensor(snapshot(), {}).recovery({
      code: 'snapshot-overdue',
      subject: { kind: 'instance', name: 'db', member: 'node-1' },
      params: {},
    });
    return typeof recovery === 'string' ? recovery : recovery.outcome;
  };
  const measured = (part: string): string[] => server.measured.filter((path) => path.includes(`/${part}`));
  const summary = () =>
    summarizeSnapshots(db(), details.inspections.get(db()), { parser: 'robfig', isIgnored: false }, nowMs);
  const announce = (name: string): void =>
    void events.push({
      atMs: nowMs,
      action: 'instance-snapshot-created',
      source: `/1.0/instances/db/snapshots/${name}`,
      subject: name,
      project: null,
      location: null,
      requestor: null,
    });
  return { server, details, symptoms, run, base, measured, summary, announce };
}

it.each([
  ['a watched instance', 'degraded', db({}, { autostart: true })],
  ['an unwatched instance', 'notice', db()],
  ['one missed run', 'recovered', db({ schedule: '@daily' })],
  ['a recent start', 'unconfirmed', db({}, { lastUsedAtMs: NOW_MS })],
  ['a stopped instance', 'unmonitored', db({}, { status: 'Stopped' })],
  ['snapshots.schedule.stopped', 'notice', db({ whenStopped: true }, { status: 'Stopped' })],
  ['an unreachable instance', 'unobserved', db({}, { status: 'Unknown' })],
  ['a deleted instance', 'removed', instance('other', 'node-1')],
  ['an unparsable schedule', 'unmonitored', db({ schedule: 'often' })],
  ['a very short expiry', 'unmonitored', db({ expiry: '30S' })],
])('with a day-old snapshot, reports %s as %s', async (_case, state, subject) => {
  expect(await setUp(subject).run(3)).toBe(state);
});

it('gives the room of instances that ignore overdue snapshots to the others', async () => {
  const ignoring = Array.from({ length: 25 }, (_, index) =>
    db({}, { name: `c${index}`, ignore: 'snapshot-overdue' }),
  );
  const { symptoms, run } = setUp(...ignoring, db());
  await run(15);
  expect(symptoms()).toMatchObject([{ subject: { name: 'db' }, isConfirmed: true }]);
});

it('stays overdue through a restart of the instance, until the next snapshot', async () => {
  const { server, details, run } = setUp(db());
  await run(1);
  details.instances.put(db({}, { lastUsedAtMs: NOW_MS }));
  expect(await run(15)).toBe('notice');
  server.snapshots = (nowMs) => [nowMs, NOW_MS - DAY_MS];
  expect(await run(15)).toBe('recovered');
});

it.each(['Snapshotting instance', 'Creating scheduled instance snapshots'])(
  'does not count a snapshot until "%s" has ended',
  async (description) => {
    const { server, base, run } = setUp(db());
    server.snapshots = () => [NOW_MS];
    base.operations = [operation('1', { description, location: 'node-1', createdAtMs: NOW_MS })];
    expect(await run(2)).toBe('unconfirmed');
    base.operations = [];
    expect(await run(2)).toBe('recovered');
  },
);

it('gives a changed schedule time to run', async () => {
  const { details, run } = setUp(db({ schedule: '@weekly' }));
  await run(1);
  details.instances.put(db());
  expect(await run(120)).toBe('unconfirmed');
  expect(await run(5)).toBe('notice');
});

it('remembers snapshots that expire before the next run', async () => {
  const { server, run } = setUp(db({ expiry: '10M' }));
  server.snapshots = (nowMs) => {
    const ageMs = (nowMs - NOW_MS) % HOUR_MS;
    return ageMs < 10 * MINUTE_MS ? [nowMs - ageMs] : [];
  };
  expect(await run(210)).toBe('recovered');
  server.snapshots = () => [];
  expect(await run(100)).toBe('notice');
});

it('stops monitoring snapshots that it cannot read', async () => {
  const { server, details, run } = setUp(db());
  await run(1);
  server.isDenied = true;
  expect(await run(15)).toBe('unobserved');
  expect(
    summarizeSnapshots(db(), details.inspections.get(db()), { parser: 'robfig', isIgnored: false }, NOW_MS)
      ?.unmonitored,
  ).toBe('unread');
  expect(await run(60)).toBe('unmonitored');
});

it('measures only the newest of many snapshots, and only once', async () => {
  const { server, run, measured, announce } = setUp(db({ schedule: '@daily' }));
  server.snapshots = () => Array.from({ length: 500 }, (_, index) => NOW_MS - index * DAY_MS);
  await run(1);
  announce('snap0');
  expect(await run(180)).toBe('recovered');
  expect(measured('snapshots')).toEqual(['/1.0/instances/db/snapshots/snap499?project=default']);
});

it('reads a reused name again after its event', async () => {
  const { server, run, summary, announce } = setUp(db({ schedule: '@weekly' }));
  await run(1);
  server.snapshots = () => [NOW_MS];
  announce('snap0');
  await run(1);
  expect(summary()?.lastAtMs).toBe(NOW_MS);
});

it('never calls a reused name overdue, even without events', async () => {
  const { server, run } = setUp(db());
  server.snapshots = (nowMs) => [nowMs - (nowMs % HOUR_MS)];
  for (let step = 0; step < 30; step += 1) expect(await run(10)).toBe('recovered');
});

it('backs off after timeouts, despite events, and is not monitored meanwhile', async () => {
  const { server, run, measured, summary, announce } = setUp(db());
  server.snapshots = (nowMs) => [nowMs];
  await run(1);
  Object.assign(server, { measuringMs: HOUR_MS, measured: [] });
  for (let minute = 0; minute < 120; minute += 1) {
    announce('snap0');
    await run(1);
  }
  expect(measured('snapshots').length).toBeLessThanOrEqual(7);
  expect(measured('state').length).toBeLessThanOrEqual(7);
  expect(await run(1)).toBe('unmonitored');
  expect(summary()).toMatchObject({ unmonitored: 'timeout', lastAtMs: null, nextAtMs: null });
  server.measuringMs = 1;
  expect(await run(130)).toBe('recovered');
  expect(summary()?.unmonitored).toBeNull();
});

it('pauses the reads of a pool after a timeout, but not those of other pools', async () => {
  const onPool = (name: string, rootPool: string) => db({}, { name, placement: { rootPool } });
  const { server, run } = setUp(onPool('a', 'ceph'), onPool('b', 'ceph'), onPool('c', 'local'));
  server.measuringMs = HOUR_MS;
  await run(1);
  expect(server.measured.map((path) => path.split('/')[3])).toEqual(['a', 'c']);
});

it("outwaits Ceph's limit for a measurement, and then reads the state less often", async () => {
  const { server, run, measured } = setUp(db({ schedule: '@weekly' }));
  server.measuringMs = 10_500;
  expect(await run(8 * 60)).toBe('recovered');
  expect(measured('state').length).toBeLessThan(10);
});

it('limits requests and notices, and reads watched instances first', async () => {
  const others = Array.from({ length: 1000 }, (_, index) => db({}, { name: `app-${index}` }));
  const { server, symptoms, run } = setUp(...others, db({}, { autostart: true }));
  await run(2);
  expect(server.measured).toHaveLength(100 + 2 * 60);
  const levels = symptoms().flatMap(({ isConfirmed, level }) => (isConfirmed ? level : []));
  expect(levels).toEqual([...Array.from({ length: 20 }, () => 'notice'), 'degraded']);
});

it('lists global addresses, also on other proxies, until the instance stops', async () => {
  const { details, run } = setUp(db());
  await run(1);
  const follower = createMemberDetails();
  for (const part of details.share()) follower.applyShared(part);
  expect(follower.allInstances().value?.[0]?.currentAddresses).toEqual({
    values: ['10.0.0.7', '172.17.0.1', 'fd42::7'],
    observedAtMs: NOW_MS + MINUTE_MS,
  });
  expect(details.inspections.present(db({}, { status: 'Stopped' }))).not.toHaveProperty('currentAddresses');
});

it("reads the size of a stopped instance's root disk four times a day", async () => {
  const placement = { rootPool: 'local', devices: [{ name: 'data', type: 'disk' }] };
  const stopped = { ...instance('old', 'node-1', { status: 'Stopped' }), placement };
  const { details, measured, run } = setUp(stopped);
  await run(23 * 60);
  expect(measured('state')).toHaveLength(4);
  expect(details.inspections.get(stopped).size?.bytes).toBe(4096);
});

const stoppedInstances = (count: number): MonitoredInstance[] =>
  Array.from({ length: count }, (_, index) => instance(`old-${index}`, 'node-1', { status: 'Stopped' }));

it('reads snapshots at once, however many sizes are due', async () => {
  const { run } = setUp(...stoppedInstances(300), db({}, { autostart: true }));
  const { run: runAlone } = setUp(db({}, { autostart: true }));
  expect([await run(1), await runAlone(1)]).toEqual(['degraded', 'degraded']);
});

it('reads no further size for an hour after one has timed out', async () => {
  const { server, measured, run } = setUp(...stoppedInstances(5));
  server.measuringMs = Infinity;
  await run(55);
  expect(measured('state')).toHaveLength(1);
});

it('reads unscheduled snapshots rarely, and again after an event', async () => {
  const subject = instance('db', 'node-1');
  const { server, details, run, measured, announce, symptoms } = setUp(subject);
  const newest = () => details.inspections.present(subject).newestSnapshot?.value;
  await run(120);
  expect(newest()).toEqual({ name: 'snap0', createdAtMs: NOW_MS - DAY_MS });
  expect(measured('snapshots')).toHaveLength(1);
  server.snapshots = () => [];
  announce('snap0');
  await run(1);
  expect(newest()).toBeNull();
  expect(symptoms()).toEqual([]);
});

it('leaves the newest snapshot unknown if the server refuses the list', async () => {
  const subject = instance('db', 'node-1');
  const { server, details, run } = setUp(subject);
  server.isDenied = true;
  await run(2);
  expect(details.inspections.present(subject).newestSnapshot).toBeUndefined();
});

it('prefers addresses to unscheduled snapshots, without starving them', async () => {
  const { run, measured } = setUp(
    ...Array.from({ length: 300 }, (_, index) => instance(`c${index}`, 'node-1')),
  );
  await run(1);
  expect([measured('state').length, measured('snapshots').length]).toEqual([90, 10]);
});
