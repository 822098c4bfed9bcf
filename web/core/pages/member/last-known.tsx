/** Marks the values on a member's tabs that are only last known. */

import { type Freshness, describeAge, freshnessOf } from '~domain/members/readings.ts';
import type { SlowPolls } from '~wire/snapshot.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useMember } from './member-context.tsx';

export function useFreshness(poll: keyof SlowPolls, atMs: number | null): Freshness {
  const { member, view, nowMs } = useMember();
  return freshnessOf(member, view.snapshot, nowMs, poll, atMs);
}

/** Goes at the top of a panel whose values were read at `atMs`. */
export function LastKnownNote({ poll, atMs }: { poll: keyof SlowPolls; atMs: number | null }) {
  const { nowMs } = useMember();
  const freshness = useFreshness(poll, atMs);
  if (freshness.isCurrent || atMs === null) return null;
  return (
    <p className="hatched flex items-center gap-2 border-b border-line px-5 py-1.5 text-sm text-soft">
      <StatusShape shape="unknown" className="size-3 shrink-0" />
      <span>
        Last known values
        {freshness.atMs !== null && (
          <>
            , read at <Timestamp atMs={atMs} nowMs={nowMs} /> ({describeAge(freshness, nowMs)})
          </>
        )}
      </span>
    </p>
  );
}
