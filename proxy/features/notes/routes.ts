/** Routes for notes, which users attach to a point in time or a time range of a cluster. */

import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import type { Clusters } from '#core/cluster/clusters.ts';
import { readIncident } from '#core/history/read/incidents.ts';
import { createRecordParser } from '#core/history/read/record-parser.ts';
import { remedyFor } from '#core/history/remedy.ts';
import type { StoreFailure, StoreResult, HistoryStore } from '#core/history/store.ts';
import type { Audit } from '#core/http/audit.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { readIdempotencyId } from '#core/http/plugins/idempotency.ts';
import { historyUnavailable } from '#core/http/request/at.ts';
import { resolveCluster } from '#core/http/request/cluster.ts';
import { jsonBody, sendWithEtag } from '#core/http/request/conditional.ts';
import { type ApiResult, SingleParam, quoted } from '#core/http/request/query.ts';
import { parseRangeParams } from '#core/http/request/range.ts';
import { isTimestamp } from '#core/http/request/timestamp.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { ApiError } from '#core/wire/api.ts';
import type { AuditKind } from '#core/wire/audit.ts';
import { Note, NotesResponse, RevisionsResponse } from '#core/wire/history.ts';
import { NoteConflict, NoteDraft, NoteEdit } from '#core/wire/note-draft.ts';
import { findSubmittedNote, saveSubmission } from './submissions.ts';

const NoteParams = z.object({ cluster: z.string(), id: z.string() });
const NotesQuery = z.object({
  from: SingleParam,
  to: SingleParam,
  incident: SingleParam,
  deleted: z.optional(z.enum(['true', 'false'])),
});
const DeleteQuery = z.object({ revision: SingleParam });

/** Large enough for the longest note in multibyte characters. */
const BODY_LIMIT = 64 * 1024;
const ERROR_RESPONSES = { 400: ApiError, 404: ApiError, 503: ApiError };
const WRITE_NOTE =
  ' The body is JSON. Browser requests must be same-origin; other clients must send the header X-Rollcall: 1.';

export type NotesRoutesDeps = { clusters: Clusters; store: HistoryStore; audit: Audit; now(): number };

