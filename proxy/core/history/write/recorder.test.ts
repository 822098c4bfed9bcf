import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createMemberDetails, type MemberDetails } from '#core/cluster/state/member-details.ts';
import { NO_INSTANCES } from '#core/domain/instances/instance.ts';
import {
  GIB,
  NOW_MS,
  heartbeatWarning,
  lifecycle,
  operation,
  pollState,
  snapshotOf,
  threeHealthy,
  warning,
} from '#core/domain/testing/snapshots.ts';
import { ok } from '#core/util/result.ts';
import type { ActionRun } from '#core/wire/action.ts';
import type { MemberState } from '#core/wire/detail.ts';
import { Hardware } from '#core/wire/hardware.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { createTestClusters, type TestClusters } from '#testing/clusters.ts';
import { serverFacts } from '#testing/server-facts.ts';
import type { HistoryReader } from '../history.ts';
import { createHistoryReader } from '../read/reader.ts';
import { readResumeState } from '../resume/resume-state.ts';
import { batch, change } from '../testing/batches.ts';
import { type MemoryStore, openMemory } from '../testing/memory-store.ts';
import { type Recorder, type RecorderDeps, createRecorder } from './recorder.ts';

const HOUR = 3_600_000;

let store: MemoryStore;
let clusters: TestClusters;
let register: MemberDetails;
let recorder: Recorder;
let past: HistoryReader;
const turns: string[] = [];
let numberedFrom = 0;
let doServersAgree: boolean;

function begin(differs: Partial<RecorderDeps> = {}): void {
  register = createMemberDetails();
  clusters = createTestClusters([snapshotOf()]);
  const { detail, hardware } = register;
  recorder = createRecorder({
    store,
    cluster: 'prod',
    run: `run ${Date.now()}`,
    memberData: { detail, hardware, allInstances: register.instances.list },
    resumeState: null,
    startedAtMs: Date.now(),
    now: Date.now,
    serversAgree: () => doServersAgree,
    onLastChangeId: (last) => (numberedFrom = last),
    // A recorder that has already written resumes without calling this.
    onReadable: () => turns.push('begin anew'),
    onStatusChange: ({ state }) => turns.push(state),
    ...differs,
  });
  clusters.listen((_key, view, delta) => recorder.record(view, delta));
}
beforeEach(() => {
  vi.useFakeTimers({ now: NOW_MS });
  turns.length = 0;
  doServersAgree = true;
  store = openMemory();
  begin();
  past = createHistoryReader({
    store,
    cluster: 'prod',
    empty: () => snapshotOf({ members: [] }),
    runningOperations: () => clusters.view('prod')?.snapshot.operations ?? [],
    onUnreadable: () => {},
    now: Date.now,
  });
});
afterEach(async () => {
  await recorder.stop();
  vi.useRealTimers();
});

/** Publishes the snapshot with its fresh timestamps set to the current time. */
function see(
  differs: Partial<ClusterSnapshot> = {},
  events: Parameters<TestClusters['publish']>[1] = [],
): number {
  const nowMs = Date.now();
  const part = { status: 'ok', failure: null, observedAtMs: nowMs, failingSinceMs: null } as const;
  const baseSnapshot = snapshotOf({ members: threeHealthy(), ...differs });
  const snapshot = register.mergeInto({
    ...baseSnapshot,
    observedAtMs: nowMs,
    parts: { server: part, cluster: part, members: part, groups: part },
    rings: { ...baseSnapshot.rings, ...differs.rings },
    members: baseSnapshot.members.map((member) => ({
      ...member,
      probe: { ...member.probe, observedAtMs: nowMs },
    })),
  });
  clusters.publish(snapshot, events);
  register.record(snapshot);
  return nowMs;
}
const pass = (ms: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);
/** Publishes a snapshot every 2 s for `ms`. */
async function watchFor(ms: number, differs: Partial<ClusterSnapshot> = {}): Promise<void> {
  for (let passed = 0; passed < ms; passed += 2000) {
    see(differs);
    await pass(2000);
  }
}
async function of<T>(answer: Promise<{ ok: true; value: T } | { ok: false }>): Promise<T> {
  const result = await answer;
  if (!result.ok) throw new Error('the past could not be read');
  return result.value;
}
const momentAt = async (atMs: number) => (await of(past.view(atMs))).moment;

