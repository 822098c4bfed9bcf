import { DAY_MS } from '~domain/time.ts';
import { type ActivityScope, useActivity } from '#web/core/api/activity.ts';
import { ActivityRows, describeMembers } from '#web/core/components/activity/ActivityRows.tsx';
import type { DigestProps } from '#web/core/components/slots.tsx';

/** Stands in for a digest that cannot be read, because Activity can continue without the history. */
export function LatestActivity({ cluster = '', nameOf, nowMs }: DigestProps) {
  const scope: ActivityScope = { range: { lengthMs: DAY_MS }, filter: { cluster } };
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
        placeOf={(row) => (nameOf && row.cluster !== null ? nameOf(row.cluster) : describeMembers(row))}
        nowMs={nowMs}
        empty={null}
      />
    </div>
  );
}
