import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { instance } from '#core/domain/testing/snapshots.ts';
import { instanceKind } from '#core/history/facts.ts';
import { DAY, DAY_0, HOUR, MINUTE, batch, fact, usageSample } from '#core/history/testing/batches.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import { parseSummary } from '#core/history/usage-summary.ts';
import { MEMORY, connect } from '../connect.ts';
import { pruneFacts } from '../upkeep/prune.ts';
import { dropShortLived } from '../upkeep/short-lived.ts';
import { writeBatch } from '../write.ts';
import { buildMissingSummary, expireSummaries, readSummary } from './stored-summaries.ts';

const NOW_MS = DAY_0 + 2 * DAY + 10 * MINUTE;
const job = (atMs: number, value: ReturnType<typeof instance> | null) =>
  fact('default/job', atMs, value, instanceKind('node-1'));

async function twoDays() {
  const { sql: db } = connect(MEMORY);
  onTestFinished(() => db.destroy());
  const facts = [
    job(DAY_0 + HOUR, instance('job', 'node-1', { createdAtMs: DAY_0 + HOUR })),
    job(DAY_0 + 2 * HOUR, null),
  ];
  await writeBatch(db, batch(1, DAY_0, { usage: [usageSample(DAY_0), usageSample(DAY_0 + DAY)] }));
  await writeBatch(db, batch(2, NOW_MS, { facts }));
  return {
    db,
    buildOne: () => buildMissingSummary(db, DEFAULT_RETENTION, NOW_MS),
    async buildAll() {
      while (await this.buildOne());
    },
    async namesOn(day: number) {
      const query = { cluster: 'prod', fromMs: DAY_0 + day * DAY, toMs: NOW_MS, stepMs: 2 * HOUR };
      return parseSummary(await readSummary(db, query)).tracks.map(({ name }) => name);
    },
    stored: () =>
      db
        .selectFrom('summaries')
        .selectAll()
        .where('kind', '=', 'usage')
        .where('builder', 'is', null)
        .execute(),
  };
}

it('builds the newest summary first', async () => {
  const history = await twoDays();
  await history.buildOne();
  expect(await history.stored()).toMatchObject([{ from_ms: DAY_0 + DAY, to_ms: DAY_0 + 2 * DAY }]);
});

it('does not store a summary whose period was written to meanwhile', async () => {
  const history = await twoDays();
  const building = history.buildOne();
  await nextTurn();
  await writeBatch(history.db, batch(3, NOW_MS, { usage: [usageSample(DAY_0 + DAY, { name: 'late' })] }));
  await building;
  expect(await history.stored()).toEqual([]);
  await history.buildAll();
  expect((await history.namesOn(1)).toSorted()).toEqual(['late', 'web-1']);
});

it('stores the first result if two proxies build the same summary', async () => {
  const history = await twoDays();
  const first = history.buildOne();
  await nextTurn();
  const second = history.buildOne();
  await first;
  expect(await history.stored()).toHaveLength(1);
  await second;
});

it('reads past a damaged summary, and builds it again', async () => {
  const history = await twoDays();
  await history.buildAll();
  await history.db
    .updateTable('summaries')
    .set({ data: new Uint8Array(9) })
    .execute();
  expect(await history.namesOn(1)).toEqual(['web-1']);
  expect(await history.buildOne()).toBe(true);
});

it('forgets the jobs that the size limit has deleted', async () => {
  const history = await twoDays();
  await history.buildAll();
  expect(await history.namesOn(0)).toEqual(['job', 'web-1']);
  await dropShortLived(history.db, 0, NOW_MS);
  expect(await history.namesOn(0)).toEqual(['web-1']);
});

it('keeps no summary from before the start of the history', async () => {
  const history = await twoDays();
  await history.buildAll();
  await Array.fromAsync(pruneFacts(history.db, DAY_0 + DAY + MINUTE));
  await expireSummaries(history.db, DEFAULT_RETENTION, NOW_MS);
  expect(await history.buildOne()).toBe(false);
  expect(Math.min(...(await history.stored()).map((row) => row.from_ms))).toBe(DAY_0 + DAY + HOUR);
});
