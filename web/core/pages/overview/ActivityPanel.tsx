import { lazy } from 'react';
import { productName } from '~domain/members/member-status.ts';
import type { ClusterView } from '~wire/delta.ts';
import { RecordedSince } from '#web/core/components/time/RecordedSince.tsx';
import { ACTIVITY, ACTIVITY_KINDS } from '#web/core/url/overview.ts';
import { useParam } from '#web/core/url/param.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { Choice } from '#web/ui/Choice.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';

/** Loaded lazily to keep the activity messages out of the initial bundle. */
const ActivityFeed = lazy(async () => ({
  default: (await import('#web/core/components/activity/ActivityFeed.tsx')).ActivityFeed,
}));
const SourceNotes = lazy(async () => ({ default: (await import('./ActivityNotes.tsx')).SourceNotes }));

type ActivityPanelProps = { view: ClusterView; nowMs: number };

/** Shows recent changes detected by Rollcall and events reported by the cluster. */
export function ActivityPanel({ view, nowMs }: ActivityPanelProps) {
  const paths = usePaths();
  const [filter, setFilter] = useParam(ACTIVITY);
  const { snapshot } = view;
  const { key } = snapshot.cluster;
  const changes =
    filter === 'events'
      ? view.changes.filter(({ kind }) => kind === 'maintenance' || kind === 'healing')
      : view.changes;
  const events = filter === 'changes' ? [] : view.events;
  return (
    <Panel
      title="Activity"
      tools={
        <>
          <p className="flex-1 text-sm text-faint">
            <RecordedSince snapshot={snapshot} nowMs={nowMs} />
          </p>
          {/* Only a link can set the filter, and this shows that it is set. */}
          {filter !== 'all' && (
            <Choice
              label="Activity type"
              options={ACTIVITY_KINDS}
              selected={filter}
              onSelect={setFilter}
              labels={FILTER_LABELS}
            />
          )}
          <TextLink
            to={paths.timeline(key, { period: '7d', as: 'table' })}
            aria-label="All activity"
            className="min-w-6 text-right leading-6"
          >
            All
          </TextLink>
        </>
      }
    >
      <Suspense fallback={<div className="flex-1" />}>
        <ActivityFeed
          changes={changes}
          events={events}
          nowMs={nowMs}
          members={snapshot.members}
          product={productName(snapshot.cluster)}
          className="max-h-64 min-h-0 flex-1"
        />
      </Suspense>
      <Suspense>
        <SourceNotes snapshot={snapshot} nowMs={nowMs} />
      </Suspense>
    </Panel>
  );
}

const FILTER_LABELS = { all: 'All', changes: 'Changes', events: 'Events' } as const;