const state: MemberState = {
  sysinfo: {
    uptime: 3600,
    load_averages: [1, 2, 3],
    total_ram: 64 * GIB,
    free_ram: 32 * GIB,
    shared_ram: 1024,
    buffered_ram: 2048,
    total_swap: 0,
    free_swap: 0,
    processes: 300,
    logical_cpus: 16,
  },
  storage_pools: { local: { space: { used: 10 * GIB, total: 100 * GIB }, inodes: null } },
};
const machine = Hardware.parse({
  cpu: { architecture: 'x86_64', sockets: [{ name: 'Xeon', frequency: 3100, cores: [] }], total: 16 },
  memory: { used: 16 * GIB, total: 64 * GIB, nodes: [] },
});
const instance = (name: string, location = 'node-1', status = 'Running'): Instance => ({
  name,
  project: 'default',
  type: 'container',
  status,
  location,
  architecture: 'x86_64',
  description: '',
  ephemeral: false,
  stateful: false,
  profiles: ['default'],
  createdAtMs: NOW_MS - HOUR,
  lastUsedAtMs: NOW_MS - HOUR,
});
const URL = 'https://node-1.example:8443';

describe('changes detected before the first member list of a run', () => {
  it('are written together with the resulting facts, not earlier', async () => {
    await watchFor(4000);
    await recorder.stop();
    const written = async () =>
      (await of(store.changes({ cluster: 'prod', fromMs: 0, toMs: Date.now() + 1, limit: 10 }))).items;
    expect(await written()).toEqual([]);

    const [first, ...others] = threeHealthy();
    if (first === undefined) throw new Error('there are three');
    const { parts, ...known } = snapshotOf({ members: threeHealthy() });
    const pending = { ...parts.members, status: 'pending' } as const;
    clusters = createTestClusters([{ ...known, parts: { ...parts, members: pending } }]);
    recorder = createRecorder({
      store,
      cluster: 'prod',
      run: 'another',
      memberData: {
        detail: register.detail,
        hardware: register.hardware,
        allInstances: register.instances.list,
      },
      resumeState: await of(readResumeState(store, 'prod')),
      startedAtMs: Date.now(),
      now: Date.now,
      onLastChangeId: () => {},
      onStatusChange: () => undefined,
    });
    clusters.listen((_key, view, delta) => recorder.record(view, delta));
    const silent = {
      ...first,
      probe: { ...first.probe, state: 'silent' as const, observedAtMs: Date.now() },
    };
    clusters.publish({
      ...known,
      observedAtMs: Date.now(),
      members: [silent, ...others],
      parts: { ...parts, members: pending },
    });
    await pass(1000);
    const published = clusters.view('prod')?.changes ?? [];
    expect(published.map(({ kind }) => kind)).toContain('answering');
    expect(await written()).toEqual([]);

    see({ members: [silent, ...others] });
    await pass(1000);
    expect(await written()).toEqual(published);
    const facts = await of(store.at('prod', ['member'], Date.now()));
    expect(facts.map(({ value }) => value)).toContainEqual(
      expect.objectContaining({ probe: expect.objectContaining({ state: 'silent' }) }),
    );
  });
});

