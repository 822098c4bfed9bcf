/** Keeps the instance list current between polls by fetching the instances named in events. */

import type { Fetched } from '#core/lxd/read/read.ts';
import type { Clock } from '#core/util/clock.ts';
import type { Result } from '#core/util/result.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { Instances } from '../state/instances.ts';

type InstanceName = Pick<Instance, 'project' | 'name'>;

/**
 * - `missed`: an event is incomplete or a new instance could not be fetched, so only the list can show the change.
 * - `burst`: the list would show the pending changes sooner.
 * - `backlog`: the list also costs the server less than fetching the pending instances.
 */
export type ReloadReason = 'missed' | 'burst' | 'backlog';

export type InstanceFollowerDeps = {
  instances: Instances;
  fetch(instance: InstanceName): Promise<Result<Fetched<Instance>, Failure>>;
  onReloadNeeded(reason: ReloadReason): void;
  /** Called when all pending events have been applied to the list, and periodically until then. */
  onUpdated(): void;
  clock: Clock;
  signal: AbortSignal;
};

export type InstanceFollower = {
  onEvent(event: LifecycleEvent): void;
  /** Queues a read of an instance that may have changed without an event. */
  refresh(instance: InstanceName): void;
  /** Fetches one instance now, ahead of the pending ones. */
  read(instance: InstanceName): Promise<void>;
  /** When the oldest event that has not been applied arrived. Null if there is none. */
  behindSinceMs(): number | null;
};

/**
 * If more instances than this are pending, the whole list is reloaded. They are still fetched one by one until
 * it arrives, because an expensive list can be delayed for minutes.
 */
export const RELOAD_ABOVE = 8;
/** Fetching one instance costs the server about as much as listing this many. */
const LISTED_PER_FETCH = 20;
const MIN_BACKLOG = 100;
const PROGRESS_INTERVAL_MS = 2000;
/** After this time, an unread instance becomes Unknown and no longer holds up the others. */
const PATIENCE_MS = 2000;

/**
 * Events that change an instance's status, location or existence. File, console and snapshot events are
 * excluded.
 */
const ACTION =
  /^(?:instance|container|virtual-machine)-(?:created|deleted|started|stopped|shutdown|restarted|paused|resumed|updated|restored|migrated|ready)$/;
const RENAMED = /^(?:instance|container|virtual-machine)-renamed$/;

export const changesInstance = ({ action }: LifecycleEvent): boolean =>
  ACTION.test(action) || RENAMED.test(action);

export function createInstanceFollower(deps: InstanceFollowerDeps): InstanceFollower {
  const { instances, fetch, onReloadNeeded, onUpdated, clock, signal } = deps;
  const now = clock.nowMs;
  /** The instances to fetch, in event order. Repeated events for the same instance cause only one request. */
  const pending = new Map<string, { name: InstanceName; eventAtMs: number }>();
  /** The event time of the instance that is being fetched. */
  let fetchingSinceMs: number | null = null;
  const backlogLimit = (): number => Math.max(MIN_BACKLOG, instances.size() / LISTED_PER_FETCH);

  const fetchOne = async (name: InstanceName): Promise<void> => {
    const readAtMs = now();
    const response = await fetch(name);
    if (signal.aborted) return;
    if (response.ok) instances.put(response.value.value, readAtMs);
    else if (response.error.kind === 'not-found') instances.remove(name, readAtMs);
    // LXD also sends events for projects that the certificate cannot access.
    else if (response.error.kind !== 'forbidden' && instances.lastReading(name) === undefined)
      onReloadNeeded('missed');
  };
  const fetchChanged = async (name: InstanceName, eventAtMs: number): Promise<void> => {
    const waiting = Promise.withResolvers<void>();
    const cancel = clock.setTimeout(waiting.resolve, PATIENCE_MS);
    await Promise.race([fetchOne(name), waiting.promise]);
    cancel();
    if (!signal.aborted) instances.markUnread(name, eventAtMs);
  };
  const fetchPending = async (): Promise<void> => {
    if (fetchingSinceMs !== null) return;
    let reportedAtMs = now();
    for (const [key, { name, eventAtMs }] of pending) {
      pending.delete(key);
      if (instances.readAtMs(name) > eventAtMs) continue;
      fetchingSinceMs = eventAtMs;
      await fetchChanged(name, eventAtMs);
      if (signal.aborted) return;
      if (pending.size === 0 || now() - reportedAtMs < PROGRESS_INTERVAL_MS) continue;
      reportedAtMs = now();
      onUpdated();
    }
    fetchingSinceMs = null;
    onUpdated();
  };

  const enqueue = (name: InstanceName): void => {
    pending.set(JSON.stringify(name), { name, eventAtMs: now() });
  };
  const start = (): void => {
    if (pending.size > RELOAD_ABOVE) onReloadNeeded(pending.size > backlogLimit() ? 'backlog' : 'burst');
    void fetchPending();
  };

  return {
    read: fetchOne,
    refresh(name) {
      enqueue(name);
      start();
    },
    behindSinceMs: () => fetchingSinceMs,
    onEvent({ action, subject, project, previousName }) {
      const isRenamed = RENAMED.test(action);
      // If a rename event lacks the old name, reload the list. Otherwise the instance would appear under both
      // names.
      if (isRenamed && previousName === undefined) return onReloadNeeded('missed');
      if (!isRenamed && !ACTION.test(action)) return;
      for (const name of previousName === undefined ? [subject] : [previousName, subject])
        enqueue({ project: project ?? 'default', name });
      start();
    },
  };
}
