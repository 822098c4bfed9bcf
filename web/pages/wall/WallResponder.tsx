import type { IncidentSummary } from '~wire/incident.ts';
import { formatInstant } from '../../lib/instant.ts';
import { Icon } from '../../ui/Icon.tsx';
import { useZone } from '../../url/display.tsx';
import { FittingText } from './FittingText.tsx';
import { responderText } from './responder.ts';

/** Shows the acknowledgment of the open incident on one line, with its time and comment if they fit. */
export function WallResponder({ incident, nowMs }: { incident: IncidentSummary | undefined; nowMs: number }) {
  const zone = useZone();
  const who = responderText(incident);
  const acknowledgment = incident?.acknowledgment ?? null;
  if (who === null || acknowledgment === null) return null;
  const { atMs, comment } = acknowledgment;
  const since = `${who} since ${formatInstant(atMs, zone, nowMs)}`;
  const withComment = comment === '' ? [] : [`${since}: ${comment}`, `${who}: ${comment}`];
  return (
    <section
      aria-label="Acknowledgment"
      style={{ padding: '0.3em min(0.75em, 5cqw) 0' }}
      className="wall-detail flex shrink-0 items-center gap-[0.4em] font-semibold"
    >
      <Icon name="check" className="size-[1em]! text-accent" />
      <FittingText texts={[...withComment, since, who]} className="flex-1" />
    </section>
  );
}