describe('member history', () => {
  it("has the pools of a member's instances", async () => {
    const own = { instances: { ...NO_INSTANCES, running: 2 }, rootPools: ['ceph', 'local'] };
    const members = threeHealthy().map((member) => ({ ...member, vitals: { ...member.vitals, ...own } }));
    clusters.publish(snapshotOf({ members, observedAtMs: Date.now() }), []);
    await pass(2000);
    const { view } = await of(past.view(Date.now() - 2000));
    const { instances, rootPools } = view.snapshot.members[0]?.vitals ?? {};
    expect({ instances, rootPools }).toEqual(own);
  });

  it('is read back in the live format, with the original timestamps', async () => {
    const pools = [{ name: 'local', driver: 'zfs', description: 'fast', status: 'Created' }];
    register.setPools(pools);
    for (let passed = 0; passed < 90_000; passed += 2000) {
      register.updateServer(URL, serverFacts({ api_extensions: ['cluster_member_state'] }), Date.now());
      if (passed % 10_000 === 0) {
        register.updateState(
          URL,
          ok({ ...state, sysinfo: { ...state.sysinfo, uptime: 3600 + passed / 1000 } }),
          Date.now(),
        );
        register.updateHardware(URL, ok(machine), Date.now());
      }
      see();
      await pass(2000);
    }
    const live = register.detail('node-1');
    const atMs = Date.now() - 20_000;
    const then = await of(past.detail('node-1', atMs));
    expect(then?.server).toEqual({
      part: { ...live?.server.part, observedAtMs: atMs },
      value: live?.server.value,
    });
    expect(then?.pools.value).toEqual(live?.pools.value);
    expect(then?.state.value).toEqual({
      ...state,
      sysinfo: { ...state.sysinfo, uptime: 3600 + (atMs - NOW_MS) / 1000 },
    });
    const { value } = (await of(past.hardware('node-1', atMs))) ?? {};
    expect(value).toEqual({
      ...machine,
      cpu: { ...machine.cpu, sockets: [{ ...machine.cpu?.sockets[0], frequency: null }] },
    });
    const { view } = await of(past.view(atMs));
    const [member] = view.snapshot.members;
    expect(member?.vitals).toMatchObject({ load: [1, 2, 3], cpuThreads: 16, fullestPool: { name: 'local' } });
    expect(view.snapshot.pools).toEqual(clusters.view('prod')?.snapshot.pools);
    expect(member?.probe).toMatchObject({ latencyMs: 2.4, observedAtMs: atMs });
    expect(await of(past.detail('nobody', atMs))).toBeUndefined();
    const series = await of(past.series('node-1', 'hour', Date.now()));
    expect(series?.latencyMs.filter((ms) => ms !== null)).toContain(2.4);
    expect(series?.pools['local']?.filter((share) => share !== null)).toContain(0.1);
  });

  it('has no status history for a non-member such as "constructor"', async () => {
    await watchFor(20_000);
    const statusHistoryFor = (member: string) =>
      of(past.statusHistory(NOW_MS, Date.now(), Date.now(), member));
    expect(Object.keys((await statusHistoryFor('node-1'))?.members ?? {})).toEqual(['node-1']);
    expect(await statusHistoryFor('constructor')).toBeUndefined();
  });

  it('omits stale metrics', async () => {
    register.updateState(URL, ok(state), Date.now());
    await watchFor(90_000);
    const atMs = Date.now() + HOUR;
    vi.setSystemTime(atMs);
    see();
    await pass(1000);
    const { view } = await of(past.view(atMs));
    expect(view.snapshot.members[0]?.vitals).toMatchObject({ load: null, fullestPool: null });
    expect((await of(past.detail('node-1', atMs)))?.state.value).toBeNull();
  });

  it('records a new boot time after a reboot, but not for uptime jitter', async () => {
    const heard = (uptime: number) =>
      register.updateState(URL, ok({ ...state, sysinfo: { ...state.sysinfo, uptime } }), Date.now());
    for (const late of [0, 1, 3, 2]) {
      heard(3600 + late + (Date.now() - NOW_MS) / 1000);
      await watchFor(12_000);
    }
    expect(store.facts('prod').filter(({ kind, name }) => kind === 'host' && name === 'node-1')).toHaveLength(
      1,
    );
    heard(1);
    await watchFor(12_000);
    expect(store.facts('prod').filter(({ kind, name }) => kind === 'host' && name === 'node-1')).toHaveLength(
      2,
    );
  });
});

