import { type ReactNode } from 'react';
import { useConnection, useNow } from '#web/core/api/live-context.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useLoadedAt } from '../components/useLoadedAt.ts';

/** Three poll intervals. It catches requests that hang and tabs that were suspended. */
const STALE_AFTER_MS = 15_000;

type PolledQuery = { data: unknown; error: Error | null; dataUpdatedAt: number };

/** `asOfMs` is the time up to which the data is known to be valid. `note` explains missing or stale data. */
export type Staleness = { stale: boolean; asOfMs: number; note: ReactNode };

/** `part` names the data in the note, if the rest of the view can be current. */
export function useStaleness({ data, error, dataUpdatedAt }: PolledQuery, part?: string): Staleness {
  const nowMs = useNow('live');
  const proxyLost = useConnection().state === 'lost';
  const loadedAtMs = useLoadedAt(dataUpdatedAt);
  if (data === undefined) {
    const note = (
      <p data-awaited={error === null || undefined} role="status" className="px-5 py-4 text-soft">
        {error === null
          ? 'Loading…'
          : `${part === undefined ? 'Failed' : `${part} failed`} to load: ${error.message}`}
      </p>
    );
    return { stale: true, asOfMs: nowMs, note };
  }
  if (error === null && !proxyLost && nowMs - loadedAtMs <= STALE_AFTER_MS)
    return { stale: false, asOfMs: nowMs, note: null };
  const note = (
    <p role="status" className="hatched flex items-baseline gap-2 border-b border-line px-5 py-2">
      <StatusShape shape="unknown" className="size-3.5 translate-y-0.5" />
      <span>
        <strong className="font-semibold">
          {part === undefined ? 'Stale data' : `${part} are stale`}: last update{' '}
          <Timestamp atMs={loadedAtMs} nowMs={nowMs} />.
        </strong>{' '}
        {error?.message}
      </span>
    </p>
  );
  return { stale: true, asOfMs: loadedAtMs, note };
}
