import { usageQuery } from '#web/core/api/instance-queries.ts';
import { instancesQuery, serverQuery } from '#web/core/api/member-queries.ts';
import { prefetchLoader } from '#web/core/api/prefetch-loader.ts';
import { InstancesPanel } from './InstancesPanel.tsx';
import { MemberFacts } from './MemberFacts.tsx';
import { MemberOutages, useMemberHistory } from './MemberOutages.tsx';
import { MemberTrends } from './MemberTrends.tsx';

export const loadOverview = prefetchLoader(({ queryClient, cluster, member, at }) => [
  queryClient.prefetchQuery(serverQuery(cluster, member, at)),
  queryClient.prefetchQuery(instancesQuery(cluster, member, at)),
  queryClient.prefetchQuery(usageQuery(cluster, member, at)),
]);

export function OverviewTab() {
  const history = useMemberHistory();
  return (
    <div className="grid items-start gap-3 xl:grid-cols-[minmax(0,1fr)_22.5rem]">
      <div className="flex min-w-0 flex-col gap-3">
        <MemberTrends
          outagesMs={history.outages.flatMap(({ span, isPlanned }) => (isPlanned ? [] : span.startedAtMs))}
        />
        <InstancesPanel />
        <MemberOutages {...history} />
      </div>
      <MemberFacts />
    </div>
  );
}
