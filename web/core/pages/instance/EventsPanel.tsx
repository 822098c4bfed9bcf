import { instanceId } from '~domain/instances/instance.ts';
import type { ClusterView } from '~wire/delta.ts';
import type { InstanceHistory } from '~wire/instance-history.ts';
import { ActivityFeed } from '#web/core/components/activity/ActivityFeed.tsx';
import { PollStatusNote } from '#web/core/components/PollStatusNote.tsx';
import { instanceOfChange } from '#web/lib/activity/instance-of-change.ts';
import { Panel } from '#web/ui/Panel.tsx';

type EventsPanelProps = { history: InstanceHistory; view: ClusterView; nowMs: number };

const NOTE = 'border-t border-line px-5 py-2.5 text-sm text-soft';

/** Lists the instance's lifecycle events with their requestors, and its recent problems. */
export function EventsPanel({ history, view, nowMs }: EventsPanelProps) {
  const { hasMoreEvents, fromMs, profileEdits = [] } = history;
  const events = [...history.events, ...profileEdits].toSorted((a, b) => b.atMs - a.atMs);
  const { snapshot } = view;
  const changes = view.changes.filter((change) => {
    const instance = instanceOfChange(change);
    return instance !== null && instanceId(instance) === instanceId(history) && change.atMs >= fromMs;
  });
  return (
    <Panel title="Events">
      {events.length + changes.length === 0 ? (
        <p className="px-5 py-3 text-soft">No events were recorded in this time range.</p>
      ) : (
        <ActivityFeed changes={changes} events={events} nowMs={nowMs} className="max-h-[28rem]" />
      )}
      {hasMoreEvents && (
        <p className={NOTE}>Only the newest events are listed. Select an earlier time to see older ones.</p>
      )}
      <PollStatusNote
        topic="events"
        part={snapshot.rings.events}
        cluster={snapshot.cluster}
        nowMs={nowMs}
        className={NOTE}
      />
    </Panel>
  );
}
