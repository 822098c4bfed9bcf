import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { areInstancesLive, isFresh } from '~domain/freshness.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import type { Instance } from '~wire/instance.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { clusterInstancesQuery } from '../../api/member-queries.ts';
import { InstanceLink } from '../../components/InstanceLink.tsx';
import { StatusShape } from '../../components/StatusShape.tsx';
import { InstanceShape } from '../../components/instances/InstanceStatus.tsx';
import { sortRows } from '../../lib/rows.ts';
import { Panel } from '../../ui/Panel.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { hideCutRow } from '../../ui/whole-rows.ts';
import { useAt } from '../../url/at.tsx';
import { usePaths } from '../../url/paths.ts';
import { sortMembers } from './member-rows.ts';

const MAX_NAMES = 12;

/** Names the instances on each member, those with a problem first. */
export function InstancesPanel({ snapshot, nowMs }: { snapshot: ClusterSnapshot; nowMs: number }) {
  const { cluster, members, rings, instanceProblems } = snapshot;
  const paths = usePaths();
  const { data, isError } = useQuery(clusterInstancesQuery(cluster.key, useAt()));
  const isLive = !isError && isFresh(snapshot, snapshot, nowMs) && areInstancesLive(rings.instances, nowMs);
  const failed = new Set(instanceProblems?.map(qualifiedName));
  const hasFailed = (instance: Instance): boolean => failed.has(qualifiedName(instance));
  const sorted = sortRows(
    data?.value ?? [],
    (each) => `${hasFailed(each) ? 0 : 1} ${qualifiedName(each)}`,
    false,
  );
  const byMember = Map.groupBy(sorted, ({ location }) => location);
  return (
    <Panel title="Instances" count={isLive ? 'by member' : 'last known placement'}>
      <dl ref={hideCutRow} className="max-h-96 min-h-0 divide-y divide-line overflow-y-auto xl:max-h-[90dvh]">
        {data?.value &&
          sortMembers(members, { column: null, descending: false }, snapshot, nowMs).map(
            ({ server_name: member }) => {
              const instances = byMember.get(member) ?? [];
              return (
                <div key={member} className="relative flex gap-3 px-5 py-1.5 leading-6">
                  <dt className="one-line w-20 shrink-0 font-medium">
                    <UntrustedText text={member} />
                  </dt>
                  <dd className="flex min-w-0 flex-wrap gap-x-4 text-sm/6">
                    {instances.slice(0, MAX_NAMES).map((each) => (
                      <span key={qualifiedName(each)} className="flex max-w-full items-center gap-1.5">
                        {isLive && hasFailed(each) ? (
                          <StatusShape shape="attention" className="size-3" />
                        ) : (
                          <InstanceShape status={isLive ? each.status : 'Unknown'} />
                        )}
                        <InstanceLink instance={each} label={qualifiedName(each)} className="one-line" />
                        {isLive && (
                          <UntrustedText
                            text={each.status}
                            className={each.status === 'Running' ? 'sr-only' : 'text-faint lowercase'}
                          />
                        )}
                      </span>
                    ))}
                    {instances.length === 0 && <span className="text-faint">No visible instances</span>}
                    {instances.length > MAX_NAMES && (
                      <Link
                        to={paths.member(cluster.key, member, 'instances')}
                        className="text-accent underline"
                      >
                        {instances.length - MAX_NAMES} more
                      </Link>
                    )}
                  </dd>
                </div>
              );
            },
          )}
      </dl>
      {isError && <p className="px-5 py-2 text-soft">The instances could not be loaded.</p>}
    </Panel>
  );
}
