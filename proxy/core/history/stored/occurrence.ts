/** Rows of `occurrences`: lifecycle events, operations, warnings and operator actions. */

import * as z from 'zod/mini';
import { StoredEvent } from './event.ts';
import { WarningFact } from './warning.ts';

const text = z.string();
const textOrNull = z.nullable(z.string());
const numberOrNull = z.nullable(z.number());

const StoredOperation = z.object({
  id: text,
  class: text,
  description: text,
  status: text,
  status_code: z.number(),
  location: text,
  may_cancel: z.boolean(),
  err: text,
  createdAtMs: numberOrNull,
  updatedAtMs: numberOrNull,
  progress: textOrNull,
  subjects: z.array(text),
  project: z.exactOptional(text),
  requestor: textOrNull,
  requestorName: z.exactOptional(text),
  repeats: z.exactOptional(z.object({ count: z.number(), sinceMs: z.number() })),
});

const common = { id: z.number(), atMs: z.number(), member: textOrNull };

export const StoredOccurrence = z.discriminatedUnion('kind', [
  z.object({ ...common, kind: z.literal('lifecycle'), event: StoredEvent }),
  z.object({ ...common, kind: z.literal('operation'), operation: StoredOperation }),
  z.object({
    ...common,
    kind: z.literal('warning'),
    phase: z.enum(['began', 'ended']),
    warning: WarningFact,
  }),
  z.object({
    ...common,
    kind: z.literal('action'),
    action: z.object({
      id: text,
      verb: text,
      what: text,
      by: textOrNull,
      startedAtMs: z.number(),
      state: z.enum(['done', 'failed', 'unknown']),
      message: textOrNull,
      instances: z._default(
        z.nullable(z.object({ moved: z.number(), stopped: z.number(), started: z.number() })),
        null,
      ),
      stopped: z.exactOptional(z.array(text)),
      maintenanceRun: z.exactOptional(text),
      aborted: z.exactOptional(z.literal(true)),
    }),
  }),
]);
export type StoredOccurrence = z.infer<typeof StoredOccurrence>;
