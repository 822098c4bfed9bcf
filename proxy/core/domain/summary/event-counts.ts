/** The categories in which a summary counts events. `history/sql/digest.ts` has the same rules in SQL. */

import type { Occurrence } from '#core/wire/occurrence.ts';
import { MIGRATED } from '../instances/instance-events.ts';

export type EventCategory =
  | 'action'
  | 'move'
  | 'lifecycle'
  | 'operation-failed'
  | 'operation-canceled'
  | 'operation-ended'
  | 'warning-began'
  | 'warning-ended';

/** A category can have several counts. `member` is set if the count is that of one member. */
export type EventCount = { category: EventCategory; count: number; member?: string | null };

const FAILURE = 400;
const CANCELLED = 401;

export function categoryOf(occurrence: Occurrence): EventCategory {
  if (occurrence.kind === 'action') return 'action';
  if (occurrence.kind === 'warning') return `warning-${occurrence.phase}`;
  if (occurrence.kind === 'lifecycle') return occurrence.event.action === MIGRATED ? 'move' : 'lifecycle';
  const code = occurrence.operation.status_code;
  if (code === CANCELLED) return 'operation-canceled';
  return code >= FAILURE ? 'operation-failed' : 'operation-ended';
}
