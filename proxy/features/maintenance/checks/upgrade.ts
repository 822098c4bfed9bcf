/** Detects a package upgrade that blocks the cluster until every member has it. */

import type { Cluster } from '#core/cluster/cluster.ts';
import { isFresh } from '#core/domain/freshness.ts';
import { productName } from '#core/domain/members/member-status.ts';
import { membersIn } from '#core/domain/members/upgrade-roles.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { listNames } from '#features/actions/preview/findings.ts';

const namesOf = (members: readonly Member[]): string =>
  listNames(members.map(({ server_name }) => server_name));

/** Returns the explanation for the operator, or null if no member is blocked. */
export function detectBlockingUpgrade(cluster: Pick<Cluster, 'view'>, now: () => number): string | null {
  const { snapshot } = cluster.view();
  const blocked = snapshot.members.filter(({ status }) => status === 'Blocked');
  if (blocked.length === 0 || !isFresh(snapshot.parts.members, snapshot, now())) return null;
  if (snapshot.upgrade?.phase === 'starting') return null;
  const [waiting, left] = [membersIn(snapshot, 'waiting'), membersIn(snapshot, 'outdated', 'restarting')];
  const product = productName(snapshot.cluster);
  const cause =
    waiting.length === 0
      ? `${namesOf(blocked)} ${blocked.length === 1 ? 'is' : 'are'} Blocked, because the members run different versions of ${product}.`
      : `${product} was upgraded on ${namesOf(waiting)}, and stays blocked there until every member has the same version.`;
  const targets = left.length === 0 ? 'the other members' : namesOf(left);
  return `${cause} All members must be upgraded now: upgrade the ${product} package on ${targets} without rebooting, then resume the run.`;
}
