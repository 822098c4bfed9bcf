import * as z from 'zod/mini';

const StoredEdit = z.object({
  differences: z.array(
    z.object({
      key: z.string(),
      kind: z.enum(['added', 'removed', 'changed']),
      before: z.exactOptional(z.string()),
      after: z.exactOptional(z.string()),
    }),
  ),
  omitted: z.exactOptional(z.number()),
  inherited: z.exactOptional(z.literal(true)),
  instances: z.exactOptional(z.number()),
  authors: z.exactOptional(z.array(z.string())),
  merged: z.exactOptional(z.literal(true)),
});

export const StoredEvent = z.object({
  atMs: z.number(),
  action: z.string(),
  source: z.string(),
  subject: z.string(),
  project: z.nullable(z.string()),
  location: z.nullable(z.string()),
  requestor: z.nullable(z.object({ username: z.string(), protocol: z.string(), address: z.string() })),
  requestorName: z.exactOptional(z.string()),
  edit: z.exactOptional(StoredEdit),
  sinceMs: z.exactOptional(z.number()),
  evidence: z.exactOptional(
    z.object({
      atMs: z.number(),
      listeningSinceMs: z.exactOptional(z.number()),
      profiles: z.exactOptional(z.array(z.string())),
      awaitsEvents: z.exactOptional(z.literal(true)),
    }),
  ),
  previousName: z.exactOptional(z.string()),
  movedTo: z.exactOptional(z.string()),
  maintenanceOf: z.exactOptional(z.string()),
  operator: z.exactOptional(z.nullable(z.string())),
});
