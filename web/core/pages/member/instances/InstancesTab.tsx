import { useQuery } from '@tanstack/react-query';
import { unreachableSinceMs } from '~domain/instances/unknown-instances.ts';
import { usageQuery } from '#web/core/api/instance-queries.ts';
import { instancesQuery } from '#web/core/api/member-queries.ts';
import { prefetchLoader } from '#web/core/api/prefetch-loader.ts';
import { InstanceList } from '#web/core/components/instances/InstanceList.tsx';
import { useTerms } from '#web/core/components/useTerms.ts';
import { HOST_COLUMNS } from '#web/core/url/instances.ts';
import { useMember } from '../member-context.tsx';
import { useMemberUsage } from '../member-usage.ts';

export const loadInstances = prefetchLoader(({ queryClient, cluster, member, at }) => [
  queryClient.prefetchQuery(instancesQuery(cluster, member, at)),
  queryClient.prefetchQuery(usageQuery(cluster, member, at)),
]);

export function InstancesTab() {
  const { cluster, member, at, view, briefing, nowMs } = useMember();
  const query = useQuery(instancesQuery(cluster, member.server_name, at));
  const terms = useTerms();
  const usage = useMemberUsage();
  const hasUnknown = query.data?.value?.some(({ status }) => status === 'Unknown') === true;
  return (
    <InstanceList
      query={query}
      usage={usage.query}
      isUsageLastKnown={usage.isLastKnown}
      snapshot={view.snapshot}
      briefing={briefing}
      nowMs={nowMs}
      columns={HOST_COLUMNS}
      emptyMessage={`There are no instances on this ${terms.member}.`}
      note={
        hasUnknown &&
        unreachableSinceMs(member) !== null && (
          <p className="border-b border-line px-5 py-2.5 text-sm text-soft">
            This {terms.member} is unreachable, so the state of its instances is unknown. They may still be
            running.
          </p>
        )
      }
    />
  );
}
