import { useState } from 'react';
import { useNow } from '#web/core/api/live-context.tsx';

/** Returns the proxy's time at which a query last succeeded. Its `dataUpdatedAt` is on the browser's clock. */
export function useLoadedAt(dataUpdatedAt: number): number {
  const nowMs = useNow('live');
  const [loaded, setLoaded] = useState({ dataUpdatedAt, atMs: nowMs });
  if (loaded.dataUpdatedAt !== dataUpdatedAt) setLoaded({ dataUpdatedAt, atMs: nowMs });
  return loaded.atMs;
}
