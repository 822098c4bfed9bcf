/** Batches updates to a cluster's unpublished snapshot, adds the derived data and publishes the result. */

import { isFinal } from '#core/domain/activity/operation.ts';
import { PROFILE_RENAMED, isEdit } from '#core/domain/edits/edit-events.ts';
import type { Comparison, EditRecord } from '#core/domain/edits/evidence.ts';
import { staleAfterMs } from '#core/domain/freshness.ts';
import { withCreationTime } from '#core/domain/instances/instance-events.ts';
import type { ObservedSnapshot } from '#core/domain/instances/instance-evidence.ts';
import { indexOperations, mayStop } from '#core/domain/instances/instance-requests.ts';
import { type Clock, isWithin } from '#core/util/clock.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { ClusterSnapshot, Member, Probe } from '#core/wire/snapshot.ts';
import type { CurrentSnapshot } from '../state/current-snapshot.ts';
import { createEditRecorder } from '../state/edit-recorder.ts';
import type { ListeningSocket } from '../state/event-delivery.ts';
import type { MemberDetails } from '../state/member-details.ts';
import { createMoveBuffer } from '../state/move-buffer.ts';
import { changesClient } from './client-names.ts';
import { createProbeDelay } from './probe-delay.ts';

/** How long publishing may be delayed for each kind of update, so that several updates share one snapshot. */
export const PUBLISH_DELAY_MS = {
  urgent: 60,
  /** Events are batched because they arrive in bursts. */
  event: 400,
  /** Most probes confirm the previous result and can wait for the rest of their round. */
  probe: 700,
  /** Routine responses, such as member metrics, are at least 10 s apart and can wait for the next poll. */
  routine: 2200,
} as const;

/**
 * Publish times are rounded to multiples of this value, so that the process wakes only once for clusters that
 * are polled together.
 */
const GRID_MS = 25;

/**
 * A scheduled publish waits this many times as long as the previous one took. With thousands of instances,
 * publishing would otherwise leave no time to read responses, and the server would appear to stall.
 */
const COOLDOWN_FACTOR = 2;

/** One step from polled to published data. `events` are those received since the previous snapshot. */
export type Pass = (snapshot: ObservedSnapshot, events: readonly LifecycleEvent[]) => ObservedSnapshot;

export type SnapshotPublisherDeps = {
  current: CurrentSnapshot;
  details: MemberDetails;
  /** Their result becomes the unpublished snapshot, so that the polls see it too. */
  observe: readonly Pass[];
  /** Its result is only published. */
  conclude: Pass;
  /** Adds what the passes have learned to an event. */
  attribute(event: LifecycleEvent): LifecycleEvent;
  /** Adds the user's name, which can have been looked up since the event arrived. */
  withName(event: LifecycleEvent): LifecycleEvent;
  /** Called once for each edit, oldest first. It also finds the user in the operation. */
  withAuthor(event: LifecycleEvent): LifecycleEvent;
  /** Whether the lookup of a name is under way. A stored event cannot get it afterward. */
  awaitsName(event: LifecycleEvent): boolean;
  /** Converts the time of an event to Rollcall's clock. */
  sentAtMs(event: LifecycleEvent, receivedAtMs: number): number;
  pingEvents: ListeningSocket['ping'];
  onPublish(
    snapshot: ObservedSnapshot,
    events: readonly LifecycleEvent[],
    comparisons: readonly Comparison[],
  ): void;
  clock: Clock;
  signal: AbortSignal;
};

export type SnapshotPublisher = {
  /** Applies `step` to the unpublished snapshot and schedules a publish. */
  update(step: (before: ClusterSnapshot) => ClusterSnapshot, delayMs?: number): void;
  /** Queues an event for the next publish. */
  addEvent(event: LifecycleEvent, receivedAtMs?: number): void;
  /** Delays publishing a member's new probe state until the member list shows the cause of the change. */
  delayProbeChange(member: Member, before: Probe): void;
  publish(): void;
  /** Schedules a publish, unless an earlier one is already scheduled. */
  publishWithin(ms: number): void;
  /** Publishes unless a snapshot has been published since the previous call. */
  publishIfIdle(): void;
  /** Publishes what is known of edits. Call it before the signal is aborted. */
  flush(): void;
  stop(): void;
};

const changesSettings = (event: LifecycleEvent): boolean => isEdit(event) || event.action === PROFILE_RENAMED;

