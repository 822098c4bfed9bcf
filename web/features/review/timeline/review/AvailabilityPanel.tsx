import { lazy, useMemo } from 'react';
import {
  type ClusterAvailability,
  availability,
  describeMeasuredTime,
  formatAvailableShare,
  timesByLook,
} from '~domain/summary/availability.ts';
import { formatPreciseDuration } from '~domain/text/duration.ts';
import { formatShare } from '~domain/text/share.ts';
import type { StatusHistory } from '~wire/series.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { useTerms } from '#web/core/components/useTerms.ts';
import { useParam } from '#web/core/url/param.ts';
import { AVAILABILITY_FORM, AVAILABILITY_FORMS, AVAILABILITY_SORT } from '#web/features/review/url/review.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { Choice } from '#web/ui/Choice.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import { AvailabilityTable } from './AvailabilityTable.tsx';
import { WaitNote } from './WaitNote.tsx';

const Calendar = lazy(async () => ({ default: (await import('./Calendar.tsx')).Calendar }));

const VIEW_LABELS = { table: 'Range', calendar: 'By day' } as const;

type AvailabilityPanelProps = {
  cluster: string;
  statusHistory: StatusHistory;
  range: Bounds;
  product: string;
  nowMs: number;
};

/** Shows availability by reported status and by probe, either for the whole range or per day. */
export function AvailabilityPanel({ cluster, statusHistory, range, product, nowMs }: AvailabilityPanelProps) {
  const [form, setForm] = useParam(AVAILABILITY_FORM);
  const [sort, setSort] = useParam(AVAILABILITY_SORT);
  const stats = useMemo(() => availability(statusHistory, range.fromMs, range.toMs), [statusHistory, range]);
  return (
    <Panel
      title="Availability"
      tools={
        <Choice
          label="Availability view"
          options={AVAILABILITY_FORMS}
          labels={VIEW_LABELS}
          selected={form}
          onSelect={setForm}
          className="ml-auto"
        />
      }
    >
      {form === 'table' ? (
        <>
          <ClusterAvailabilityLine stats={stats.cluster} />
          <AvailabilityTable
            members={stats.members}
            product={product}
            sort={sort}
            onSort={(column) => setSort(AVAILABILITY_SORT.next(sort, column))}
          />
          <WaitNote statusHistory={statusHistory} range={range} />
        </>
      ) : (
        <Suspense fallback={<p className="px-5 py-6 text-soft">Loading…</p>}>
          <Calendar cluster={cluster} product={product} nowMs={nowMs} />
        </Suspense>
      )}
    </Panel>
  );
}

/** Shows the availability of the whole cluster, computed from its recorded health levels. */
function ClusterAvailabilityLine({ stats }: { stats: ClusterAvailability }) {
  const { service } = useTerms('live');
  const { levels, unrecordedMs, availableShare } = stats;
  const allMs = Object.values(levels).reduce((sum, ms) => sum + ms, unrecordedMs);
  if (availableShare === null) return null;
  return (
    <p className="flex flex-wrap items-center gap-x-5 gap-y-1 border-b border-line px-5 py-2.5">
      <span>
        The {service} was <strong className="font-semibold">available {formatAvailableShare(stats)}</strong>{' '}
        of {describeMeasuredTime(stats)}
      </span>
      {unrecordedMs > 0 && <span className="text-soft">no data for {formatShare(unrecordedMs / allMs)}</span>}
      {timesByLook(stats)
        .filter(([, ms]) => ms > 0)
        .map(([look, ms]) => (
          <span key={look} className="flex items-center gap-1.5 text-soft">
            <StatusShape shape={LEVEL_STYLES[look].shape} className="size-3" />
            {LEVEL_STYLES[look].label} {formatPreciseDuration(ms)}
          </span>
        ))}
    </p>
  );
}
