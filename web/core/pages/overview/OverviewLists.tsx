import { lazy } from 'react';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { Suspense } from '#web/ui/Suspense.tsx';
import { ActivityPanel } from './ActivityPanel.tsx';

const ServicesPanel = lazy(async () => ({ default: (await import('./ServicesPanel.tsx')).ServicesPanel }));
const OperationsAndWarnings = lazy(async () => ({
  default: (await import('./OperationsAndWarnings.tsx')).OperationsAndWarnings,
}));

/** The first major version of LXD and Incus that can have the features in `ServicesPanel`. */
const MIN_SERVICES_VERSION = 6;

/** The activity, services, operations and warnings. */
export function OverviewLists({ board: { view, nowMs } }: { board: ClusterDashboard }) {
  const { snapshot, moment } = view;
  return (
    <div className="board-lists">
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
  );
}
