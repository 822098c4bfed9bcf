import * as z from 'zod/mini';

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
  /** The old instance name. Set only on `instance-renamed` events. */
  previousName: z.exactOptional(z.string()),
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
