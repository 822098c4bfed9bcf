import { deflateRawSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { HOUR_MS } from '#core/domain/time.ts';
import { createRowValidator } from '../sql/check/row-validator.ts';
import { MEMORY, connect } from '../sql/connect.ts';
import { unpackUsage } from '../sql/samples/usage-format.ts';
import { openMemory } from '../testing/memory-store.ts';
import { usageStreams } from './usage-streams.ts';

const STREAMS = [
  '["default","web","node-1",[1],[10],[99]]\n["shop","db","node-2",[1,null,2],[10,null,5],[]]',
  '\n[[40,null,7],[3,null,1]]',
  '\n{"rx":[7,null,2],"unknown":[4]}',
];
const rowOf = (streams: string[]) => Buffer.concat(streams.map((text) => deflateRawSync(text)));
const trackOf = (owner: object, columns: object, peaks: unknown[] = [[], []]) => ({
  ...owner,
  columns: new Map(Object.entries(columns)),
  peaks,
});
const WEB = trackOf(
  { project: 'default', name: 'web', member: 'node-1' },
  { cpu: [1], memory: [10], total: [99] },
);
const DB = { project: 'shop', name: 'db', member: 'node-2' };
const CORE = { cpu: [1, null, 3], memory: [10, null, 15] };
const PEAKS = [
  [50, null, 22],
  [3, null, 1],
];

/** Returns a function that runs the step, and returns the data of all rows. */
function storeWith(rows: Buffer[], stepMs = HOUR_MS) {
  const { database, sql: db } = connect(MEMORY);
  onTestFinished(() => database.close());
  const insert = database.prepare('insert into samples (series, step_ms, from_ms, data) values (1, ?, ?, ?)');
  rows.forEach((data, index) => insert.run(stepMs, index * stepMs, data));
  return async () => {
    await usageStreams.run({ db, store: openMemory(), fromFormat: 10, clusters: [], onProgress: () => {} });
    const stored = await db.selectFrom('samples').select('data').orderBy('id').execute();
    return stored.map(({ data }) => Buffer.from(data));
  };
}

test('converts rows of one, two and three streams, once', async () => {
  const convert = storeWith([1, 2, 3].map((count) => rowOf(STREAMS.slice(0, count))));
  const rows = await convert();
  expect(rows.map((data) => unpackUsage(data))).toEqual([
    [WEB, trackOf(DB, CORE)],
    [WEB, trackOf(DB, CORE, PEAKS)],
    [WEB, trackOf(DB, { ...CORE, rx: [7, null, 9], unknown: [4] }, PEAKS)],
  ]);
  expect(await convert()).toEqual(rows);
});

test('converts all pages, and leaves a damaged row as it is', async () => {
  const damaged = rowOf(STREAMS).subarray(0, -3);
  const [first, ...others] = await storeWith([
    damaged,
    ...Array.from({ length: 150 }, () => rowOf(STREAMS)),
  ])();
  expect(first).toEqual(damaged);
  expect(others.filter((data) => unpackUsage(data)?.length === 2)).toHaveLength(150);
});

test("leaves the rows of members' metrics as they are", async () => {
  expect(await storeWith([rowOf(STREAMS)], 60_000)()).toEqual([rowOf(STREAMS)]);
});

test('a check accepts an unconverted row unless it is damaged', () => {
  const validate = createRowValidator();
  validate('series', { id: 1, cluster: 'prod', member: '0', metric: 'instance-usage' });
  const problemOf = (data: Buffer) => validate('samples', { series: 1, step_ms: HOUR_MS, from_ms: 0, data });
  expect(problemOf(rowOf(STREAMS))).toBeUndefined();
  expect(problemOf(rowOf(STREAMS).subarray(0, -3))).toContain('invalid instance usage');
});
