import { type CSSProperties, lazy } from 'react';
import { useParams } from 'react-router';
import { isStandalone } from '~domain/standalone.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { useDashboard } from '../../components/useDashboard.ts';
import { useLevelTitle } from '../../components/useLevelIcon.ts';
import { Suspense } from '../../ui/Suspense.tsx';
import { ARRANGEMENT, type Arrangement } from '../../url/overview.ts';
import { useParam } from '../../url/param.ts';
import { ActivityPanel } from './ActivityPanel.tsx';
import { MembersPanel } from './MembersPanel.tsx';
import { Totals } from './Totals.tsx';
import { VerdictBand } from './VerdictBand.tsx';
import { VoterStrip } from './VoterStrip.tsx';

/** These components are rendered conditionally, so they are loaded lazily. */
const NoMembersNotice = lazy(async () => ({
  default: (await import('./NoMembersNotice.tsx')).NoMembersNotice,
}));
const Unrecorded = lazy(async () => ({
  default: (await import('../../components/moment/NoHistory.tsx')).NoHistory,
}));
const ChangedCertificate = lazy(async () => ({
  default: (await import('./ChangedCertificate.tsx')).ChangedCertificate,
}));
const OpenIncident = lazy(async () => ({ default: (await import('./OpenIncident.tsx')).OpenIncident }));
const RecoverySteps = lazy(async () => ({ default: (await import('./RecoverySteps.tsx')).RecoverySteps }));
const ServicesPanel = lazy(async () => ({ default: (await import('./ServicesPanel.tsx')).ServicesPanel }));
const OperationsAndWarnings = lazy(async () => ({
  default: (await import('./OperationsAndWarnings.tsx')).OperationsAndWarnings,
}));

/** The first major version of LXD and Incus that can have the features in `ServicesPanel`. */
const MIN_SERVICES_VERSION = 6;

/** Shows the health of a cluster, including the cause, affected members and duration of any problem. */
export function OverviewPage() {
  const { cluster = '' } = useParams();
  const { view, verdict, nowMs, proxyLost } = useDashboard(cluster);
  const { snapshot, changes, moment } = view;
  useLevelTitle(verdict.level, snapshot.cluster.name);
  const hasNoMembers = snapshot.members.length === 0;
  const hasOperationsOrWarnings = snapshot.operations.length > 0 || snapshot.warnings.length > 0;
  const [arrangement] = useParam(ARRANGEMENT);
  const rows: CSSProperties & { '--rows': number } = { '--rows': rowsOf(snapshot, arrangement) };
  if (moment?.state === 'before') {
    return (
      <Suspense>
        <Unrecorded firstMs={moment.firstMs} cluster={snapshot.cluster.name} />
      </Suspense>
    );
  }
  return (
    <main className="board flex min-h-0 flex-1 flex-col gap-4">
      <VerdictBand verdict={verdict} nowMs={nowMs}>
        {snapshot.incident !== undefined && (
          <Suspense>
            <OpenIncident incident={snapshot.incident} stale={proxyLost} nowMs={nowMs} />
          </Suspense>
        )}
      </VerdictBand>
      {verdict.level !== 'ok' && moment === undefined && (
        <Suspense>
          <RecoverySteps snapshot={snapshot} verdict={verdict} nowMs={nowMs} />
        </Suspense>
      )}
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
          <div className="panel divide-y divide-line rounded-md border border-line bg-surface">
            {!isStandalone(snapshot) && <VoterStrip snapshot={snapshot} verdict={verdict} nowMs={nowMs} />}
            <Totals snapshot={snapshot} nowMs={nowMs} />
          </div>
          <div className="board-body" style={rows}>
            <MembersPanel snapshot={snapshot} verdict={verdict} changes={changes} nowMs={nowMs} />
            <div className="board-side">
              <ActivityPanel view={view} nowMs={nowMs} />
              {hasOperationsOrWarnings && (
                <Suspense>
                  <OperationsAndWarnings snapshot={snapshot} nowMs={nowMs} />
                </Suspense>
              )}
              {moment === undefined &&
                parseInt(snapshot.cluster.serverVersion ?? '') >= MIN_SERVICES_VERSION && (
                  <Suspense>
                    <ServicesPanel snapshot={snapshot} nowMs={nowMs} />
                  </Suspense>
                )}
            </div>
          </div>
        </>
      )}
    </main>
  );
}

/** The height of a member group with one line of members, in table rows. */
const LANE_ROWS = 2.3;

/** Returns the minimum height of the member list, in table rows. The groups view has no header row. */
function rowsOf({ members }: ClusterSnapshot, arrangement: Arrangement): number {
  // Members that are not Online have a second line for the status message.
  if (arrangement === 'table')
    return members.length + members.filter(({ status }) => status !== 'Online').length / 2;
  if (arrangement === 'groups') {
    return LANE_ROWS * new Set(members.flatMap(({ groups }) => groups)).size - 1;
  }
  return LANE_ROWS * new Set(members.map((member) => member.failure_domain)).size;
}
