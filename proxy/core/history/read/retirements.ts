/** Finds the watched instances that someone deleted or left stopped. That is no problem, but worth a line. */

import { actorOf } from '#core/domain/activity/operator.ts';
import { SHORT_LIFE_MS } from '#core/domain/activity/short-lived.ts';
import { EVENT_LAG_MS } from '#core/domain/edits/edit-events.ts';
import { instanceKey, instanceOf } from '#core/domain/instances/instance-events.ts';
import { type WatchRules, isWatched } from '#core/domain/instances/instance-watch.ts';
import { MAX_SPAN_INSTANCES } from '#core/domain/instances/spans.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { HistoryReader } from '../history.ts';
import type { LastingEvents } from '../store.ts';
import { unwrap } from './store-reads.ts';

/** Each costs a read of its member's instances. */
const MAX_LOOKUPS = 50;
/** The instances have been read by this time after the history's start. */
const FIRST_LIST_MS = 30 * SECOND_MS;

/** An instance that `disappeared` left the list without an event, so it may only be hidden from Rollcall. */
export type Retirement = {
  verb: 'deleted' | 'stopped' | 'disappeared';
  instance: Instance;
  atMs: number;
  by: string | null;
  /** Whether a new instance has the name of the deleted one. */
  isRecreated?: boolean;
};

type Past = Pick<HistoryReader, 'instances' | 'allInstances' | 'spans'>;

/** `events` are the range's lasting events, oldest first. A list is null if it could not be read. */
export type InstanceTurnover = {
  fromMs: number;
  toMs: number;
  events: readonly LifecycleEvent[];
  atStart: readonly Instance[] | null;
  atEnd: readonly Instance[] | null;
};

const byKey = (list: readonly Instance[] | null): Map<string, Instance> =>
  new Map(list?.map((each) => [instanceKey(each), each]));

async function readDeletions(
  history: Past,
  { events, atStart, atEnd }: InstanceTurnover,
): Promise<Retirement[]> {
  const [earlier, remaining] = [byKey(atStart), byKey(atEnd)];
  const found = new Map<string, Retirement>();
  let lookups = 0;
  for (const event of events.toReversed()) {
    const ref = event.action === 'instance-deleted' ? instanceOf(event) : null;
    const key = ref && instanceKey(ref);
    if (key === null || found.has(key)) continue;
    const successor = remaining.get(key);
    // A move deletes an instance too, but only after its copy exists.
    if (successor !== undefined && (successor.createdAtMs ?? 0) < event.atMs) continue;
    let instance = earlier.get(key);
    if (instance === undefined && lookups < MAX_LOOKUPS) {
      lookups += 1;
      const atMs = event.atMs - EVENT_LAG_MS;
      const list =
        event.location === null ? history.allInstances(atMs) : history.instances(event.location, atMs);
      instance = (await unwrap(list))?.value?.find((each) => instanceKey(each) === key);
    }
    const isRecreated = successor !== undefined;
    if (instance)
      found.set(key, { verb: 'deleted', instance, atMs: event.atMs, by: actorOf(event), isRecreated });
  }
  return [...found.values()];
}

/** Returns the instances that are gone at the end, although no event or rename explains it. */
function missingOf({ events, atStart, atEnd }: InstanceTurnover): Instance[] {
  if (atStart === null || atEnd === null) return [];
  const earlier = byKey(atStart);
  const explained = new Set([
    ...atEnd.flatMap((each) => [each, each.formerly ?? each].map(instanceKey)),
    ...events.flatMap(({ action, project, subject, previousName = subject }) =>
      action === 'instance-deleted' || action === 'instance-renamed'
        ? instanceKey({ project: project ?? 'default', name: previousName })
        : [],
    ),
  ]);
  // Only the last of several renames is recorded, but the time of creation stays.
  const arrived = new Set(atEnd.flatMap((each) => (earlier.has(instanceKey(each)) ? [] : each.createdAtMs)));
  return atStart.filter((each) => !explained.has(instanceKey(each)) && !arrived.has(each.createdAtMs));
}

async function readDisappearances(history: Past, turnover: InstanceTurnover): Promise<Retirement[]> {
  const missing = missingOf(turnover).slice(0, MAX_SPAN_INSTANCES);
  if (missing.length === 0) return [];
  const { fromMs, toMs } = turnover;
  const { instances } = await unwrap(history.spans({ fromMs, toMs, instances: missing }));
  return missing.flatMap((instance, index) => {
    const spans = instances[index]?.spans ?? [];
    const last = spans.findLastIndex(({ state }) => state === 'observed');
    const atMs = spans.slice(last + 1).find(({ state }) => state === 'absent')?.fromMs;
    // The incident of a member that was removed by force names what was lost with it.
    const wasLost = spans.some(({ ending }) => ending?.kind === 'removed' && ending.member !== undefined);
    return atMs === undefined || wasLost ? [] : { verb: 'disappeared', instance, atMs, by: null };
  });
}

/** An instance stays stopped while its member is down. */
export const isStopped = ({ status, lastKnown }: Instance): boolean =>
  (lastKnown?.status ?? status) === 'Stopped';

/** Oldest first. Call within `catchStoreErrors`. */
export async function readRetirements(
  history: Past,
  turnover: InstanceTurnover,
  watch: WatchRules | undefined,
): Promise<Retirement[]> {
  const stops = (turnover.atEnd ?? []).flatMap((instance): Retirement[] => {
    const { reason } = instance;
    return isStopped(instance) && reason?.kind === 'requested' && reason.atMs >= turnover.fromMs
      ? [{ verb: 'stopped', instance, atMs: reason.atMs, by: reason.by }]
      : [];
  });
  const gone = [
    ...(await readDeletions(history, turnover)),
    ...(await readDisappearances(history, turnover)),
  ];
  const hasLasted = ({ instance, atMs }: Retirement): boolean =>
    !instance.ephemeral && atMs - (instance.createdAtMs ?? 0) > SHORT_LIFE_MS;
  return [...stops, ...gone]
    .filter((each) => hasLasted(each) && isWatched(each.instance, watch))
    .toSorted((a, b) => a.atMs - b.atMs);
}

/** `firstMs` is the start of the history. Call within `catchStoreErrors`. */
export async function readTurnover(
  history: Pick<HistoryReader, 'allInstances' | 'lastingEvents'>,
  range: { fromMs: number; toMs: number },
  firstMs: number | null,
): Promise<InstanceTurnover & Pick<LastingEvents, 'items' | 'shortLived'>> {
  const fromMs = Math.min(range.toMs, Math.max(range.fromMs, firstMs ?? range.toMs));
  const { items, shortLived } = await unwrap(history.lastingEvents({ fromMs, toMs: range.toMs }));
  const listedMs = Math.min(range.toMs, Math.max(fromMs, (firstMs ?? 0) + FIRST_LIST_MS));
  return {
    ...range,
    items,
    shortLived,
    events: items.toReversed().flatMap((each) => (each.kind === 'lifecycle' ? each.event : [])),
    atStart: (await unwrap(history.allInstances(listedMs))).value,
    atEnd: (await unwrap(history.allInstances(range.toMs))).value,
  };
}
