import { withoutPeriods } from '~domain/summary/intervals.ts';
import { knownParts } from '~domain/summary/known-parts.ts';
import { TONES } from '#web/core/components/StatusShape.tsx';
import { type Bounds, toPx } from '#web/lib/time/intervals.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { type TimelineEvent, eventsWithin } from '../events/timeline-event.ts';

type IncidentRowProps = {
  events: readonly TimelineEvent[];
  unseen: readonly Bounds[];
  bounds: Bounds;
  widthPx: number;
  endMs: number;
};

const MIN_LABEL_PX = 60;

/** Draws each incident as a bar, which is hatched in `unseen` time. Its label uses the room up to the next one. */
export function IncidentRow({ events, unseen, bounds, widthPx, endMs }: IncidentRowProps) {
  const xOf = (atMs: number): number => Math.min(widthPx, Math.max(0, toPx(atMs, bounds, widthPx)));
  return eventsWithin(events, bounds).map((event, index, all) => {
    const left = xOf(event.atMs);
    const roomPx = xOf(all[index + 1]?.atMs ?? Infinity) - left - 8;
    const toMs = event.endMs ?? endMs;
    const span = { startedAtMs: event.atMs, endedAtMs: event.endAfterMs ?? toMs };
    const known = knownParts(span, unseen, bounds);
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
        {withoutPeriods(
          [{ fromMs: Math.max(event.atMs, bounds.fromMs), toMs: Math.min(toMs, bounds.toMs) }],
          known,
        ).map((part) => (
          <span
            key={part.fromMs}
            style={{ left: xOf(part.fromMs) - left, width: xOf(part.toMs) - xOf(part.fromMs) }}
            className="hatched absolute bottom-1 h-1 bg-unknown/30"
          />
        ))}
        {known.map((part) => (
          <span
            key={part.fromMs}
            style={{ left: xOf(part.fromMs) - left, width: Math.max(3, xOf(part.toMs) - xOf(part.fromMs)) }}
            className="absolute bottom-1 h-1 rounded-full bg-(--bar)"
          />
        ))}
      </div>
    );
  });
}