describe('instances', () => {
  it('are read back as they were on each member', async () => {
    const at = (atMs: number) => ({
      ...snapshotOf().rings,
      instances: { ...pollState(), observedAtMs: atMs },
    });
    register.instances.replace([instance('web-1'), instance('web-2')]);
    const firstMs = see({ rings: at(Date.now()) });
    await pass(60_000);
    register.instances.replace([instance('web-1', 'node-2', 'Stopped')]);
    const secondMs = see({ rings: at(Date.now()) });
    await pass(1000);
    const on = async (member: string, atMs: number) =>
      (await of(past.instances(member, atMs)))?.value?.map(({ name, status }) => `${name} ${status}`);
    expect(await on('node-1', firstMs)).toEqual(['web-1 Running', 'web-2 Running']);
    expect(await on('node-2', firstMs)).toEqual([]);
    expect(await on('node-1', secondMs)).toEqual([]);
    expect(await on('node-2', secondMs)).toEqual(['web-1 Stopped']);
    const everywhere = async (atMs: number) =>
      (await of(past.allInstances(atMs))).value?.map(({ name, location }) => `${name} on ${location}`);
    expect(await everywhere(firstMs)).toEqual(['web-1 on node-1', 'web-2 on node-1']);
    expect(await everywhere(secondMs)).toEqual(['web-1 on node-2']);
    expect(await everywhere(firstMs - 3_600_000)).toBeUndefined();
  });
});

describe('cluster activity', () => {
  const occurrences = async () => {
    const page = await of(
      store.occurrences({ cluster: 'prod', fromMs: 0, toMs: Number.MAX_SAFE_INTEGER, limit: 100 }),
    );
    return page.items.toReversed();
  };

  it('records each event, operation end and warning transition once', async () => {
    see({ warnings: [warning('old')] });
    await pass(5000);
    const { id: _id, ...event } = lifecycle(1);
    see(
      {
        warnings: [warning('old', { count: 2 }), warning('new')],
        operations: [operation('a'), operation('b')],
      },
      [event],
    );
    await pass(5000);
    const done = operation('a', { status: 'Success', status_code: 200 });
    see({ warnings: [warning('new')], operations: [done] });
    await pass(1000);
    see({ warnings: [warning('new')], operations: [done] });
    await pass(1000);
    see({ warnings: [warning('new')], operations: [] });
    await pass(1000);
    expect(
      (await occurrences()).map((each) =>
        each.kind === 'operation'
          ? `${each.operation.id} ${each.operation.status}`
          : each.kind === 'warning'
            ? `${each.warning.uuid} ${each.phase}`
            : each.kind === 'lifecycle' && each.event.action,
      ),
    ).toEqual(['instance-started', 'new began', 'a Success', 'b Running', 'old ended']);
  });

  it('assigns a warning to the affected member, not the reporting one', async () => {
    see();
    await pass(5000);
    see({ warnings: [heartbeatWarning('w', 'node-3', { location: 'node-1' })] });
    await pass(5000);
    see();
    await pass(5000);
    expect((await occurrences()).map(({ member }) => member)).toEqual(['node-3', 'node-3']);
  });

  it('does not record a finished operation again after a restart', async () => {
    const done = operation('a', { status: 'Success', status_code: 200, updatedAtMs: NOW_MS });
    await watchFor(4000, { operations: [done] });
    await recorder.stop();
    begin({ run: 'the next', resumeState: await of(readResumeState(store, 'prod')) });
    await watchFor(4000, { operations: [done, operation('b', { ...done, id: 'b' })] });
    const { items } = await of(
      store.occurrences({ cluster: 'prod', fromMs: 0, toMs: Date.now(), limit: 10 }),
    );
    expect(items.map((each) => each.kind === 'operation' && each.operation.id)).toEqual(['b', 'a']);
  });

  it('shows the operations that were running at a past time', async () => {
    await watchFor(4000, { operations: [operation('a'), operation('b')] });
    const atMs = Date.now();
    await watchFor(4000, { operations: [operation('a'), operation('b')] });
    const ended = { status: 'Success', status_code: 200, updatedAtMs: Date.now() };
    see({ operations: [operation('a'), operation('b', ended)] });
    await pass(1000);
    const { view } = await of(past.view(atMs));
    expect(view.snapshot.operations.map(({ id, status }) => [id, status])).toEqual([
      ['a', 'Running'],
      ['b', 'Running'],
    ]);
  });
});

