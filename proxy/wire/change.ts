/** One thing that became different between two polls. */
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
]);
export type ChangeKind = z.infer<typeof ChangeKind>;

/** Values are words for people: a status, a list of roles, a level. Null: there was none, or there is none now. */
export const Change = z.object({
  atMs: z.number(),
  kind: ChangeKind,
  /** The member it is about (by its name after the change); null: the cluster. */
  member: z.nullable(z.string()),
  before: z.nullable(z.string()),
  after: z.nullable(z.string()),
  /** Evidence in the server's or the probe's own words, such as LXD's `message`. */
  note: z.nullable(z.string()),
  /**
   * Null: it was seen as it happened, at `atMs`. Otherwise nobody was looking from then on, and it was found at `atMs`: it
   * happened at some time in between.
   */
  sinceMs: z.nullable(z.number()),
});
export type Change = z.infer<typeof Change>;

/** A change as the proxy recorded it; `id` rises, also from one run of the proxy to the next. */
export const RecordedChange = z.extend(Change, { id: z.number() });
export type RecordedChange = z.infer<typeof RecordedChange>;

/** How many changes a view holds. */
export const MAX_CHANGES = 200;
