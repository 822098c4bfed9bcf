import { detailQuery, instancesQuery, seriesQuery, statusHistoryQuery } from '../../../api/member-queries.ts';
import { usageQuery } from '../../../api/instance-queries.ts';
import { CHART_RANGE } from '../../../url/chart-range.ts';
import { prefetchLoader } from '../../../api/prefetch-loader.ts';
import { useMember } from '../member-context.tsx';
import { ChartsPanel } from './ChartsPanel.tsx';
import { Commands } from './Commands.tsx';
import { ConfigTable } from './ConfigTable.tsx';
import { InstancesPanel } from './InstancesPanel.tsx';
import { MemberFacts } from './MemberFacts.tsx';
import { RibbonPanel } from './RibbonPanel.tsx';
import { SoftwareFacts } from './SoftwareFacts.tsx';
import { TopConsumers } from './TopConsumers.tsx';
import { UsageFacts } from './UsageFacts.tsx';

export const loadOverview = prefetchLoader(({ queryClient, cluster, member, at, params }) => [
  queryClient.prefetchQuery(detailQuery(cluster, member, at)),
  queryClient.prefetchQuery(instancesQuery(cluster, member, at)),
  queryClient.prefetchQuery(seriesQuery(cluster, member, CHART_RANGE.read(params), at)),
  queryClient.prefetchQuery(statusHistoryQuery(cluster, member, at)),
  queryClient.prefetchQuery(usageQuery(cluster, member, at)),
]);

export function OverviewTab() {
  const { member } = useMember();
  return (
    <>
      <InstancesPanel />
      <ChartsPanel />
      <div className="grid items-start gap-3 md:grid-cols-2 xl:grid-cols-3">
        <MemberFacts />
        <UsageFacts />
        <SoftwareFacts />
      </div>
      <RibbonPanel />
      <TopConsumers />
      <div className="grid items-start gap-3 md:grid-cols-2">
        <Commands />
        <ConfigTable config={member.config} />
      </div>
    </>
  );
}