export function createSnapshotPublisher(deps: SnapshotPublisherDeps): SnapshotPublisher {
  const { current, details, clock, signal } = deps;
  const now = clock.nowMs;
  const probeDelay = createProbeDelay(clock, () => publishWithin(PUBLISH_DELAY_MS.urgent));
  const moves = createMoveBuffer(
    (instance) => !indexOperations(current.get().operations.filter(mayStop))(instance).every(isFinal),
  );
  const edits = createEditRecorder({
    instances: details.instances,
    listeningSinceMs() {
      const { status, observedAtMs } = current.get().rings.events;
      return status === 'ok' ? observedAtMs : null;
    },
    ping: deps.pingEvents,
  });
  let pendingEvents: LifecycleEvent[] = [];
  const pendingEdits: EditRecord[] = [];
  let unnamed: LifecycleEvent[] = [];
  let comparisons: Comparison[] = [];
  let isEnding = false;
  let cancelTimer = (): void => {};
  let dueAtMs = Number.POSITIVE_INFINITY;
  let hasPublished = false;
  let cooldown = { fromMs: 0, ms: 0 };

  const publish = (): void => {
    cancelTimer();
    dueAtMs = Number.POSITIVE_INFINITY;
    if (signal.aborted) return;
    hasPublished = true;
    const startedAtMs = now();
    pendingEvents = pendingEvents.map(deps.withName);
    current.set(
      deps.observe.reduce<ObservedSnapshot>((result, pass) => pass(result, pendingEvents), current.get()),
    );
    const snapshot = deps.conclude(probeDelay.apply(current.get()), pendingEvents);
    const authored = [
      ...unnamed.map(deps.withName),
      ...pendingEdits.splice(0).map(deps.withAuthor),
      ...pendingEvents.filter(changesClient),
    ];
    unnamed = isEnding ? [] : authored.filter(deps.awaitsName);
    const named = authored.filter((event) => isEnding || !deps.awaitsName(event));
    const events = moves.pass(
      [...named, ...pendingEvents.filter((event) => !changesSettings(event) && !changesClient(event))].map(
        deps.attribute,
      ),
      details.instances.list(),
      now(),
      details.instances.readAtMs,
    );
    pendingEvents = [];
    deps.onPublish(snapshot, events, [...comparisons.splice(0), ...edits.compare(now())]);
    details.record(snapshot);
    cooldown = {
      fromMs: now(),
      ms: Math.min(COOLDOWN_FACTOR * (now() - startedAtMs), PUBLISH_DELAY_MS.routine),
    };

    if (unnamed.length > 0) publishWithin(PUBLISH_DELAY_MS.probe);

    // Browsers detect a stale member list on their own. Publish a snapshot at the time the list becomes
    // stale, so that history matches what they show.
    const listedAtMs = snapshot.parts.members.observedAtMs ?? 0;
    const maxAgeMs = staleAfterMs(snapshot) + 1;
    if (isWithin(clock, listedAtMs, maxAgeMs)) publishWithin(listedAtMs + maxAgeMs - now());
  };

  const publishAfterCooldown = (): void => {
    if (!isWithin(clock, cooldown.fromMs, cooldown.ms)) return publish();
    cancelTimer = clock.setTimeout(publishAfterCooldown, cooldown.fromMs + cooldown.ms - now());
  };

  const publishWithin = (ms: number): void => {
    if (now() + ms >= dueAtMs) return;
    dueAtMs = now() + ms;
    cancelTimer();
    cancelTimer = clock.setTimeout(publishAfterCooldown, ms);
  };

  return {
    update(step, delayMs = PUBLISH_DELAY_MS.urgent) {
      if (signal.aborted) return;
      const before = current.get();
      const after = step(before);
      current.set(after);
      if (after.parts.members !== before.parts.members) probeDelay.clear();
      publishWithin(Math.ceil((now() + delayMs) / GRID_MS) * GRID_MS - now());
    },
    addEvent(event, receivedAtMs = now()) {
      if (changesSettings(event))
        pendingEdits.push(edits.add(event, deps.sentAtMs(event, receivedAtMs), receivedAtMs));
      pendingEvents.push(withCreationTime(event, details.instances.list()));
    },
    delayProbeChange: (member, before) => probeDelay.add(member, before, current.get()),
    publish,
    publishWithin,
    publishIfIdle() {
      if (!hasPublished) publish();
      hasPublished = false;
    },
    flush() {
      isEnding = true;
      comparisons = edits.compare(now());
      if (pendingEdits.length + unnamed.length + comparisons.length > 0) publish();
    },
    stop: () => cancelTimer(),
  };
}
