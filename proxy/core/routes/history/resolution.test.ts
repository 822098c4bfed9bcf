import { expect, it, onTestFinished } from 'vitest';
import { createSamples } from '#core/cluster/state/samples.ts';
import { NOW_MS, member, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { formatRfc3339 } from '#core/domain/text/rfc3339.ts';
import { createHistoryReader } from '#core/history/read/reader.ts';
import { fillGaps } from '#core/history/read/series.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import {
  DAY,
  HOUR,
  MINUTE,
  SECOND,
  batch,
  fact,
  sample,
  usageSample,
} from '#core/history/testing/batches.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import { SamplesResponse } from '#core/wire/history.ts';
import { NO_METRICS } from '#core/wire/member-metrics.ts';
import { makeApp } from '#testing/app.ts';
import { makeHistory } from '#testing/history.ts';

const [RAW, QUARTER] = [10 * SECOND, 15 * MINUTE];

/** Records an hour that ends at half past, with a gap in its third quarter, and lets it age. */
async function recordedAgo(ageMs: number, retention = DEFAULT_RETENTION) {
  const history = await makeHistory();
  const { store } = history;
  onTestFinished(() => store.close());
  const fromMs = NOW_MS - (NOW_MS % HOUR) - ageMs - 30 * MINUTE;
  const times = Array.from({ length: 360 }, (_, index) => fromMs + index * RAW).toSpliced(180, 90);
  const samples = times.map((atMs) => sample(atMs));
  const usage = times.filter((atMs) => atMs % MINUTE === 0).map((atMs) => usageSample(atMs));
  await unwrap(store.write(batch(1, NOW_MS, { facts: [fact('node-1', fromMs, {})], samples, usage })));
  while (await unwrap(store.upkeep(retention, NOW_MS)));
  const past = createHistoryReader({
    store,
    cluster: 'prod',
    empty: () => snapshotOf(),
    runningOperations: () => [],
    onUnreadable: () => {},
    now: () => NOW_MS,
  });
  return { history, store, past, fromMs, atMs: fromMs + HOUR - 1 };
}

const hourIn = (stepMs: number): (number | null)[] =>
  [0.1, 0.1, null, 0.1].flatMap((value) => Array.from({ length: QUARTER / stepMs }, () => value));

it.each([
  ['one hour', HOUR, RAW, MINUTE],
  ['48 hours, across the cutoff', 2 * DAY, MINUTE, 5 * MINUTE],
  ['3 days', 3 * DAY, MINUTE, 5 * MINUTE],
  ['40 days', 40 * DAY, QUARTER, HOUR],
  ['300 days', 300 * DAY, QUARTER, HOUR],
])(
  'reads the finest samples that exist after %s, with their gaps',
  async (_age, ageMs, stepMs, usageStepMs) => {
    const { past, store, atMs } = await recordedAgo(ageMs);
    expect(await unwrap(past.series('node-1', 'hour', atMs))).toMatchObject({ stepMs, load: hourIn(stepMs) });
    const lastHour = hourIn(Math.max(stepMs, 3 * MINUTE));
    expect((await unwrap(past.series('node-1', 'day', atMs)))?.load.slice(-lastHour.length)).toEqual(
      lastHour,
    );
    const members = [member('node-1', { vitals: { ...NO_METRICS, cpuThreads: 1 } })];
    expect((await unwrap(past.trends(members, atMs + 1, '1h'))).load).toEqual(
      hourIn(Math.max(stepMs, MINUTE)),
    );
    expect(await unwrap(store.samplesAt('prod', atMs, 20 * MINUTE))).toHaveLength(1);
    const usage = await unwrap(past.instanceSeries({ project: 'default', name: 'web-1' }, 'hour', atMs));
    expect(usage.stepMs).toBe(usageStepMs);
    expect(usage.cpuCores.filter((value) => value === 0.5).length).toBeGreaterThan(1);
    expect((await unwrap(past.usage(atMs))).value).toHaveLength(1);
  },
);

it('goes by what was deleted after the retention was raised again', async () => {
  const { past, store, atMs } = await recordedAgo(5 * HOUR, { ...DEFAULT_RETENTION, rawMs: HOUR });
  await store.upkeep(DEFAULT_RETENTION, NOW_MS);
  expect((await unwrap(past.series('node-1', 'hour', atMs)))?.load).toEqual(hourIn(MINUTE));
});

it('takes a past reading from the finest tier on either side of a cutoff', async () => {
  const { store, fromMs } = await recordedAgo(2 * DAY);
  const readingAt = (minute: number) =>
    unwrap(store.samplesAt('prod', fromMs + minute * MINUTE, 20 * MINUTE));
  expect(await readingAt(46)).toMatchObject([{ count: 1 }]);
  expect(await readingAt(31)).toMatchObject([{ count: 6, atMs: fromMs + 29 * MINUTE }]);
});

it('completes a live chart from coarser samples only until the start of the proxy', async () => {
  const { past, fromMs, atMs } = await recordedAgo(3 * DAY);
  const stored = await unwrap(past.series('node-1', 'hour', atMs));
  const filled = stored && fillGaps(createSamples().series('hour', atMs), stored, fromMs + QUARTER);
  expect(filled?.load).toEqual(hourIn(RAW).fill(null, QUARTER / RAW));
});

it('adapts the step of /samples unless it is explicit', async () => {
  const { history, fromMs } = await recordedAgo(40 * DAY);
  const app = await makeApp({ history });
  onTestFinished(() => app.close());
  const url = `/api/clusters/prod/samples?from=${formatRfc3339(fromMs)}&to=${formatRfc3339(fromMs + HOUR)}`;
  const read = async (query: string) => SamplesResponse.parse((await app.inject(url + query)).json());
  expect(await read('')).toMatchObject({ stepMs: QUARTER, series: [{ mean: hourIn(QUARTER) }] });
  expect(await read('&step=10s')).toMatchObject({ stepMs: RAW, series: [] });
});
