/**
 * Request schemas for notes. They are separate from `history.ts` because the browser does not need the
 * validation.
 */

import * as z from 'zod/mini';
import { ApiError } from './api.ts';
import { MAX_NOTE_LENGTH, Note } from './history.ts';

/** The request body for creating a note. An update also includes the revision that it replaces. */
const NoteContent = z.object({
  fromMs: z.number(),
  toMs: z.nullable(z.number()),
  text: z.string().check(z.minLength(1), z.maxLength(MAX_NOTE_LENGTH)),
});
export const NoteDraft = z.extend(NoteContent, {
  incident: z.exactOptional(z.string().check(z.regex(/^[\w-]{1,100}$/))),
});
export type NoteDraft = z.infer<typeof NoteDraft>;
export const NoteEdit = z.extend(NoteContent, { revision: z.number() });
export type NoteEdit = z.infer<typeof NoteEdit>;

/** The 409 response to an edit of an outdated revision. `note` is the current revision. */
export const NoteConflict = z.extend(ApiError, { note: Note });
export type NoteConflict = z.infer<typeof NoteConflict>;
