import { lazy } from 'react';
import { usePageCluster } from '#web/core/components/incidents/useIncidentCluster.ts';
import { Suspense } from '#web/ui/Suspense.tsx';
import { Loading } from '#web/ui/Toast.tsx';
import type { Offer } from './offers.ts';

const ActionDialog = lazy(async () => ({ default: (await import('./ActionDialog.tsx')).ActionDialog }));

/** Downloads the dialog's code when it is first opened. */
export function LazyActionDialog({ offer, onClose }: { offer: Offer; onClose(): void }) {
  const cluster = usePageCluster();
  return (
    <Suspense fallback={<Loading />}>
      <ActionDialog cluster={cluster} offer={offer} onClose={onClose} />
    </Suspense>
  );
}
