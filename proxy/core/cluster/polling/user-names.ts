/** Remembers the names of the users behind events and operations. Detection never waits for a lookup. */

import { isBearerId, isFingerprint } from '#core/domain/activity/operator.ts';
import { boundedMap } from '#core/domain/bounded-map.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { type Clock, isWithin } from '#core/util/clock.ts';
import type { Result } from '#core/util/result.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import { changesClient } from './client-names.ts';

const RETRY_MS = MINUTE_MS;
const MAX_USERS = 1000;

type Lookup =
  | { state: 'pending' }
  | { state: 'failed'; atMs: number }
  | { state: 'done'; name: string | null };

export type UserNamesDeps = {
  fetch(id: string): Promise<Result<string | null, Failure>>;
  /** Stands in until the lookup is done, so that a user's first event has a name too. */
  listedName?(id: string): string | undefined;
  onNamed(id: string, name: string): void;
  clock: Clock;
};

export type UserNames = {
  /** Starts a lookup if the user is new. */
  nameOf(username: string): string | undefined;
  withName(event: LifecycleEvent): LifecycleEvent;
  /** Whether the lookup of the event's user is under way. */
  isPending(event: LifecycleEvent): boolean;
  onEvent(event: LifecycleEvent): void;
};

export function createUserNames({ fetch, listedName, onNamed, clock }: UserNamesDeps): UserNames {
  const lookups = boundedMap<Lookup>(MAX_USERS);

  const lookUp = async (id: string): Promise<void> => {
    lookups.set(id, { state: 'pending' });
    const result = await fetch(id);
    lookups.set(
      id,
      result.ok ? { state: 'done', name: result.value } : { state: 'failed', atMs: clock.nowMs() },
    );
    if (result.ok && result.value !== null) onNamed(id, result.value);
  };

  const nameOf = (username: string): string | undefined => {
    const lookup = lookups.get(username);
    if (lookup?.state === 'done') return lookup.name ?? undefined;
    const isDue =
      lookup === undefined || (lookup.state === 'failed' && !isWithin(clock, lookup.atMs, RETRY_MS));
    if (!isFingerprint(username) && !isBearerId(username)) return undefined;
    if (isDue) void lookUp(username);
    return listedName?.(username);
  };

  return {
    nameOf,
    withName(event) {
      const { requestor } = event;
      const name =
        requestor === null || requestor.protocol === 'cluster' ? undefined : nameOf(requestor.username);
      return name === undefined ? event : { ...event, requestorName: name };
    },
    isPending: ({ requestor }) => requestor !== null && lookups.get(requestor.username)?.state === 'pending',
    onEvent(event) {
      if (changesClient(event)) lookups.delete(event.subject);
    },
  };
}
