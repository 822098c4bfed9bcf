import { describe, expect, it, onTestFinished } from 'vitest';
import { createMemberDetails } from '#core/cluster/state/member-details.ts';
import { toStoredValue } from '#core/domain/resources/metrics.ts';
import { formatTopFigures } from '#core/domain/summary/lead-up-figures.ts';
import { instance, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { Batch, UsageSample } from '#core/history/store.ts';
import { DAY, DAY_0, MIB, MINUTE, batch, fact, sample, usageSample } from '#core/history/testing/batches.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import { ok } from '#core/util/result.ts';
import type { Incident, ProblemSubject } from '#core/wire/incident.ts';
import type { LeadUpChart, LeadUpLine } from '#core/wire/lead-up.ts';
import { makeHistory } from '#testing/history.ts';
import { readLeadUp } from './charts.ts';

const at = (minute: number): number => DAY_0 + minute * MINUTE;
const HOST: ProblemSubject = { kind: 'member', name: 'node-1', member: 'node-1' };
const WIKI: ProblemSubject = { kind: 'instance', name: 'wiki', project: 'default', member: 'node-1' };

/** It begins in the second minute of a 5-minute step. */
function incidentOf(subject: ProblemSubject, cause: string, endMinute: number): Incident {
  const common = { severity: 'degraded', startedAtMs: at(11.5), endedAtMs: at(endMinute) } as const;
  const problems = [{ ...common, key: cause, subject, cause, text: 'down', witnessed: true }];
  return {
    ...common,
    id: 'a',
    cluster: 'prod',
    title: 'down',
    currentSeverity: null,
    acknowledgment: null,
    problems,
    history: [],
  };
}
const CRASH = incidentOf(WIKI, 'instance-stopped', 12.5);
const SHORT_OUTAGE = incidentOf(HOST, 'member-down', 12.5);
const LONG_OUTAGE = incidentOf(HOST, 'member-down', 20);

/** The instance uses `usual` MiB from minute 0, and `later` from minute 10. Its CPU is proportional. */
const course = (name: string, usual: number | null, ...later: (number | null)[]): UsageSample[] =>
  [...Array.from({ length: 10 }, () => usual), ...later].flatMap((mib, minute) =>
    mib === null ? [] : usageSample(at(minute), { name, memoryBytes: mib * MIB, cpuCores: mib / 1000 }),
  );

async function review(
  incident: Incident,
  records: Partial<Batch>,
  days: number,
): Promise<Partial<Record<LeadUpChart['metric'], LeadUpLine>>> {
  const view = { seq: 0, snapshot: snapshotOf(), changes: [], events: [], flapping: [] };
  const usage = async (query: Partial<Parameters<typeof store.usage>[0]>, fromMs: number, toMs: number) =>
    ok((await unwrap(store.usage({ cluster: 'prod', fromMs, toMs, ...query }))).items);
  const history = await makeHistory({
    instanceUsage: (ref, fromMs, toMs) => usage({ instance: ref }, fromMs, toMs),
    usageOnMember: (member, fromMs, toMs) => usage({ member }, fromMs, toMs),
  });
  const { store } = history;
  onTestFinished(() => store.close());
  const samples = [sample(at(5)), sample(at(5), { metric: 'memoryUsed' })];
  await unwrap(store.write(batch(1, at(30), { samples, ...records })));
  const nowMs = at(30) + days * DAY;
  while (await unwrap(store.upkeep(DEFAULT_RETENTION, nowMs)));
  const cluster = {
    key: 'prod',
    history: history.past('prod'),
    members: createMemberDetails(),
    view: () => view,
  };
  const { charts } = await readLeadUp(cluster, store, incident, 'fit', nowMs);
  return Object.fromEntries(charts.map(({ metric, lines }) => [metric, lines[0]]));
}

describe("an instance's memory before its crash", () => {
  const lineOf = async (usage: UsageSample[], days: number) =>
    (await review(CRASH, { usage }, days))['instance-memory'];

  it.each([
    [0, undefined],
    [3, 'peak'],
  ])('ends on the last reading after %d days', async (days, basis) => {
    const line = await lineOf(course('wiki', 300, 300, 1900, null, 300), days);
    expect([line?.before, line?.beforeBasis]).toEqual([{ first: 300 * MIB, last: 1900 * MIB }, basis]);
    expect(line?.peaks).toContain(1900 * MIB);
  });

  it('is left out if a peak after the restart hides it', async () => {
    expect((await lineOf(course('wiki', 300, 300, 1900, null, 2000), 3))?.before).toBeNull();
  });

  it('is kept if that peak is too low to hide a rise', async () => {
    const line = await lineOf(course('wiki', 300, 300, 300, null, 310), 3);
    expect(line?.before).toEqual({ first: 300 * MIB, last: 300 * MIB });
  });

  it('is left out if only means were kept', async () => {
    const line = await lineOf(
      [0, 5, 10].map((minute) => usageSample(at(minute), { name: 'wiki', stepMs: 5 * MINUTE })),
      3,
    );
    expect([line?.before, line?.peaks]).toEqual([null, undefined]);
  });
});

it("a member's memory keeps its peak in long steps", async () => {
  const samples = [100, 850].map((value, index) =>
    sample(at(5 + index), { metric: 'memoryUsed', min: value, sum: value, max: value }),
  );
  const { memory } = await review(LONG_OUTAGE, { samples }, 31);
  expect((memory?.peaks?.find(Boolean) ?? 0) / (memory?.values.find(Boolean) ?? 0)).toBeCloseTo(850 / 475);
});

describe.each([0, 3])('the instance beside a member after %d days', (days) => {
  const DB = course('db', 4000, 4000, 4000);
  it.each<[string, Incident, UsageSample[], object | undefined]>([
    [
      'grew most',
      LONG_OUTAGE,
      [...DB, ...course('hog', 10, 10, 820)],
      { name: 'hog', rank: 'grew-most', first: 10 * MIB, last: 820 * MIB },
    ],
    [
      'grew just before a short outage',
      SHORT_OUTAGE,
      [...DB, ...course('hog', 10, 10, 820, null, 10)],
      { name: 'hog', last: 820 * MIB },
    ],
    [
      'is the largest if none grew notably',
      LONG_OUTAGE,
      [...DB, ...course('web', 10, 10, 40)],
      { name: 'db', rank: 'largest', last: 4000 * MIB },
    ],
    [
      'did not grow after the outage',
      SHORT_OUTAGE,
      [...DB, ...course('web', 10, 10, 10, null, 900)],
      // Once only the peak of the step is kept, it may have been before the outage.
      days === 0 ? { name: 'db', rank: 'largest' } : undefined,
    ],
    [
      'can be read just after the onset if the member stayed up',
      incidentOf(HOST, 'memory', 20),
      [...DB, ...course('hog', 10, 10, 10, 820, 10)],
      { name: 'hog', last: 820 * MIB },
    ],
    [
      'is not one of another member',
      LONG_OUTAGE,
      DB.map((each) => ({ ...each, member: 'node-2' })),
      undefined,
    ],
    ['has not ended long before', LONG_OUTAGE, [...DB, ...course('job', 9000).slice(0, 3)], { name: 'db' }],
  ])('%s', async (_title, incident, usage, expected) => {
    const { memory } = await review(incident, { usage }, days);
    expect(memory?.topInstance).toEqual(expected && expect.objectContaining(expected));
    expect(memory?.topInstance?.basis).toBe(expected && days > 0 ? 'peak' : undefined);
  });

  it('has no first figure if it is new', async () => {
    const top = (await review(LONG_OUTAGE, { usage: [...DB, ...course('hog', null, 820, 820)] }, days)).memory
      ?.topInstance;
    expect([top?.name, top?.rank, top?.first]).toEqual(['hog', 'grew-most', undefined]);
  });

  it('has the most CPU', async () => {
    const { load } = await review(LONG_OUTAGE, { usage: [...DB, ...course('hog', 10, 6100, 6100)] }, days);
    expect(load?.topInstance).toMatchObject({ name: 'hog', rank: 'busiest', last: 6.1 });
    expect(load?.topInstance?.basis).toBe(days > 0 ? 'mean' : undefined);
  });
});

it('names nobody if a peak after the outage may hide the instance that grew most', async () => {
  const usage = [...course('db', 4000, 4000, 4200), ...course('hog', 10, 10, 820, null, 900)];
  const top = (await review(SHORT_OUTAGE, { usage }, 3)).memory?.topInstance;
  expect(top).toBeUndefined();
});

it('follows an instance through a rename', async () => {
  const renamed = course('idle', 900, 900, 900).map((each) =>
    each.atMs < at(10) ? each : { ...each, name: 'new' },
  );
  const formerly = { project: 'default', name: 'idle', atMs: at(10) };
  const facts = [fact('default/new', at(10), instance('new', 'node-1', { formerly }), 'instance@node-1')];
  const { memory } = await review(
    LONG_OUTAGE,
    { usage: [...course('db', 4000, 4000, 4000), ...renamed], facts },
    0,
  );
  expect(memory?.topInstance).toMatchObject({ name: 'db', rank: 'largest' });
});

it('names no busiest instance if a mean mixes the time before and after the outage', async () => {
  const usage = [...course('db', 400, 400, 400), ...course('web', 10, 10, 10, null, 9000)];
  expect((await review(SHORT_OUTAGE, { usage }, 3)).load?.topInstance).toBeUndefined();
});

it('names no instance whose CPU is at most half of the load', async () => {
  const samples = [sample(at(10), { metric: 'load1', min: 13_500, sum: 13_500, max: 13_500 })];
  const nameOf = async (mib: number) =>
    (await review(LONG_OUTAGE, { samples, usage: course('worker', mib, mib, mib) }, 0)).load?.topInstance
      ?.name;
  expect([await nameOf(60_000), await nameOf(70_000)]).toEqual([undefined, 'worker']);
});

describe('a problem that joins an open incident', () => {
  const usage = [
    ...course('db', 4000, ...Array<number>(12).fill(4000)),
    ...course('hog', 10, ...Array<number>(9).fill(10), 9000, 9000, 9000),
  ];
  const joining = (first: Incident): Incident => ({
    ...first,
    endedAtMs: at(25),
    problems: [
      ...first.problems,
      ...incidentOf(HOST, 'memory-full', 25).problems.map((each) => ({ ...each, startedAtMs: at(20) })),
    ],
  });

  it.each([
    ['of an instance', CRASH],
    ['of the same member', SHORT_OUTAGE],
  ])('has its own figures after a problem %s', async (_title, first) => {
    const samples = Object.entries({ 15: 4500, 19: 13_500 }).map(([minute, mib]) => {
      const sum = toStoredValue('memoryUsed', mib * MIB);
      return sample(at(Number(minute)), { metric: 'memoryUsed', min: sum, sum, max: sum });
    });
    const { memory } = await review(joining(first), { usage, samples }, 0);
    expect(memory).toMatchObject({ onsetMs: at(20), topInstance: { name: 'hog', rank: 'grew-most' } });
  });
});

describe('traffic before an outage', () => {
  const traffic = (name: string, usual: number, ...later: number[]): UsageSample[] =>
    course(name, usual, ...later).map((each) => ({ ...each, sentBytesPerSecond: each.memoryBytes ?? 0 }));

  it('is shown if it rose sharply, with the instance that rose most', async () => {
    const usage = [...traffic('db', 2, 2, 2), ...traffic('copy', 0, 0, 90)];
    const charts = await review(LONG_OUTAGE, { usage }, 0);
    expect(charts.network).toMatchObject({
      before: { first: 2 * MIB, last: 92 * MIB },
      topInstance: { name: 'copy' },
    });
    expect(charts.network?.values).toContain(92 * MIB);
    expect(charts['disk-io']).toBeUndefined();
  });

  it.each([
    ['is steady', traffic('db', 90, 90, 120)],
    ['stays small', traffic('db', 0, 0, 0.5)],
    ['rose only afterwards', traffic('db', 2, 2, 2, 90, 90)],
  ])('is not shown if it %s', async (_title, usage) => {
    expect((await review(LONG_OUTAGE, { usage }, 0)).network).toBeUndefined();
  });
});

it.each([
  [{ rank: 'grew-most', first: 3174 * MIB, last: 14_336 * MIB }, '3.10 to 14.0 GiB'],
  [{ rank: 'grew-most', first: 300 * MIB, last: 1900 * MIB, basis: 'peak' }, '300 MiB to 1.86 GiB (peaks)'],
  [{ rank: 'grew-most', last: 820 * MIB }, 'to 820 MiB'],
  [{ rank: 'busiest', last: 6.1, basis: 'mean' }, '610% of one CPU (mean)'],
] as const)('formats %o', (top, text) => {
  expect(formatTopFigures({ project: 'default', name: 'a', atMs: 0, ...top }).replaceAll('\u00a0', ' ')).toBe(
    text,
  );
});
