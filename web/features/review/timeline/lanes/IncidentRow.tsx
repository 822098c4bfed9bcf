import { TONES } from '../../../../core/components/StatusShape.tsx';
import { type Bounds, toPx } from '../../../../lib/time/intervals.ts';
import { UntrustedText } from '../../../../ui/UntrustedText.tsx';
import { type TimelineEvent, eventsWithin } from '../events/timeline-event.ts';

type IncidentRowProps = { events: readonly TimelineEvent[]; bounds: Bounds; widthPx: number; endMs: number };

const MIN_LABEL_PX = 60;

/** Draws each incident as a bar. Its label uses the room up to the next one. */
export function IncidentRow({ events, bounds, widthPx, endMs }: IncidentRowProps) {
  const xOf = (atMs: number): number => Math.min(widthPx, Math.max(0, toPx(atMs, bounds, widthPx)));
  return eventsWithin(events, bounds).map((event, index, all) => {
    const left = xOf(event.atMs);
    const roomPx = xOf(all[index + 1]?.atMs ?? Infinity) - left - 8;
    return (
      <div
        key={event.key}
        style={{ left }}
        className={`absolute inset-y-0 ${TONES[event.shape ?? 'unknown']}`}
      >
        {roomPx >= MIN_LABEL_PX && (
          <span style={{ maxWidth: roomPx }} className="one-line block">
            <UntrustedText text={event.label ?? event.text} />
          </span>
        )}
        <span
          style={{ width: Math.max(3, xOf(event.endMs ?? endMs) - left) }}
          className="absolute bottom-1 h-1 rounded-full bg-(--bar)"
        />
      </div>
    );
  });
}
