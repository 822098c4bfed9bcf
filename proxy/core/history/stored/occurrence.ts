/** Rows of `occurrences`: lifecycle events, operations, warnings and operator actions. */

import * as z from 'zod/mini';
import { Occurrence } from '#core/wire/occurrence.ts';
import { StoredEvent } from './event.ts';

const [Lifecycle, Operation, Warning, Action] = Occurrence.def.options;

export const StoredOccurrence = z.discriminatedUnion('kind', [
  z.extend(Lifecycle, { event: StoredEvent }),
  Operation,
  Warning,
  z.extend(Action, {
    action: z.extend(Action.shape.action, {
      instances: z._default(Action.shape.action.shape.instances, null),
    }),
  }),
]);
export type StoredOccurrence = z.infer<typeof StoredOccurrence>;
