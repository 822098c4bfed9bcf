import * as z from 'zod/mini';
import { LifecycleEvent } from '#core/wire/event.ts';

export const StoredEvent = z.extend(z.omit(LifecycleEvent, { error: true }), {
  evidence: z.exactOptional(
    z.object({
      atMs: z.number(),
      listeningSinceMs: z.exactOptional(z.number()),
      profiles: z.exactOptional(z.array(z.string())),
      awaitsEvents: z.exactOptional(z.literal(true)),
    }),
  ),
});
