import { type QueryClient, mutationOptions } from '@tanstack/react-query';
import type { Note } from '~wire/history.ts';
import type { NoteDraft, NoteEdit } from '~wire/note-draft.ts';
import { urlOf } from '#web/lib/url.ts';
import { reviewApiPaths } from '../url/review-paths.ts';
import { request } from './client.ts';
import { notesKey } from './notes.ts';

/** CSRF protection: a cross-site form cannot set a custom header. */
const CSRF_HEADERS = { 'X-Rollcall': '1' };

export const send = <T>(method: string, path: string, body?: unknown, timeoutMs?: number): Promise<T> =>
  request(path, {
    method,
    ...(timeoutMs !== undefined && { timeoutMs }),
    headers: body === undefined ? CSRF_HEADERS : { ...CSRF_HEADERS, 'Content-Type': 'application/json' },
    ...(body !== undefined && { body: JSON.stringify(body) }),
    // Writes are never aborted, because the proxy applies them even if the client disconnects.
    signal: new AbortController().signal,
  });

/**
 * Refetches the cluster's notes. This also runs after a failed write, because another user may have changed
 * the note.
 */
const invalidate = (client: QueryClient, cluster: string): Promise<void> =>
  client.invalidateQueries({ queryKey: notesKey(cluster) });

export const addNote = (cluster: string) =>
  mutationOptions({
    mutationFn: (draft: NoteDraft) => send<Note>('POST', reviewApiPaths.notes(cluster), draft),
    onSettled: (_note, _error, _variables, _result, { client }) => invalidate(client, cluster),
  });

/** Fails with `conflict` if `revision` is not the latest. Editing a deleted note restores it. */
export const editNote = (cluster: string) =>
  mutationOptions({
    mutationFn: ({ id, edit }: { id: number; edit: NoteEdit }) =>
      send<Note>('PUT', reviewApiPaths.note(cluster, id), edit),
    onSettled: (_note, _error, _variables, _result, { client }) => invalidate(client, cluster),
  });

export const deleteNote = (cluster: string) =>
  mutationOptions({
    mutationFn: ({ id, revision }: Pick<Note, 'id' | 'revision'>) =>
      send<Note>('DELETE', urlOf(reviewApiPaths.note(cluster, id), { revision })),
    onSettled: (_note, _error, _variables, _result, { client }) => invalidate(client, cluster),
  });
