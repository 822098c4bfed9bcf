import { DAY_MS } from '~domain/time.ts';
import { type ActivityScope, useActivity } from '#web/core/api/activity.ts';
import { ActivityRows, describeMembers } from '#web/core/components/activity/ActivityRows.tsx';
import type { DigestProps } from '#web/core/components/slots.tsx';

/** Stands in for the digest while the history fails, because Activity can continue without it. */
export function LatestActivity({ cluster = '', days, nowMs }: DigestProps & { days: number }) {
  const scope: ActivityScope = { range: { lengthMs: days * DAY_MS }, filter: { cluster } };
  return (
    <div
      tabIndex={0}
      role="group"
      aria-label="Latest activity"
      className="max-h-80 overflow-y-auto -outline-offset-2"
    >
      <ActivityRows
        state={useActivity(scope)}
        scope={scope}
        placeOf={describeMembers}
        nowMs={nowMs}
        empty={null}
      />
    </div>
  );
}
