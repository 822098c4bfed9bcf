import { type ReactNode, useRef, useState } from 'react';
import type { ClusterSummary } from '~wire/api.ts';
import { type ActivityScope, useActivity } from '#web/core/api/activity.ts';
import { ActivityRows, describePlace } from '#web/core/components/activity/ActivityRows.tsx';
import { labelsOf } from '#web/core/pages/fleet/labels.ts';
import { type FleetFilter, useFleetFilter } from '#web/core/url/fleet.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { Button } from '#web/ui/Button.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { usePanelInUse } from '#web/ui/usePanelInUse.ts';
import type { TimelineView } from '../url/period.ts';
import { FleetFilterTools } from './FleetFilterTools.tsx';

type ChangeLogProps = {
  clusters: readonly ClusterSummary[];
  view: TimelineView;
  bounds: Bounds;
  isRolling: boolean;
  nowMs: number;
};

export const hasFilter = ({ level, cluster, label }: FleetFilter): boolean =>
  level !== '' || cluster !== '' || label !== '';

/** The changes in all clusters. They are loaded once the section is open, and a filter in the URL opens it. */
export function ChangeLog(props: ChangeLogProps) {
  const isFiltered = hasFilter(useFleetFilter()[0]);
  const [isOpen, setOpen] = useState(isFiltered);
  const [wasFiltered, setWasFiltered] = useState(isFiltered);
  if (isFiltered !== wasFiltered) {
    setWasFiltered(isFiltered);
    if (isFiltered) setOpen(true);
  }
  return (
    <details
      aria-label="All changes"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
      className="rounded-md border border-line bg-surface"
    >
      <summary className="px-5 py-2 font-semibold">All changes</summary>
      {isOpen && <Changes {...props} />}
    </details>
  );
}

function Changes({ clusters, ...props }: ChangeLogProps) {
  const [filter, setFilter] = useFleetFilter();
  const { view } = props;
  const chosen = clusters.filter(
    (each) => [each.key, ''].includes(filter.cluster) && [...labelsOf([each]), ''].includes(filter.label),
  );
  const nextStep = hasFilter(filter) ? (
    <Button onClick={() => setFilter({ ...filter, level: '', cluster: '', label: '' })}>Clear filters</Button>
  ) : view.period.kind === 'last' && view.period.range === 'all' ? undefined : (
    <Button onClick={() => view.setPeriod({ kind: 'last', range: 'all' })}>Show all history</Button>
  );
  const empty = <EmptyState title="No changes were recorded in this time range." action={nextStep} />;
  return (
    <>
      <div className="flex border-y border-line px-5 py-2">
        <FleetFilterTools clusters={clusters} filter={filter} onChange={setFilter} />
      </div>
      {chosen.length === 0 ? empty : <Rows {...props} clusters={chosen} filter={filter} empty={empty} />}
    </>
  );
}

type RowsProps = ChangeLogProps & { filter: FleetFilter; empty: ReactNode };

function Rows({ clusters, bounds, isRolling, nowMs, filter: { cluster, label, level }, empty }: RowsProps) {
  const ref = useRef<HTMLDivElement>(null);
  const keys = cluster === '' && label === '' ? [] : clusters.map(({ key }) => key);
  const scope: ActivityScope = {
    // The API excludes the end of the range.
    range: isRolling ? { lengthMs: bounds.toMs - bounds.fromMs } : { ...bounds, toMs: bounds.toMs + 1 },
    filter: { cluster: keys.join(), ...(level && { text: `verdict-${level}` }) },
    ...(level && { unfold: 'all' }),
  };
  const state = useActivity(scope, usePanelInUse(ref));
  return (
    <div ref={ref}>
      <ActivityRows heading="h2" placeOf={describePlace(clusters)} {...{ state, scope, nowMs, empty }} />
    </div>
  );
}
