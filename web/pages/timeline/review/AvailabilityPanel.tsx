import { type ClusterAvailability, availability, formatShare } from '~domain/availability.ts';
import { formatMeasured } from '~domain/duration.ts';
import type { Trails } from '~wire/series.ts';
import { Suspense, lazy, useMemo } from 'react';
import { StatusShape } from '../../../components/StatusShape.tsx';
import { LEVEL_LOOKS } from '../../../lib/levels.ts';
import type { Bounds } from '../../../lib/stretches.ts';
import { Choice } from '../../../ui/Choice.tsx';
import { Panel } from '../../../ui/Panel.tsx';
import { useParam } from '../../../url/param.ts';
import { AVAILABILITY_FORM, AVAILABILITY_FORMS, AVAILABILITY_SORT } from '../../../url/review.ts';
import { AvailabilityTable } from './AvailabilityTable.tsx';

const Calendar = lazy(async () => ({ default: (await import('./Calendar.tsx')).Calendar }));

const FORM_WORDS = { table: 'Range', calendar: 'By day' } as const;

type AvailabilityPanelProps = {
  cluster: string;
  trails: Trails;
  range: Bounds;
  product: string;
  nowMs: number;
};

/** Shows availability by reported status and by probe, either for the whole range or per day. */
export function AvailabilityPanel({ cluster, trails, range, product, nowMs }: AvailabilityPanelProps) {
  const [form, setForm] = useParam(AVAILABILITY_FORM);
  const [sort, setSort] = useParam(AVAILABILITY_SORT);
  const found = useMemo(() => availability(trails, range.fromMs, range.toMs), [trails, range]);
  return (
    <Panel
      title="Availability"
      tools={
        <Choice
          label="Availability view"
          of={AVAILABILITY_FORMS}
          words={FORM_WORDS}
          chosen={form}
          onChoose={setForm}
          className="ml-auto"
        />
      }
    >
      {form === 'table' ? (
        <>
          <ClusterLine found={found.cluster} />
          <AvailabilityTable
            members={found.members}
            product={product}
            sort={sort}
            onSort={(column) => setSort(AVAILABILITY_SORT.next(sort, column))}
          />
        </>
      ) : (
        <Suspense fallback={<p className="px-5 py-6 text-soft">Loading…</p>}>
          <Calendar cluster={cluster} product={product} nowMs={nowMs} />
        </Suspense>
      )}
    </Panel>
  );
}

const LEVELS = ['degraded', 'critical', 'unknown'] as const;

/** Shows cluster-wide availability, based on the verdict. */
export function ClusterLine({ found }: { found: ClusterAvailability }) {
  const { levels, unrecordedMs, availableShare, recordedShare } = found;
  if (availableShare === null) return null;
  return (
    <p className="flex flex-wrap items-center gap-x-5 gap-y-1 border-b border-line px-5 py-2.5">
      <span>
        The cluster was <strong className="font-semibold">available {formatShare(availableShare)}</strong> of
        the recorded time
      </span>
      {unrecordedMs > 0 && (
        <span className="text-soft">no data for {formatShare(1 - (recordedShare ?? 0))}</span>
      )}
      {LEVELS.filter((level) => levels[level] > 0).map((level) => (
        <span key={level} className="flex items-center gap-1.5 text-soft">
          <StatusShape shape={LEVEL_LOOKS[level].shape} className="size-3" />
          {LEVEL_LOOKS[level].word} {formatMeasured(levels[level])}
        </span>
      ))}
    </p>
  );
}
