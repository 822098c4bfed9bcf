/** Feeds each snapshot to `nextUpgrade`, and keeps its result. */

import { jsonEqual } from '#core/domain/members/same-listing.ts';
import { nextUpgrade, withRole, withUpgrade } from '#core/domain/members/upgrade.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { UpgradeRole } from '#core/wire/upgrade.ts';
import type { DisruptionsDeps } from './disruptions.ts';

const byUrl = ({ members }: ClusterSnapshot): Map<string, Member> =>
  new Map(members.map((each) => [each.url, each]));

export function trackUpgrade({
  first,
  serverOf,
}: Pick<DisruptionsDeps, 'first' | 'serverOf'>): (snapshot: ClusterSnapshot) => ClusterSnapshot {
  let [upgrade, previous] = [first.upgrade, byUrl(first)];
  /** Several consumers rely on an unchanged member being the same object. */
  const decorated = new WeakMap<Member, Member>();
  const decorate = (member: Member, role: UpgradeRole | undefined): Member => {
    if (member.upgrade === role) return member;
    const output = withRole(decorated.get(member) ?? member, role);
    decorated.set(member, output);
    return output;
  };

  return (snapshot) => {
    // Until the first poll ends, the members are those from history.
    if (snapshot.parts.members.status === 'pending') return snapshot;
    const decision = nextUpgrade(upgrade, {
      snapshot,
      previous: ({ url }) => previous.get(url),
      currentVersion({ url, probe }) {
        const readAtMs = serverOf(url).part.observedAtMs ?? -Infinity;
        const isOfThisDaemon = readAtMs >= Math.max(probe.since.atMs, snapshot.watchedSinceMs);
        return probe.state === 'answering' && isOfThisDaemon ? probe.version : null;
      },
    });
    if (!jsonEqual(upgrade, decision?.upgrade)) upgrade = decision?.upgrade;
    const result = withUpgrade(snapshot, decision && upgrade ? { ...decision, upgrade } : null, decorate);
    previous = byUrl(result);
    return result;
  };
}
