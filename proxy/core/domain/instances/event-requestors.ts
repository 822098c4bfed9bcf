/** Depending on the server's version, only the operation names the user behind a move, an edit or a restore. */

import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Operation } from '#core/wire/operation.ts';
import { isFinal } from '../activity/operation.ts';
import { boundedMap } from '../bounded-map.ts';
import { SECOND_MS } from '../time.ts';
import { MIGRATED, instanceOf } from './instance-events.ts';
import { type OperationsOf, hasRequestor, hasSucceeded } from './instance-requests.ts';

const OPERATION_BEHIND: ReadonlyMap<string, RegExp> = new Map([
  [MIGRATED, /migrating instance$/i],
  ['instance-restored', /^Restoring (?:instance )?snapshot$/],
  ['instance-updated', /^Updating (?:instance|container)$/],
]);
const SAME_COMMAND_MS = 10 * SECOND_MS;
/** Far more operations than can be near one event. */
const MAX_REMEMBERED = 1000;

export type RequestorFinder = (event: LifecycleEvent, operationsOf: OperationsOf) => LifecycleEvent;

/** Pass the events oldest first. An operation explains only one, because a PATCH or a profile sends an event without any. */
export function createRequestorFinder(): RequestorFinder {
  const used = boundedMap<true>(MAX_REMEMBERED);
  return (event, operationsOf) => {
    const [instance, description] = [instanceOf(event), OPERATION_BEHIND.get(event.action)];
    if (!instance || !description || event.maintenanceOf !== undefined) return event;
    // The time of a difference without an event is only a bound, and a profile starts no operation for an instance.
    if (event.sinceMs !== undefined || event.edit?.inherited) return event;
    const isMove = event.action === MIGRATED;
    const fits = (each: Operation): boolean =>
      description.test(each.description) &&
      !used.has(each.id) &&
      // The members of a move have different clocks.
      (isMove || (each.createdAtMs ?? 0) <= event.atMs) &&
      (!isFinal(each) ||
        (hasSucceeded(each) && Math.abs((each.updatedAtMs ?? 0) - event.atMs) <= SAME_COMMAND_MS));
    const [operation, ...others] = operationsOf(instance)
      .filter(fits)
      .toSorted((a, b) => (a.createdAtMs ?? 0) - (b.createdAtMs ?? 0));
    if (operation === undefined) return event;
    used.set(operation.id, true);
    const { requestor: username, requestorName } = operation;
    // Of a move's operations, the user's is the oldest. The members start the others for each other.
    const isClear = isMove || others.every(({ requestor }) => requestor === username);
    if (hasRequestor(event) || !username || !isClear) return event;
    return {
      ...event,
      requestor: { username, protocol: '', address: '' },
      ...(requestorName && { requestorName }),
    };
  };
}
