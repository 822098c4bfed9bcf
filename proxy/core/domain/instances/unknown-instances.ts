/** Rules for the instances of an unreachable member, whose state Rollcall cannot know. */

import type { Instance } from '#core/wire/instance.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { UNKNOWN } from './instance.ts';

/**
 * If a member does not respond, the server lists its instances from the database, with the status Error and
 * without configuration or creation time.
 */
export const isPlaceholder = ({ status, createdAtMs }: Instance): boolean =>
  status === 'Error' && createdAtMs === null;

/** Returns when the member became unreachable, or null if it is reachable. */
export function unreachableSinceMs({ status, statusSince, probe }: Member): number | null {
  const times = [
    ...(probe.state === 'silent' || probe.state === 'wrong' ? [probe.since.atMs] : []),
    ...(status === 'Offline' ? [statusSince.atMs] : []),
  ];
  return times.length === 0 ? null : Math.max(...times);
}

/** `readAtMs` is when `instance` was read. An instance that is already unknown keeps its last known state. */
export const asUnknown = (instance: Instance, readAtMs: number): Instance =>
  instance.status === UNKNOWN
    ? instance
    : {
        ...instance,
        status: UNKNOWN,
        ...(!isPlaceholder(instance) && { lastKnown: { status: instance.status, atMs: readAtMs } }),
      };
