import { lazy } from 'react';
import { useParams } from 'react-router';
import { withoutListedNotices } from '~domain/briefing/notices.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { Band } from '#web/core/components/band/Band.tsx';
import { BandLookCount } from '#web/core/components/band/BandLookCount.tsx';
import { useLevelTitle } from '#web/core/components/frame/useLevelIcon.ts';
import { Digest } from '#web/core/components/slots.tsx';
import { type ClusterDashboard, useDashboard } from '#web/core/components/useDashboard.ts';
import { DETAILS } from '#web/core/url/overview.ts';
import { useParam } from '#web/core/url/param.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { Suspense, useHydrating } from '#web/ui/Suspense.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { CertificateNotice } from './CertificateNotice.tsx';
import { MembersPanel } from './MembersPanel.tsx';
import { overviewBriefing } from './overview-briefing.ts';
import { OverviewLists } from './OverviewLists.tsx';
import { Trends } from './Trends.tsx';

/** These components are rendered conditionally, so they are loaded lazily. */
const NoMembersNotice = lazy(async () => ({
  default: (await import('./NoMembersNotice.tsx')).NoMembersNotice,
}));
const Unrecorded = lazy(async () => ({
  default: (await import('#web/core/components/moment/NoHistory.tsx')).NoHistory,
}));
const ClusterDetails = lazy(async () => ({
  default: (await import('./details/ClusterDetails.tsx')).ClusterDetails,
}));
const ServerOverview = lazy(async () => ({
  default: (await import('../member/ServerOverview.tsx')).ServerOverview,
}));

/** Shows the health of a cluster, including the cause, affected members and duration of any problem. */
export function OverviewPage() {
  const { cluster = '' } = useParams();
  const [details, setDetails] = useParam(DETAILS);
  // The server cannot render a dialog.
  const showsDetails = !useHydrating() && details === 'cluster';
  const board = useDashboard(cluster);
  const { snapshot, moment } = board.view;
  useLevelTitle(board.look, snapshot.cluster.name);
  if (moment?.state === 'before') {
    return (
      <Suspense>
        <Unrecorded firstMs={moment.firstMs} cluster={snapshot.cluster.name} />
      </Suspense>
    );
  }
  const server = isStandalone(snapshot) ? snapshot.members[0] : undefined;
  return (
    <>
      {server === undefined ? (
        <ClusterOverview board={board} />
      ) : (
        <Suspense>
          <ServerOverview board={board} server={server} />
        </Suspense>
      )}
      {showsDetails && (
        <Suspense>
          <ClusterDetails snapshot={snapshot} nowMs={board.nowMs} onClose={() => setDetails('none')} />
        </Suspense>
      )}
    </>
  );
}

function ClusterOverview({ board }: { board: ClusterDashboard }) {
  const paths = usePaths();
  const { view, verdict, briefing, nowMs } = board;
  const { snapshot, changes } = view;
  const hasNoMembers = snapshot.members.length === 0;
  // While the incident is open, this link would push Acknowledge to where View incident was.
  const outlook = verdict.level === 'ok' && snapshot.incident === undefined && (
    <TextLink to={paths.resilience(snapshot.cluster.key)}>What if a member fails?</TextLink>
  );
  return (
    <main className="flex flex-1 flex-col gap-3">
      <Band
        board={board}
        level={verdict.level}
        items={overviewBriefing(withoutListedNotices(briefing, snapshot), snapshot)}
        outlook={<BandLookCount board={board} followsSentence={briefing[0]?.detail !== ''} />}
        tools={outlook}
      />
      <CertificateNotice board={board} />
      {hasNoMembers ? (
        <Suspense>
          <NoMembersNotice snapshot={snapshot} verdict={verdict} />
        </Suspense>
      ) : (
        <>
          <MembersPanel
            snapshot={snapshot}
            verdict={verdict}
            look={board.look}
            changes={changes}
            nowMs={nowMs}
          />
          <Digest
            cluster={snapshot.cluster.key}
            board={board}
            availabilityOf={snapshot}
            recording={snapshot.recording}
            incidents={[snapshot.incident]}
            nowMs={nowMs}
          />
          <Trends board={board} />
          <OverviewLists board={board} />
        </>
      )}
    </main>
  );
}
