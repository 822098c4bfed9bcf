import { describe, expect, it, onTestFinished } from 'vitest';
import { type Metric, toStoredValue } from '#core/domain/resources/metrics.ts';
import { instance, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { instanceKind } from '#core/history/facts.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import type { Batch, Fact, Sample, UsageSample } from '#core/history/store.ts';
import {
  DAY,
  DAY_0,
  HOUR,
  MIB,
  MINUTE,
  batch,
  change,
  fact,
  sample,
  usageSample,
} from '#core/history/testing/batches.ts';
import { type TestPool, memberFacts } from '#core/history/testing/member-facts.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import { StorageBreakdown, UsageBreakdown } from '#core/wire/breakdown.ts';
import type { SeriesRange } from '#core/wire/series.ts';
import { createHistoryReader } from '../reader.ts';
import { unwrap } from '../store-reads.ts';

/** Minutes count from the start of the hour that the tests read. */
const at = (minute: number): number => DAY_0 + minute * MINUTE;
const END_MS = at(60) - 1;
const START_MS = DAY_0 - 8 * DAY;
const minutes = (from: number, to: number): number[] =>
  Array.from({ length: to - from }, (_, index) => from + index);

const placed = (
  name: string,
  fromMs = START_MS,
  { rootPool = 'tank', ...more }: Parameters<typeof instance>[2] & { rootPool?: string } = {},
  member = 'node-1',
): Fact =>
  fact(
    `default/${name}`,
    fromMs,
    { ...instance(name, member, { createdAtMs: START_MS, ...more }), placement: { rootPool } },
    instanceKind(member),
  );
const removed = (name: string, atMs: number): Fact =>
  fact(`default/${name}`, atMs, null, instanceKind('node-1'));
const ran = (name: string, from: number, to: number, more: Partial<UsageSample> = {}): UsageSample[] =>
  minutes(from, to).map((minute) => usageSample(at(minute), { name, cpuCores: 1, ...more }));
const held = (name: string, from: number, to: number, mib: number, member = 'node-1'): UsageSample[] =>
  ran(name, from, to, {
    member,
    cpuCores: null,
    memoryBytes: null,
    memoryTotalBytes: null,
    sizeBytes: mib * MIB,
  });
const measured = (metric: Metric, value: number): Sample[] => {
  const sum = toStoredValue(metric, value);
  return minutes(0, 60).map((minute) => sample(at(minute), { metric, sum, min: sum, max: sum }));
};

async function historyWith({ facts = [], ...records }: Partial<Batch>, pool: Partial<TestPool> = {}) {
  const store = await unwrap(openSqlite(':memory:'));
  onTestFinished(() => store.close());
  const pools = [{ name: 'tank', driver: 'zfs', remote: false, ...pool }];
  const members = ['node-1', 'node-2'].flatMap((name) => memberFacts(name, START_MS, pools));
  await unwrap(store.write(batch(1, END_MS, { facts: [...members, ...facts], ...records })));
  const reader = createHistoryReader({
    store,
    cluster: 'prod',
    empty: () => snapshotOf(),
    runningOperations: () => [],
    onUnreadable: (rows) => expect(rows).toEqual([]),
    now: () => END_MS,
  });
  return {
    reader,
    async age(byMs: number) {
      while (await unwrap(store.upkeep(DEFAULT_RETENTION, END_MS + byMs)));
    },
    usage: async (range: SeriesRange = 'hour', member = 'node-1') =>
      UsageBreakdown.parse(await unwrap(reader.usageBreakdown({ member, range, atMs: END_MS }))),
    pool: async (range: SeriesRange = 'hour') =>
      StorageBreakdown.parse(await unwrap(reader.storageBreakdown({ member: 'node-1', range, atMs: END_MS })))
        .pools[0],
  };
}

describe('a name that is reused', () => {
  const facts = [placed('job'), removed('job', at(20)), placed('job', at(30), { createdAtMs: at(30) })];

  it('has a row for each instance', async () => {
    const usage = [...ran('job', 0, 20, { cpuCores: 4 }), ...ran('job', 30, 60)];
    const { instances } = await (await historyWith({ facts, usage })).usage();
    expect(
      instances.map((each) => [each.gone, Math.max(...(each.usage.cpuCores ?? []).map(Number))]),
    ).toEqual([
      ['deleted', 4],
      [undefined, 1],
    ]);
  });

  it('has a time at which the deleted instance existed, in the full list and in the pool', async () => {
    const sized = { sizeBytes: MIB };
    const usage = [...ran('job', 0, 20, sized), ...ran('job', 30, 60, sized)];
    const { reader, pool } = await historyWith({ facts, usage });
    const { all } = UsageBreakdown.parse(
      await unwrap(reader.usageBreakdown({ member: null, range: 'hour', atMs: END_MS, all: true })),
    );
    for (const list of [all, (await pool())?.instances])
      expect(new Map(list?.map(({ gone, existedAtMs }) => [gone, existedAtMs]))).toEqual(
        new Map([
          ['deleted', at(20) - 1],
          [undefined, undefined],
        ]),
      );
  });
});

describe('the mean of a step', () => {
  it.each(['node-1', null])('leaves out the time in which a member was not read (%s)', async (member) => {
    const { reader } = await historyWith({
      facts: [
        placed('db'),
        placed('db', at(43), { status: 'Unknown' }),
        placed('web', START_MS, {}, 'node-2'),
      ],
      usage: [...ran('db', 0, 43, { memoryBytes: 85 * MIB }), ...ran('web', 0, 60, { member: 'node-2' })],
    });
    const { instances } = UsageBreakdown.parse(
      await unwrap(reader.usageBreakdown({ member, range: 'day', atMs: END_MS })),
    );
    const steps = instances.find(({ name }) => name === 'db')?.usage.memoryBytes;
    expect(new Set(steps)).toEqual(new Set([null, 85 * MIB]));
  });

  it('counts an instance once that moves to a member that was read for part of the step', async () => {
    const used = { memoryBytes: 85 * MIB };
    const onSecond = { member: 'node-2' };
    const { reader } = await historyWith({
      facts: [
        placed('db'),
        placed('db', at(46), {}, 'node-2'),
        placed('web', START_MS, {}, 'node-2'),
        placed('web', at(35), { status: 'Unknown' }, 'node-2'),
        placed('web', at(45), {}, 'node-2'),
      ],
      usage: [
        ...ran('db', 0, 46, used),
        ...ran('db', 46, 60, { ...used, ...onSecond }),
        ...ran('web', 0, 35, onSecond),
        ...ran('web', 45, 60, onSecond),
      ],
    });
    const { instances } = UsageBreakdown.parse(
      await unwrap(reader.usageBreakdown({ member: null, range: 'day', atMs: END_MS })),
    );
    const steps = instances.find(({ name }) => name === 'db')?.usage.memoryBytes;
    expect(new Set(steps)).toEqual(new Set([null, 85 * MIB]));
  });
});

describe('the mean of a range', () => {
  it.each(['hour', 'day'] as const)(
    'leaves out the time in which a member was not read, also in the cluster (%s)',
    async (range) => {
      const { reader } = await historyWith({
        facts: [
          placed('db'),
          placed('db', at(43), { status: 'Unknown' }),
          placed('web', START_MS, {}, 'node-2'),
        ],
        usage: [...ran('db', 0, 43, { memoryBytes: 85 * MIB }), ...ran('web', 0, 60, { member: 'node-2' })],
      });
      for (const member of ['node-1', null]) {
        const { instances } = UsageBreakdown.parse(
          await unwrap(reader.usageBreakdown({ member, range, atMs: END_MS })),
        );
        expect(instances.find(({ name }) => name === 'db')?.means.memoryBytes).toBe(85 * MIB);
      }
    },
  );

  it('counts a stopped instance as zero, and leaves out a rate that was not measured', async () => {
    const history = await historyWith({
      facts: [placed('db'), placed('db', at(30), { status: 'Stopped' })],
      usage: [
        ...ran('db', 0, 20, { cpuCores: null, memoryBytes: 6 * MIB }),
        ...ran('db', 20, 30, { cpuCores: 4, memoryBytes: 6 * MIB }),
      ],
    });
    expect((await history.usage()).instances[0]?.means).toEqual({ cpuCores: 1, memoryBytes: 3 * MIB });
  });
});

describe('custom volumes', () => {
  const volume = (name: string, member = 'node-1'): Fact =>
    fact(
      `tank/default/${name}@${member}`,
      START_MS,
      { pool: 'tank', project: 'default', name, member },
      'volume',
    );
  const samples = measured('pool:tank', 1000 * MIB);

  it('are listed with their growth and their instances, and count once', async () => {
    const facts = [
      volume('uploads'),
      volume('old'),
      ...['a', 'b'].map((name) => placed(name, START_MS, { volumes: ['tank/uploads'] })),
    ];
    const usage = [
      ...held('tank/uploads', 0, 30, 100),
      ...held('tank/uploads', 30, 60, 700),
      ...held('tank/old', 0, 60, 50),
    ];
    expect(await (await historyWith({ facts, usage, samples })).pool()).toMatchObject({
      volumes: [
        {
          name: 'uploads',
          sizeBytes: 700 * MIB,
          growthBytes: 600 * MIB,
          usedBy: [{ name: 'a' }, { name: 'b' }],
        },
        { name: 'old', sizeBytes: 50 * MIB, usedBy: [] },
      ],
      rest: { sizeBytes: 250 * MIB },
    });
  });

  it('count only from their creation within a step', async () => {
    const history = await historyWith({
      facts: [{ ...volume('new'), fromMs: at(54) }],
      usage: held('tank/new', 54, 60, 500),
      samples,
    });
    expect((await history.pool('day'))?.volumes[0]?.sizes.at(-1)).toBe(100 * MIB);
  });

  it('belong to no member in a shared pool', async () => {
    const history = await historyWith(
      { facts: [volume('iso', '')], usage: held('tank/iso', 0, 60, 9, ''), samples },
      { remote: true },
    );
    expect((await history.pool())?.volumes).toMatchObject([{ name: 'iso', sizeBytes: 9 * MIB }]);
  });

  it('are not among the instances of a past time', async () => {
    const { reader } = await historyWith({
      facts: [volume('old')],
      usage: [...held('tank/old', 0, 60, 50), ...ran('db', 0, 60)],
    });
    expect(await unwrap(reader.usage(at(30)))).not.toHaveProperty('stopped');
  });

  it('say if they may not be read', async () => {
    const facts = [fact('tank', START_MS, { pool: 'tank', isDenied: true }, 'volume')];
    expect(await (await historyWith({ facts })).pool()).toMatchObject({ areVolumesDenied: true });
  });
});

it('counts no growth from before the history began', async () => {
  const store = { facts: [placed('db', at(30), { createdAtMs: at(29) })], usage: held('db', 30, 60, 500) };
  const gap = fact('', START_MS, { state: 'blind', cause: 'not-running' }, 'watch');
  const watching = fact('', at(30), { state: 'watching' }, 'watch');
  const pool = await (await historyWith({ ...store, facts: [...store.facts, gap, watching] })).pool();
  expect(pool?.instances).toMatchObject([{ growthBytes: 0 }]);
});

it('counts no growth across a change of what a size measures', async () => {
  const measuring = (sizeMeasure: number, samples: UsageSample[]) =>
    samples.map((each) => ({ ...each, sizeMeasure }));
  const usage = [
    ...measuring(7, held('db', 0, 30, 1)),
    ...measuring(9, [...held('db', 30, 50, 400), ...held('db', 50, 60, 410)]),
  ];
  const pool = await (await historyWith({ facts: [placed('db')], usage })).pool();
  expect(pool?.instances).toMatchObject([{ sizeBytes: 410 * MIB, growthBytes: 10 * MIB, sizeMeasure: 9 }]);
});

describe('usage by instance', () => {
  it.each([
    ['alone', [], []],
    ['beside another instance', [placed('db')], ran('db', 0, 60)],
  ])('counts a job of one minute as a minute in an hourly mean, %s', async (_title, facts, usage) => {
    const history = await historyWith({
      facts: [...facts, placed('job', at(7)), removed('job', at(8))],
      usage: [...usage, ...ran('job', 7, 8, { cpuCores: 6 })],
    });
    await history.age(32 * DAY);
    const { stepMs, instances } = await history.usage();
    expect(stepMs).toBe(HOUR);
    expect(instances.find(({ name }) => name === 'job')).toMatchObject({
      gone: 'deleted',
      usage: { cpuCores: [0.1] },
    });
  });

  it('has gaps without data, and does not dilute a partly recorded step', async () => {
    const usage = [...ran('db', 40, 41, { cpuCores: null }), ...ran('db', 41, 43)];
    const { recorded, instances } = await (
      await historyWith({ facts: [placed('db')], usage, samples: measured('answered', 1) })
    ).usage('day');
    expect(recorded.slice(-3)).toEqual([false, true, false]);
    expect(instances[0]?.usage.cpuCores?.slice(-3)).toEqual([null, 1, null]);
  });

  it('has no gap while a responding member runs nothing', async () => {
    const history = await historyWith({ samples: measured('answered', 1) });
    expect((await history.usage()).recorded).not.toContain(false);
  });

  it('counts a moved instance for the member on which it ran', async () => {
    const history = await historyWith({
      facts: [placed('db'), removed('db', at(30)), placed('db', at(30), {}, 'node-2')],
      usage: [...ran('db', 0, 30), ...ran('db', 30, 60, { member: 'node-2' })],
    });
    const [[before], [after]] = [
      (await history.usage()).instances,
      (await history.usage('hour', 'node-2')).instances,
    ];
    expect([before?.gone, before?.usage.cpuCores?.slice(29, 31)]).toEqual(['moved', [1, null]]);
    expect([after?.gone, after?.usage.cpuCores?.slice(29, 31)]).toEqual([undefined, [null, 1]]);
  });

  it('joins the names of an instance, but not a later namesake', async () => {
    const formerly = { project: 'default', name: 'old', atMs: at(20) };
    const history = await historyWith({
      facts: [
        placed('old'),
        removed('old', at(20)),
        placed('new', at(20), { formerly }),
        placed('old', at(50)),
      ],
      usage: [...ran('old', 0, 20), ...ran('new', 20, 60), ...ran('old', 50, 60)],
    });
    const { instances } = await history.usage();
    expect(instances.map(({ name, usage }) => [name, usage.cpuCores?.filter(Boolean).length])).toEqual([
      ['new', 60],
      ['old', 10],
    ]);
  });

  it('keeps the past of a renamed member', async () => {
    const history = await historyWith({
      changes: [change(1, at(30), { kind: 'member-renamed', before: 'former', after: 'node-1' })],
      facts: [
        placed('db', START_MS, {}, 'former'),
        fact('default/db', at(30), null, instanceKind('former')),
        placed('db', at(30)),
      ],
      usage: [...ran('db', 0, 30, { member: 'former' }), ...ran('db', 30, 60)],
    });
    expect((await history.usage()).instances).toMatchObject([
      { usage: { cpuCores: minutes(0, 60).map(() => 1) } },
    ]);
  });

  it('names a nightly backup in a week, and sums the others', async () => {
    const steady = minutes(0, 8).map((index) => `web-${index}`);
    const history = await historyWith({
      facts: [...steady, 'backup'].map((name) => placed(name)),
      usage: [
        ...steady.flatMap((name) => ran(name, -120, 60, { sentBytesPerSecond: MIB })),
        ...ran('backup', 0, 10, { cpuCores: 0.1, memoryBytes: MIB, sentBytesPerSecond: 20 * MIB }),
      ],
    });
    const { instances, others } = await history.usage('week');
    expect(instances[0]?.name).toBe('backup');
    expect([others.count, others.usage.cpuCores?.at(-1)]).toEqual([3, 3]);
  });

  it.each([
    ['zfs', 1],
    ['dir', 0],
  ])('reports unmeasured disk I/O on %s', async (driver, onZfs) => {
    const history = await historyWith(
      { facts: [placed('db', START_MS, { type: 'container' })], usage: ran('db', 0, 60) },
      { driver },
    );
    const { instances, unmeasured } = await history.usage();
    expect(instances[0]?.usage).not.toHaveProperty('readBytesPerSecond');
    expect(unmeasured).toContainEqual({
      chart: 'disk',
      count: 1,
      onZfs,
      instances: [{ project: 'default', name: 'db' }],
    });
  });

  it.each([
    [150, 50],
    [90, null],
  ])('leaves of %i MiB of used memory %s unaccounted', async (used, rest) => {
    const history = await historyWith({
      facts: [placed('db')],
      usage: ran('db', 0, 60),
      samples: measured('memoryUsed', used * MIB),
    });
    expect((await history.usage()).unaccountedMemoryBytes.at(-1)).toBe(rest && rest * MIB);
  });

  it('omits a limit that changed during the range', async () => {
    const limited = (fromMs: number, cpu: string) =>
      placed('db', fromMs, { limits: { cpu, memory: '1GiB' } });
    const history = await historyWith({
      facts: [limited(START_MS, '8'), limited(at(30), '2')],
      usage: ran('db', 0, 60),
    });
    const [db] = (await history.usage()).instances;
    expect([db?.cpuLimitCores, db?.memoryLimitBytes]).toEqual([undefined, 1024 * MIB]);
  });

  it('stops when the client has left', async () => {
    const { reader } = await historyWith({});
    const query = { member: 'node-1', range: 'month', atMs: END_MS, signal: AbortSignal.abort() } as const;
    expect(await reader.usageBreakdown(query)).toMatchObject({ ok: false, error: { kind: 'closed' } });
  });
});

describe('storage by instance', () => {
  const samples = measured('pool:tank', 1000 * MIB);

  it('counts the whole size as growth only for a new instance', async () => {
    const history = await historyWith({
      facts: [
        placed('stopped', START_MS, { status: 'Stopped' }),
        placed('new', at(30), { createdAtMs: at(30) }),
        placed('late'),
      ],
      usage: [
        ...held('stopped', 0, 60, 300),
        ...held('new', 30, 60, 200),
        ...held('late', 40, 50, 100),
        ...held('late', 50, 60, 110),
      ],
      samples,
    });
    const pool = await history.pool();
    expect(
      Object.fromEntries(pool?.instances.map(({ name, growthBytes }) => [name, growthBytes]) ?? []),
    ).toEqual({ stopped: 0, new: 200 * MIB, late: 10 * MIB });
    expect(pool?.rest).toMatchObject({ sizeBytes: 390 * MIB, growthBytes: -210 * MIB });
  });

  it('continues with the last size, and not with the mean of its step', async () => {
    const usage = [...held('log', 0, 20, 100), ...held('log', 20, 30, 700)];
    const pool = await (await historyWith({ facts: [placed('log')], usage, samples })).pool('day');
    expect([pool?.instances[0]?.sizeBytes, pool?.rest?.sizeBytes]).toEqual([700 * MIB, 300 * MIB]);
  });

  it("subtracts the latest sizes from the pool's latest usage", async () => {
    const usage = [...held('log', 0, 55, 100), ...held('log', 55, 60, 700)];
    const filling = [...samples.slice(0, 55), ...measured('pool:tank', 1900 * MIB).slice(55)];
    const pool = await (await historyWith({ facts: [placed('log')], usage, samples: filling })).pool('day');
    expect(pool?.rest).toMatchObject({ sizeBytes: 1200 * MIB, growthBytes: 300 * MIB });
  });

  it('frees the space of a deleted instance', async () => {
    const history = await historyWith({
      facts: [placed('db'), removed('db', at(30))],
      usage: held('db', 0, 30, 100),
      samples,
    });
    expect((await history.pool())?.instances).toMatchObject([
      { gone: 'deleted', sizeBytes: 0, growthBytes: -100 * MIB },
    ]);
  });

  it.each([
    [true, ['node-1', 'node-2']],
    [false, ['node-1']],
  ])('lists, if remote is %s, the instances of %j', async (remote, members) => {
    const facts = [
      placed('a'),
      placed('b', START_MS, {}, 'node-2'),
      placed('c', START_MS, { rootPool: 'other' }),
    ];
    const usage = [...held('a', 0, 60, 2), ...held('b', 0, 60, 1, 'node-2'), ...held('c', 0, 60, 1)];
    const pool = await (await historyWith({ facts, usage, samples }, { remote })).pool();
    expect(pool?.instances.map(({ member }) => member)).toEqual(members);
  });

  it('keeps the sizes of an instance under its former name', async () => {
    const formerly = { project: 'default', name: 'old', atMs: at(20) };
    const facts = [placed('old'), removed('old', at(20)), placed('new', at(20), { formerly })];
    const usage = [...held('old', 0, 20, 100), ...held('new', 20, 60, 300)];
    const pool = await (await historyWith({ facts, usage, samples }, { remote: true })).pool();
    expect(pool?.instances).toMatchObject([{ name: 'new', growthBytes: 200 * MIB }]);
  });

  it.each([
    ['exceed the used space', held('db', 0, 60, 1001), 0],
    ['are unknown', ran('db', 0, 60), 1],
  ])('has a line but no rest if the sizes %s', async (_title, usage, unsized) => {
    const pool = await (await historyWith({ facts: [placed('db')], usage, samples })).pool();
    expect([pool?.rest, pool?.unsized, pool?.usedBytes.at(-1)]).toEqual([null, unsized, 1000 * MIB]);
  });
});

describe("a cluster's usage", () => {
  const limits = { memory: '512MiB', processes: '40' };
  const facts = [placed('spiky', START_MS, { limits }), placed('steady', START_MS, {}, 'node-2')];
  const usage = [
    ...ran('spiky', 0, 31, { memoryBytes: 10 * MIB, processes: 4 }),
    ...ran('spiky', 31, 32, { memoryBytes: 500 * MIB, processes: 39 }),
    ...ran('spiky', 32, 60, { memoryBytes: 10 * MIB, processes: 4 }),
    ...ran('steady', 0, 60, { member: 'node-2', cpuCores: 2 }),
  ];

  it('has the instances of all members, and a peak of one minute after it was summarized', async () => {
    const { reader, age } = await historyWith({ facts, usage });
    await age(3 * DAY);
    const query = { member: null, range: 'week', atMs: END_MS, all: true } as const;
    expect(UsageBreakdown.parse(await unwrap(reader.usageBreakdown(query))).all).toMatchObject([
      {
        name: 'spiky',
        member: 'node-1',
        figures: { memoryBytes: { peak: 500 * MIB } },
        atLimit: ['memory', 'processes'],
      },
      { name: 'steady', member: 'node-2', figures: { cpuCores: { mean: 2, peak: 2 } }, atLimit: [] },
    ]);
  });

  it('has a CPU limit that was reached for two minutes, and the time of a memory peak, after they were summarized', async () => {
    const { reader, age } = await historyWith({
      facts: [...facts, placed('slow', START_MS, { limits: { cpu: '1' }, hasAllLimits: true })],
      usage: [...usage, ...ran('slow', 0, 2), ...ran('slow', 2, 60, { cpuCores: 0.01 })],
    });
    await age(3 * DAY);
    const query = { member: null, range: 'month', atMs: END_MS, all: true } as const;
    const { all, instances } = UsageBreakdown.parse(await unwrap(reader.usageBreakdown(query)));
    expect(all?.find(({ name }) => name === 'slow')).toMatchObject({
      atLimit: ['cpu'],
      figures: { cpuCores: { peak: 1 } },
    });
    expect(instances.find(({ name }) => name === 'spiky')?.memoryPeak?.atMs).toBe(at(30));
    const series = await unwrap(reader.instanceSeries({ project: 'default', name: 'slow' }, 'day', END_MS));
    expect(Math.max(...(series?.cpuMaxCores ?? []).map(Number))).toBe(1);
  });

  it('names the member whose instances its sums lack, and leaves out the memory of its host', async () => {
    const samples = measured('memoryUsed', 1000 * MIB);
    const { reader } = await historyWith({
      facts,
      usage: usage.filter(({ name, atMs }) => name === 'steady' || atMs < at(40) || atMs >= at(45)),
      samples: [...samples, ...samples.map((each) => ({ ...each, member: 'node-2' }))],
    });
    const found = await unwrap(reader.usageBreakdown({ member: null, range: 'hour', atMs: END_MS }));
    expect(found?.unread).toEqual([{ members: ['node-1'], fromMs: at(40), toMs: at(45) }]);
    expect(found?.unaccountedMemoryBytes.slice(39, 41)).toEqual([1890 * MIB, 900 * MIB]);
  });

  it('covers any number of minutes', async () => {
    const { reader } = await historyWith({ facts, usage });
    const found = await unwrap(reader.usageBreakdown({ member: null, range: '15m', atMs: at(40) - 1 }));
    expect([found?.fromMs, found?.stepMs, found?.recorded.length]).toEqual([at(25), MINUTE, 15]);
  });
});

it('counts no size as growth in a range that ends within its only step', async () => {
  const { reader, age } = await historyWith({
    facts: [placed('db')],
    usage: held('db', 0, 60, 700),
    samples: measured('pool:tank', 1000 * MIB),
  });
  await age(100 * DAY);
  const found = await unwrap(reader.storageBreakdown({ member: 'node-1', range: '30m', atMs: at(40) - 1 }));
  expect(found).toMatchObject({ stepMs: HOUR, pools: [{ instances: [{ name: 'db', growthBytes: null }] }] });
});

it('names the largest user of a step, although it is not among the six', async () => {
  const names = ['a', 'b', 'c', 'd', 'e', 'f'];
  const usage = [
    ...names.flatMap((name) => ran(name, 0, 30, { cpuCores: 4 })),
    ...ran('small', 30, 31, { memoryBytes: MIB }),
  ];
  const found = await (
    await historyWith({ facts: [...names, 'small'].map((name) => placed(name)), usage })
  ).usage();
  expect(found.unnamedLeaders).toContainEqual({ chart: 'cpu', step: 30, name: 'small', value: 1 });
});

it.each(['node-1', null])('names a short peak of CPU instead of a tiny job (%s)', async (member) => {
  const steady = ['a', 'b', 'c', 'd', 'e', 'f'];
  const { reader, age } = await historyWith({
    facts: [...[...steady, 'build'].map((name) => placed(name)), placed('job', at(7)), removed('job', at(8))],
    usage: [
      ...steady.flatMap((name) => ran(name, 0, 60, { cpuCores: 0.5 })),
      ...ran('build', 0, 59, { cpuCores: 0, memoryBytes: MIB }),
      ...ran('build', 59, 60, { cpuCores: 5.81, memoryBytes: MIB }),
      ...ran('job', 7, 8, { cpuCores: 0.01, memoryBytes: 206 * 1024 }),
    ],
  });
  await age(3 * DAY);
  const { instances = [] } =
    (await unwrap(reader.usageBreakdown({ member, range: 'month', atMs: END_MS }))) ?? {};
  expect(instances.map(({ name }) => name)).not.toContain('job');
  expect(instances.find(({ name }) => name === 'build')?.cpuPeak).toEqual({
    value: 5.81,
    atMs: at(55),
    step: 359,
  });
});

it('names a short peak of memory that stays below six steady instances', async () => {
  const steady = ['a', 'b', 'c', 'd', 'e', 'f'];
  const usage = [
    ...steady.flatMap((name) => ran(name, 0, 60, { memoryBytes: 4096 * MIB })),
    ...ran('leak', 0, 59),
    ...ran('leak', 59, 60, { memoryBytes: 3500 * MIB }),
  ];
  const history = await historyWith({ facts: [...steady, 'leak'].map((name) => placed(name)), usage });
  expect((await history.usage('day')).instances.map(({ name }) => name)).toContain('leak');
});

it('says on which members a moved instance was', async () => {
  const { reader } = await historyWith({
    facts: [placed('db'), removed('db', at(30)), placed('db', at(30), {}, 'node-2')],
    usage: [...ran('db', 0, 30), ...ran('db', 30, 60, { member: 'node-2' })],
  });
  const found = await unwrap(reader.usageBreakdown({ member: null, range: 'hour', atMs: END_MS }));
  expect(found?.instances[0]?.members).toEqual([
    { name: 'node-1', fromMs: at(0) },
    { name: 'node-2', fromMs: at(30) },
  ]);
});

describe('a limit', () => {
  const limited = (fromMs: number, cpu: string) =>
    placed('db', fromMs, { limits: { cpu }, hasAllLimits: true });
  const read = async (facts: Fact[], usage: UsageSample[], ageMs = 0) => {
    const { reader, age } = await historyWith({ facts, usage });
    await age(ageMs);
    const page = await unwrap(reader.usageBreakdown({ member: null, range: 'day', atMs: END_MS }));
    const digest = await unwrap(reader.saturation({ atMs: END_MS, threads: new Map() }));
    return { page: page?.atLimit, digest: digest.atLimit };
  };

  it('that only a peak reached counts as one minute, on the page and for the digest', async () => {
    const usage = [
      ...ran('db', 0, 11, { cpuCores: 0.1 }),
      ...ran('db', 11, 12),
      ...ran('db', 12, 60, { cpuCores: 0.1 }),
    ];
    expect(await read([limited(START_MS, '1')], usage, DAY)).toMatchObject({
      page: { count: 1, instances: [{ name: 'db', figures: ['cpu'], lastAtMs: at(10) }] },
      digest: [{ name: 'db', figure: 'cpu', ms: MINUTE, isLowerBound: true, state: 'past' }],
    });
  });

  it("that was just raised is the latest one of the instance's charts", async () => {
    const { reader } = await historyWith({
      facts: [limited(START_MS, '1'), limited(at(59), '4')],
      usage: ran('db', 0, 59),
    });
    const series = await unwrap(reader.instanceSeries({ project: 'default', name: 'db' }, 'day', END_MS));
    expect([series?.cpuLimitCores.at(-1), series?.latestLimits?.cpuCores]).toEqual([1, 4]);
  });

  it('keeps its own time when a higher one is reached later', async () => {
    const usage = [...ran('db', 0, 40), ...ran('db', 40, 41, { cpuCores: 4 })];
    expect(await read([limited(START_MS, '1'), limited(at(40), '4')], usage)).toMatchObject({
      page: { instances: [{ figures: ['cpu'] }] },
      digest: [
        { limit: 1, ms: 40 * MINUTE, isLowerBound: false, state: 'former' },
        { limit: 4, ms: MINUTE, state: 'past' },
      ],
    });
  });

  it('is the same after it was rewritten in another unit', async () => {
    const sized = (fromMs: number, memory: string) => placed('db', fromMs, { limits: { memory } });
    const usage = ran('db', 0, 30, { memoryBytes: 1024 * MIB });
    const { digest } = await read([sized(START_MS, '1GiB'), sized(at(40), '1024MiB')], usage);
    expect(digest).toMatchObject([{ figure: 'memory', state: 'past' }]);
  });

  it.each([
    ['ongoing', []],
    ['former', [limited(at(59), '4')]],
  ])('is %s after an hour at it', async (state, edits) => {
    const { digest } = await read([limited(START_MS, '1'), ...edits], ran('db', 0, 60));
    expect(digest).toMatchObject([{ limit: 1, state }]);
  });
});

describe('on a new installation, the rest of a pool does not change', () => {
  const watch = [
    fact('', START_MS, { state: 'blind', cause: 'not-running' }, 'watch'),
    fact('', at(20), { state: 'watching' }, 'watch'),
  ];
  const samples = measured('pool:tank', 1000 * MIB).slice(20);

  it('because a disk was listed some minutes after the start', async () => {
    const history = await historyWith({
      facts: [...watch, placed('db', at(25))],
      usage: held('db', 25, 60, 800),
      samples,
    });
    const pool = await history.pool('day');
    expect([pool?.instances[0]?.sizes.slice(-2), pool?.rest?.growthBytes]).toEqual([
      [800 * MIB, 800 * MIB],
      0,
    ]);
  });

  it('because sizes began to measure something else', async () => {
    const usage = [
      ...held('db', 20, 30, 1),
      ...held('db', 30, 60, 800).map((each) => ({ ...each, sizeMeasure: 1 })),
    ];
    const history = await historyWith({ facts: [...watch, placed('db', at(20))], usage, samples });
    expect((await history.pool())?.rest?.growthBytes).toBe(0);
  });
});

it('names the member with the highest load per CPU, also after one was removed', async () => {
  const part = { status: 'ok', failure: null, observed: 'fresh', failingSinceMs: null };
  const host = (name: string, cpuThreads: number) =>
    fact(
      name,
      START_MS,
      { state: part, resources: part, sysinfo: null, memoryBytes: null, cpuThreads },
      'host',
    );
  const { reader } = await historyWith({
    facts: [host('node-1', 64), host('node-2', 2), fact('node-1', at(50), null, 'host')],
    samples: [
      ...measured('load1', 16),
      ...measured('load1', 4).map((each) => ({ ...each, member: 'node-2' })),
    ],
  });
  const found = await unwrap(reader.usageBreakdown({ member: null, range: 'hour', atMs: END_MS }));
  expect([found?.load.members.at(-1), found?.load.values.at(-1)]).toEqual(['node-2', 4]);
  expect(found?.load.shares?.at(-1)).toBe(2);
});
