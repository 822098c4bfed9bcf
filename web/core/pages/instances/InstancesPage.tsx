import { useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';
import { isStandalone } from '~domain/members/standalone.ts';
import { usageQuery } from '#web/core/api/instance-queries.ts';
import { clusterInstancesQuery } from '#web/core/api/member-queries.ts';
import { prefetchLoader } from '#web/core/api/prefetch-loader.ts';
import { useLevelTitle } from '#web/core/components/frame/useLevelIcon.ts';
import { InstanceList } from '#web/core/components/instances/InstanceList.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { useAt } from '#web/core/url/at.tsx';
import { HOST_COLUMNS, INSTANCE_COLUMNS } from '#web/core/url/instances.ts';

export const loadClusterInstances = prefetchLoader(({ queryClient, cluster, at }) => [
  queryClient.prefetchQuery(clusterInstancesQuery(cluster, at)),
  queryClient.prefetchQuery(usageQuery(cluster, null, at)),
]);

/** Lists the instances on all members at the selected time. */
export function InstancesPage() {
  const { cluster = '' } = useParams();
  const { view, look, briefing, nowMs } = useDashboard(cluster);
  const at = useAt();
  const identity = view.snapshot.cluster;
  const standalone = isStandalone(view.snapshot);
  useLevelTitle(look, 'Instances', identity.name);
  return (
    <InstanceList
      query={useQuery(clusterInstancesQuery(cluster, at))}
      usage={useQuery(usageQuery(cluster, null, at))}
      snapshot={view.snapshot}
      briefing={briefing}
      nowMs={nowMs}
      columns={standalone ? HOST_COLUMNS : INSTANCE_COLUMNS}
      isPage
      emptyMessage={`There are no instances ${standalone ? 'on this server' : 'in this cluster'}.`}
    />
  );
}
