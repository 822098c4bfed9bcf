/** Started by `blocks.ts`. Reports after each table, so that a check that is cut short still has a result. */

import { requireIntactBlocks } from '#core/history/sql/check/check-file.ts';
import { connectToRead } from '#core/history/sql/connect.ts';
import { attempt } from '#core/history/sql/store-error.ts';
import type { BlockCheck } from './blocks.ts';

const report = (check: BlockCheck): Promise<unknown> =>
  new Promise((resolve) => {
    process.send?.(check, resolve);
  });

const checked = await attempt(async () => {
  using connection = connectToRead(process.argv[2] ?? '');
  // The largest tables come last, so that they cannot use up the time of the others.
  const stored = connection.database
    .prepare(
      "SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY name IN ('facts', 'occurrences', 'samples'), name",
    )
    .all()
    .map(({ name }) => String(name));
  const tables = ['sqlite_schema', ...stored];
  for (const [index, table] of tables.entries()) {
    await report({ state: 'partial', unchecked: tables.slice(index) });
    requireIntactBlocks(connection.database, table);
  }
});
await report(checked.ok ? { state: 'intact' } : { state: 'failed', failure: checked.error });
