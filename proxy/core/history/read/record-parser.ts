/** Parses the bodies of stored records, and logs and counts the unreadable ones. */

import type * as z from 'zod/mini';
import type { ParsedRows, StoredRecord } from '../store.ts';
import { readRow } from '../stored/read.ts';
import { recordKey } from './select-records.ts';

/** Returns the bodies that match the schema. */
export type RecordParser = <T>(schema: z.ZodMiniType<T>, rows: ParsedRows<StoredRecord>) => T[];

export function createRecordParser(log: { error(details: object, message: string): void }): RecordParser {
  const logged = new Set<string>();
  return (schema, rows) => {
    const unreadable = [...rows.unreadable];
    const bodies = rows.items.flatMap(({ kind, id, body }) => {
      const parsed = readRow(schema, { kind, name: id, value: body }, unreadable);
      return parsed === undefined ? [] : [parsed];
    });
    for (const { kind, name: id, problem } of unreadable) {
      if (logged.has(recordKey({ kind, id }))) continue;
      logged.add(recordKey({ kind, id }));
      log.error({ kind, id, problem, count: logged.size }, 'a stored record is unreadable and is ignored');
    }
    return bodies;
  };
}
