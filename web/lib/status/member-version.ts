/** The versions that pages show. A waiting daemon reports none, so its probe still has the previous number. */

import { productName } from '~domain/members/member-status.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import { compareNatural } from '../text/natural.ts';

const NEWER = 'newer';

export const versionOf = ({ upgrade, probe }: Member): string | null =>
  upgrade === 'waiting' ? NEWER : probe.version;

const versionsOf = (members: readonly Member[]): Set<string> =>
  new Set(members.flatMap((member) => versionOf(member) ?? []));

export function versionsDiffer({ members }: Pick<ClusterSnapshot, 'members'>): boolean {
  const versions = versionsOf(members);
  return versions.size > 1 || versions.has(NEWER);
}

/** For example `LXD 6.9`, `Incus 7.0, 7.5` or `LXD 6.9 and a newer version`. Null if no member has a version. */
export function describeVersions({ cluster }: ClusterSnapshot, members: readonly Member[]): string | null {
  const versions = versionsOf(members);
  // Once one member has responded with the newer version, its number is known.
  const hasUnreported = versions.delete(NEWER) && members.every(({ upgrade }) => upgrade !== 'upgraded');
  const [product, numbers] = [productName(cluster), [...versions].toSorted(compareNatural).join(', ')];
  if (numbers === '') return hasUnreported ? `${product}, a newer version` : null;
  return `${product} ${numbers}${hasUnreported ? ' and a newer version' : ''}`;
}
