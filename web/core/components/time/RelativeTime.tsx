import { useZone } from '#web/core/url/display.tsx';
import { formatInstant } from '#web/lib/time/instant.ts';
import { formatRelative } from '#web/lib/time/relative.ts';

type RelativeTimeProps = {
  atMs: number;
  nowMs: number;
  /** Makes the element a tab stop. Disable it in long lists, where it would add a stop to every row. */
  focusable?: boolean;
};

/** A relative time. Hover or focus shows the exact time and time zone. */
export function RelativeTime({ atMs, nowMs, focusable = true }: RelativeTimeProps) {
  const exact = formatInstant(atMs, useZone(), nowMs);
  const show = ({ currentTarget }: { currentTarget: HTMLElement }): void =>
    void import('#web/ui/hint.ts').then(({ showHint }) => showHint(currentTarget, exact), console.warn);
  return (
    <time
      dateTime={new Date(atMs).toISOString()}
      tabIndex={focusable ? 0 : undefined}
      onPointerEnter={show}
      onFocus={show}
      className="whitespace-nowrap"
    >
      {formatRelative(atMs, nowMs)}
      <span className="sr-only">, {exact}</span>
    </time>
  );
}
