import { lazy } from 'react';
import { Outlet, useMatch, useParams } from 'react-router';
import { isStandalone } from '~domain/members/standalone.ts';
import { termsOf } from '~domain/members/terms.ts';
import { useFollow } from '#web/core/api/live-context.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { useAt } from '#web/core/url/at.tsx';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { Suspense } from '#web/ui/Suspense.tsx';
import { MaintenanceRunLine } from './MaintenanceRunLine.tsx';
import { OutageBanner } from './OutageBanner.tsx';
import { RecordingNote } from './RecordingNote.tsx';
import { StaleBanner } from './StaleBanner.tsx';

const ActionRuns = lazy(async () => ({
  default: (await import('#web/features/actions/ActionRuns.tsx')).ActionRuns,
}));

/**
 * Layout for all cluster pages. Subscribes to live updates, even in a historical view, and warns when data is
 * stale.
 */
export function ClusterFrame() {
  const { cluster = '', run: openRun, member } = useParams();
  useFollow(cluster);
  const live = useAt() === 'live';
  const dashboard = useDashboard(cluster);
  const { snapshot } = dashboard.view;
  const { recording, cluster: identity, actions = [], maintenanceRun } = snapshot;
  const isUnreachable = dashboard.look === 'unreachable';
  const hasBand =
    useMatch('/clusters/:cluster') !== null || snapshot.members.some((each) => each.server_name === member);
  return (
    <div
      // As without quorum, the values of an unreachable cluster show their own age.
      data-stale={(dashboard.stale && !isUnreachable) || undefined}
      className="cluster-frame flex w-full flex-1 flex-col gap-4 px-3 py-3 md:px-6 md:py-4"
    >
      <p role="status" className="sr-only">
        {`${termsOf(isStandalone(snapshot)).Cluster} ${identity.name}: ${LEVEL_STYLES[dashboard.look].label}`}
      </p>
      {live && !isUnreachable && <StaleBanner board={dashboard} hasBand={hasBand} />}
      {live && isUnreachable && !hasBand && <OutageBanner board={dashboard} />}
      {live && recording.state === 'failing' && (
        <RecordingNote recording={recording} nowMs={dashboard.nowMs} />
      )}
      {live && maintenanceRun !== undefined && maintenanceRun.id !== openRun && (
        <MaintenanceRunLine run={maintenanceRun} stale={dashboard.stale} />
      )}
      <Outlet />
      {live && actions.length > 0 && (
        <Suspense>
          <ActionRuns snapshot={snapshot} nowMs={dashboard.nowMs} />
        </Suspense>
      )}
    </div>
  );
}
