/** Releases up to 1.7 stored the values that a server's error quotes, also in the sentences made from that error. */

import { sql } from 'kysely';
import { errorOfOperation, rejectionStart, withoutRejectedValues } from '#core/wire/rejected-values.ts';
import type { TableRow } from '../sql/table-pages.ts';
import { rewriteJson, rewriteRows } from './rewrite-rows.ts';
import type { ConversionStep } from './step.ts';

const ERROR_FIELDS = new Set(['err', 'error', 'startError', 'workError', 'last_message', 'message']);
/** People write these, so they quote no error of a server. */
const AUTHORED_FIELDS = /^(?:comment|description|why|user\..*)$/s;
/** A quotation at the end of a clause. It can contain pairs of quotes. */
const QUOTATION = /(?<=[ (])"(?:[^"]|"[^"]*")*?"(?=[.,;)]|$)/g;

/** Keeps the text that follows a quoted error. An error without quotes has no recognizable end. */
function filterSentences(text: string): string {
  const start = rejectionStart(text);
  if (start < 0) return text;
  const quotation = [...text.matchAll(QUOTATION)].find(
    ({ index, 0: quoted }) => index + quoted.length > start,
  );
  if (quotation === undefined || quotation.index > start) return withoutRejectedValues(text);
  const end = quotation.index + quotation[0].length - 1;
  return `${withoutRejectedValues(text.slice(0, end))}"${filterSentences(text.slice(end + 1))}`;
}

function filterField(key: string, value: unknown, { description }: TableRow): unknown {
  if (typeof value !== 'string' || AUTHORED_FIELDS.test(key)) return value;
  return ERROR_FIELDS.has(key)
    ? errorOfOperation({ description: String(description), err: value })
    : filterSentences(value);
}

/** The column `shown` has the same texts in lower case, where the filter would not recognize them. */
const replaceShown = (shown: unknown, before: string, after: string): string =>
  String(shown).replaceAll(before.toLowerCase(), () => after.toLowerCase());

function filterOccurrence(row: TableRow): TableRow {
  let { shown } = row;
  const body = rewriteJson(row['body'], (key, value, parent) => {
    const filtered = filterField(key, value, parent);
    if (filtered !== value) shown = replaceShown(shown, String(value), String(filtered));
    return filtered;
  });
  return { body, shown };
}

function filterChange(row: TableRow): TableRow {
  const note = filterSentences(String(row['note']));
  return { note, shown: replaceShown(row['shown'], String(row['note']), note) };
}

export const rejectedValues: ConversionStep = {
  subject: 'rejected values in errors',
  run: (context) =>
    rewriteRows(context, [
      { table: 'occurrences', where: sql`kind <> 'lifecycle'`, rewrite: filterOccurrence },
      {
        table: 'facts',
        where: sql`value is not null`,
        rewrite: ({ value }) => ({ value: rewriteJson(value, filterField) }),
      },
      { table: 'changes', where: sql`note is not null`, rewrite: filterChange },
      {
        table: 'audit',
        where: sql`kind = 'action-ended' and detail is not null`,
        rewrite: ({ detail }) => ({ detail: filterSentences(String(detail)) }),
      },
      {
        table: 'records',
        where: sql`1 = 1`,
        rewrite: ({ body }) => ({ body: rewriteJson(body, filterField) }),
      },
    ]),
};
