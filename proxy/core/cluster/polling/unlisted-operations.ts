/**
 * Follows the operations that have no project, such as scheduled snapshots and evacuations, by ID. LXD omits them from
 * the list of an identity in `viewers`, which still gets their events. See `operationsGet` in lxd/operations.go. Newer
 * versions of Incus do the opposite: they list them for the scriptlet's client, but withhold their events.
 */

import { isFinal, maintenanceOf } from '#core/domain/activity/operation.ts';
import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import { instanceNamesOf } from '#core/domain/instances/instance-requests.ts';
import { unreachableSinceMs } from '#core/domain/instances/unknown-instances.ts';
import { isDeniedOperations } from '#core/domain/maintenance/maintenance.ts';
import { isInService } from '#core/domain/members/member-status.ts';
import { withholdsServerEvents } from '#core/domain/server-behavior.ts';
import { FINISHED_OPERATION_MS } from '#core/domain/server-timings.ts';
import type { ReadResult } from '#core/lxd/read/read.ts';
import { type Clock, isWithin } from '#core/util/clock.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';

type UnlistedDeps = {
  known(): readonly Operation[];
  /** The instances from history. They name the operations that ran when Rollcall stopped. */
  saved: readonly Instance[];
  snapshot(): ClusterSnapshot;
  fetch(id: string): ReadResult<Operation>;
  /** Receives an operation that was read between two lists. */
  onRead(operation: Operation): void;
  clock: Clock;
  signal: AbortSignal;
};

type Unlisted = {
  /**
   * Returns the known operations that `listed` omits although they may still exist. A list that may have been cut
   * short can omit any of them.
   */
  complete(listed: readonly Operation[], mayBeCutShort: boolean): Promise<Operation[]>;
  /** Call after each list. Reads the operations whose end no event will announce, until they have ended. */
  followSilent(): void;
};

/** Leaves time for a slow response, or for one more request, before the server forgets the result. */
const FOLLOW_MS = FINISHED_OPERATION_MS / 3;

/** Whether only a list can reveal an operation without a project. */
export const missesServerEvents = (snapshot: ClusterSnapshot): boolean =>
  withholdsServerEvents(snapshot.cluster) &&
  snapshot.trust.grant?.kind !== 'unrestricted' &&
  !isDeniedOperations(snapshot);

const mayBeUnlisted = (operation: Operation, isInDoubt: boolean): boolean =>
  !isFinal(operation) &&
  operation.class === 'task' &&
  (isInDoubt || maintenanceOf(operation) !== null || instanceNamesOf(operation).length === 0);

export function followUnlisted({
  known,
  saved,
  snapshot,
  fetch,
  onRead,
  clock,
  signal,
}: UnlistedDeps): Unlisted {
  /** The member of each evacuation or restore that ran when Rollcall stopped. The snapshot is still from history. */
  const savedWork = new Map<string, string>();
  for (const { maintenance, server_name } of snapshot().members)
    if (maintenance?.state === 'running' && maintenance.operation !== null)
      savedWork.set(maintenance.operation, server_name);
  /** Since when each operation has been neither listed nor read. */
  let unreadSinceMs = new Map(
    [
      ...saved.flatMap(({ reason }) => (reason?.kind === 'operation' ? reason.id : [])),
      ...savedWork.keys(),
    ].map((id) => [id, clock.nowMs()]),
  );

  const read = async (id: string, location: string | undefined): Promise<Operation | 'gone' | 'unread'> => {
    const member = snapshot().members.find(({ server_name }) => server_name === location);
    // The request would be forwarded to that member, and hang.
    if (member && unreachableSinceMs(member) !== null) return isInService(member.status) ? 'unread' : 'gone';
    const response = await fetch(id);
    if (response.ok) return response.value.value;
    return response.error.kind === 'not-found' || response.error.kind === 'forbidden' ? 'gone' : 'unread';
  };

  const complete: Unlisted['complete'] = async (listed, mayBeCutShort) => {
    const running = new Map(
      known()
        .filter((each) => mayBeUnlisted(each, mayBeCutShort))
        .map((each) => [each.id, each]),
    );
    const wanted = new Set([...running.keys(), ...unreadSinceMs.keys()]);
    for (const { id } of listed) wanted.delete(id);
    const found: Operation[] = [];
    const unread = new Map<string, number>();
    for (const id of wanted) {
      const last = running.get(id);
      const result = await read(id, last?.location ?? savedWork.get(id));
      const sinceMs = unreadSinceMs.get(id) ?? clock.nowMs();
      if (typeof result === 'object') found.push(result);
      else if (result === 'unread' && isWithin(clock, sinceMs, GRACE_MS.unread)) {
        unread.set(id, sinceMs);
        if (last) found.push(last);
      }
    }
    unreadSinceMs = unread;
    return found;
  };

  const followed = new Set<string>();
  const runningSilently = (): Operation[] =>
    missesServerEvents(snapshot()) && !signal.aborted
      ? known().filter((each) => mayBeUnlisted(each, false) && each.subjects.length === 0)
      : [];
  const follow = async (id: string): Promise<void> => {
    const last = runningSilently().find((each) => each.id === id);
    const result = last === undefined ? 'gone' : await read(id, last.location);
    if (result === 'gone' || signal.aborted) return void followed.delete(id);
    if (result !== 'unread') onRead(result);
    clock.setTimeout(() => void follow(id), FOLLOW_MS);
  };

  return {
    complete,
    followSilent() {
      for (const { id } of runningSilently()) {
        if (!followed.has(id)) clock.setTimeout(() => void follow(id), FOLLOW_MS);
        followed.add(id);
      }
    },
  };
}
