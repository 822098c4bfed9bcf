import { expect, it, onTestFinished, vi } from 'vitest';
import { MINUTE, NOW_MS } from '#core/domain/testing/snapshots.ts';
import { formatRfc3339 } from '#core/domain/text/rfc3339.ts';
import { makeApp } from '#testing/app.ts';
import { makeHistory } from '#testing/history.ts';

it('shares one read among viewers, unless it failed or they ask for an earlier time', async () => {
  const history = await makeHistory();
  const app = await makeApp({ history });
  onTestFinished(async () => {
    await app.close();
    await history.store.close();
  });
  const read = vi.spyOn(history.past('prod'), 'trends');
  const statusOf = async (query = ''): Promise<number> =>
    (await app.inject(`/api/clusters/prod/trends${query}`)).statusCode;

  history.fail({ kind: 'failed', message: 'the disk is gone' });
  expect(await statusOf()).toBe(503);
  history.fail(null);
  expect([await statusOf(), await statusOf()]).toEqual([200, 200]);
  const earlierMs = NOW_MS - 30 * MINUTE;
  expect(await statusOf(`?at=${formatRfc3339(earlierMs)}`)).toBe(200);
  expect(read.mock.calls.map(([, atMs]) => atMs)).toEqual([NOW_MS, NOW_MS, earlierMs]);
});