describe('a recorder', () => {
  it('marks periods without changes as recorded', async () => {
    await watchFor(60_000);
    const last = await of(store.last('prod'));
    expect(Date.now() - (last?.atMs ?? 0)).toBeLessThan(15_000);
    expect((await momentAt(Date.now() - 20_000)).state).toBe('recorded');
  });

  it('does not rewrite unchanged facts', async () => {
    await watchFor(60_000);
    const count = store.facts('prod').length;
    await watchFor(120_000);
    expect(store.facts('prod')).toHaveLength(count);
  });

  it('records a data gap and the full state after a queue overflow', async () => {
    await watchFor(20_000);
    const beforeMs = Date.now();
    store.fail({ kind: 'disk-full', message: 'full' });
    await watchFor(16_000);
    expect(turns).toEqual(['failing']);
    // Exceeds the journal's queue limit.
    register.instances.replace(Array.from({ length: 60_000 }, (_, index) => instance(`i-${index}`)));
    const slowPolls = { ...snapshotOf().rings, instances: { ...pollState(), observedAtMs: Date.now() } };
    see({ rings: slowPolls });
    await pass(2000);
    register.instances.replace([instance('web-1')]);
    store.fail(null);
    const later = { ...snapshotOf().rings, instances: { ...pollState(), observedAtMs: Date.now() } };
    await watchFor(20_000, { rings: later });
    expect(turns).toEqual(['failing', 'recording']);
    const moment = await momentAt(beforeMs + 16_000);
    expect(moment).toMatchObject({
      state: 'blind',
      blind: { cause: 'not-recorded', toMs: expect.any(Number) },
    });
    const nowMs = Date.now();
    expect((await momentAt(nowMs - 1000)).state).toBe('recorded');
    expect((await of(past.instances('node-1', nowMs)))?.value?.map(({ name }) => name)).toEqual(['web-1']);
  });

  it.each(['disk-full', 'busy'] as const)(
    'tells damage from a %s store, until a write succeeds',
    async (kind) => {
      store.fail({ kind, message: kind });
      await watchFor(16_000);
      expect(recorder.recording()).not.toHaveProperty('isDamaged');
      store.fail({ kind: 'corrupt', message: 'damaged' });
      await watchFor(16_000);
      expect(recorder.recording().isDamaged).toBe(true);
      store.fail(null);
      await watchFor(16_000);
      expect(recorder.recording()).not.toHaveProperty('isDamaged');
      expect(turns).toEqual(['failing', 'failing', 'recording']);
    },
  );

  it('tells a damaged index from damaged data', async () => {
    store.fail({ kind: 'corrupt-index', message: 'index' });
    await watchFor(16_000);
    expect(recorder.recording()).toMatchObject({ isDamaged: true, needsReindex: true });
    store.fail({ kind: 'corrupt', message: 'data' });
    await watchFor(16_000);
    expect(recorder.recording().isDamaged).toBe(true);
    expect(recorder.recording()).not.toHaveProperty('needsReindex');
  });

  it('records the full state again after the store is wiped', async () => {
    await watchFor(20_000);
    const count = store.facts('prod').length;
    store.forget();
    await watchFor(30_000);
    expect(store.facts('prod').length).toBeGreaterThanOrEqual(count - 1);
    const nowMs = Date.now();
    const { view } = await of(past.view(nowMs));
    expect(view.snapshot.members.map(({ server_name }) => server_name)).toEqual([
      'node-1',
      'node-2',
      'node-3',
    ]);
    expect((await momentAt(nowMs)).firstMs).toBeGreaterThanOrEqual(nowMs - 30_000);
    expect(turns).toEqual(['failing', 'recording']);
  });

  it('yields while another Rollcall records, then continues from its change ID', async () => {
    await watchFor(10_000);
    store.fail({ kind: 'elsewhere', message: 'another Rollcall is recording to the database' });
    await watchFor(30_000);
    expect(recorder.recording().state).toBe('recording');
    expect(turns).toEqual([]);
    store.fail(null);
    store.forget();
    const theirs = change(900, Date.now());
    await of(store.write({ ...batch(1, Date.now(), { changes: [theirs] }), cluster: 'prod', run: 'theirs' }));
    await watchFor(10_000);
    expect(numberedFrom).toBe(900);
    expect(recorder.recording().state).toBe('recording');
  });

  it('ignores rows written while the clock was a day ahead, also after a restart', async () => {
    const [first, ...others] = threeHealthy();
    if (first === undefined) throw new Error('there are three');
    const offline = { members: [{ ...first, status: 'Offline' }, ...others] };
    const statusAt = async (atMs: number) => (await of(past.view(atMs))).view.snapshot.members[0]?.status;
    vi.setSystemTime(NOW_MS + 24 * HOUR);
    await watchFor(10_000);
    vi.setSystemTime(NOW_MS);
    await watchFor(HOUR + 30_000, offline);
    expect(recorder.recording().firstMs).toBe(NOW_MS);
    expect((await momentAt(Date.now() - 1000)).state).toBe('recorded');
    expect(await statusAt(Date.now() - 1000)).toBe('Offline');
    const series = await of(past.series('node-1', 'hour', Date.now()));
    expect(series?.latencyMs.filter((ms) => ms !== null)).toContain(2.4);

    await recorder.stop();
    begin({ run: 'the next', resumeState: await of(readResumeState(store, 'prod')) });
    await watchFor(4000, offline);
    vi.setSystemTime(NOW_MS + 24 * HOUR + 20_000);
    await watchFor(4000, offline);
    expect(await statusAt(Date.now() - 1000)).toBe('Offline');
  });

  it('keeps the history from before a slow clock was corrected, with one data gap', async () => {
    vi.setSystemTime(NOW_MS - 30 * 24 * HOUR);
    await watchFor(30_000);
    const behindMs = Date.now() - 10_000;
    expect((await momentAt(behindMs)).state).toBe('recorded');
    vi.setSystemTime(NOW_MS);
    await watchFor(30_000);
    const firstMs = NOW_MS - 30 * 24 * HOUR;
    expect(await momentAt(behindMs)).toMatchObject({ state: 'recorded', firstMs });
    expect((await momentAt(NOW_MS - HOUR)).blind).toMatchObject({ toMs: expect.closeTo(NOW_MS, -4) });
    expect((await momentAt(NOW_MS + 10_000)).state).toBe('recorded');

    await recorder.stop();
    const resumeState = await of(readResumeState(store, 'prod'));
    begin({ run: 'the next', resumeState, startedAtMs: NOW_MS - 24 * HOUR });
    vi.setSystemTime(NOW_MS - 24 * HOUR);
    await watchFor(30_000);
    vi.setSystemTime(NOW_MS + 60_000);
    await watchFor(30_000);
    expect(await momentAt(NOW_MS + 10_000)).toMatchObject({ state: 'recorded', firstMs });
    expect((await momentAt(NOW_MS - 24 * HOUR + 10_000)).blind).toMatchObject({
      toMs: expect.closeTo(NOW_MS, -4),
    });
  });

  it('keeps the history after a temporary clock error or a small correction', async () => {
    await watchFor(30_000);
    vi.setSystemTime(Date.now() + 3 * 24 * HOUR);
    await watchFor(10_000);
    vi.setSystemTime(Date.now() - 3 * 24 * HOUR);
    await watchFor(30_000);
    vi.setSystemTime(Date.now() + 8000);
    await watchFor(10_000);
    expect(recorder.recording().firstMs).toBe(NOW_MS);
    expect(await momentAt(NOW_MS + 10_000)).toMatchObject({ state: 'recorded', firstMs: NOW_MS });
  });

  const jump = (byMs: number): void => {
    vi.setSystemTime(Date.now() + byMs);
    see();
  };

  it.each([-30_000, -90_000, -HOUR, -20 * 365 * 24 * HOUR, 30_000, HOUR, 400 * 24 * HOUR])(
    'leaves earlier history unchanged when the clock is off by %i ms for 6 s',
    async (byMs) => {
      const offline = { members: threeHealthy().map((member) => ({ ...member, status: 'Offline' })) };
      await watchFor(120_000);
      const readEarlier = () =>
        Promise.all(
          [-1000, 1000, 40_000, 100_000, 117_000].map(async (ms) => {
            const { view, moment } = await of(past.view(NOW_MS + ms));
            return { moment, statuses: view.snapshot.members.map(({ status }) => status) };
          }),
        );
      const earlier = await readEarlier();
      jump(byMs);
      await watchFor(6000, offline);
      jump(-byMs);
      await watchFor(10_000);
      expect(await readEarlier()).toEqual(earlier);
      expect(await momentAt(Date.now() - 3000)).toMatchObject({ state: 'recorded', firstMs: NOW_MS });
    },
  );

  it('keeps the start of the history when the clock is behind for minutes and returns in steps', async () => {
    await watchFor(30_000);
    jump(-2 * HOUR);
    await watchFor(120_000);
    jump(HOUR);
    await watchFor(4000);
    jump(HOUR);
    await watchFor(10_000);
    expect(await momentAt(NOW_MS + 10_000)).toMatchObject({ state: 'recorded', firstMs: NOW_MS });
  });

  it('records what it saw while the clock was behind at the true time', async () => {
    const offline = { members: threeHealthy().map((member) => ({ ...member, status: 'Offline' })) };
    const statusAt = async (atMs: number) => (await of(past.view(atMs))).view.snapshot.members[0]?.status;
    await watchFor(30_000);
    jump(-4 * HOUR);
    await watchFor(100_000);
    await watchFor(30_000, offline);
    jump(4 * HOUR);
    await watchFor(10_000);
    const statuses = [await statusAt(NOW_MS + 120_000), await statusAt(NOW_MS + 140_000)];
    expect(statuses).toEqual(['Online', 'Offline']);
  });

  it('reports that it is not recording while the clock is behind', async () => {
    await watchFor(30_000);
    jump(-4 * HOUR);
    await watchFor(10_000);
    expect(recorder.recording()).toMatchObject({
      state: 'failing',
      reason: expect.stringContaining('clock'),
    });
    jump(4 * HOUR);
    await watchFor(10_000);
    expect(recorder.recording().state).toBe('recording');
  });

  it('accepts a clock that stays behind for an hour, and keeps that history through a small step', async () => {
    await watchFor(30_000);
    jump(-24 * HOUR);
    await watchFor(HOUR + 30_000);
    const correctedMs = Date.now() - 10_000;
    jump(8000);
    await watchFor(10_000);
    expect((await momentAt(correctedMs)).state).toBe('recorded');
  });

  describe('with a clock that stays behind, which the servers do not confirm', () => {
    const offline = { members: threeHealthy().map((member) => ({ ...member, status: 'Offline' })) };
    const statusAt = async (atMs: number) => (await of(past.view(atMs))).view.snapshot.members[0]?.status;
    let stored: unknown;

    /** The members go offline 10 s into the pause. */
    beforeEach(async () => {
      await watchFor(30_000);
      await recorder.settled();
      stored = structuredClone(store.facts('prod'));
      doServersAgree = false;
      jump(-4 * HOUR);
      await watchFor(20_000);
      await pass(HOUR - 40_000);
      await watchFor(30_000);
      await watchFor(30_000, offline);
    });

    it('pauses, says why and leaves the history as it is', () => {
      expect(store.facts('prod')).toEqual(stored);
      expect(recorder.recording()).toEqual({
        state: 'failing',
        sinceMs: expect.any(Number),
        reason: expect.stringContaining('do not confirm'),
        firstMs: NOW_MS,
      });
      expect(turns).toEqual(['failing', 'failing']);
    });

    it('keeps the first hour once the clock is corrected, and records the pause as a gap', async () => {
      vi.setSystemTime(Date.now() + 4 * HOUR);
      await watchFor(10_000, offline);
      expect(recorder.recording().state).toBe('recording');
      expect((await momentAt(NOW_MS + 40_000)).state).toBe('recorded');
      expect((await momentAt(Date.now() - 30_000)).blind).toMatchObject({
        cause: 'not-recorded',
        fromMs: expect.closeTo(NOW_MS + 30_000 + HOUR, -4),
        toMs: Date.now() - 10_000,
      });
      expect([await statusAt(NOW_MS + 40_000), await statusAt(Date.now() - 3000)]).toEqual([
        'Online',
        'Offline',
      ]);
    });

    it('records again when the clock reaches the end of the history', async () => {
      await pass(3 * HOUR);
      await watchFor(10_000, offline);
      expect(await momentAt(NOW_MS + 10_000)).toMatchObject({ state: 'recorded', firstMs: NOW_MS });
      expect((await momentAt(Date.now() - 3000)).state).toBe('recorded');
      expect([await statusAt(NOW_MS + 10_000), await statusAt(Date.now() - 3000)]).toEqual([
        'Online',
        'Offline',
      ]);
    });

    it('records over the history once the servers confirm the clock', async () => {
      doServersAgree = true;
      await watchFor(10_000, offline);
      expect(turns.at(-1)).toBe('recording');
      expect((await momentAt(Date.now() - 30_000)).blind).toMatchObject({ cause: 'not-recorded' });
      expect((await momentAt(Date.now() - 3000)).state).toBe('recorded');
      expect(await statusAt(Date.now() - 3000)).toBe('Offline');
    });
  });

  it('flushes pending writes when it stops', async () => {
    see();
    await recorder.stop();
    expect(store.facts('prod').length).toBeGreaterThan(0);
    const last = await of(store.last('prod'));
    expect(last?.atMs).toBe(NOW_MS);
  });
});

it('records the end of a run once, although it is still listed after a restart', async () => {
  const run: ActionRun = {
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
  await watchFor(4000, { actions: [run] });
  await recorder.stop();
  begin({ resumeState: await of(readResumeState(store, 'prod')) });
  await watchFor(2000);
  await watchFor(4000, { actions: [run] });
  const { items } = await of(past.occurrences({ fromMs: 0, toMs: Date.now(), kinds: ['action'], limit: 10 }));
  expect(items).toHaveLength(1);
});

it('reports the same first record as the store if the first batch covers several snapshots', async () => {
  const firstMs = see();
  await pass(100);
  see();
  await pass(10_000);
  expect([recorder.recording().firstMs, (await momentAt(Date.now())).firstMs]).toEqual([firstMs, firstMs]);
});

it('follows the start of the history when upkeep moves it', async () => {
  await watchFor(10_000);
  expect(recorder.recording().firstMs).toBe(NOW_MS);
  const start = { firstMs: NOW_MS + 2000, shortLivedFromMs: NOW_MS + 4000 };
  vi.spyOn(store, 'last').mockResolvedValue(ok({ ...start, atMs: Date.now() }));
  await watchFor(60_000);
  expect(recorder.recording()).toMatchObject(start);
});
