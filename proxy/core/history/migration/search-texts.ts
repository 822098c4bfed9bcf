/** Earlier releases worded some changes differently. A search finds those by the earlier and the current words. */

import { sql } from 'kysely';
import * as z from 'zod/mini';
import { changeSearchText } from '../sql/search-text.ts';
import type { TableRow } from '../sql/table-pages.ts';
import { StoredChange } from '../stored/change.ts';
import { rewriteRows } from './rewrite-rows.ts';
import type { ConversionStep } from './step.ts';

const ChangeRow = z.extend(z.omit(StoredChange, { atMs: true, sinceMs: true }), { shown: z.string() });

function withCurrentWords(row: TableRow): TableRow {
  const change = ChangeRow.safeParse(row).data;
  if (change === undefined) return {};
  const current = changeSearchText(change);
  if (change.shown.includes(current)) return {};
  return { shown: current.startsWith(change.shown) ? current : `${change.shown}\n${current}` };
}

export const searchTexts: ConversionStep = {
  subject: 'search texts of changes',
  lastFormat: 11,
  run: (context) =>
    rewriteRows(context, [{ table: 'changes', where: sql`1 = 1`, rewrite: withCurrentWords }]),
};
