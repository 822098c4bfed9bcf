/** Marks the values of a member that is down as stale at once, without waiting for their polls to fail. */

import type { ReactNode } from 'react';
import { isDown } from '~domain/conditions.ts';
import type { SlowPolls } from '~wire/snapshot.ts';
import { isExactReadTime } from '../../../lib/time/read-time.ts';
import { StatusShape } from '../../components/StatusShape.tsx';
import { DatedValue } from '../../components/time/DatedValue.tsx';
import { Timestamp } from '../../components/time/Timestamp.tsx';
import { useMember } from './member-context.tsx';

export function useIsDown(): boolean {
  const { member, view, nowMs } = useMember();
  return isDown(member, view.snapshot, nowMs);
}

type MemberValueProps = { atMs: number | null; poll: keyof SlowPolls; stale?: boolean; children: ReactNode };

/** A polled value of the member. It is dimmed if it is old or the member is down. */
export function MemberValue({ atMs, poll, stale = false, children }: MemberValueProps) {
  const { view, nowMs } = useMember();
  const schedule = useIsDown() ? { everyMs: 0 } : view.snapshot.rings[poll];
  return (
    <DatedValue atMs={atMs} poll={schedule} nowMs={nowMs} stale={stale}>
      {children}
    </DatedValue>
  );
}

/** Goes at the top of a panel whose values were read at `atMs`. */
export function LastKnownNote({ atMs }: { atMs: number | null }) {
  const { view, nowMs } = useMember();
  if (!useIsDown() || atMs === null) return null;
  return (
    <p className="hatched flex items-center gap-2 border-b border-line px-5 py-1.5 text-sm text-soft">
      <StatusShape shape="unknown" className="size-3 shrink-0" />
      <span>
        Last known values
        {isExactReadTime(atMs, view.snapshot) && (
          <>
            , read at <Timestamp atMs={atMs} nowMs={nowMs} />
          </>
        )}
      </span>
    </p>
  );
}
