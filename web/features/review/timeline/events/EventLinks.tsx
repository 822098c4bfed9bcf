import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import type { TimelineEvent } from './timeline-event.ts';

/** Links the text if the event has a page of its own. */
export function EventText({ cluster, event }: { cluster: string; event: TimelineEvent }) {
  const paths = usePaths();
  const { incident, maintenanceRun, text } = event;
  if (!hasPage(event)) return <UntrustedText text={text} />;
  const to = incident === undefined ? paths.maintenance(cluster, maintenanceRun) : paths.incident(incident);
  return (
    <TextLink to={to} look="inline">
      <UntrustedText text={text} />
    </TextLink>
  );
}

const MAX_LINKS = 5;
const hasPage = (event: TimelineEvent): boolean => (event.incident ?? event.maintenanceRun) !== undefined;

type EventLinksProps = { cluster: string; events: readonly TimelineEvent[]; nowMs: number };

/** Links to the latest incidents and maintenance runs, because a click on a bar selects a time. */
export function EventLinks({ cluster, events, nowMs }: EventLinksProps) {
  const linked = events.filter(hasPage).toReversed();
  if (linked.length === 0) return null;
  return (
    <ul
      aria-label="Incidents and maintenance runs"
      className="flex shrink-0 flex-col gap-1.5 border-t border-line px-5 py-2 text-sm text-soft"
    >
      {linked.slice(0, MAX_LINKS).map((event) => (
        <li key={event.key} className="flex flex-wrap items-center gap-x-2 wrap-anywhere">
          <StatusShape shape={event.shape ?? 'unknown'} className="size-3" />
          <Timestamp atMs={event.atMs} nowMs={nowMs} />
          <EventText cluster={cluster} event={event} />
        </li>
      ))}
      {linked.length > MAX_LINKS && <li>The table lists {linked.length - MAX_LINKS} more.</li>}
    </ul>
  );
}
