/**
 * Remembers in the store which request created a note. A browser keeps an unconfirmed note as a draft, so its retry
 * can come much later, after a restart, or through another process.
 */

import { DAY_MS } from '#core/domain/time.ts';
import type { RecordParser } from '#core/history/read/record-parser.ts';
import type { HistoryStore, StoreResult } from '#core/history/store.ts';
import { NOTE_SUBMISSION_KIND, StoredNoteSubmission } from '#core/history/stored/note-submission.ts';
import { ok } from '#core/util/result.ts';
import type { Note } from '#core/wire/history.ts';

/** A draft ends with its session, which by default lasts at most this long. */
const RETENTION_MS = 30 * DAY_MS;

/** Returns the note as the request created it, or undefined if the request is new. */
export async function findSubmittedNote(
  store: HistoryStore,
  cluster: string,
  requestId: string,
  parse: RecordParser,
): StoreResult<Note | undefined> {
  const rows = await store.records({ kinds: [NOTE_SUBMISSION_KIND], id: requestId });
  if (!rows.ok) return rows;
  const [submission] = parse(StoredNoteSubmission, rows.value);
  if (submission === undefined) return ok(undefined);
  const revisions = await store.revisions(cluster, submission.note);
  if (revisions.ok) return ok(revisions.value.at(-1));
  return revisions.error.kind === 'not-found' ? ok(undefined) : revisions;
}

export function saveSubmission(store: HistoryStore, requestId: string, note: Note): StoreResult<void> {
  const { id, createdAtMs: atMs } = note;
  const record = { kind: NOTE_SUBMISSION_KIND, id: requestId, atMs, untilMs: atMs + RETENTION_MS };
  return store.putRecords([{ ...record, body: { note: id } }], atMs);
}
