/** Releases up to 1.7 stored the values that a server's error quotes, also in the sentences made from that error. */

import { sql } from 'kysely';
import * as z from 'zod/mini';
import { paragraph } from '#core/domain/text/clause.ts';
import { errorOfOperation, rejectionStart, withoutRejectedValues } from '#core/wire/rejected-values.ts';
import { SCHEMA_VERSION } from '../sql/migrations.ts';
import { type TableRow, readPages } from '../sql/table-pages.ts';
import type { Sql } from '../sql/tables.ts';
import { rewriteJson, rewriteRows } from './rewrite-rows.ts';
import type { ConversionStep } from './step.ts';

const ERROR_FIELDS = new Set(['err', 'error', 'startError', 'workError', 'last_message', 'message']);
/** People write these, so they quote no error of a server. */
const AUTHORED_FIELDS = /^(?:by|comment|description|failure_domain|name|why|user\..*)$/s;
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

const LogEntry = z.object({ kind: z.literal('acknowledged'), text: z.string() });
const Acknowledgment = z.object({ by: z.nullable(z.string()), comment: z.string() });

/** Returns how the log and the messages of an incident quote a comment. A long log drops some of its entries. */
function quotedComment(key: string, value: unknown): string | undefined {
  if (key !== 'acknowledgment') return LogEntry.safeParse(value).data?.text;
  const given = Acknowledgment.safeParse(value).data;
  return given && paragraph(`Acknowledged${given.by === null ? '' : ` by ${given.by}`}: ${given.comment}`);
}

/**
 * Returns the quoted comments that resemble an error, longest first. In a message, nothing else shows where the
 * comment ends and the server's error begins.
 */
async function findComments(db: Sql): Promise<string[]> {
  const found = new Set<string>();
  const where = sql<boolean>`body like '%"acknowledg%'`;
  for await (const page of readPages({ db, format: SCHEMA_VERSION }, 'records', where))
    for (const { body } of page)
      rewriteJson(body, (key, value) => {
        const text = typeof value === 'object' ? quotedComment(key, value) : undefined;
        if (text !== undefined && rejectionStart(text) >= 0) found.add(text);
        return value;
      });
  return [...found].toSorted((a, b) => b.length - a.length);
}

function filterRecord(body: unknown, comments: readonly string[]): unknown {
  return rewriteJson(body, (key, value, parent) => {
    const filterAroundComments = (text: string): unknown => {
      const comment = comments.find((each) => text.includes(each));
      return comment === undefined
        ? filterField(key, text, parent)
        : text.split(comment).map(filterAroundComments).join(comment);
    };
    return typeof value === 'string' ? filterAroundComments(value) : value;
  });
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
  async run(context) {
    const comments = await findComments(context.db);
    await rewriteRows(context, [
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
        rewrite: ({ body }) => ({ body: filterRecord(body, comments) }),
      },
    ]);
  },
};
