import { useSyncExternalStore } from 'react';
import { useConnection } from '#web/core/api/live-context.tsx';
import { hasOverdueRequest, subscribeToOverdue } from '#web/core/api/overdue.ts';
import { Toast } from '#web/ui/Toast.tsx';

/** A page that has lost Rollcall says that instead. */
export function WaitingNotice() {
  const isWaiting = useSyncExternalStore(subscribeToOverdue, hasOverdueRequest, () => false);
  return isWaiting && <UnlessLost />;
}

const UnlessLost = () =>
  useConnection().state !== 'lost' && (
    <Toast kind="progress">Waiting for Rollcall. Parts of this page may be out of date.</Toast>
  );
