import { lazy } from 'react';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { Suspense } from '#web/ui/Suspense.tsx';

const ChangedCertificate = lazy(async () => ({
  default: (await import('./ChangedCertificate.tsx')).ChangedCertificate,
}));

/** Loads the notice only if a server has presented a certificate other than the pinned one. */
export const CertificateNotice = ({ board: { view, nowMs } }: { board: ClusterDashboard }) =>
  view.snapshot.trust.others.length > 0 && (
    <Suspense>
      <ChangedCertificate snapshot={view.snapshot} nowMs={nowMs} />
    </Suspense>
  );
