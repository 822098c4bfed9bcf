import * as z from 'zod/mini';

export const StoredEvent = z.object({
  atMs: z.number(),
  action: z.string(),
  source: z.string(),
  subject: z.string(),
  project: z.nullable(z.string()),
  location: z.nullable(z.string()),
  requestor: z.nullable(z.object({ username: z.string(), protocol: z.string(), address: z.string() })),
  previousName: z.exactOptional(z.string()),
  movedTo: z.exactOptional(z.string()),
  maintenanceOf: z.exactOptional(z.string()),
  operator: z.exactOptional(z.nullable(z.string())),
});
