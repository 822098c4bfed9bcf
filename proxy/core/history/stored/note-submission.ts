import * as z from 'zod/mini';

export const NOTE_SUBMISSION_KIND = 'note-submission';

/** The note that a request created. The record's ID is a digest of that request and its `Idempotency-Key`. */
export const StoredNoteSubmission = z.object({ note: z.number() });