export function registerNotes(app: FastifyInstance, { clusters, store, audit, now }: NotesRoutesDeps): void {
  const base = '/api/clusters/:cluster/notes';
  const parse = createRecordParser(app.log);

  const clusterOf = (request: FastifyRequest): ApiResult<string> => {
    const cluster = resolveCluster(request, clusters);
    return cluster.ok ? ok(cluster.value.key) : cluster;
  };
  /** Returns the incident's current ID, which differs after a merge, or null if the cluster has no such incident. */
  const findIncident = async (cluster: string, id: string): StoreResult<string | null> => {
    // An incident that has just opened may not be stored yet.
    if (clusters.get(cluster)?.view().snapshot.incident?.id === id) return ok(id);
    const read = await readIncident(store, id, parse);
    return read.ok ? ok(read.value?.cluster === cluster ? read.value.id : null) : read;
  };
  const writeAudit = (request: FastifyRequest, kind: AuditKind, cluster: string, { id }: Note): void =>
    audit.add(kind, viewerOf(request), request.raw, `note ${id} of ${cluster}`);
  /** Sends the result of a write. A conflict response includes the latest revision of the note. */
  const sendWriteResult = async (
    request: FastifyRequest,
    reply: FastifyReply,
    cluster: string,
    id: number,
    written: Result<Note, StoreFailure>,
  ): Promise<FastifyReply> => {
    void reply.header('cache-control', 'no-store');
    if (written.ok) {
      writeAudit(request, written.value.deleted ? 'note-deleted' : 'note-edited', cluster, written.value);
      return reply.send(written.value);
    }
    if (written.error.kind === 'not-found') return reply.code(404).send(unknownNote(id));
    if (written.error.kind !== 'conflict') return reply.code(503).send(saveFailed(written.error));
    const revisions = await store.revisions(cluster, id);
    if (!revisions.ok) return reply.code(503).send(historyUnavailable(revisions.error));
    const [note] = revisions.value;
    if (note === undefined) return reply.code(404).send(unknownNote(id));
    const conflict: NoteConflict = { ...CONFLICT, note };
    return reply.code(409).send(conflict);
  };

  app.get(
    base,
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['notes'],
        summary: 'List notes that overlap a time range, ordered by start time',
        description:
          'The `from` and `to` parameters (RFC 3339) default to the last 24 hours. Set deleted=true to include deleted notes. With `incident`, the list has all notes of that incident, and none of another.',
        querystring: NotesQuery,
        response: { 200: NotesResponse, 304: z.null(), ...ERROR_RESPONSES },
      },
    },
    async (request, reply) => {
      const cluster = clusterOf(request);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const { deleted, incident, ...bounds } = NotesQuery.parse(request.query);
      const range = parseRangeParams(bounds, now());
      if (!range.ok) return reply.code(400).send(range.error);
      const { fromMs, toMs } = range.value;
      const found = await store.notes(cluster.value, fromMs, toMs, deleted === 'true', incident);
      if (!found.ok) return reply.code(503).send(historyUnavailable(found.error));
      return sendWithEtag(request, reply, jsonBody({ notes: found.value } satisfies NotesResponse));
    },
  );

  app.get(
    `${base}/:id/revisions`,
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['notes'],
        summary: 'List the revisions of a note, newest first',
        response: { 200: RevisionsResponse, 304: z.null(), 404: ApiError, 503: ApiError },
      },
    },
    async (request, reply) => {
      const cluster = clusterOf(request);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const id = idOf(request);
      const found = await store.revisions(cluster.value, id);
      if (!found.ok && found.error.kind !== 'not-found') {
        return reply.code(503).send(historyUnavailable(found.error));
      }
      if (!found.ok || found.value.length === 0) return reply.code(404).send(unknownNote(id));
      return sendWithEtag(request, reply, jsonBody({ revisions: found.value } satisfies RevisionsResponse));
    },
  );

  app.post(
    base,
    {
      config: { access: 'operator' },
      schema: {
        tags: ['notes'],
        summary: 'Create a note',
        description: `The text is Markdown. The note covers a time range, or a point in time if the \`toMs\` field is null. With the ID of an \`incident\`, it is always in that incident's log and report.${WRITE_NOTE}`,
        body: NoteDraft,
        response: { 201: Note, ...ERROR_RESPONSES },
      },
      bodyLimit: BODY_LIMIT,
    },
    async (request, reply) => {
      const cluster = clusterOf(request);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const draft = validateDraft(NoteDraft.parse(request.body));
      if (!draft.ok) return reply.code(400).send(draft.error);
      void reply.header('cache-control', 'no-store');
      const requestId = readIdempotencyId(request);
      if (requestId !== null) {
        const earlier = await findSubmittedNote(store, cluster.value, requestId, parse);
        if (!earlier.ok) return reply.code(503).send(saveFailed(earlier.error));
        if (earlier.value !== undefined) return reply.code(201).send(earlier.value);
      }
      const atMs = now();
      const note = { ...draft.value, author: viewerOf(request).name, createdAtMs: atMs, editedAtMs: atMs };
      if (note.incident !== undefined) {
        const incident = await findIncident(cluster.value, note.incident);
        if (!incident.ok) return reply.code(503).send(saveFailed(incident.error));
        if (incident.value === null) return reply.code(404).send(unknownIncident(note.incident));
        note.incident = incident.value;
      }
      const written = await store.addNote(cluster.value, note);
      if (!written.ok) return reply.code(503).send(saveFailed(written.error));
      writeAudit(request, 'note-written', cluster.value, written.value);
      const saved = requestId === null ? null : await saveSubmission(store, requestId, written.value);
      if (saved?.ok === false)
        request.log.warn({ reason: saved.error.message }, 'could not record which request created a note');
      return reply.code(201).send(written.value);
    },
  );

  app.put(
    `${base}/:id`,
    {
      config: { access: 'operator' },
      schema: {
        tags: ['notes'],
        summary: 'Update a note',
        description: `The \`revision\` field identifies the revision being edited. Returns 409 if it is not the latest. Updating a deleted note restores it.${WRITE_NOTE}`,
        body: NoteEdit,
        response: { 200: Note, 409: NoteConflict, ...ERROR_RESPONSES },
      },
      bodyLimit: BODY_LIMIT,
    },
    async (request, reply) => {
      const cluster = clusterOf(request);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const { revision, ...rest } = NoteEdit.parse(request.body);
      const draft = validateDraft(rest);
      if (!draft.ok) return reply.code(400).send(draft.error);
      const id = idOf(request);
      const edit = { ...draft.value, author: viewerOf(request).name, editedAtMs: now(), deleted: false };
      return sendWriteResult(
        request,
        reply,
        cluster.value,
        id,
        await store.reviseNote(cluster.value, id, revision, edit),
      );
    },
  );

  app.delete(
    `${base}/:id`,
    {
      config: { access: 'operator' },
      schema: {
        tags: ['notes'],
        summary: 'Delete a note and keep its revisions',
        description: `Returns 409 unless the \`revision\` parameter matches the latest revision.${WRITE_NOTE}`,
        querystring: DeleteQuery,
        response: { 200: Note, 409: NoteConflict, 413: ApiError, 415: ApiError, ...ERROR_RESPONSES },
      },
    },
    async (request, reply) => {
      const cluster = clusterOf(request);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const revision = parseRevision(DeleteQuery.parse(request.query).revision);
      if (!revision.ok) return reply.code(400).send(revision.error);
      const id = idOf(request);
      const revisions = await store.revisions(cluster.value, id);
      const last = revisions.ok ? revisions.value[0] : undefined;
      if (last === undefined) {
        const failure: StoreFailure = revisions.ok
          ? { kind: 'not-found', message: 'no such note' }
          : revisions.error;
        return sendWriteResult(request, reply, cluster.value, id, err(failure));
      }
      const { fromMs, toMs, text } = last;
      const tombstone = {
        fromMs,
        toMs,
        text,
        author: viewerOf(request).name,
        editedAtMs: now(),
        deleted: true,
      };
      const written = await store.reviseNote(cluster.value, id, revision.value, tombstone);
      return sendWriteResult(request, reply, cluster.value, id, written);
    },
  );
}

