import { lazy } from 'react';
import { Outlet, useMatch, useParams } from 'react-router';
import { isStandalone } from '~domain/members/standalone.ts';
import { termsOf } from '~domain/members/terms.ts';
import type { Recording } from '~wire/history-point.ts';
import { useFollow } from '#web/core/api/live-context.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { SinceWhen } from '#web/core/components/time/Timestamp.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { useAt } from '#web/core/url/at.tsx';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { DocLink } from '#web/ui/DocLink.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { MaintenanceRunLine } from './MaintenanceRunLine.tsx';
import { OutageBanner } from './OutageBanner.tsx';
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

function RecordingAdvice({ recording: { isDamaged, needsReindex } }: { recording: Recording }) {
  if (needsReindex)
    return (
      <>
        <DocLink page="store#damaged-index">Run REINDEX</DocLink> in PostgreSQL. Restore a backup only if that
        does not help.
      </>
    );
  if (!isDamaged) return 'Recording resumes automatically.';
  return (
    <>
      Stop Rollcall and <DocLink page="history#restore">restore a backup</DocLink>.
    </>
  );
}

/** Warns that history is not being recorded and shows the reason. */
function RecordingNote({ recording, nowMs }: { recording: Recording; nowMs: number }) {
  const { sinceMs, reason } = recording;
  return (
    <section
      aria-label="Recording"
      className="tone-attention tint-tone flex flex-wrap items-center gap-x-3 gap-y-1 rounded-md border border-line border-l-[6px] border-l-(--glow) px-4 py-2.5"
    >
      <StatusShape shape="attention" className="size-4" />
      <p className="font-semibold">
        History is not being recorded <SinceWhen of={{ sinceMs }} nowMs={nowMs} />
        <UntrustedText prefix=": " text={reason} full />
      </p>
      <p className="text-soft">
        Live data is not affected. <RecordingAdvice recording={recording} />
      </p>
    </section>
  );
}
