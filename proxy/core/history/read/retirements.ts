/** Finds the watched instances that someone deleted or left stopped. That is no problem, but worth a line. */

import { actorOf } from '#core/domain/activity/operator.ts';
import { shortLives } from '#core/domain/activity/short-lived.ts';
import { EVENT_LAG_MS } from '#core/domain/edits/edit-events.ts';
import { STOP_EVENTS, instanceKey, instanceOf } from '#core/domain/instances/instance-events.ts';
import { type WatchRules, isWatched } from '#core/domain/instances/instance-watch.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { HistoryReader } from '../history.ts';
import { unwrap } from './store-reads.ts';

const DELETED = 'instance-deleted';
/** Each deletion costs a read of its member's instances. */
const MAX_DELETIONS = 200;

const keyOf = (event: LifecycleEvent): string | null => {
  const instance = instanceOf(event);
  return instance && instanceKey(instance);
};

/** `events` are those of a range that ends at `toMs`, oldest first. Call within `catchStoreErrors`. */
export async function readRetirements(
  history: Pick<HistoryReader, 'instances' | 'allInstances'>,
  events: readonly LifecycleEvent[],
  toMs: number,
  watch: WatchRules | undefined,
): Promise<LifecycleEvent[]> {
  const ofJobs = new Set(shortLives(events).flat());
  const isRequestedStop = (event: LifecycleEvent): boolean =>
    STOP_EVENTS.has(event.action) && actorOf(event) !== null && event.maintenanceOf === undefined;
  const turns = events.filter(
    (each) =>
      !ofJobs.has(each) && (isRequestedStop(each) || [DELETED, 'instance-started'].includes(each.action)),
  );
  const last = new Map(turns.map((each) => [keyOf(each), each]));
  const { value: atEnd } = await unwrap(history.allInstances(toMs));
  const found = (atEnd ?? []).flatMap((instance) => {
    const event = last.get(instanceKey(instance));
    return event && isRequestedStop(event) && instance.status === 'Stopped' && isWatched(instance, watch)
      ? event
      : [];
  });
  for (const event of [...last.values()].filter(({ action }) => action === DELETED).slice(-MAX_DELETIONS)) {
    const atMs = event.atMs - EVENT_LAG_MS;
    const list = await unwrap(
      event.location === null ? history.allInstances(atMs) : history.instances(event.location, atMs),
    );
    const instance = list?.value?.find((each) => instanceKey(each) === keyOf(event));
    if (instance && !instance.ephemeral && isWatched(instance, watch)) found.push(event);
  }
  return found.toSorted((a, b) => a.atMs - b.atMs);
}
