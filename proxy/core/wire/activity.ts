/** Schemas for `/api/activity`. Texts can contain untrusted names and messages from the cluster. */

import * as z from 'zod/mini';
import { ACTIVITY_KINDS } from './activity-kinds.ts';
import { DigestPart } from './digest.ts';

export const ActivityKind = z.enum(ACTIVITY_KINDS);
export type ActivityKind = z.infer<typeof ActivityKind>;

export const ActivityResult = z.enum(['done', 'failed', 'canceled', 'unknown']);
export type ActivityResult = z.infer<typeof ActivityResult>;

/** One action, equal actions of one person, an incident with its changes of status, or a day's routine work. */
export const ActivityRow = z.object({
  id: z.string(),
  /** Null for the routine work of several clusters. */
  cluster: z.nullable(z.string()),
  atMs: z.number(),
  /** Set if the row's entries began earlier, or if the time was not observed and lies between this one and `atMs`. */
  sinceMs: z.exactOptional(z.number()),
  /** When it was requested, if it has an operation or is an action in Rollcall. */
  startedAtMs: z.exactOptional(z.number()),
  kind: ActivityKind,
  /** Null unless the server or Rollcall has recorded who requested it. */
  by: z.nullable(z.string()),
  /** An event such as `instance-deleted`, a kind of change such as `reboot`, or an operation's description. */
  action: z.string(),
  /** The names of what was acted on. An instance outside of the default project is `PROJECT/NAME`. */
  subjects: z.array(z.string()),
  projects: z.array(z.string()),
  members: z.array(z.string()),
  /** The member whose evacuation or restore caused it. */
  maintenanceOf: z.exactOptional(z.string()),
  result: ActivityResult,
  /** The texts make up a sentence without `by`. The wording can change. */
  parts: z.array(DigestPart),
  /** Whether the row stands for several entries, which `row=ID` lists. */
  isFolded: z.boolean(),
});
export type ActivityRow = z.infer<typeof ActivityRow>;

/** Response to `GET /api/activity`. */
export const ActivityResponse = z.object({
  fromMs: z.number(),
  toMs: z.number(),
  /** Newest first. */
  rows: z.array(ActivityRow),
  next: z.nullable(z.string()),
  /** The number of folded rows of each kind that match the other filters. */
  counts: z.partialRecord(ActivityKind, z.number()),
  /** The values that occur in the range, whatever the filters. */
  people: z.array(z.string()),
  projects: z.array(z.string()),
  members: z.array(z.string()),
  /** How many stored records in the range this version cannot read. */
  unreadable: z.number(),
  /** Set while the history fails. The latest rows then come from memory, and earlier ones can be missing. */
  historyError: z.exactOptional(z.string()),
  /** Set if the history of a cluster begins within the range. It is the latest such time. */
  recordedFromMs: z.exactOptional(z.number()),
});
export type ActivityResponse = z.infer<typeof ActivityResponse>;
