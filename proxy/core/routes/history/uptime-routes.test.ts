import type { FastifyInstance } from 'fastify';
import { afterEach, expect, it } from 'vitest';
import { NOW_MS, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { span, statusHistoryOf } from '#core/domain/testing/status-history.ts';
import { ok } from '#core/util/result.ts';
import { Uptime } from '#core/wire/uptime.ts';
import { makeApp } from '#testing/app.ts';
import { createTestClusters } from '#testing/clusters.ts';
import { makeHistory } from '#testing/history.ts';

const DAY = 24 * 3_600_000;
const HOUR = 3_600_000;

let app: FastifyInstance;
afterEach(() => app.close());

/**
 * 45 days of history. Ten days ago node-1 did not respond for an hour, and quorum was lost for 36 min of that
 * hour.
 */
async function begin(firstMs = NOW_MS - 45 * DAY) {
  let reads = 0;
  const goneMs = NOW_MS - 10 * DAY;
  const history = await makeHistory({
    statusHistory: async (fromMs, toMs, nowMs) => {
      reads += 1;
      return ok(
        statusHistoryOf({
          fromMs,
          toMs,
          nowMs,
          firstMs,
          members: {
            'node-1': [span(firstMs), span(goneMs, 'Offline', 'silent'), span(goneMs + HOUR)],
          },
          levels: [
            { fromMs: firstMs, level: 'ok' },
            { fromMs: goneMs, level: 'critical' },
            { fromMs: goneMs + 0.6 * HOUR, level: 'degraded' },
          ],
        }),
      );
    },
  });
  const recording = { ...snapshotOf().recording, firstMs };
  const clusters = createTestClusters([snapshotOf({ recording })], () => ({ history: history.past('prod') }));
  app = await makeApp({ clusters, store: history.store });
  return { reads: () => reads };
}

it('returns uptime and recording coverage for each range', async () => {
  const { reads } = await begin();
  const answer = await app.inject('/api/clusters/prod/uptime');
  const { ranges } = Uptime.parse(answer.json());
  expect(ranges.map(({ days }) => days)).toEqual([1, 30, 90]);
  expect(ranges.map(({ cluster }) => cluster)).toEqual([
    { up: 1, recorded: 1 },
    { up: expect.closeTo(1 - 0.6 / 24 / 30, 9), recorded: 1 },
    { up: expect.closeTo(1 - 0.6 / 24 / 45, 9), recorded: expect.closeTo(0.5, 9) },
  ]);
  expect(ranges[1]?.members['node-1']?.up).toBeCloseTo(1 - 1 / 24 / 30, 9);
  await app.inject('/api/clusters/prod/uptime');
  expect(reads()).toBe(1);
});

it('does not cache the uptime of a short history', async () => {
  const { reads } = await begin(NOW_MS);
  for (let asked = 1; asked <= 2; asked += 1) {
    await app.inject('/api/clusters/prod/uptime');
    expect(reads()).toBe(asked);
  }
});

it('returns uptime at a past time', async () => {
  await begin();
  const at = new Date(NOW_MS - 20 * DAY).toISOString();
  const { nowMs, ranges } = Uptime.parse((await app.inject(`/api/clusters/prod/uptime?at=${at}`)).json());
  expect(nowMs).toBe(NOW_MS - 20 * DAY);
  expect(ranges[2]?.cluster).toEqual({ up: 1, recorded: expect.closeTo(25 / 90, 9) });
});
