/**
 * Decides what it means that a list lacks a known instance. A list can be incomplete although it succeeds, so a deletion
 * needs an event, or a request for the instance itself.
 */

import { instanceOf } from '#core/domain/instances/instance-events.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import { isFinished } from '#core/domain/instances/interruption.ts';
import { isGone, mayBeCutShort } from '#core/lxd/read/omissions.ts';
import type { Fetched, ReadResult } from '#core/lxd/read/read.ts';
import { type Clock, isWithin } from '#core/util/clock.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { Instances } from '../state/instances.ts';

/**
 * The limits of the requests after one list, by result. Once an omitted instance exists, the server is probably
 * overloaded, and a later list is the cheaper way to read the rest. The list waits for the requests.
 */
const LIMITS = { gone: 100, others: 10, durationMs: 3000 } as const;
const CONCURRENT_READS = 4;
/** A watched or stopped instance gets this many turns for each turn of another one. */
const URGENT_TURNS = 5;

const INCOMPLETE: Failure = {
  kind: 'blocked',
  message: "the server's list of instances may be incomplete",
};

/** A known instance that is not in `instances`, `found` or `gone`, by `instanceId`, may still exist. */
export type CheckedList = {
  instances: Instance[];
  found: Instance[];
  gone: ReadonlySet<string>;
  isComplete: boolean;
};

type OmissionsDeps = {
  instances: Pick<Instances, 'lastKnown' | 'readAtMs' | 'records'>;
  isWatched(instance: Instance): boolean;
  read(instance: InstanceRef, origin: string): ReadResult<Instance>;
  clock: Clock;
  signal: AbortSignal;
};

export type Omissions = {
  onEvent(event: LifecycleEvent): void;
  /** Adds the omitted instances that can be read. Sets `leftOut` if others remain. */
  check(list: Fetched<Instance[]>, requestedAtMs: number): Promise<Fetched<CheckedList>>;
};

/** Takes one instance from each member and project in turn, because a list tends to omit them together. */
function interleave(instances: readonly Instance[]): Instance[] {
  const groups = Map.groupBy(instances, ({ location, project }) => `${location}/${project}`);
  return [...groups.values()]
    .flatMap((group) => group.map((instance, turn) => ({ instance, turn })))
    .toSorted((a, b) => a.turn - b.turn)
    .map(({ instance }) => instance);
}

export function trackOmissions({ instances, isWatched, read, clock, signal }: OmissionsDeps): Omissions {
  /** When an event gave up each name. It can arrive after the name was reused, so it counts only with an omission. */
  const announcedAtMs = new Map<string, number>();
  /** How often each omitted instance was requested, so that all get their turn. */
  let attempts = new Map<string, number>();

  const inTurn = (omitted: readonly Instance[]): Instance[] => {
    const stops = instances.records().filter((each) => each.evidence.seenDownAtMs && !isFinished(each));
    const stopped = new Set(stops.map(instanceId));
    const isUrgent = (each: Instance): boolean => stopped.has(instanceId(each)) || isWatched(each);
    const attemptsOf = (each: Instance): number => attempts.get(instanceId(each)) ?? 0;
    attempts = new Map(omitted.map((each) => [instanceId(each), attemptsOf(each)]));
    return interleave(omitted)
      .map((instance) => ({
        instance,
        rank: (attemptsOf(instance) + 1) / (isUrgent(instance) ? URGENT_TURNS : 1),
      }))
      .toSorted((a, b) => a.rank - b.rank)
      .map(({ instance }) => instance);
  };

  const readSome = async (omitted: readonly Instance[], origin: string) => {
    const result = { found: new Array<Instance>(), gone: new Array<Instance>(), failures: 0, ms: 0 };
    const [queue, startedAtMs] = [inTurn(omitted).values(), clock.nowMs()];
    const mayContinue = (): boolean =>
      !signal.aborted &&
      result.gone.length < LIMITS.gone &&
      result.found.length + result.failures < LIMITS.others &&
      isWithin(clock, startedAtMs, LIMITS.durationMs);
    const readQueued = async (): Promise<void> => {
      for (const instance of queue) {
        if (!mayContinue()) return;
        attempts.set(instanceId(instance), (attempts.get(instanceId(instance)) ?? 0) + 1);
        const response = await read(instance, origin);
        if (response.ok) {
          result.found.push(response.value.value);
          result.ms += response.value.ms;
        } else if (isGone(response.error)) result.gone.push(instance);
        else result.failures += 1;
      }
    };
    await Promise.all(Array.from({ length: CONCURRENT_READS }, readQueued));
    return result;
  };

  return {
    onEvent(event) {
      const ref = instanceOf(event);
      const name = event.action === 'instance-deleted' ? ref?.name : event.previousName;
      if (ref && name !== undefined) announcedAtMs.set(instanceId({ ...ref, name }), clock.nowMs());
    },
    async check(list, requestedAtMs) {
      const listed = new Set(list.value.map(instanceId));
      // An instance that was read after the request can be newer than the list.
      const isNewer = (each: Instance): boolean =>
        instances.readAtMs(each) > Math.max(requestedAtMs, instances.readAtMs());
      const omitted = instances.lastKnown().filter((each) => !listed.has(instanceId(each)) && !isNewer(each));
      const { announced = [], unexplained = [] } = Object.groupBy(omitted, (each) => {
        const atMs = announcedAtMs.get(instanceId(each));
        return atMs !== undefined && atMs > instances.readAtMs(each) ? 'announced' : 'unexplained';
      });
      for (const [id, atMs] of announcedAtMs) if (atMs < requestedAtMs) announcedAtMs.delete(id);

      const { found, gone, failures, ms } = await readSome(unexplained, list.origin);
      // A forced removal or a revoked permission can take hundreds of instances at once.
      const isListConfirmed =
        gone.length >= LIMITS.gone && found.length + failures === 0 && !list.leftOut && !mayBeCutShort(list);
      const confirmed = isListConfirmed ? unexplained : gone;
      // Nothing shows what a slow first list has omitted.
      const isUnverified = instances.lastKnown().length === 0 && mayBeCutShort(list);
      const isComplete = !isUnverified && confirmed.length + found.length === unexplained.length;
      return {
        ...list,
        value: {
          instances: list.value,
          found,
          isComplete,
          gone: new Set([...announced, ...confirmed].map(instanceId)),
        },
        ms: list.ms + ms,
        leftOut: list.leftOut ?? (isComplete ? null : INCOMPLETE),
      };
    },
  };
}