const CONFLICT = apiError(
  'conflict',
  'Another user changed this note in the meantime.',
  'Retry with the latest revision, which is in the "note" field.',
);

const unknownNote = (id: number): ApiError =>
  apiError('unknown-note', id === NO_NOTE ? 'There is no such note.' : `There is no note ${id}.`);

const unknownIncident = (id: string): ApiError =>
  apiError(
    'unknown-incident',
    `This cluster has no incident ${quoted(id)}.`,
    'See /api/incidents for the IDs.',
  );

const saveFailed = (failure: StoreFailure): ApiError =>
  apiError('history-unavailable', `The note could not be saved: ${failure.message}`, remedyFor(failure));

/** An ID that matches no note, because note IDs start at 1. */
const NO_NOTE = 0;

function idOf(request: FastifyRequest): number {
  const { id } = NoteParams.parse(request.params);
  return /^\d{1,15}$/.test(id) ? Number(id) : NO_NOTE;
}

function parseRevision(revision: string | undefined): ApiResult<number> {
  if (revision !== undefined && /^\d{1,15}$/.test(revision)) return ok(Number(revision));
  const given =
    revision === undefined ? 'The revision is missing.' : `${quoted(revision)} is not a valid revision.`;
  return err(apiError('bad-revision', given, 'Specify the latest revision, such as ?revision=1.'));
}

function validateDraft({ fromMs, toMs, text, ...rest }: NoteDraft): ApiResult<NoteDraft> {
  if (!isTimestamp(fromMs) || (toMs !== null && !isTimestamp(toMs))) {
    return err(
      apiError(
        'bad-range',
        'The time of the note is not valid.',
        'Use integer Unix timestamps in milliseconds.',
      ),
    );
  }
  if (toMs !== null && toMs <= fromMs) {
    return err(
      apiError('bad-range', 'The note ends before it begins.', '"toMs" must be after "fromMs", or null.'),
    );
  }
  if (text.trim() === '') return err(apiError('bad-text', 'The note is empty.', 'Enter some text.'));
  // Replace lone surrogates, which cannot be stored.
  return ok({ ...rest, fromMs, toMs, text: text.toWellFormed() });
}
