/** Compares each reading of an instance with the previous one. It does not decide who made a difference. */

import { type Settings, differencesByOrigin, storedSettingsOf } from '#core/domain/edits/differences.ts';
import { EVENT_LAG_MS, PROFILE_EDIT_MS } from '#core/domain/edits/edit-events.ts';
import {
  type Comparison,
  type EditRecord,
  comparisonsOf,
  hasDifferences,
} from '#core/domain/edits/evidence.ts';
import { fromSavedSettings, toSavedSettings } from '#core/domain/edits/saved-settings.ts';
import { instanceOf } from '#core/domain/instances/instance-events.ts';
import { UNKNOWN, instanceId } from '#core/domain/instances/instance.ts';
import { isSensitiveKey } from '#core/domain/instances/sensitive-keys.ts';
import { settingsOf } from '#core/lxd/read/instance-settings.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import { type ListeningSocket, createEventDelivery } from './event-delivery.ts';
import type { Instances } from './instances.ts';

export type EditRecorder = {
  /** Returns the event with its evidence, and makes the next reading be recorded even if nothing differs. */
  add(event: LifecycleEvent, sentAtMs: number, nowMs: number): EditRecord;
  /** Returns what the readings since the previous call have shown. */
  compare(nowMs: number): Comparison[];
};

export type EditRecorderDeps = ListeningSocket & {
  instances: Pick<Instances, 'list' | 'lastKnown' | 'readTimes' | 'setReadingListener'>;
};

/** `staleSinceMs` is the time of the reading, once the list no longer confirms it. */
type Baseline = { instance: MonitoredInstance; staleSinceMs?: number };
/** The oldest and the newest event of an instance that no reading has followed. */
type Unread = { firstMs: number; lastMs: number };

/** The list repeats the last settings of an instance that its member did not return. */
const isConfirmed = (instance: MonitoredInstance): boolean =>
  settingsOf(instance) !== undefined && instance.status !== UNKNOWN && instance.status !== 'Error';

/** Returns the settings that both readings have. One from history lacks the hidden values, or more if 1.7 stored it. */
function comparableOf(
  earlier: MonitoredInstance,
  later: MonitoredInstance,
  all: Settings,
): [Settings, Settings] | null {
  const read = settingsOf(earlier);
  if (read !== undefined) return [read, all];
  if (earlier.settings) return [fromSavedSettings(earlier.settings), fromSavedSettings(toSavedSettings(all))];
  // A record without it is from a release that did not store all of these limits.
  if (earlier.uuid === undefined) return null;
  const [before, after] = [storedSettingsOf(earlier), storedSettingsOf(later)];
  const withOrigins = (settings: Settings): Settings =>
    Object.fromEntries(
      Object.entries(settings).map(([key, each]) => [
        key,
        { ...each, isInherited: all[key]?.isInherited ?? false },
      ]),
    );
  return [withOrigins(before), withOrigins(after)];
}

const withoutSensitiveKeys = (settings: Settings): Settings =>
  Object.fromEntries(Object.entries(settings).filter(([key]) => !isSensitiveKey(key)));

