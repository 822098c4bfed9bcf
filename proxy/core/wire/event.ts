import * as z from 'zod/mini';

/**
 * One difference between two readings. `key` is a configuration key, a device such as `disk data`, or one of its
 * options. `before` and `after` are set only for a key whose values are harmless, and only where it had a value.
 */
export const Difference = z.object({
  key: z.string(),
  kind: z.enum(['added', 'removed', 'changed']),
  before: z.exactOptional(z.string()),
  after: z.exactOptional(z.string()),
});
export type Difference = z.infer<typeof Difference>;

/** What an edit of an instance or a profile changed in the instances. */
export const Edit = z.object({
  /** Empty if the readings before and after the edit were alike. */
  differences: z.array(Difference),
  /** How many more differences there were. */
  omitted: z.exactOptional(z.number()),
  /** Set if the differences of an instance come from a profile. The profile's own event names who edited it. */
  inherited: z.exactOptional(z.literal(true)),
  /** For a profile: how many instances it changed. Set only if it was stored with the event. */
  instances: z.exactOptional(z.number()),
  /** The authors, if the edits of several share one reading. It is unknown who changed which key. */
  authors: z.exactOptional(z.array(z.string())),
  /** Set if another event has the differences, because both edits share one reading. */
  merged: z.exactOptional(z.literal(true)),
});
export type Edit = z.infer<typeof Edit>;

/** A lifecycle event from `GET /1.0/events?type=lifecycle`, without its free-form `context` field. */
export const LifecycleEvent = z.object({
  atMs: z.number(),
  /** LXD's event name, such as `instance-started` or `cluster-member-updated`. New values can appear. */
  action: z.string(),
  /** The API path of the affected entity, without the query string. */
  source: z.string(),
  /** The decoded last segment of `source`, such as an instance name. */
  subject: z.string(),
  project: z.nullable(z.string()),
  /**
   * The member that performed the action, which may differ from the affected member. Null if not reported or
   * not clustered.
   */
  location: z.nullable(z.string()),
  /** Null if the event has no requestor or LXD does not report one. */
  requestor: z.nullable(z.object({ username: z.string(), protocol: z.string(), address: z.string() })),
  /** The name of the requestor's certificate or identity, if Rollcall could look it up. */
  requestorName: z.exactOptional(z.string()),
  /** Set for an edit of an instance, if Rollcall has readings from before and after it. */
  edit: z.exactOptional(Edit),
  /**
   * Set on an `instance-updated` that Rollcall adds for a difference that no event is known to explain. The edit was
   * made between `sinceMs` and `atMs`, and its author is unknown.
   */
  sinceMs: z.exactOptional(z.number()),
  /** The old instance name. Set only on `instance-renamed` events. */
  previousName: z.exactOptional(z.string()),
  /** When the instance was created. Set only on `instance-deleted` events. */
  createdAtMs: z.exactOptional(z.number()),
  /** The snapshot that an instance or a volume was restored from. */
  snapshot: z.exactOptional(z.string()),
  /** The name of the client or identity that the event is about, if Rollcall could look it up. */
  subjectName: z.exactOptional(z.string()),
  /** Set if that client may use the whole cluster, in every way. */
  isUnrestricted: z.exactOptional(z.literal(true)),
  /** The member that hosts the instance after the move. Set only on `instance-migrated` events. */
  movedTo: z.exactOptional(z.string()),
  /** The server's error. Set only on `instance-backup-failed`, which Rollcall adds to the history of an instance. */
  error: z.exactOptional(z.string()),
  /** If an evacuation or restore caused this event, the name of the member that was evacuated or restored. */
  maintenanceOf: z.exactOptional(z.string()),
  /** Set if an action in Rollcall caused this event: the user's name, or null if it is unknown. */
  operator: z.exactOptional(z.nullable(z.string())),
});
export type LifecycleEvent = z.infer<typeof LifecycleEvent>;

/** `id` increments with each event that this proxy process records. */
export const RecordedEvent = z.extend(LifecycleEvent, { id: z.number() });
export type RecordedEvent = z.infer<typeof RecordedEvent>;
