/** Remembers who removed a member and how many instances were lost with it, which no list shows afterward. */

import { actorOf } from '#core/domain/activity/operator.ts';
import type { Removal } from '#core/domain/instances/instance-evidence.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { Pass } from '../polling/snapshot-publisher.ts';
import type { Instances } from '../state/instances.ts';

/** The event, the member list and the instance list arrive in any order. */
const KEEP_MS = 2 * MINUTE_MS;

/** `hosted` is set from the member's departure until an instance list has shown what became of them. */
type Entry = { atMs: number; removal: Removal; hosted?: readonly Instance[] };

export function trackRemovals(
  instances: Pick<Instances, 'byMember' | 'lastReading' | 'readAtMs' | 'omitted'>,
): Pass {
  const entries = new Map<string, Entry>();
  let hostedBy = new Map<string, readonly Instance[]>();

  /** The instance list can drop the instances of a member that is away before the member list drops the member. */
  const hostedOn = ({ server_name: name, disruption }: Member): readonly Instance[] => {
    const before = disruption?.phase === 'away' ? (hostedBy.get(name) ?? []) : [];
    return before.length === 0
      ? (instances.byMember().get(name) ?? [])
      : before.filter((each) => (instances.lastReading(each)?.location ?? name) === name);
  };

  return (snapshot, events) => {
    const { members, observedAtMs: nowMs } = snapshot;
    const entryOf = (name: string): Entry => entries.get(name) ?? { atMs: nowMs, removal: {} };
    for (const [name, { atMs }] of entries) if (Math.abs(nowMs - atMs) > KEEP_MS) entries.delete(name);
    for (const event of events) {
      const by = event.action === 'cluster-member-removed' ? actorOf(event) : null;
      const entry = entryOf(event.subject);
      if (by !== null) entries.set(event.subject, { ...entry, removal: { ...entry.removal, by } });
    }
    const before = hostedBy;
    hostedBy = new Map(members.map((each) => [each.server_name, hostedOn(each)]));
    for (const [name, hosted] of before)
      if (!hostedBy.has(name)) entries.set(name, { ...entryOf(name), atMs: nowMs, hosted });
    for (const [name, { atMs, removal, hosted }] of entries) {
      if (hosted === undefined) continue;
      const lostCount = hosted.filter((each) => instances.lastReading(each) === undefined).length;
      // Only a later list shows which of them the cluster had restarted elsewhere.
      if (instances.readAtMs() < atMs && lostCount < hosted.length) continue;
      if (hosted.some((each) => instances.omitted().has(instanceId(each)))) continue;
      entries.set(name, { atMs, removal: { ...removal, ...(lostCount > 0 && { lostCount }) } });
    }
    if (entries.size === 0) return snapshot;
    return { ...snapshot, removals: new Map([...entries].map(([name, { removal }]) => [name, removal])) };
  };
}
