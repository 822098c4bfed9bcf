import * as z from 'zod/mini';

export const WATCH_CHOICE_KIND = 'instance-watch';

/** An operator's choice to watch or unwatch an instance. `id` is that of its record. */
export const StoredWatchChoice = z.object({
  id: z.string(),
  cluster: z.string(),
  target: z.object({
    project: z.string(),
    name: z.string(),
    uuid: z.exactOptional(z.string()),
    createdAtMs: z.nullable(z.number()),
    hasTwin: z.exactOptional(z.literal(true)),
    missingSinceMs: z.exactOptional(z.number()),
  }),
  watched: z.boolean(),
  by: z.nullable(z.string()),
  atMs: z.number(),
});
export type StoredWatchChoice = z.infer<typeof StoredWatchChoice>;
