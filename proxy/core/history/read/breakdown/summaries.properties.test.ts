import { describe, expect, it, onTestFinished } from 'vitest';
import { instance, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { instanceKind } from '#core/history/facts.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import type { Batch, Fact, UsageSample } from '#core/history/store.ts';
import { DAY, DAY_0, HOUR, MIB, MINUTE, batch, fact, sample } from '#core/history/testing/batches.ts';
import { memberFacts } from '#core/history/testing/member-facts.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import { parseSummary } from '#core/history/usage-summary.ts';
import type { ChartRange } from '#core/wire/series.ts';
import { seededRandom } from '#sim/random.ts';
import { createHistoryReader } from '../reader.ts';
import { unwrap } from '../store-reads.ts';

const STEP_MS = 5 * MINUTE;
const END_MS = DAY_0 + 2 * DAY + 7 * HOUR + 35 * MINUTE;
const MEMBERS = ['node-1', 'node-2', 'node-3'];
const NAMES = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i'];
const SEEDS = [1, 2, 3];

type Simulated = {
  id: number;
  name: string;
  member: string;
  createdAtMs: number;
  status: string;
  cores: number;
  sizeMib: number;
  formerly?: { project: string; name: string; atMs: number };
  isDeleted?: boolean;
};
type Reading = UsageSample & { of: Simulated; cpuCores: number; memoryBytes: number; isAtLimit: boolean };

/** Instances are created, stopped, renamed, moved, limited and deleted, and members are not read for a while. */
function simulate(seed: number): { facts: Fact[]; readings: Reading[] } {
  const random = seededRandom(seed);
  const below = (count: number): number => Math.floor(random() * count);
  const [facts, readings, all]: [Fact[], Reading[], Simulated[]] = [[], [], []];
  const unreadUntilMs = new Map<string, number>();
  for (let atMs = DAY_0; atMs < END_MS; atMs += STEP_MS) {
    const record = ({ name, member, createdAtMs, status, cores, formerly }: Simulated, isGone = false) => {
      const own = { createdAtMs, status, limits: { cpu: String(cores) }, hasAllLimits: true as const };
      const value = {
        ...instance(name, member, own),
        ...(formerly && { formerly }),
        placement: { rootPool: 'tank' },
      };
      facts.push(fact(`default/${name}`, atMs, isGone ? null : value, instanceKind(member)));
    };
    const present = all.filter(({ isDeleted }) => !isDeleted);
    const free = NAMES.filter((name) => present.every((each) => each.name !== name));
    const [subject, name, member = ''] = [
      present[below(present.length)],
      free[below(free.length)],
      MEMBERS[below(3)],
    ];
    const event = present.length < 7 ? 0 : below(70);
    if (event === 0 && name) {
      const created = {
        id: all.length,
        name,
        member,
        createdAtMs: atMs,
        status: 'Running',
        cores: 2,
        sizeMib: 99,
      };
      all.push(created);
      record(created);
    } else if (event <= 5 && subject) {
      record(subject, true);
      if (event === 1) subject.isDeleted = true;
      if (event === 2) subject.member = member;
      if (event === 3) subject.status = subject.status === 'Running' ? 'Stopped' : 'Running';
      if (event === 4) subject.cores = 1 + below(4);
      if (event === 5 && name)
        Object.assign(subject, { name, formerly: { project: 'default', name: subject.name, atMs } });
      if (!subject.isDeleted) record(subject);
    } else if (event === 6) unreadUntilMs.set(member, atMs + below(40) * STEP_MS);
    for (const each of all) {
      if (each.isDeleted || each.status !== 'Running' || atMs < (unreadUntilMs.get(each.member) ?? 0))
        continue;
      const isAtLimit = below(400) === 0;
      each.sizeMib += below(3);
      readings.push({
        of: each,
        isAtLimit,
        project: 'default',
        name: each.name,
        member: each.member,
        atMs,
        stepMs: STEP_MS,
        cpuCores: isAtLimit ? each.cores : (100 + below(500)) / 1000,
        memoryBytes: (100 + below(100 * (1 + (each.id % 7)))) * MIB,
        memoryTotalBytes: 4096 * MIB,
        sentBytesPerSecond: (1 + below(50 + each.id)) * MIB,
        sizeBytes: each.sizeMib * MIB,
      });
    }
  }
  return { facts, readings };
}

async function openHistory() {
  const store = await unwrap(openSqlite(':memory:'));
  onTestFinished(() => store.close());
  const reader = createHistoryReader({
    store,
    cluster: 'prod',
    empty: () => snapshotOf(),
    runningOperations: () => [],
    onUnreadable: (rows) => expect(rows).toEqual([]),
    now: () => END_MS,
  });
  let seq = 0;
  const write = (contents: Partial<Batch>) => unwrap(store.write(batch((seq += 1), END_MS, contents)));
  const poolSamples = Array.from({ length: (END_MS - DAY_0) / STEP_MS }, (_, step) =>
    sample(DAY_0 + step * STEP_MS, { metric: 'pool:tank', sum: 2 ** 20, min: 2 ** 20, max: 2 ** 20 }),
  );
  const pools = [{ name: 'tank', driver: 'ceph', remote: true }];
  await write({ facts: MEMBERS.flatMap((name) => memberFacts(name, DAY_0, pools)), samples: poolSamples });
  return {
    store,
    reader,
    write,
    async buildSummaries() {
      while (await unwrap(store.upkeep(DEFAULT_RETENTION, END_MS)));
    },
  };
}

/** A summary rounds each mean to the resolution of the stored usage, so numbers may differ by that much. */
function approximately(value: unknown, key = ''): unknown {
  if (Array.isArray(value)) return value.map((each) => approximately(each, key));
  if (typeof value === 'object' && value !== null)
    return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, approximately(each, name)]));
  if (typeof value !== 'number' || /Ms$|^count$|^step$|^peak$/.test(key)) return value;
  return expect.toSatisfy((actual: number) => Math.abs(actual - value) <= (value < 100 ? 0.005 : MIB / 4));
}

