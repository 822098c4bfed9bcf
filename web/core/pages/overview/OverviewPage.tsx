import { lazy } from 'react';
import { useParams } from 'react-router';
import { isStandalone } from '~domain/members/standalone.ts';
import { Band } from '#web/core/components/band/Band.tsx';
import { useLevelTitle } from '#web/core/components/frame/useLevelIcon.ts';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { useAt } from '#web/core/url/at.tsx';
import { DETAILS } from '#web/core/url/overview.ts';
import { useParam } from '#web/core/url/param.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { Suspense, useHydrating } from '#web/ui/Suspense.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { ActivityPanel } from './ActivityPanel.tsx';
import { MembersPanel } from './MembersPanel.tsx';
import { overviewBriefing } from './overview-briefing.ts';
import { Trends } from './Trends.tsx';

/** These components are rendered conditionally, so they are loaded lazily. */
const NoMembersNotice = lazy(async () => ({
  default: (await import('./NoMembersNotice.tsx')).NoMembersNotice,
}));
const Unrecorded = lazy(async () => ({
  default: (await import('#web/core/components/moment/NoHistory.tsx')).NoHistory,
}));
const ChangedCertificate = lazy(async () => ({
  default: (await import('./ChangedCertificate.tsx')).ChangedCertificate,
}));
const RecentIncidents = lazy(async () => ({
  default: (await import('./RecentIncidents.tsx')).RecentIncidents,
}));
const ClusterDetails = lazy(async () => ({
  default: (await import('./details/ClusterDetails.tsx')).ClusterDetails,
}));
const ServicesPanel = lazy(async () => ({ default: (await import('./ServicesPanel.tsx')).ServicesPanel }));
const OperationsAndWarnings = lazy(async () => ({
  default: (await import('./OperationsAndWarnings.tsx')).OperationsAndWarnings,
}));

/** The first major version of LXD and Incus that can have the features in `ServicesPanel`. */
const MIN_SERVICES_VERSION = 6;

/** Shows the health of a cluster, including the cause, affected members and duration of any problem. */
export function OverviewPage() {
  const { cluster = '' } = useParams();
  const at = useAt();
  const paths = usePaths();
  const [details, setDetails] = useParam(DETAILS);
  // The server cannot render a dialog.
  const showsDetails = !useHydrating() && details === 'cluster';
  const board = useDashboard(cluster);
  const { view, verdict, briefing, nowMs } = board;
  const { snapshot, changes, moment } = view;
  useLevelTitle(board.look, snapshot.cluster.name);
  const hasNoMembers = snapshot.members.length === 0;
  // While the incident is open, this link would push Acknowledge to where View incident was.
  const outlook = verdict.level === 'ok' && snapshot.incident === undefined && !isStandalone(snapshot) && (
    <TextLink to={paths.resilience(cluster)}>What if a member fails?</TextLink>
  );
  if (moment?.state === 'before') {
    return (
      <Suspense>
        <Unrecorded firstMs={moment.firstMs} cluster={snapshot.cluster.name} />
      </Suspense>
    );
  }
  return (
    <main className="flex flex-1 flex-col gap-3">
      <Band
        board={board}
        level={verdict.level}
        items={overviewBriefing(briefing, snapshot)}
        tools={outlook}
      />
      {snapshot.trust.others.length > 0 && (
        <Suspense>
          <ChangedCertificate snapshot={snapshot} nowMs={nowMs} />
        </Suspense>
      )}
      {hasNoMembers ? (
        <Suspense>
          <NoMembersNotice snapshot={snapshot} verdict={verdict} />
        </Suspense>
      ) : (
        <>
          <MembersPanel snapshot={snapshot} verdict={verdict} changes={changes} nowMs={nowMs} />
          <Trends board={board} />
          <div className="board-lists">
            <Suspense>
              <RecentIncidents key={`${cluster} ${at}`} snapshot={snapshot} nowMs={nowMs} />
            </Suspense>
            <ActivityPanel view={view} nowMs={nowMs} />
            {moment === null && parseInt(snapshot.cluster.serverVersion ?? '') >= MIN_SERVICES_VERSION && (
              <Suspense>
                <ServicesPanel snapshot={snapshot} nowMs={nowMs} />
              </Suspense>
            )}
            <Suspense>
              <OperationsAndWarnings snapshot={snapshot} nowMs={nowMs} />
            </Suspense>
          </div>
        </>
      )}
      {showsDetails && (
        <Suspense>
          <ClusterDetails snapshot={snapshot} nowMs={nowMs} onClose={() => setDetails('none')} />
        </Suspense>
      )}
    </main>
  );
}
