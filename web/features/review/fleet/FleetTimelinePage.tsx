import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { DAY_MS, MINUTE_MS } from '~domain/time.ts';
import { CLUSTER_RANK } from '~domain/verdict/attention.ts';
import type { ClusterChange } from '~wire/history.ts';
import { Level } from '~wire/verdict.ts';
import { useConnection, useNow } from '../../../core/api/live-context.tsx';
import {
  ActivityLine,
  ActivityLines,
  ChangeDescription,
} from '../../../core/components/activity/ActivityList.tsx';
import { useLevelIcon } from '../../../core/components/frame/useLevelIcon.ts';
import { StatusShape } from '../../../core/components/StatusShape.tsx';
import { Timestamp } from '../../../core/components/time/Timestamp.tsx';
import { useClusters } from '../../../core/pages/fleet/useClusters.ts';
import { useAt } from '../../../core/url/at.tsx';
import { useFleetFilter } from '../../../core/url/fleet.ts';
import { usePaths } from '../../../core/url/paths.ts';
import { LEVEL_STYLES } from '../../../lib/status/levels.ts';
import { formatCount } from '../../../lib/text/units.ts';
import { Button } from '../../../ui/Button.tsx';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { Panel } from '../../../ui/Panel.tsx';
import { TextLink } from '../../../ui/TextLink.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { usePageTitle } from '../../../ui/usePageTitle.ts';
import { useThrottledValue } from '../../../ui/useThrottledValue.ts';
import { allChangesQuery } from '../api/all-changes.ts';
import { boundsOf } from '../timeline/bounds.ts';
import { PeriodTools } from '../timeline/toolbar/PeriodTools.tsx';
import { useTimelineView } from '../url/period.ts';
import { FleetFilterTools } from './FleetFilterTools.tsx';

/** Initial and maximum number of changes to load. */
const CHANGE_LIMITS = { first: 200, most: 1000 } as const;
/** Stays within the default retention period and the longest range that the API accepts. */
const MAX_RANGE_MS = 399 * DAY_MS;
/** Minimum time between refetches, because a large fleet changes constantly. */
const REFETCH_THROTTLE_MS = 3000;

/** Lists the changes in all clusters up to the selected time. */
export function FleetTimelinePage() {
  const paths = usePaths();
  const at = useAt();
  const nowMs = useNow();
  const connection = useConnection();
  // Always use the current cluster names and labels, even in a historical view.
  const { clusters } = useClusters('live');
  const levelStyle = LEVEL_STYLES[clusters[0]?.level ?? 'unknown'];
  usePageTitle(`${levelStyle.glyph} ${levelStyle.label}`, 'Timeline', 'All clusters');
  useLevelIcon(
    clusters.toSorted((a, b) => CLUSTER_RANK[b.level] - CLUSTER_RANK[a.level])[0]?.level ?? 'unknown',
  );
  const view = useTimelineView();
  const [filter, setFilter] = useFleetFilter();
  const [limit, setLimit] = useState<number>(CHANGE_LIMITS.first);

  const memory = { firstMs: nowMs - MAX_RANGE_MS, nowMs };
  const bounds = boundsOf(view.period, memory);
  const isRolling = view.period.kind === 'last' && at === 'live';
  const newest = useThrottledValue(
    Math.max(0, ...clusters.map(({ lastChangeId = 0 }) => lastChangeId)),
    nowMs,
    REFETCH_THROTTLE_MS,
  );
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
  const until =
    isRolling && connection.state !== 'lost' ? (
      'now'
    ) : (
      <Timestamp
        atMs={isRolling && connection.state === 'lost' ? (connection.sinceMs ?? nowMs) : bounds.toMs}
        nowMs={nowMs}
      />
    );
  const isFiltered = filter.level !== '' || filter.cluster !== '' || filter.label !== '';
  const nextStep = isFiltered ? (
    <Button onClick={() => setFilter({ ...filter, level: '', cluster: '', label: '' })}>Clear filters</Button>
  ) : view.period.kind === 'last' && view.period.range === 'all' ? undefined : (
    <Button onClick={() => view.setPeriod({ kind: 'last', range: 'all' })}>Show all history</Button>
  );
  return (
    <main className="flex flex-col gap-4 px-3 py-5 md:px-6 md:py-7">
      <header className="flex flex-wrap items-end gap-x-6 gap-y-2">
        <div className="min-w-0 flex-1">
          <p className="text-sm text-soft">
            <TextLink to={paths.home} look="name">
              All clusters
            </TextLink>
          </p>
          <h1 className="text-verdict font-medium tracking-[-0.012em]">Timeline</h1>
        </div>
        <PeriodTools view={view} bounds={bounds} extent={memory} />
      </header>
      <Panel
        title="Changes"
        count={data === undefined ? '' : `${formatCount(changes.length)}${data.next === null ? '' : '+'}`}
        tools={
          <>
            <p className="text-sm text-soft">
              <Timestamp atMs={bounds.fromMs} nowMs={nowMs} /> to {until}
            </p>
            <FleetFilterTools clusters={clusters} filter={filter} onChange={setFilter} />
          </>
        }
      >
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
      </Panel>
    </main>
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
