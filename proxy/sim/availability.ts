/** Pools and networks that fail to start on one member, with the warnings that servers raise for them. */

import { autostart } from './instances/boot.ts';
import type { Member } from './member.ts';
import type { Network } from './networks.ts';
import type { Cluster } from './request.ts';
import type { Pool } from './storage/pools.ts';

type Failure = { type: string; subject: string; last_message: string; entity_url: string; project?: string };

function report(failure: Failure, member: Member, available: boolean, cluster: Cluster): void {
  if (!available) {
    cluster.warnings.raise({ ...failure, location: member.name, severity: 'high' });
    return;
  }
  cluster.warnings.resolve(member.name, failure.type, failure.subject);
  if (member.responsive) autostart(member, cluster);
}

export function setPoolAvailable(pool: Pool, member: Member, available: boolean, cluster: Cluster): void {
  if (cluster.pools.isAvailable(pool.name, member) === available) return;
  cluster.pools.setAvailable(pool, member, available);
  const failure = {
    type: 'Storage pool unavailable',
    subject: pool.name,
    entity_url: `/1.0/storage-pools/${encodeURIComponent(pool.name)}`,
    last_message: 'Failed to mount the storage pool: no such file or directory',
  };
  report(failure, member, available, cluster);
}

export function setNetworkAvailable(
  network: Network,
  member: Member,
  available: boolean,
  cluster: Cluster,
): void {
  if (cluster.networks.isAvailable(network, member) === available) return;
  cluster.networks.setAvailable(network, member, available);
  const query = network.project === 'default' ? '' : `?project=${encodeURIComponent(network.project)}`;
  const failure = {
    type: 'Network unavailable',
    subject: `${network.project}/${network.name}`,
    entity_url: `/1.0/networks/${encodeURIComponent(network.name)}${query}`,
    last_message: 'Failed starting: Parent interface not found',
    project: network.project,
  };
  report(failure, member, available, cluster);
}

export function makeAllAvailable(member: Member, cluster: Cluster): void {
  for (const pool of cluster.pools.list()) setPoolAvailable(pool, member, true, cluster);
  for (const network of cluster.networks.all()) setNetworkAvailable(network, member, true, cluster);
}