export function createEditRecorder(deps: EditRecorderDeps): EditRecorder {
  const { instances, listeningSinceMs } = deps;
  const delivery = createEventDelivery(deps);
  instances.setReadingListener(delivery.onReading);
  let compared = instances.list();
  let previousReadAtMs = instances.readTimes();
  let baselines = new Map<string, Baseline>(
    instances.lastKnown().map((instance: MonitoredInstance) => {
      const id = instanceId(instance);
      // Rollcall can have stopped between an event and its reading.
      const staleSinceMs = instance.lastKnown?.atMs ?? previousReadAtMs(id) - EVENT_LAG_MS;
      return [id, isConfirmed(instance) ? { instance } : { instance, staleSinceMs }];
    }),
  );
  /** By `uuid`. A renamed instance leaves the list before it is read under its new name. */
  const departed = new Map<string, Baseline & { leftAtMs: number }>();
  const unread = new Map<string, Unread>();

  const listeningAt = (atMs: number): { listeningSinceMs?: number } => {
    const sinceMs = listeningSinceMs();
    return sinceMs !== null && sinceMs <= atMs ? { listeningSinceMs: sinceMs } : {};
  };

  const compareReading = (
    id: string,
    last: Baseline,
    instance: MonitoredInstance,
    atMs: number,
    nowMs: number,
  ): Comparison[] => {
    const [settings, events] = [settingsOf(instance), unread.get(id)];
    const sinceMs = Math.min(last.staleSinceMs ?? previousReadAtMs(id), atMs);
    const followsEvent = events !== undefined && events.firstMs <= atMs && isConfirmed(instance);
    if (settings === undefined || (settings === settingsOf(last.instance) && !followsEvent)) return [];
    if (followsEvent && events.lastMs <= atMs) unread.delete(id);
    else if (followsEvent) events.firstMs = events.lastMs;
    const pair = comparableOf(last.instance, instance, settings);
    if (pair === null) return [];
    // A key that the server starts or stops hiding was neither removed nor added.
    const isPartial = last.instance.hasHiddenKeys === true || instance.hasHiddenKeys === true;
    const [before, after] = isPartial ? [withoutSensitiveKeys(pair[0]), withoutSensitiveKeys(pair[1])] : pair;
    // The join would not see an event that has waited this long, and would credit a later one.
    const isOutOfReach = events !== undefined && nowMs - events.firstMs > PROFILE_EDIT_MS;
    const evidence = { atMs, ...(!isOutOfReach && listeningAt(sinceMs)) };
    const found = comparisonsOf(instance, differencesByOrigin(before, after), {
      sinceMs,
      atMs: nowMs,
      evidence,
    });
    return found.filter((each) => hasDifferences(each) || followsEvent);
  };

  const compareList = (
    list: readonly MonitoredInstance[],
    readAtMs: (id: string) => number,
    nowMs: number,
  ): Comparison[] => {
    const earlier = baselines;
    baselines = new Map();
    const listed = new Set(list.map(instanceId));
    for (const [id, each] of earlier)
      if (!listed.has(id) && each.instance.uuid !== undefined)
        departed.set(each.instance.uuid, { staleSinceMs: previousReadAtMs(id), ...each, leftAtMs: nowMs });
    for (const [uuid, { leftAtMs }] of departed)
      if (Math.abs(nowMs - leftAtMs) > PROFILE_EDIT_MS) departed.delete(uuid);
    const found = list.flatMap((instance) => {
      const id = instanceId(instance);
      const known = earlier.get(id) ?? departed.get(instance.uuid ?? '');
      const isRecreated =
        instance.createdAtMs !== null && known?.instance.createdAtMs !== instance.createdAtMs;
      const last = isRecreated ? undefined : known;
      if (last === undefined) unread.delete(id);
      const isNews =
        settingsOf(instance) !== undefined &&
        (last === undefined || settingsOf(instance) !== settingsOf(last.instance));
      if (isConfirmed(instance))
        baselines.set(
          id,
          last?.instance === instance && last.staleSinceMs === undefined ? last : { instance },
        );
      else if (isNews)
        baselines.set(id, { instance, staleSinceMs: instance.lastKnown?.atMs ?? readAtMs(id) });
      else if (last) baselines.set(id, { staleSinceMs: previousReadAtMs(id), ...last });
      return last === undefined ? [] : compareReading(id, last, instance, readAtMs(id), nowMs);
    });
    for (const id of unread.keys()) if (!baselines.has(id)) unread.delete(id);
    return found;
  };

  return {
    add(sent, sentAtMs, nowMs) {
      const event = { ...sent, evidence: { atMs: sentAtMs, ...listeningAt(nowMs) } };
      const ref = instanceOf(event);
      if (ref === null) return event;
      const id = instanceId(ref);
      unread.set(id, { firstMs: unread.get(id)?.firstMs ?? sentAtMs, lastMs: nowMs });
      return event;
    },
    compare(nowMs) {
      const list = instances.list();
      if (list === null) return [];
      const readAtMs = instances.readTimes();
      // An unchanged response leaves the same list, with a later time.
      const found = list !== compared || unread.size > 0 ? compareList(list, readAtMs, nowMs) : [];
      [compared, previousReadAtMs] = [list, readAtMs];
      return delivery.pass(found, nowMs);
    },
  };
}
