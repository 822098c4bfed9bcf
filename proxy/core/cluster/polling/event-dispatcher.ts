/** Subscribes to a cluster's events, applies them to the snapshot and triggers the affected polls. */

import { isFinal, maintenanceOf } from '#core/domain/activity/operation.ts';
import { shapeOf } from '#core/domain/members/member-status.ts';
import { withLocation } from '#core/domain/members/standalone.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import type { ListedMember } from '#core/lxd/endpoints.ts';
import { toEvent } from '#core/lxd/read/events.ts';
import type { Clock } from '#core/util/clock.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { ClusterSnapshot, Failure } from '#core/wire/snapshot.ts';
import { canServe } from '../state/can-serve.ts';
import type { Operations } from '../state/operations.ts';
import { failedAt, succeededAt } from '../state/part.ts';
import { withSlowPollState } from '../state/snapshot.ts';
import { type ClusterPolls, LISTS_BY_PROJECT } from './cluster-polls.ts';
import { type EventStream, listenToEvents } from './event-socket.ts';
import type { MemberListPoll } from './member-list-poll.ts';
import type { PollEach } from './poll-each.ts';
import type { PollFailures } from './poll-failures.ts';
import type { PollScheduler } from './poll-scheduler.ts';
import { type ProjectPoll, startProjectPoll } from './project-poll.ts';
import { PUBLISH_DELAY_MS, type SnapshotPublisher } from './snapshot-publisher.ts';
import type { TrustWatch } from './trust-watch.ts';

const SOCKET_CLOSED: Failure = { kind: 'reset', message: 'the event socket of the cluster is closed' };
const DEFAULT_PROJECT_ONLY: Failure = {
  kind: 'forbidden',
  message: 'the server allows a subscription only to the default project',
};

export type EventDispatcherDeps = {
  client: LxdClient;
  snapshot(): ClusterSnapshot;
  operations: Operations;
  publisher: SnapshotPublisher;
  scheduler: PollScheduler;
  listPoll: MemberListPoll;
  clusterPolls: ClusterPolls;
  memberPolls: PollEach<ListedMember>;
  trustWatch: TrustWatch;
  failures: PollFailures;
  onLifecycleEvent?(event: LifecycleEvent): void;
  /** Called whenever the subscription begins. */
  onOpen?(): void;
  /** Receives each WebSocket message before it is validated. */
  onFrame(frame: unknown): void;
  clock: Clock;
  random(): number;
  signal: AbortSignal;
};

export function startEventDispatcher(
  deps: EventDispatcherDeps,
): EventStream & Pick<ProjectPoll, 'onInstances'> {
  const { client, snapshot, operations, publisher, scheduler, clock, random, signal } = deps;
  const { listPoll, clusterPolls, memberPolls, trustWatch } = deps;
  const now = clock.nowMs;

  const onLifecycleEvent = (event: LifecycleEvent, receivedAtMs: number): void => {
    const { action } = event;
    publisher.addEvent(event, receivedAtMs);
    deps.onLifecycleEvent?.(event);
    if (action.startsWith('cluster-')) {
      listPoll.invalidateDetails();
      scheduler.refreshSoon();
    }
    if (/^cluster-member-(?:evacuated|restored)$/.test(action)) memberPolls.refreshSoon();
    clusterPolls.onEvent(event);
    trustWatch.onEvent(event);
  };

  const onOperation = (operation: Operation): void => {
    operations.update(operation, now());
    if (isFinal(operation)) clusterPolls.onOperationEnd(operation);
    // An operation that ends on an evacuated member may have moved instances. Older servers send no event for that.
    const member = snapshot().members.find(({ server_name }) => server_name === operation.location);
    const isUntracked = maintenanceOf(operation) === null && member !== undefined;
    if (isFinal(operation) && isUntracked && shapeOf(member.status) === 'evacuated')
      clusterPolls.refreshInstances();
  };

  const pickOrigin = (): string | null =>
    snapshot().parts.server.status === 'ok' ? (listPoll.candidates()[0] ?? null) : null;
  const isFiltered = (): boolean => {
    const { grant } = snapshot().trust;
    const canFilter = listPoll.extensions()?.has(LISTS_BY_PROJECT) !== false;
    return canFilter && grant?.kind !== 'unrestricted' && grant?.scriptlet !== true;
  };
  const projectPoll = startProjectPoll({
    ...deps,
    pickOrigin,
    isNeeded: () => isFiltered() && canServe(snapshot()),
    onList(names) {
      // A restricted certificate gains a project through its grant.
      if (!events.cover(names)) trustWatch.refreshGrant();
    },
  });

  const events = listenToEvents({
    client,
    pickOrigin,
    isFiltered,
    onFrame(raw) {
      deps.onFrame(raw);
      const receivedAtMs = now();
      const frame = toEvent(raw, receivedAtMs);
      if (frame === null) return;
      if (frame.type === 'lifecycle') onLifecycleEvent(withLocation(frame.event, snapshot()), receivedAtMs);
      else onOperation(withLocation(frame.operation, snapshot()));
      publisher.publishWithin(PUBLISH_DELAY_MS.event);
    },
    onListening(scope) {
      const isOpen = scope !== null;
      const leftOut = scope === 'default-project' ? DEFAULT_PROJECT_ONLY : null;
      // The server does not replay missed events, so reload the lists that depend on them.
      if (isOpen) {
        clusterPolls.reload();
        deps.onOpen?.();
        // A project that was deleted since the last list is not covered, even if its name is used again.
        projectPoll.refreshNow();
      }
      publisher.update((before) => {
        const part = isOpen
          ? succeededAt(now(), leftOut)
          : failedAt(before.rings.events, SOCKET_CLOSED, now());
        return withSlowPollState(before, 'events', { ...part, everyMs: 0 });
      });
    },
    clock,
    random,
    signal,
  });
  return { ...events, onInstances: projectPoll.onInstances };
}