const QUERIES = (['day', '3000m', 'week', 'month'] satisfies ChartRange[]).flatMap((range) =>
  [null, 'node-1'].map((member) => ({ range, member, atMs: END_MS - 1 })),
);

describe.each(SEEDS)('usage summaries (seed %i)', (seed) => {
  const { facts, readings } = simulate(seed);

  it('give the results of a scan, also if records and usage arrive after they were built', async () => {
    const [scanned, summarized] = [await openHistory(), await openHistory()];
    await scanned.write({ facts, usage: readings });
    const lateMs = DAY_0 + DAY + 5 * HOUR;
    await summarized.write({
      facts: facts.filter(({ fromMs }) => fromMs < lateMs),
      usage: readings.filter(({ member }) => member !== 'node-2'),
    });
    await summarized.buildSummaries();
    await summarized.write({ usage: readings.filter(({ member }) => member === 'node-2') });
    await summarized.buildSummaries();
    await summarized.write({ facts: facts.filter(({ fromMs }) => fromMs >= lateMs) });
    await summarized.buildSummaries();
    const firstDay = { cluster: 'prod', fromMs: DAY_0, toMs: END_MS, stepMs: 6 * HOUR };
    expect(parseSummary(await unwrap(summarized.store.usageSummary(firstDay))).stepMs).toBe(2 * HOUR);

    const readAll = ({ reader }: typeof scanned) =>
      Array.fromAsync(QUERIES, async (query) => [
        await unwrap(reader.usageBreakdown({ ...query, all: true })),
        query.member && (await unwrap(reader.storageBreakdown({ ...query, member: query.member }))),
        query.range === 'day' && (await unwrap(reader.saturation({ ...query, threads: new Map() }))),
      ]);
    const [expected, actual] = [await readAll(scanned), await readAll(summarized)];
    for (const [index, query] of QUERIES.entries())
      expect(actual[index], JSON.stringify(query)).toEqual(approximately(expected[index]));
  });

  it('give each instance the mean, the peak and the limits of its own readings', async () => {
    const history = await openHistory();
    await history.write({ facts, usage: readings });
    await history.buildSummaries();
    for (const query of QUERIES) {
      const { all = [], fromMs = 0 } =
        (await unwrap(history.reader.usageBreakdown({ ...query, all: true }))) ?? {};
      const selected = readings.filter(
        ({ atMs, member }) => atMs >= fromMs && (query.member ?? member) === member,
      );
      const expected = Array.from(Map.groupBy(selected, ({ of }) => of).values(), (own) => {
        const [cores, bytes] = [own.map((each) => each.cpuCores), own.map((each) => each.memoryBytes)];
        const figureOf = (values: number[]) => ({
          mean: values.reduce((sum, each) => sum + each) / values.length,
          peak: Math.max(...values),
        });
        return {
          // A member's page cannot know what became of an instance that was renamed and deleted on another one.
          ...(query.member === null && { name: own[0]?.of.name, isDeleted: own[0]?.of.isDeleted === true }),
          cpu: figureOf(cores),
          memory: figureOf(bytes),
          atLimit: own.some(({ isAtLimit }) => isAtLimit) ? ['cpu'] : [],
        };
      });
      const actual = all.map(({ name, gone, figures, atLimit }) => ({
        ...(query.member === null && { name, isDeleted: gone === 'deleted' }),
        cpu: figures.cpuCores,
        memory: figures.memoryBytes,
        atLimit,
      }));
      expect(actual, JSON.stringify(query)).toEqual(
        expect.arrayContaining(expected.map((each) => approximately(each))),
      );
      expect(actual).toHaveLength(expected.length);
    }
  });
});
