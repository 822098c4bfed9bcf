import { useInfiniteQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';
import { isStandalone } from '~domain/members/standalone.ts';
import { prefetchLoader } from '#web/core/api/prefetch-loader.ts';
import { clusterQuery } from '#web/core/api/queries.ts';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { NeedsCluster } from '#web/features/resilience/NeedsCluster.tsx';
import { Pending } from '#web/features/resilience/Pending.tsx';
import { ResilienceFrame } from '#web/features/resilience/ResilienceFrame.tsx';
import { useSelectedMembers } from '#web/features/resilience/useSelectedMembers.ts';
import { compareNatural } from '#web/lib/text/natural.ts';
import { Button, ButtonLink } from '#web/ui/Button.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Message } from '#web/ui/Message.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { runPagesQuery } from '../api/maintenance.ts';
import { MemberPicker } from './MemberPicker.tsx';
import { Plan } from './Plan.tsx';
import { RunList } from './RunList.tsx';

export const loadMaintenance = prefetchLoader(({ queryClient, cluster }) => [
  queryClient.prefetchQuery({ ...clusterQuery(cluster), staleTime: 'static' }),
  queryClient.prefetchInfiniteQuery(runPagesQuery(cluster)),
]);

export function MaintenancePage() {
  const { cluster = '' } = useParams();
  const { snapshot } = useDashboard(cluster).view;
  return (
    <ResilienceFrame namesCluster title="Maintenance">
      {isStandalone(snapshot) ? (
        <NeedsCluster subject="Rolling maintenance">
          It moves instances to other servers while one is updated, and there is no other server. Before
          planned work, choose Silence on the overview to pause notifications.
        </NeedsCluster>
      ) : (
        <Maintenance />
      )}
    </ResilienceFrame>
  );
}

const HOW_IT_WORKS = <DocLink page="maintenance">How rolling maintenance works</DocLink>;

/** Plans and starts a run, and lists the earlier ones. */
function Maintenance() {
  const { cluster = '' } = useParams();
  const paths = usePaths();
  const { view, nowMs, proxyLost } = useDashboard(cluster);
  const { snapshot } = view;
  const query = useInfiniteQuery(runPagesQuery(cluster));
  const members = snapshot.members.toSorted((a, b) => compareNatural(a.server_name, b.server_name));
  const selection = useSelectedMembers(members.map(({ server_name }) => server_name));
  if (query.data === undefined) return <Pending query={query} subject="the maintenance runs" />;
  const { refusal, runs } = query.data;
  const active = snapshot.maintenanceRun;
  const unavailable =
    refusal !== null ? (
      <EmptyState title="You cannot start a run" action={HOW_IT_WORKS}>
        <Message text={refusal} />
      </EmptyState>
    ) : active !== undefined ? (
      <EmptyState
        title="A run is in progress"
        action={<ButtonLink to={paths.maintenance(cluster, active.id)}>Open the run</ButtonLink>}
      >
        A cluster can have one run at a time. Finish or abort it before you start another.
      </EmptyState>
    ) : null;
  return (
    <>
      <div className="grid grid-cols-[minmax(0,1fr)] items-start gap-3 md:grid-cols-[19rem_minmax(0,1fr)]">
        <MemberPicker members={members} selection={selection} disabled={unavailable !== null} />
        <Panel title="Plan" className="self-stretch">
          {unavailable ??
            (selection.selected.length > 0 ? (
              <Plan members={selection.selected} />
            ) : (
              <EmptyState title="Select the members to maintain" action={HOW_IT_WORKS}>
                Rollcall takes one member at a time, with the leader last. It checks that the cluster can
                spare the member, evacuates it, waits while you update or reboot the host, and restores it.
                Nothing changes until you start the run.
              </EmptyState>
            ))}
        </Panel>
      </div>
      <RunList runs={runs} stale={proxyLost || query.isError} nowMs={nowMs}>
        {query.hasNextPage && (
          <div className="border-t border-line px-5 py-2">
            <Button
              look="tool"
              onClick={() => void query.fetchNextPage()}
              aria-busy={query.isFetchingNextPage}
            >
              Show older runs
            </Button>
          </div>
        )}
      </RunList>
    </>
  );
}
