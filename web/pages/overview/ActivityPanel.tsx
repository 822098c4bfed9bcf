import { lazy } from 'react';
import { Link } from 'react-router';
import type { ClusterView } from '~wire/delta.ts';
import { Panel } from '../../ui/Panel.tsx';
import { Choice } from '../../ui/Choice.tsx';
import { Suspense } from '../../ui/Suspense.tsx';
import { ACTIVITY, ACTIVITY_KINDS } from '../../url/overview.ts';
import { useParam } from '../../url/param.ts';
import { usePaths } from '../../url/paths.ts';

/** Loaded lazily to keep the activity messages out of the initial bundle. */
const ActivityFeed = lazy(async () => ({
  default: (await import('../../components/ActivityFeed.tsx')).ActivityFeed,
}));

/** Loaded lazily because it queries the history and must not block the first render. */
const RecordingSummary = lazy(async () => ({
  default: (await import('./ActivityNotes.tsx')).RecordingSummary,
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
    filter === 'events' ? view.changes.filter(({ kind }) => kind === 'maintenance') : view.changes;
  const events = filter === 'changes' ? [] : view.events;
  const showFilter = view.events.length > 0 || filter !== 'all';
  return (
    <Panel
      title="Activity"
      className="@container"
      tools={
        <>
          <Link
            to={paths.timeline(key)}
            className="text-sm text-soft underline decoration-edge underline-offset-3 hover:text-accent"
          >
            Timeline
          </Link>
          <div className="order-last basis-full text-xs text-faint @2xl:order-none @2xl:flex-1 @2xl:basis-0">
            <Suspense fallback={<p>&nbsp;</p>}>
              <RecordingSummary snapshot={snapshot} nowMs={nowMs} />
            </Suspense>
          </div>
          {showFilter && (
            <Choice
              label="Activity type"
              options={ACTIVITY_KINDS}
              selected={filter}
              onSelect={setFilter}
              labels={FILTER_LABELS}
              className="ml-auto"
            />
          )}
        </>
      }
    >
      <Suspense fallback={<div className="flex-1" />}>
        <ActivityFeed
          changes={changes}
          events={events}
          nowMs={nowMs}
          className="max-h-[60dvh] min-h-0 flex-1 xl:max-h-none"
        />
      </Suspense>
      <Suspense>
        <SourceNotes snapshot={snapshot} nowMs={nowMs} />
      </Suspense>
    </Panel>
  );
}

const FILTER_LABELS = { all: 'All', changes: 'Changes', events: 'Events' } as const;
