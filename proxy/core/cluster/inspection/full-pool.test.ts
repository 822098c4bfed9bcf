/** Fills a model pool in seeded ways. The real polls read it, and the real store remembers it. */

import { setImmediate } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { toStoredValue } from '#core/domain/resources/metrics.ts';
import { topHolder } from '#core/domain/resources/top-user.ts';
import { GIB, NOW_MS, member, snapshotOf, vitals } from '#core/domain/testing/snapshots.ts';
import { DAY_MS, MINUTE_MS } from '#core/domain/time.ts';
import { instanceKind, instanceName } from '#core/history/facts.ts';
import { createHistoryReader } from '#core/history/read/reader.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import type { Fact } from '#core/history/store.ts';
import { volumeFactName } from '#core/history/stored/volume.ts';
import { batch, fact, sample } from '#core/history/testing/batches.ts';
import { memberFacts } from '#core/history/testing/member-facts.ts';
import { createUsageSampler } from '#core/history/write/usage-sampler.ts';
import { systemClock } from '#core/util/clock.ts';
import { err, ok } from '#core/util/result.ts';
import { pick, seededRandom } from '#sim/random.ts';
import { createPollFailures } from '../polling/poll-failures.ts';
import { createLiveRises } from '../state/live-rises.ts';
import { createMemberDetails } from '../state/member-details.ts';
import { succeededAt } from '../state/part.ts';
import { createInspectionPoll } from './inspection-poll.ts';
import { CAPACITY, ModelPool } from './testing/model-pool.ts';

const TICK_MS = 20_000;
const SUBJECT = { kind: 'pool', name: 'tank', member: 'node-1' } as const;

async function watch(pool: ModelPool, failsToMeasure: () => boolean = () => false) {
  let [nowMs, ticks] = [NOW_MS, 0];
  const store = await unwrap(openSqlite(':memory:'));
  onTestFinished(() => store.close());
  const empty = () => snapshotOf();
  const deps = {
    store,
    cluster: 'prod',
    empty,
    runningOperations: () => [],
    onUnreadable() {},
    now: () => nowMs,
  };
  const reader = createHistoryReader(deps);
  const details = createMemberDetails();
  const description = { name: 'tank', driver: pool.driver, remote: false };
  details.setPools([{ ...description, description: '', status: 'Created' }]);
  const poll = createInspectionPoll({
    failures: createPollFailures(() => 0),
    client: {
      async get(_origin, path) {
        if (path.includes('/state') && failsToMeasure()) return err({ kind: 'lxd-error', message: 'busy' });
        const body = Buffer.from(
          JSON.stringify({ type: 'sync', status_code: 200, metadata: pool.respond(path) }),
        );
        return ok({ status: 200, ms: 1, etag: null, contentType: 'application/json', date: null, body });
      },
    },
    endpoints: { originFor: ({ url }) => url },
    candidates: () => ['https://node-1.example:8443'],
    details,
    clock: { ...systemClock, nowMs: () => nowMs },
    signal: new AbortController().signal,
  });
  const sampleUsage = createUsageSampler({ ...details.usage, volumes: details.volumes.sizes });
  const reads: Promise<unknown>[] = [];
  const liveRises = createLiveRises({
    details,
    read(query) {
      const read = reader.rises(query);
      reads.push(read);
      return read;
    },
  });
  let stored: Fact[] = [];

  async function record(): Promise<void> {
    const current = [
      ...pool.instances().map((each) => fact(instanceName(each), nowMs, each, instanceKind('node-1'))),
      ...(details.volumes.list() ?? []).map((each) => fact(volumeFactName(each), nowMs, each, 'volume')),
    ];
    const isIn = (facts: Fact[], one: Fact) =>
      facts.some((each) => JSON.stringify(each.value) === JSON.stringify(one.value));
    const facts = [
      ...(ticks === 0 ? memberFacts('node-1', nowMs, [description]) : []),
      ...stored
        .filter((each) => !isIn(current, each))
        .map((each) => ({ ...each, fromMs: nowMs, value: null })),
      ...current.filter((each) => !isIn(stored, each)),
    ];
    stored = current;
    const sum = toStoredValue('pool:tank', pool.usedBytes);
    const samples = [sample(nowMs - (nowMs % 10_000), { metric: 'pool:tank', sum, min: sum, max: sum })];
    await unwrap(store.write(batch(ticks + 1, nowMs, { facts, samples, usage: sampleUsage(nowMs) })));
  }

  const members = () => {
    const fullestPool = { name: 'tank', usedBytes: pool.usedBytes, totalBytes: CAPACITY };
    return [member('node-1', { vitals: vitals({ fullestPool }) }), member('node-2')];
  };

  async function tick(): Promise<void> {
    const instances = pool.instances();
    details.instances.replace(instances);
    const base = snapshotOf({ members: members(), observedAtMs: nowMs });
    const pools = [{ ...description, usedBytes: pool.usedBytes, totalBytes: CAPACITY, members: 1 }];
    poll.onPublish(
      { ...base, pools, rings: { ...base.rings, instances: { ...succeededAt(nowMs), everyMs: MINUTE_MS } } },
      [],
    );
    await setImmediate();
    const unknown = { cpuSeconds: null, memoryTotalBytes: null, memoryAvailableBytes: null, oomKills: null };
    const running = instances.filter(({ status }) => status === 'Running');
    if (ticks % 3 === 0)
      details.usage.update(
        'node-1',
        ok(running.map(({ project, name }) => ({ project, name, ...unknown }))),
        MINUTE_MS,
        nowMs,
      );
    await record();
    [nowMs, ticks] = [nowMs + TICK_MS, ticks + 1];
  }

  return {
    now: () => nowMs,
    async run(count: number, step: () => void = () => {}) {
      for (let index = 0; index < count; index += 1) {
        step();
        await tick();
      }
    },
    /** The names that a problem, the lead-up of its incident and the Storage tab give. */
    async names() {
      const ofProblem = () =>
        topHolder(liveRises(members(), nowMs)({ subject: SUBJECT, level: 'degraded' }))?.name;
      ofProblem();
      await Promise.all(reads);
      const rises = await unwrap(reader.rises({ member: 'node-1', pool: 'tank', atMs: nowMs }));
      const tab = (await unwrap(reader.storageBreakdown({ member: 'node-1', range: 'hour', atMs: nowMs })))
        ?.pools[0];
      const bold = [...(tab?.instances ?? []), ...(tab?.volumes ?? [])].find(({ grewMost }) => grewMost);
      return [ofProblem(), topHolder(rises ?? [])?.name, bold?.name].map((name) =>
        name?.replace('tank/', ''),
      );
    },
  };
}

