/**
 * Decides which responses of Ceph's managers are new. A manager serves its last collection with status 200 for as long
 * as it runs, and does not state its age. Only its counter of collections shows that it still collects.
 */

import * as z from 'zod/mini';
import { worstOf } from '#core/domain/resources/ceph.ts';
import { CEPH_INTERVAL_MS } from '#core/domain/server-timings.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { CephReading } from '#core/wire/ceph-reading.ts';
import type { CephRound, ManagerResponse } from './managers.ts';

/** Applies until the interval has been measured. It is the longest that is in common use. */
const ASSUMED_INTERVAL_MS = MINUTE_MS;
/** A standby manager takes over after 30 s, and then starts its modules. */
const OVERDUE_MS = 2 * MINUTE_MS;
/** After a longer pause of Rollcall, a counter that has risen proves nothing about the present. */
const MAX_GAP_MS = 5 * MINUTE_MS;
/** Without a counter, assume the default interval, and that the reports of the OSDs are a few seconds older still. */
const UNCOUNTED_AGE_MS = 2 * CEPH_INTERVAL_MS;

const Counter = z.object({
  /** The last two values, oldest first, each with the last request that returned it. */
  seen: z.array(z.object({ count: z.number(), requestedAtMs: z.number() })),
  risenAtMs: z.nullable(z.number()),
});
type Counter = z.infer<typeof Counter>;

const Collection = z.object({
  reading: CephReading,
  requestedAtMs: z.number(),
  /** The manager began to collect after this time. Null if that is unknown. */
  beganAfterMs: z.nullable(z.number()),
});
export type Collection = z.infer<typeof Collection>;

/** Proxies that share a database also share this state. */
export const CephState = z.object({
  /** `waiting`: a manager responds, but has had nothing new since the start or the last failure. */
  status: z.union([
    z.object({ is: z.enum(['waiting', 'read', 'stale']) }),
    z.object({ is: z.literal('failed'), error: z.string() }),
  ]),
  /** The last two new readings, oldest first. */
  collections: z.array(Collection),
  counters: z.record(z.string(), Counter),
  /** The last two measurements of the interval. */
  intervalsMs: z.array(z.number()),
  /** When a manager was last seen to collect, or else when the requests began. */
  progressAtMs: z.number(),
  requestedAtMs: z.number(),
});
export type CephState = z.infer<typeof CephState>;

/** A manager that was blocked makes one measurement too long. */
const intervalOf = ({ intervalsMs }: CephState): number =>
  intervalsMs.length === 0 ? ASSUMED_INTERVAL_MS : Math.min(...intervalsMs);

const delayOf = (state: CephState): number => state.requestedAtMs - state.progressAtMs - intervalOf(state);

export const isOverdue = (state: CephState): boolean => delayOf(state) >= OVERDUE_MS;

/** Whether the next collection should have arrived. Polling makes both the measurement and the arrival inexact. */
export const isLate = (state: CephState): boolean => delayOf(state) > CEPH_INTERVAL_MS;

export const initialCephState = (atMs: number): CephState => ({
  status: { is: 'waiting' },
  collections: [],
  counters: {},
  intervalsMs: [],
  progressAtMs: atMs,
  requestedAtMs: atMs,
});

type Counted = { counter: Counter; hasMoved: boolean; intervalMs?: number; collection?: Collection };

function follow(
  before: Counter | undefined,
  { reading, count }: ManagerResponse,
  requestedAtMs: number,
): Counted {
  const { seen = [], risenAtMs = null } = before ?? {};
  if (count === null) {
    const collection = { reading, requestedAtMs, beganAfterMs: requestedAtMs - UNCOUNTED_AGE_MS };
    return { counter: { seen: [], risenAtMs: null }, hasMoved: true, collection };
  }
  const [last, current] = [seen.at(-1), { count, requestedAtMs }];
  if (count === last?.count)
    return { counter: { seen: [...seen.slice(0, -1), current], risenAtMs }, hasMoved: false };
  // The first value after a takeover is never a rise, which skips the collection that has no placement groups yet.
  if (last === undefined || count < last.count)
    return { counter: { seen: [current], risenAtMs: null }, hasMoved: true };
  // The collection right after one that was seen can already have been running at that time.
  const beganAfterMs = seen.findLast((each) => each.count <= count - 2)?.requestedAtMs ?? null;
  return {
    counter: { seen: [last, current], risenAtMs: requestedAtMs },
    hasMoved: true,
    ...(risenAtMs !== null && { intervalMs: (requestedAtMs - risenAtMs) / (count - last.count) }),
    collection: { reading, requestedAtMs, beganAfterMs },
  };
}

export function nextCephState(
  previous: CephState | null,
  { requestedAtMs, responses }: CephRound,
): CephState {
  const before =
    previous !== null && Math.abs(requestedAtMs - previous.requestedAtMs) <= MAX_GAP_MS
      ? previous
      : initialCephState(requestedAtMs);
  const counted = (responses.ok ? responses.value : []).map((each) => ({
    manager: each.manager,
    ...follow(before.counters[each.manager], each, requestedAtMs),
  }));
  const collection = worstOf(counted.flatMap((each) => each.collection ?? []));
  const state: CephState = {
    ...before,
    counters: {
      ...before.counters,
      ...Object.fromEntries(counted.map((each) => [each.manager, each.counter])),
    },
    intervalsMs: [...before.intervalsMs, ...counted.flatMap((each) => each.intervalMs ?? [])].slice(-2),
    progressAtMs: counted.some(({ hasMoved }) => hasMoved) ? requestedAtMs : before.progressAtMs,
    requestedAtMs,
  };
  if (collection !== undefined)
    return { ...state, status: { is: 'read' }, collections: [...before.collections, collection].slice(-2) };
  const collections = isOverdue(state) ? [] : before.collections;
  if (!responses.ok) return { ...state, status: { is: 'failed', error: responses.error }, collections };
  if (isOverdue(state)) return { ...state, status: { is: 'stale' }, collections };
  return { ...state, status: { is: before.status.is === 'read' ? 'read' : 'waiting' } };
}
