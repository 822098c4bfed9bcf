import * as z from 'zod/mini';

export const ChangeKind = z.enum([
  'member-added',
  'member-removed',
  'member-renamed',
  'status',
  'message',
  'answering',
  'roles',
  'leader',
  'groups',
  'failure-domain',
  'description',
  'config',
  'architecture',
  'url',
  'version',
  'cluster-groups',
  'part',
  'certificate',
  'pin',
  'verdict',
  'maintenance',
  'reboot',
  'daemon-restart',
  'kernel',
  'pool',
  'network',
  'instance-problem',
  'healing',
]);
export type ChangeKind = z.infer<typeof ChangeKind>;

/**
 * A change detected between two polls. `before` and `after` are formatted for display, and are null if the
 * value did not exist. For `pool`, `network` and `instance-problem`, `before` names the object and `after` is
 * its new state. For `healing`, `before` lists the restarted instances, or is null for the member's evacuation.
 */
export const Change = z.object({
  atMs: z.number(),
  kind: ChangeKind,
  /** The member's name after the change. Null for a cluster-wide change. */
  member: z.nullable(z.string()),
  before: z.nullable(z.string()),
  after: z.nullable(z.string()),
  /** Supporting detail from the server or the probe, such as LXD's `message`. */
  note: z.nullable(z.string()),
  /**
   * Null if the change was observed live. Otherwise it occurred during a data gap between `sinceMs` and
   * `atMs`.
   */
  sinceMs: z.nullable(z.number()),
});
export type Change = z.infer<typeof Change>;

/** `id` increases monotonically, even across proxy restarts. */
export const RecordedChange = z.extend(Change, { id: z.number() });
export type RecordedChange = z.infer<typeof RecordedChange>;