function populate(random: () => number): ModelPool {
  const pool = new ModelPool(random() < 0.7 ? 'btrfs' : 'zfs');
  const createdAtMs = NOW_MS - 30 * DAY_MS;
  const sizes = {
    archive: 350 + 250 * random(),
    db: 50 * random(),
    log: 5 * random(),
    uploads: 50 * random(),
  };
  for (const [name, gib] of Object.entries(sizes)) {
    const disk = pool.add({ name, createdAtMs, isVolume: name === 'uploads', bytes: Math.ceil(gib * GIB) });
    const draw = random();
    if (draw < 0.4) disk.snapshots.push('old');
    else if (draw < 0.65 && !disk.isVolume)
      pool.add({ name: `${name}-copy`, createdAtMs, origin: disk, isRunning: false });
  }
  return pool;
}

/** Changes what shares data, or what runs. None of these uses space. */
function disturb(pool: ModelPool, random: () => number, nowMs: number, writer: string): void {
  // The large bystander is the one that can be mistaken for the writer.
  const disk = random() < 0.6 ? pool.disks[0] : pick(random, pool.disks);
  if (disk === undefined) return;
  const actions = [
    () => Object.assign(disk, { fresh: 0 }).snapshots.push(`snap-${nowMs}`),
    () => (disk.snapshots = []),
    () => (disk.isRunning = disk.name === writer || !disk.isRunning),
    () =>
      disk.isVolume ||
      disk.origin ||
      pool.add({ name: `copy-${nowMs}`, createdAtMs: nowMs, origin: Object.assign(disk, { fresh: 0 }) }),
    () => (pool.disks = pool.disks.filter(({ origin }) => origin !== disk)),
  ];
  pick(random, actions)?.();
}

/** Returns a step that makes the pool 97% full within `ticks`. */
function filling(pool: ModelPool, writer: string, ticks: number): () => void {
  const bytes = Math.floor((0.97 * CAPACITY - pool.usedBytes) / ticks);
  const disk = pool.disks.find(({ name }) => name === writer);
  return () => {
    if (disk === undefined) pool.hostBytes += bytes;
    else Object.assign(disk, { bytes: disk.bytes + bytes, fresh: disk.fresh + bytes });
  };
}

const seeds = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);

it.each(seeds(12))('names the one writer in every view (seed %d)', async (seed) => {
  const random = seededRandom(seed);
  const pool = populate(random);
  const writer = pick(random, ['log', 'db', 'uploads']) ?? '';
  const watcher = await watch(pool);
  await watcher.run(12);
  // Beside shared data, a fill between two readings has the same figures as the bystander in the next test.
  const isSharing = pool.disks.some((disk) => pool.sizeOf(disk) < disk.bytes);
  const ticks = Math.max(isSharing ? 8 : 1, 1 + Math.floor(30 * random()));
  await watcher.run(ticks, filling(pool, writer, ticks));
  await watcher.run(7);
  expect(await watcher.names()).toEqual([writer, writer, writer]);
});

it.each([
  [
    'nobody if a copy stops sharing its data without an event, and the host fills the pool',
    'the host',
    undefined,
  ],
  ['a writer that fills a pool at once, if nothing is shared', 'log', 'log'],
])('names %s', async (_title, writer, name) => {
  const pool = new ModelPool('btrfs');
  const createdAtMs = NOW_MS - DAY_MS;
  const archive = pool.add({ name: 'archive', createdAtMs, bytes: 480 * GIB });
  const other = pool.add({ name: 'log', createdAtMs, ...(writer === 'the host' && { origin: archive }) });
  const watcher = await watch(pool);
  await watcher.run(12);
  delete other.origin;
  await watcher.run(1, filling(pool, writer, 1));
  await watcher.run(7);
  expect(await watcher.names()).toEqual([name, name, name]);
});

it.each(seeds(40))(
  'names the writer or nobody, among snapshots, copies, stops and late readings (seed %d)',
  async (seed) => {
    const random = seededRandom(1000 + seed);
    const pool = populate(random);
    const writer = pick(random, ['log', 'uploads', 'the host', 'the host']) ?? '';
    const watcher = await watch(pool, () => random() < 0.2);
    const maybeDisturb = () => random() < 0.3 && disturb(pool, random, watcher.now(), writer);
    await watcher.run(12, maybeDisturb);
    const ticks = 1 + Math.floor(20 * random());
    const fill = filling(pool, writer, ticks);
    await watcher.run(ticks, () => [fill(), maybeDisturb()]);
    for (let round = 0; round < 3; round += 1) {
      expect((await watcher.names()).filter((name) => name !== undefined && name !== writer)).toEqual([]);
      await watcher.run(3, maybeDisturb);
    }
  },
);
