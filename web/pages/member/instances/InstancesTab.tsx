import { useQuery } from '@tanstack/react-query';
import { productName } from '~domain/member-status.ts';
import { prefetchLoader } from '../../../api/prefetch-loader.ts';
import { instancesQuery } from '../../../api/member-queries.ts';
import { InstanceList } from '../../../components/instances/InstanceList.tsx';
import { INSTANCE_COLUMNS } from '../../../url/instances.ts';
import { useMember } from '../member-context.tsx';

export const loadInstances = prefetchLoader(({ queryClient, cluster, member, at }) => [
  queryClient.prefetchQuery(instancesQuery(cluster, member, at)),
]);

const COLUMNS = INSTANCE_COLUMNS.filter((column) => column !== 'member');

export function InstancesTab() {
  const { cluster, member, at, view, nowMs } = useMember();
  const identity = view.snapshot.cluster;
  return (
    <InstanceList
      query={useQuery(instancesQuery(cluster, member.server_name, at))}
      cluster={identity}
      nowMs={nowMs}
      columns={COLUMNS}
      emptyMessage="There are no instances on this member."
      note={
        member.status === 'Offline' && (
          <p className="border-b border-line px-5 py-2.5 text-sm text-soft">
            {productName(identity)} cannot reach this offline member, so its instances are listed by name
            only, with status Error.
          </p>
        )
      }
    />
  );
}
