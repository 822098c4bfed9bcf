/** Names the user behind an event. The server knows only Rollcall's certificate, not who used it. */

import type { Action, ActionRun } from '#core/wire/action.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Operation } from '#core/wire/operation.ts';
import { shortFingerprint } from '../access/trust.ts';
import { nameList } from '../problems/phrases.ts';
import type { Clause } from '../text/clause.ts';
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

export const isFingerprint = (name: string): boolean => /^[0-9a-f]{64}$/.test(name);

/** LXD identifies the holder of a bearer token by the UUID of its identity. */
export const isBearerId = (name: string): boolean =>
  /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(name);

/** The server identifies a TLS client only by the fingerprint of its certificate. */
export const requestorLabel = (username: string, name?: string): string =>
  name ?? (isFingerprint(username) ? `certificate ${shortFingerprint(username)}` : username);

/** Who requested the operation. Null if the server does not say. */
export const actorOfOperation = ({ requestor, requestorName }: Operation): string | null =>
  requestor && requestorLabel(requestor, requestorName);

export const ANONYMOUS = { operator: 'a Rollcall operator', local: 'a local user' };

/** The history stores an actor as the label that `actorOf` returns, so only that is known of it later. */
export const isDescription = (actor: string): boolean =>
  [...Object.values(ANONYMOUS), 'an operator'].includes(actor) || /^certificate [0-9a-f]{12}$/.test(actor);

/** Returns a clause such as `ana started db`. Unlike a name, a description such as `a local user` is capitalized. */
export const actorClause = (actor: string, predicate: string): Clause => ({
  text: `${actor} ${predicate}`,
  startsWithName: !isDescription(actor),
});

/** Who requested the event, such as `ana` or `certificate 5aefa2e81b15`. Null unless it was a client. */
export function actorOf({ requestor, requestorName, operator, edit }: LifecycleEvent): string | null {
  if (edit?.authors !== undefined) return nameList(edit.authors);
  if (operator !== undefined) return operator ?? ANONYMOUS.operator;
  if (requestor === null || requestor.protocol === 'cluster') return null;
  return (
    requestorLabel(requestor.username, requestorName) ||
    (requestor.protocol === 'unix' ? ANONYMOUS.local : null)
  );
}
