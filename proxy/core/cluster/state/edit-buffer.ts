/**
 * Delays the events of edits until the instances have been read again, so that each is stored with its differences.
 * Detection does not wait for them.
 */

import { MAX_EVENTS } from '../../domain/activity/limits.ts';
import {
  EVENT_LAG_MS,
  type ReadingPair,
  type ReceivedEdit,
  attributeEdits,
  usesProfile,
} from '../../domain/edits/attribution.ts';
import type { Settings } from '../../domain/edits/differences.ts';
import { instanceOf } from '../../domain/instances/instance-events.ts';
import { UNKNOWN, instanceId } from '../../domain/instances/instance.ts';
import { SECOND_MS } from '../../domain/time.ts';
import { settingsOf } from '../../lxd/read/instance-settings.ts';
import type { LifecycleEvent } from '../../wire/event.ts';
import type { Instance } from '../../wire/instance.ts';
import type { Instances } from './instances.ts';

const MAX_DELAY_MS = 30 * SECOND_MS;
/** A view has room for the other events of the same snapshot too. */
const MAX_RELEASED = MAX_EVENTS / 2;

export type EditBuffer = {
  add(event: LifecycleEvent, nowMs: number): void;
  /** Compares the readings, and returns the events that are ready. `withAuthor` adds what is known of their users. */
  release(nowMs: number, withAuthor: (event: LifecycleEvent) => LifecycleEvent): LifecycleEvent[];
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

  return {
    add: (event, nowMs) => void waiting.push({ event, receivedAtMs: nowMs }),
    isEmpty: () => waiting.length + ready.length === 0,
    release(nowMs, withAuthor) {
      compare(nowMs);
      // The absolute value ends the wait if the clock was set back.
      const isOlder = (atMs: number, ms: number): boolean => Math.abs(nowMs - atMs) >= ms;
      const [first, last] = [waiting[0], waiting.at(-1)];
      if (first && last) {
        const isQuiet = isOlder(last.receivedAtMs, EVENT_LAG_MS);
        const isSettled = isQuiet && !waiting.some(awaitsReading);
        if (isSettled || isOlder(first.receivedAtMs, MAX_DELAY_MS)) {
          const isComplete = isQuiet && first.receivedAtMs - interruptedAtMs > EVENT_LAG_MS;
          const mayWait = (each: Waiting): boolean =>
            !isOlder(each.receivedAtMs, MAX_DELAY_MS) && awaitsReading(each);
          const received = waiting
            .filter((each) => !mayWait(each))
            .map((each) => ({ ...each, event: withAuthor(each.event), isRead: isRead(each) }));
          ready.push(...attributeEdits(received, pairs, (id) => baselines.get(id)?.instance, isComplete));
          [waiting, pairs] = [waiting.filter(mayWait), []];
          if (!isSettled) interruptedAtMs = nowMs;
        }
      } else pairs = pairs.filter(({ seenAtMs }) => !isOlder(seenAtMs, EVENT_LAG_MS));
      return ready.splice(0, MAX_RELEASED);
    },
  };
}
