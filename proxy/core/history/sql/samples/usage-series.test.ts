import { afterEach, beforeEach, expect, test } from 'vitest';
import { instanceSeriesOf } from '#core/history/read/past-usage.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import type { UsageSample } from '#core/history/store.ts';
import { DAY, DAY_0, HOUR, MINUTE, batch, sample, usageSample } from '#core/history/testing/batches.ts';
import { type Scratch, makeScratch } from '#core/history/testing/scratch.ts';
import { runUpkeep, valueOf } from '#core/history/testing/store-suite.ts';
import { exportHistory } from '#core/history/transfer/export.ts';
import { importHistory } from '#core/history/transfer/import.ts';
import { SERIES_NAMES, USAGE_SERIES } from '#core/wire/usage-series.ts';

let scratch: Scratch;
beforeEach(async () => {
  scratch = await makeScratch();
});
afterEach(() => scratch.dispose());

const QUERY = { cluster: 'prod', fromMs: DAY_0, toMs: DAY_0 + HOUR };

/** Returns the points of the first hour as they are stored, and after each rollup. */
async function recordAndRollUp(usage: UsageSample[]) {
  const store = valueOf(await openSqlite(scratch.path('rollcall.db')));
  valueOf(await store.write(batch(1, DAY_0 + HOUR, { usage })));
  const tiers = [];
  for (const ageMs of [HOUR, DAY, 32 * DAY]) {
    await runUpkeep(store, DAY_0 + ageMs);
    tiers.push(valueOf(await store.usage(QUERY)).items);
  }
  await store.close();
  return tiers;
}

/** Each series gets its own value, so that two with swapped columns are noticed. */
const valuesOf = (units: number) =>
  Object.fromEntries(
    SERIES_NAMES.map((name, index) => [
      name,
      (index + 1) * units * 1000 * USAGE_SERIES[name].stored.resolution,
    ]),
  );

test('every series has its own stored name', () => {
  const names = SERIES_NAMES.map((name) => USAGE_SERIES[name].stored.name);
  expect(new Set([...names, 'minutes']).size).toBe(names.length + 1);
});

test('every series passes through both rollups, an export and an import', async () => {
  const minutes = Array.from({ length: 60 }, (_, minute) =>
    usageSample(DAY_0 + minute * MINUTE, valuesOf(minute < 30 ? 1 : 3)),
  );
  const [raw, fives, hours] = await recordAndRollUp(minutes);
  expect([raw?.length, fives?.length]).toEqual([60, 12]);
  expect(raw?.[0]).toMatchObject(valuesOf(1));
  expect(fives?.at(-1)).toMatchObject(valuesOf(3));
  expect(hours).toMatchObject([{ ...valuesOf(2), stepMs: HOUR }]);

  let text = '';
  valueOf(await exportHistory(scratch.path('rollcall.db'), async (lines) => void (text += lines), {}));
  async function* linesOf(): AsyncGenerator<string> {
    yield* text.split('\n').slice(0, -1);
  }
  valueOf(await importHistory(scratch.path('copy.db'), linesOf()));
  const copy = valueOf(await openSqlite(scratch.path('copy.db')));
  expect(valueOf(await copy.usage(QUERY)).items).toEqual(hours);
  await copy.close();
});

test.each([2 ** 80, -(2 ** 80), Infinity, NaN])(
  'a value of %d is omitted from every series, and the row stays readable',
  async (value) => {
    const impossible = Object.fromEntries(SERIES_NAMES.map((name) => [name, value]));
    const tiers = await recordAndRollUp([
      usageSample(DAY_0, valuesOf(1)),
      usageSample(DAY_0 + MINUTE, { ...impossible, memoryPeak: { bytes: value, atMs: DAY_0 + MINUTE } }),
    ]);
    expect(tiers).toMatchObject([[valuesOf(1)], [valuesOf(1)], [valuesOf(1)]]);
  },
);

test.each([2 ** 80, 2 ** 52 + 1, 0.5, NaN])(
  "a member's sample of %d is omitted, and the others are stored",
  async (value) => {
    const store = valueOf(await openSqlite(scratch.path('rollcall.db')));
    const impossible = { min: value, sum: value, max: value };
    const kept = [sample(DAY_0), sample(DAY_0 + 20_000)];
    const samples = [
      ...kept,
      sample(DAY_0 + 10_000, impossible),
      sample(DAY_0, { ...impossible, metric: 'processes' }),
    ];
    valueOf(await store.write(batch(1, DAY_0 + HOUR, { samples })));
    expect(valueOf(await store.samples({ ...QUERY, stepMs: 10_000 }))).toEqual(kept);
    await store.close();
  },
);

test('the total of an instance that ran for a few minutes is the same in every tier', async () => {
  const rates = { 3: 6400, 4: 6400, 5: 64_000 };
  const stopped = { cpuCores: null, memoryBytes: null, memoryTotalBytes: null, sizeBytes: 65_536 };
  const usage = [
    ...Object.entries(rates).map(([minute, sentBytesPerSecond]) =>
      usageSample(DAY_0 + Number(minute) * MINUTE, { sentBytesPerSecond }),
    ),
    usageSample(DAY_0 + 20 * MINUTE, stopped),
  ];
  const totals = (await recordAndRollUp(usage)).map(
    (points) => instanceSeriesOf('day', DAY_0 + HOUR, points).totals,
  );
  const total = { sentBytesPerSecond: 76_800 * 60 };
  expect(totals).toEqual([total, total, total]);
});
