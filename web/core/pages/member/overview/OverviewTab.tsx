import { isStandalone } from '~domain/members/standalone.ts';
import { usageQuery } from '#web/core/api/instance-queries.ts';
import { instancesQuery, serverQuery } from '#web/core/api/member-queries.ts';
import { prefetchLoader } from '#web/core/api/prefetch-loader.ts';
import { Digest } from '#web/core/components/slots.tsx';
import { MissingNotes } from '#web/core/pages/overview/MissingNotes.tsx';
import { OverviewLists } from '#web/core/pages/overview/OverviewLists.tsx';
import { useMember } from '../member-context.tsx';
import { InstancesPanel } from './InstancesPanel.tsx';
import { MemberFacts } from './MemberFacts.tsx';
import { MemberOutages, useMemberHistory } from './MemberOutages.tsx';
import { MemberTrends } from './MemberTrends.tsx';
import { ServerInstances } from './ServerInstances.tsx';

export const loadOverview = prefetchLoader(({ queryClient, cluster, member, at }) => [
  queryClient.prefetchQuery(serverQuery(cluster, member, at)),
  queryClient.prefetchQuery(instancesQuery(cluster, member, at)),
  queryClient.prefetchQuery(usageQuery(cluster, member, at)),
]);

const TREND_TOPICS = ['state', 'resources', 'pools'] as const;

export function OverviewTab() {
  const history = useMemberHistory();
  const board = useMember();
  const trends = (
    <MemberTrends
      outagesMs={history.outages.flatMap(({ span, isPlanned }) => (isPlanned ? [] : span.startedAtMs))}
    />
  );
  if (isStandalone(board.view.snapshot)) {
    return (
      <>
        {trends}
        <MissingNotes
          snapshot={board.view.snapshot}
          topics={TREND_TOPICS}
          nowMs={board.nowMs}
          className="text-sm text-soft"
        />
        <Digest
          cluster={board.cluster}
          board={board}
          recording={board.view.snapshot.recording}
          incidents={[board.view.snapshot.incident]}
          nowMs={board.nowMs}
        />
        <ServerInstances />
        <OverviewLists board={board} />
        <div className="grid grid-cols-[minmax(0,1fr)] items-start gap-3 xl:grid-cols-[minmax(0,1fr)_22.5rem]">
          <MemberOutages {...history} />
          <MemberFacts />
        </div>
      </>
    );
  }
  return (
    <div className="grid items-start gap-3 xl:grid-cols-[minmax(0,1fr)_22.5rem]">
      <div className="flex min-w-0 flex-col gap-3">
        {trends}
        <InstancesPanel />
        <MemberOutages {...history} />
      </div>
      <MemberFacts />
    </div>
  );
}
