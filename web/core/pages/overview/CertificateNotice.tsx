import { lazy } from 'react';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { Suspense } from '#web/ui/Suspense.tsx';

const ChangedCertificate = lazy(async () => ({
  default: (await import('./ChangedCertificate.tsx')).ChangedCertificate,
}));
const OutdatedScriptlet = lazy(async () => ({
  default: (await import('./OutdatedScriptlet.tsx')).OutdatedScriptlet,
}));

/** Loads a notice only if a server has presented a certificate other than the pinned one, or its scriptlet is outdated. */
export function CertificateNotice({ board: { view, nowMs } }: { board: ClusterDashboard }) {
  const { snapshot } = view;
  return (
    <>
      {snapshot.trust.others.length > 0 && (
        <Suspense>
          <ChangedCertificate snapshot={snapshot} nowMs={nowMs} />
        </Suspense>
      )}
      {snapshot.trust.grant?.scriptletLacks !== undefined && (
        <Suspense>
          <OutdatedScriptlet snapshot={snapshot} />
        </Suspense>
      )}
    </>
  );
}
