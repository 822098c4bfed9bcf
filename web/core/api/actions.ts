import { type QueryClient, mutationOptions } from '@tanstack/react-query';
import type { Note } from '~wire/history.ts';
import type { NoteDraft, NoteEdit } from '~wire/note-draft.ts';
import { newId } from '#web/lib/new-id.ts';
import { urlOf } from '#web/lib/url.ts';
import { reviewApiPaths } from '../url/review-paths.ts';
import { request } from './client.ts';
import { notesKey } from './notes.ts';

/** CSRF protection: a cross-site form cannot set a custom header. */
const CSRF_HEADERS = { 'X-Rollcall': '1' };

/**
 * The latest write, until it succeeds. Its response may have been lost, so a retry reuses the key. After any other
 * write, which may have undone it, the same request is a new one.
 */
let unconfirmed: { write: string; key: string } | null = null;

export async function send<T>(method: string, path: string, body?: unknown, timeoutMs?: number): Promise<T> {
  const write = JSON.stringify([method, path, body]);
  if (unconfirmed?.write !== write) unconfirmed = { write, key: newId() };
  const response = await sendWithKey<T>(unconfirmed.key, method, path, body, timeoutMs);
  if (unconfirmed?.write === write) unconfirmed = null;
  return response;
}

function sendWithKey<T>(
  key: string,
  method: string,
  path: string,
  body: unknown,
  timeoutMs?: number,
): Promise<T> {
  const headers = { ...CSRF_HEADERS, 'Idempotency-Key': key };
  return request<T>(path, {
    method,
    ...(timeoutMs !== undefined && { timeoutMs }),
    headers: body === undefined ? headers : { ...headers, 'Content-Type': 'application/json' },
    ...(body !== undefined && { body: JSON.stringify(body) }),
    // Writes are never aborted, because the proxy applies them even if the client disconnects.
    signal: new AbortController().signal,
  });
}

/**
 * Refetches the cluster's notes. This also runs after a failed write, because another user may have changed
 * the note.
 */
const invalidate = (client: QueryClient, cluster: string): Promise<void> =>
  client.invalidateQueries({ queryKey: notesKey(cluster) });

/** Requests with the same `key` and content create one note. */
export const addNote = (cluster: string) =>
  mutationOptions({
    mutationFn: ({ key, ...draft }: NoteDraft & { key: string }) =>
      sendWithKey<Note>(key, 'POST', reviewApiPaths.notes(cluster), draft),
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
