import { expect, onTestFinished, test } from 'vitest';
import { openSqlite } from '#core/history/sqlite.ts';
import { DAY_0, MINUTE, batch, usageSample } from '#core/history/testing/batches.ts';
import { execute } from '#core/history/testing/damage.ts';
import { makeScratch } from '#core/history/testing/scratch.ts';
import { valueOf } from '#core/history/testing/store-suite.ts';
import { checkHistory } from '#core/history/upkeep/check.ts';

test('a damaged usage row is reported, and does not stop recording', async () => {
  const scratch = await makeScratch();
  const file = scratch.path('rollcall.db');
  const store = valueOf(await openSqlite(file));
  onTestFinished(async () => {
    await store.close();
    await scratch.dispose();
  });
  const read = async () =>
    valueOf(await store.usage({ cluster: 'prod', fromMs: DAY_0, toMs: DAY_0 + 5 * MINUTE }));
  valueOf(await store.write(batch(1, DAY_0, { usage: [usageSample(DAY_0)] })));
  expect(valueOf(await checkHistory(file))).toEqual([]);

  execute(file, "update samples set data = x'ffff'");
  expect(valueOf(await checkHistory(file))).toEqual([expect.stringContaining('instance usage')]);
  expect(await read()).toMatchObject({ items: [], unreadable: [{ kind: 'instance-usage' }] });

  const atMs = DAY_0 + MINUTE;
  valueOf(await store.write(batch(2, atMs, { usage: [usageSample(atMs)] })));
  expect(await read()).toMatchObject({ items: [{ atMs }], unreadable: [] });
});
