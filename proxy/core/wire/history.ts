/**
 * Schemas for the history endpoints, such as `/api/clusters/:cluster/changes`. Lists are sorted newest first.
 */

import * as z from 'zod/mini';
import { RecordedChange } from './change.ts';
import { Occurrence } from './occurrence.ts';

/**
 * `next` is the cursor of the next (older) page, or null on the last page. `unreadable` counts the stored
 * rows of this page that this version of Rollcall cannot parse.
 */
const page = {
  fromMs: z.number(),
  toMs: z.number(),
  next: z.nullable(z.string()),
  unreadable: z.number(),
};

/** Response to `GET /api/clusters/:cluster/changes`. */
export const ChangesResponse = z.object({ ...page, changes: z.array(RecordedChange) });
export type ChangesResponse = z.infer<typeof ChangesResponse>;

export const ClusterChange = z.extend(RecordedChange, { cluster: z.string() });
export type ClusterChange = z.infer<typeof ClusterChange>;

/** Response to `GET /api/changes`, which covers all clusters. */
export const AllChangesResponse = z.object({ ...page, changes: z.array(ClusterChange) });
export type AllChangesResponse = z.infer<typeof AllChangesResponse>;

/** Response to `GET /api/clusters/:cluster/events`. */
export const EventsResponse = z.object({ ...page, events: z.array(Occurrence) });
export type EventsResponse = z.infer<typeof EventsResponse>;

const Column = z.array(z.nullable(z.number()));

/**
 * The samples of one metric for one member, in the units listed in `METRICS`. All arrays have the same
 * length, and index `i` covers the interval that starts at `fromMs + i * stepMs`. An interval without samples
 * is null.
 */
export const SampleColumns = z.object({
  member: z.string(),
  metric: z.string(),
  count: z.array(z.number()),
  min: Column,
  mean: Column,
  max: Column,
});
export type SampleColumns = z.infer<typeof SampleColumns>;

/**
 * Response to `GET /api/clusters/:cluster/samples`. Unlike other history lists, it is paginated oldest first.
 */
export const SamplesResponse = z.object({
  fromMs: z.number(),
  toMs: z.number(),
  stepMs: z.number(),
  series: z.array(SampleColumns),
  next: z.nullable(z.string()),
});
export type SamplesResponse = z.infer<typeof SamplesResponse>;

export const MAX_NOTE_LENGTH = 20_000;

/** A Markdown note on a time range, or on a single time if `toMs` is null. */
export const Note = z.object({
  id: z.number(),
  /** Increments with each edit. An edit must specify the revision that it is based on. */
  revision: z.number(),
  fromMs: z.number(),
  toMs: z.nullable(z.number()),
  text: z.string(),
  /** Null if the note was written without a login. */
  author: z.nullable(z.string()),
  createdAtMs: z.number(),
  editedAtMs: z.number(),
  deleted: z.boolean(),
  /** The ID of the incident that the note belongs to, whatever its time. */
  incident: z.exactOptional(z.string()),
});
export type Note = z.infer<typeof Note>;

/**
 * Response to `GET /api/clusters/:cluster/notes`: the notes that overlap the time range, sorted by start
 * time. Deleted notes are included only with `deleted=true`.
 */
export const NotesResponse = z.object({ notes: z.array(Note) });
export type NotesResponse = z.infer<typeof NotesResponse>;

/** Response to `GET /api/clusters/:cluster/notes/:id/revisions`, newest first. */
export const RevisionsResponse = z.object({ revisions: z.array(Note) });
export type RevisionsResponse = z.infer<typeof RevisionsResponse>;
