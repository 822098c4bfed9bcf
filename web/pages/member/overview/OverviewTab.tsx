import { detailQuery, seriesQuery, statusHistoryQuery } from '../../../api/member-queries.ts';
import { usageQuery } from '../../../api/instance-queries.ts';
import { CHART_RANGE } from '../../../url/chart-range.ts';
import { prefetchLoader } from '../../../api/prefetch-loader.ts';
import { useMember } from '../member-context.tsx';
import { ChartsPanel } from './ChartsPanel.tsx';
import { Commands, MemberDownHelp } from './Commands.tsx';
import { ConfigTable } from './ConfigTable.tsx';
import { DatabaseRole } from './DatabaseRole.tsx';
import { MemberFacts } from './MemberFacts.tsx';
import { RibbonPanel } from './RibbonPanel.tsx';
import { SoftwareFacts } from './SoftwareFacts.tsx';
import { TopConsumers } from './TopConsumers.tsx';
import { UsageFacts } from './UsageFacts.tsx';
import { StatusSources } from './StatusSources.tsx';

export const loadOverview = prefetchLoader(({ queryClient, cluster, member, at, params }) => [
  queryClient.prefetchQuery(detailQuery(cluster, member, at)),
  queryClient.prefetchQuery(seriesQuery(cluster, member, CHART_RANGE.read(params), at)),
  queryClient.prefetchQuery(statusHistoryQuery(cluster, member, at)),
  queryClient.prefetchQuery(usageQuery(cluster, member, at)),
]);

export function OverviewTab() {
  const { member } = useMember();
  return (
    <>
      <MemberDownHelp />
      <div className="grid gap-4 md:grid-cols-2 xl:grid-cols-3">
        <StatusSources />
        <DatabaseRole />
      </div>
      <RibbonPanel />
      <ChartsPanel />
      <TopConsumers />
      <div className="grid items-start gap-4 md:grid-cols-2 xl:grid-cols-3">
        <div className="flex min-w-0 flex-col gap-4">
          <UsageFacts />
          <Commands />
        </div>
        <div className="flex min-w-0 flex-col gap-4">
          <MemberFacts />
          <ConfigTable config={member.config} />
        </div>
        <SoftwareFacts />
      </div>
    </>
  );
}
