import type { RunsOn } from '../../config/config.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';

export function withOwnHost(snapshot: ClusterSnapshot, runsOn: RunsOn | undefined): ClusterSnapshot {
  const { ownHost: _ownHost, ...cluster } = snapshot.cluster;
  return {
    ...snapshot,
    cluster: { ...cluster, ...(runsOn?.kind === 'member' && { ownHost: { member: runsOn.name } }) },
  };
}
