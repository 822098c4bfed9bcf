/**
 * Delays the events of edits until the instances have been read again, so that each is stored with its differences.
 * Detection does not wait for them.
 */

import { MAX_EVENTS } from '#core/domain/activity/limits.ts';
import {
  EVENT_LAG_MS,
  type ReadingPair,
  type ReceivedEdit,
  attributeEdits,
  hasOnlyOwnDifferences,
  usesProfile,
} from '#core/domain/edits/attribution.ts';
import type { Settings } from '#core/domain/edits/differences.ts';
import { instanceOf } from '#core/domain/instances/instance-events.ts';
import { UNKNOWN, instanceId } from '#core/domain/instances/instance.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import { settingsOf } from '#core/lxd/read/instance-settings.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Instances } from './instances.ts';

/** The group of the profiles' edits, and of the events that they can have caused. */
const SHARED = '';
const MAX_DELAY_MS = 30 * SECOND_MS;
/** A view has room for the other events of the same snapshot too. */
const MAX_RELEASED = MAX_EVENTS / 2;

export type EditBuffer = {
  add(event: LifecycleEvent, nowMs: number): void;
  /** Compares the readings, and returns the events that are ready. `withAuthor` adds what is known of their users. */
  release(nowMs: number, withAuthor: (event: LifecycleEvent) => LifecycleEvent): LifecycleEvent[];
  /** Makes `release` stop waiting, because polling ends. */
  close(): void;
  isEmpty(): boolean;
};

/** `sinceMs` is when the instance was first read, because an earlier edit has no reading before it. */
type Baseline = { instance: Instance; settings: Settings; sinceMs: number };
type Waiting = Omit<ReceivedEdit, 'isRead'>;

export function createEditBuffer(instances: Pick<Instances, 'list' | 'readAtMs'>): EditBuffer {
  let baselines = new Map<string, Baseline>();
  let compared: readonly Instance[] | null = null;
  let pairs: ReadingPair[] = [];
  let waiting: Waiting[] = [];
  const ready: LifecycleEvent[] = [];
  /** When events were last released although more kept arriving. */
  let interruptedAtMs = -Infinity;
  let isClosed = false;

  const compare = (nowMs: number): void => {
    const list = instances.list();
    if (list === null || list === compared) return;
    const earlier = baselines;
    [compared, baselines] = [list, new Map()];
    for (const instance of list) {
      const [id, settings] = [instanceId(instance), settingsOf(instance)];
      const known = earlier.get(id);
      if (known?.instance === instance) baselines.set(id, known);
      if (settings === undefined || known?.instance === instance) continue;
      const last = known?.instance.createdAtMs === instance.createdAtMs ? known : undefined;
      const readAtMs = instances.readAtMs(instance);
      baselines.set(id, { instance, settings, sinceMs: last?.sinceMs ?? readAtMs });
      if (last !== undefined && last.settings !== settings)
        pairs.push({ instance, earlier: last.settings, later: settings, readAtMs, seenAtMs: nowMs });
    }
  };

  const subjectsOf = ({ event }: Waiting): Baseline[] => {
    const ref = instanceOf(event);
    if (ref === null) return [...baselines.values()].filter(({ instance }) => usesProfile(instance, event));
    const own = baselines.get(instanceId(ref));
    return own === undefined ? [] : [own];
  };
  const isReadAfter = ({ receivedAtMs }: Waiting, { instance }: Baseline): boolean =>
    instance.status !== UNKNOWN && instances.readAtMs(instance) >= receivedAtMs;
  /** No reading will come of an instance whose member is down. */
  const awaitsReading = (edit: Waiting): boolean =>
    subjectsOf(edit).some((each) => each.instance.status !== UNKNOWN && !isReadAfter(edit, each));
  const isRead = (edit: Waiting): boolean => {
    const subjects = subjectsOf(edit);
    return (
      subjects.length > 0 &&
      subjects.every((each) => each.sinceMs < edit.receivedAtMs && isReadAfter(edit, each))
    );
  };

  /** An instance's own edit does not wait for others, or a busy script would delay them all. */
  const groupOf = (
    { event, receivedAtMs }: Waiting,
    pairsById: ReadonlyMap<string, ReadingPair[]>,
    profiles: readonly LifecycleEvent[],
  ): string => {
    const ref = instanceOf(event);
    if (ref === null) return SHARED;
    const id = instanceId(ref);
    const baseline = baselines.get(id);
    if (baseline === undefined || baseline.sinceMs >= receivedAtMs) return id;
    const mayBeEcho = profiles.some((profile) => usesProfile(baseline.instance, profile));
    return !mayBeEcho && hasOnlyOwnDifferences(pairsById.get(id) ?? []) ? id : SHARED;
  };

  const settle = (nowMs: number, withAuthor: (event: LifecycleEvent) => LifecycleEvent): void => {
    // The absolute value ends the wait if the clock was set back.
    const isOlder = (atMs: number, ms: number): boolean => Math.abs(nowMs - atMs) >= ms;
    const pairsById = Map.groupBy(pairs, ({ instance }) => instanceId(instance));
    const profiles = waiting.flatMap(({ event }) => (instanceOf(event) === null ? event : []));
    const groups = Map.groupBy(waiting, (each) => groupOf(each, pairsById, profiles));
    const groupOfPair = ({ instance }: ReadingPair): string =>
      groups.has(instanceId(instance)) ? instanceId(instance) : SHARED;
    const mayWait = (each: Waiting): boolean =>
      !isClosed && !isOlder(each.receivedAtMs, MAX_DELAY_MS) && awaitsReading(each);
    const done = new Set<string>();
    const released = new Set<Waiting>();
    for (const [key, group] of groups) {
      const isQuiet = group.every(({ receivedAtMs }) => isOlder(receivedAtMs, EVENT_LAG_MS));
      const isSettled = isQuiet && !group.some(awaitsReading);
      if (!isSettled && !isClosed && !group.some(({ receivedAtMs }) => isOlder(receivedAtMs, MAX_DELAY_MS)))
        continue;
      const isComplete =
        isQuiet && group.every(({ receivedAtMs }) => receivedAtMs - interruptedAtMs > EVENT_LAG_MS);
      const due = group.filter((each) => !mayWait(each));
      const received = due.map((each) => ({ ...each, event: withAuthor(each.event), isRead: isRead(each) }));
      const own = pairs.filter((pair) => groupOfPair(pair) === key);
      ready.push(...attributeEdits(received, own, (id) => baselines.get(id)?.instance, isComplete));
      for (const each of due) released.add(each);
      done.add(key);
      if (key === SHARED && !isSettled) interruptedAtMs = nowMs;
    }
    waiting = waiting.filter((each) => !released.has(each));
    // A reading can arrive just before its event.
    pairs = pairs.filter((pair) =>
      groups.has(groupOfPair(pair)) ? !done.has(groupOfPair(pair)) : !isOlder(pair.seenAtMs, EVENT_LAG_MS),
    );
  };

  return {
    add: (event, nowMs) => void waiting.push({ event, receivedAtMs: nowMs }),
    close: () => void (isClosed = true),
    isEmpty: () => waiting.length + ready.length === 0,
    release(nowMs, withAuthor) {
      compare(nowMs);
      settle(nowMs, withAuthor);
      return ready.splice(0, MAX_RELEASED);
    },
  };
}
