/** Remembers who removed a member and how many instances it had, which no list shows afterward. */

import { actorOf } from '../../domain/activity/operator.ts';
import type { Removal } from '../../domain/instances/instance-evidence.ts';
import { totalInstances } from '../../domain/instances/instance.ts';
import { MINUTE_MS } from '../../domain/time.ts';
import type { Pass } from '../polling/snapshot-publisher.ts';

/** The event and the member list arrive in either order. */
const KEEP_MS = MINUTE_MS;

export function trackRemovals(): Pass {
  const removals = new Map<string, { atMs: number; removal: Removal }>();
  let counts = new Map<string, number>();
  return (snapshot, events) => {
    const { members, observedAtMs: nowMs } = snapshot;
    const add = (name: string, facts: Removal): void =>
      void removals.set(name, { atMs: nowMs, removal: { ...removals.get(name)?.removal, ...facts } });
    for (const [name, { atMs }] of removals) if (Math.abs(nowMs - atMs) > KEEP_MS) removals.delete(name);
    for (const event of events) {
      const by = event.action === 'cluster-member-removed' ? actorOf(event) : null;
      if (by !== null) add(event.subject, { by });
    }
    const before = counts;
    counts = new Map(
      members.map(({ server_name, vitals: { instances } }) => [
        server_name,
        instances ? totalInstances(instances) : 0,
      ]),
    );
    for (const [name, lostCount] of before) if (!counts.has(name) && lostCount > 0) add(name, { lostCount });
    if (removals.size === 0) return snapshot;
    return { ...snapshot, removals: new Map([...removals].map(([name, { removal }]) => [name, removal])) };
  };
}
