import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { counted } from '~domain/summary/phrases.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { ClusterSummary } from '~wire/api.ts';
import type { ClusterChange } from '~wire/history.ts';
import { Level } from '~wire/verdict.ts';
import { useValueAfterLoad } from '#web/core/api/loading.ts';
import {
  ActivityLine,
  ActivityLines,
  ChangeDescription,
} from '#web/core/components/activity/ActivityList.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { type FleetFilter, useFleetFilter } from '#web/core/url/fleet.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { formatCount } from '#web/lib/text/units.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { Button } from '#web/ui/Button.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useThrottledValue } from '#web/ui/useThrottledValue.ts';
import { allChangesQuery } from '../api/all-changes.ts';
import type { TimelineView } from '../url/period.ts';
import { FleetFilterTools } from './FleetFilterTools.tsx';

/** Initial and maximum number of changes to load. */
const CHANGE_LIMITS = { first: 200, most: 1000 } as const;
/** Minimum time between refetches, because a large fleet changes constantly. */
const REFETCH_THROTTLE_MS = 3000;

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

function Changes({ clusters, view, bounds, isRolling, nowMs }: ChangeLogProps) {
  const [filter, setFilter] = useFleetFilter();
  const [limit, setLimit] = useState<number>(CHANGE_LIMITS.first);
  const newestId = Math.max(0, ...clusters.map(({ lastChangeId = 0 }) => lastChangeId));
  const newest = useValueAfterLoad(useThrottledValue(newestId, nowMs, REFETCH_THROTTLE_MS));
  // Round the start of a rolling range down to the minute, so that the query key does not change every
  // second.
  const fromMs = isRolling ? Math.floor(bounds.fromMs / MINUTE_MS) * MINUTE_MS : bounds.fromMs;
  const { data, error, isPlaceholderData, refetch } = useQuery({
    ...allChangesQuery({
      fromMs,
      // The API excludes the end of the range.
      toMs: isRolling ? null : bounds.toMs + 1,
      newest: isRolling ? newest : null,
      limit,
      filter,
    }),
    placeholderData: (before) => before,
  });
  const changes = data?.changes ?? [];
  const oldest = changes.at(-1);
  const names = new Map(clusters.map(({ key, name }) => [key, name]));
  const nextStep = hasFilter(filter) ? (
    <Button onClick={() => setFilter({ ...filter, level: '', cluster: '', label: '' })}>Clear filters</Button>
  ) : view.period.kind === 'last' && view.period.range === 'all' ? undefined : (
    <Button onClick={() => view.setPeriod({ kind: 'last', range: 'all' })}>Show all history</Button>
  );
  return (
    <>
      <div className="flex flex-wrap items-center gap-2 border-y border-line px-5 py-2">
        <p className="text-sm text-soft">
          {data !== undefined &&
            (data.next === null
              ? counted(changes.length, 'change')
              : `The latest ${counted(changes.length, 'change')}`)}
        </p>
        <FleetFilterTools clusters={clusters} filter={filter} onChange={setFilter} />
      </div>
      {error !== null && (
        <EmptyState
          title="Could not load the changes"
          action={<Button onClick={() => void refetch()}>Retry</Button>}
        >
          {error.message}
        </EmptyState>
      )}
      {data !== undefined && changes.length === 0 && error === null && (
        <EmptyState
          title={isPlaceholderData ? 'Loading…' : 'No changes were recorded in this time range.'}
          action={isPlaceholderData ? undefined : nextStep}
        />
      )}
      {changes.length > 0 && (
        <ActivityLines className="max-h-[75dvh]">
          {changes.map((change) => (
            <ActivityLine key={change.id} atMs={change.atMs} nowMs={nowMs}>
              <ClusterChangeRow change={change} name={names.get(change.cluster) ?? change.cluster} />
            </ActivityLine>
          ))}
        </ActivityLines>
      )}
      {data !== undefined && data.next !== null && oldest !== undefined && (
        <p className="border-t border-line px-5 py-2 text-soft">
          More changes exist before <Timestamp atMs={oldest.atMs} nowMs={nowMs} />.{' '}
          {limit < CHANGE_LIMITS.most && (
            <Button
              look="link"
              onClick={() => setLimit(CHANGE_LIMITS.most)}
              className="underline underline-offset-3"
            >
              Show more
            </Button>
          )}
        </p>
      )}
      {data !== undefined && data.unreadable > 0 && (
        <p className="border-t border-line px-5 py-2 text-soft">
          {formatCount(data.unreadable)} more cannot be read by this version of Rollcall.
        </p>
      )}
    </>
  );
}

/** Shows a change with its cluster name and, for a verdict change, the icon of the new level. */
function ClusterChangeRow({ change, name }: { change: ClusterChange; name: string }) {
  const paths = usePaths();
  const level = change.kind === 'verdict' ? Level.options.find((each) => each === change.after) : undefined;
  return (
    <div className="gap-4 md:flex">
      <p className="flex min-w-0 shrink-0 items-center gap-2 self-start md:w-44 md:justify-between">
        <TextLink to={paths.cluster(change.cluster)} look="name" className="one-line">
          <UntrustedText text={name} />
        </TextLink>
        {level !== undefined && <StatusShape shape={LEVEL_STYLES[level].shape} className="size-3" />}
      </p>
      <div className="min-w-0 flex-1">
        <ChangeDescription change={change} cluster={change.cluster} />
      </div>
    </div>
  );
}
