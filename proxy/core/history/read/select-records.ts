import type { RecordsQuery, StoredRecord } from '../store.ts';

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

export const recordKey = ({ kind, id }: Pick<StoredRecord, 'kind' | 'id'>): string =>
  JSON.stringify([kind, id]);

/** Applies a query to records in memory, with the same result as the SQL stores. */
export function selectRecords(records: Iterable<StoredRecord>, query: RecordsQuery): StoredRecord[] {
  const { kinds, id, beforeId, fromMs, limit } = query;
  const matches = [...records].filter(
    (record) =>
      kinds.includes(record.kind) &&
      (id === undefined || [id].flat().includes(record.id)) &&
      (beforeId === undefined || record.id < beforeId) &&
      (fromMs === undefined || record.atMs >= fromMs),
  );
  return limit === undefined
    ? matches.toSorted((a, b) => a.atMs - b.atMs || compare(a.kind, b.kind) || compare(a.id, b.id))
    : matches.toSorted((a, b) => compare(b.id, a.id)).slice(0, limit);
}
