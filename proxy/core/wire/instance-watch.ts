/** Whether an instance is watched, and an operator's request to change that. */

import * as z from 'zod/mini';

const MAX_WATCH_INSTANCES = 500;

export const WatchDecision = z.object({
  watched: z.boolean(),
  decidedBy: z.enum([
    'operator',
    'user.rollcall.watch',
    'watch.exclude',
    'watch.include',
    'boot.autostart',
    'default',
  ]),
  choice: z.exactOptional(z.object({ by: z.nullable(z.string()), atMs: z.number() })),
});
export type WatchDecision = z.infer<typeof WatchDecision>;

const instanceRef = { project: z.string(), name: z.string() };

/** Body of `PUT /api/clusters/:cluster/instance-watch`. */
export const WatchRequest = z.object({
  instances: z.array(z.object(instanceRef)).check(z.minLength(1), z.maxLength(MAX_WATCH_INSTANCES)),
  watched: z.nullable(z.boolean()),
});

export const WatchResponse = z.object({ instances: z.array(z.extend(WatchDecision, instanceRef)) });
export type WatchResponse = z.infer<typeof WatchResponse>;
