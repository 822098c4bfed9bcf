import * as z from 'zod/mini';

export const StoredChangeKind = z.enum([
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

export const StoredChange = z.object({
  id: z.number(),
  atMs: z.number(),
  kind: StoredChangeKind,
  member: z.nullable(z.string()),
  before: z.nullable(z.string()),
  after: z.nullable(z.string()),
  note: z.nullable(z.string()),
  sinceMs: z.nullable(z.number()),
});
export type StoredChange = z.infer<typeof StoredChange>;
