/** The server knows only Rollcall's certificate, so the user behind an event comes from Rollcall's actions. */
import type { Action, ActionRun } from '../../wire/action.ts';
import type { LifecycleEvent } from '../../wire/event.ts';
import { SECOND_MS } from '../time.ts';

/** An event has the time of the member's clock, and can follow the response that ended its action. */
const TOLERANCE_MS = 5 * SECOND_MS;

const canCause = (action: Action, { subject, project }: LifecycleEvent): boolean =>
  !('instances' in action) ||
  action.instances.some((each) => each.name === subject && each.project === (project ?? 'default'));

/** Sets `operator` on an event that an action requested with the certificate that has this fingerprint. */
export function withOperator(
  event: LifecycleEvent,
  runs: readonly Pick<ActionRun, 'action' | 'by' | 'startedAtMs' | 'endedAtMs'>[],
  fingerprint: string | null,
): LifecycleEvent {
  if (event.requestor?.username !== fingerprint) return event;
  const candidates = runs.filter(
    ({ action, startedAtMs, endedAtMs }) =>
      startedAtMs - TOLERANCE_MS <= event.atMs &&
      event.atMs <= (endedAtMs ?? Infinity) + TOLERANCE_MS &&
      canCause(action, event),
  );
  const [user, ...others] = new Set(candidates.map(({ by }) => by));
  return user === undefined ? event : { ...event, operator: others.length === 0 ? user : null };
}
