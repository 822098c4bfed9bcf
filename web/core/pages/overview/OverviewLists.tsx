import { lazy } from 'react';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { Suspense } from '#web/ui/Suspense.tsx';

const ServicesPanel = lazy(async () => ({ default: (await import('./ServicesPanel.tsx')).ServicesPanel }));
const OperationsAndWarnings = lazy(async () => ({
  default: (await import('./OperationsAndWarnings.tsx')).OperationsAndWarnings,
}));

/** The first major version of LXD and Incus that can have the features in `ServicesPanel`. */
const MIN_SERVICES_VERSION = 6;

/** The services, running operations and warnings. */
export function OverviewLists({ board: { view, nowMs } }: { board: ClusterDashboard }) {
  const { snapshot, moment } = view;
  return (
    <div className="board-lists empty:hidden">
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
