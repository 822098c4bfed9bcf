/**
 * The store implementation shared by SQLite and PostgreSQL. `StoreBackend` supplies the database-specific
 * parts.
 */

import type { Result } from '#core/util/result.ts';
import { err } from '#core/util/result.ts';
import type { Batch, HistoryStore, StoreFailure } from '../store.ts';
import { type UnparsedAt, type UnparsedOver, parsing } from '../unparsed-facts.ts';
import { addAudit, addEnding, listAudit, listEndings } from './audit-and-sessions.ts';
import { digestOccurrences } from './digest.ts';
import { factsAt, factsOver } from './facts.ts';
import { instanceNames } from './instance-names.ts';
import { listChanges, listOccurrences, operationsUnderWay } from './lists.ts';
import { addNote, listNotes, listRevisions, reviseNote } from './notes.ts';
import { listRecords, putRecords } from './records.ts';
import { readSampleSteps, readSamples, readSamplesAt } from './samples/sample-reads.ts';
import { readUsage } from './samples/usage-reads.ts';
import { readShortLivedCutoff } from './short-lived-cutoff.ts';
import { sizeOf } from './size.ts';
import { attempt } from './store-error.ts';
import { readActivitySummary, readSummary } from './summaries/stored-summaries.ts';
import type { Sql } from './tables.ts';
import { listTokens, putToken } from './tokens.ts';
import { type StoreSpace, createUpkeep } from './upkeep/upkeep.ts';
import { writeBatch } from './write.ts';

export type StoreBackend = StoreSpace & {
  /** Size on disk. */
  bytes(): number | Promise<number>;
  usedBytes(): Promise<number>;
  /** Runs several reads against one consistent snapshot. */
  reading<T>(work: (snapshot: Sql) => Promise<T>): Promise<T>;
  /**
   * Calls `write` with the connection used for recording. `admit` runs inside the transaction and throws to
   * reject the batch.
   */
  recording(
    batch: Batch,
    write: (db: Sql, admit?: (trx: Sql) => Promise<void>) => Promise<void>,
  ): Promise<void>;
  close(): void | Promise<void>;
};

export type SqlStore = HistoryStore & { unparsedAt: UnparsedAt; unparsedOver: UnparsedOver };

export function createSqlStore(db: Sql, backend: StoreBackend): SqlStore {
  let closed = false;
  const upkeep = createUpkeep(db, backend);
  const run = async <T>(work: () => Promise<T>): Promise<Result<T, StoreFailure>> =>
    closed ? err({ kind: 'closed', message: 'the history is closed' }) : attempt(work);
  const reading = <T>(work: (snapshot: Sql) => Promise<T>) => run(() => backend.reading(work));
  const unparsedAt: UnparsedAt = (cluster, kinds, atMs) => run(() => factsAt(db, cluster, kinds, atMs));
  const unparsedOver: UnparsedOver = (cluster, kinds, fromMs, toMs, name) =>
    reading((snapshot) => factsOver(snapshot, cluster, kinds, fromMs, toMs, name));

  return {
    write: (batch) =>
      run(() => backend.recording(batch, (connection, admit) => writeBatch(connection, batch, admit))),
    last: (cluster) =>
      run(async () => {
        const row = await db
          .selectFrom('recorded')
          .select(['first_ms as firstMs', 'at_ms as atMs'])
          .where('cluster', '=', cluster)
          .executeTakeFirst();
        return row === undefined
          ? null
          : { ...row, ...(await readShortLivedCutoff(db, cluster, row.firstMs)) };
      }),
    lastChangeId: () =>
      run(async () => {
        const row = await db
          .selectFrom('changes')
          .select((eb) => eb.fn.max('id').as('id'))
          .executeTakeFirst();
        return row?.id ?? 0;
      }),
    at: parsing(unparsedAt),
    unparsedAt,
    over: parsing(unparsedOver),
    unparsedOver,
    instanceNames: (cluster, prefix) => run(() => instanceNames(db, cluster, prefix)),
    changes: (query) => run(() => listChanges(db, query)),
    occurrences: (query) => run(() => listOccurrences(db, query)),
    activitySummary: (query) => run(() => readActivitySummary(db, query)),
    digestOccurrences: (query) => reading((snapshot) => digestOccurrences(snapshot, query)),
    operationsUnderWay: (cluster, atMs) => run(() => operationsUnderWay(db, cluster, atMs)),
    samples: (query) => reading((snapshot) => readSamples(snapshot, query)),
    sampleSteps: (wanted) => reading((snapshot) => readSampleSteps(snapshot, wanted)),
    samplesAt: (cluster, atMs, withinMs, member) =>
      reading((snapshot) => readSamplesAt(snapshot, cluster, atMs, withinMs, member)),
    usage: (query) => reading((snapshot) => readUsage(snapshot, query)),
    usageSummary: (query) => run(() => readSummary(db, query)),
    notes: (...query) => run(() => listNotes(db, ...query)),
    addNote: (cluster, note) => run(() => addNote(db, cluster, note)),
    reviseNote: (cluster, id, basedOn, revision) => run(() => reviseNote(db, cluster, id, basedOn, revision)),
    revisions: (cluster, id) => run(() => listRevisions(db, cluster, id)),
    audit: (query) => run(() => listAudit(db, query)),
    addAudit: (entry) => run(() => addAudit(db, entry)),
    addEnding: (ending) => run(() => addEnding(db, ending)),
    endings: () => run(() => listEndings(db)),
    tokens: () => run(() => listTokens(db)),
    putToken: (display, forgetBeforeMs) => run(() => putToken(db, display, forgetBeforeMs)),
    records: (query) => run(() => listRecords(db, query)),
    putRecords: (records, nowMs, expected) => run(() => putRecords(db, records, nowMs, expected)),
    upkeep: (retention, nowMs) => run(() => upkeep(retention, nowMs)),
    usedBytes: () => run(() => backend.usedBytes()),
    size: () => reading(async (snapshot) => sizeOf(snapshot, await backend.bytes())),
    async close() {
      if (closed) return;
      closed = true;
      await db.destroy();
      await backend.close();
    },
  };
}
