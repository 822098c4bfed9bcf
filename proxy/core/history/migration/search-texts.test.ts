import { sql } from 'kysely';
import { expect, it } from 'vitest';
import { unwrap } from '../read/store-reads.ts';
import type { HistoryStore } from '../store.ts';
import { change } from '../testing/batches.ts';
import { converted } from '../testing/converted.ts';
import { searchTexts } from './search-texts.ts';
import type { ConversionStep } from './step.ts';

const note = 'No heartbeat for 1m12.6s (2026-12-19 05:28:53.46 +0000 UTC)';
const changes = [change(1, 1, { note })];

const isFound = async (store: HistoryStore, text: string): Promise<boolean> =>
  (await unwrap(store.changes({ cluster: 'prod', fromMs: 0, toMs: 10, limit: 10, text }))).items.length > 0;

it('finds an old change by its earlier and its current words', async () => {
  const texts: string[] = [];
  const reworded: ConversionStep = {
    ...searchTexts,
    async run(context) {
      if (texts.length === 0) await sql`update changes set shown = 'went dark'`.execute(context.db);
      await searchTexts.run(context);
      texts.push((await context.db.selectFrom('changes').select('shown').executeTakeFirstOrThrow()).shown);
    },
  };
  const store = await converted(reworded, 10, { changes });
  for (const text of ['went dark', 'offline', 'last heartbeat 05:28'])
    expect(await isFound(store, text)).toBe(true);
  expect(texts[1]).toBe(texts[0]);
});

it("finds a new change by the server's message and by its displayed form", async () => {
  const store = await converted({ subject: 'nothing', run: async () => {} }, 10, { changes });
  for (const text of ['no heartbeat for 1m12', 'last heartbeat 05:28'])
    expect(await isFound(store, text)).toBe(true);
});
