import { Link } from 'react-router';
import { Timestamp } from '../../components/Timestamp.tsx';
import type { Bounds } from '../../lib/intervals.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { usePaths } from '../../url/paths.ts';
import type { TimelineEvent } from './timeline-event.ts';

export function RunLink({ cluster, run, text }: { cluster: string; run: string; text: string }) {
  return (
    <Link to={usePaths().maintenance(cluster, run)} className="text-accent underline underline-offset-3">
      <UntrustedText text={text} />
    </Link>
  );
}

const MAX_LINKS = 3;

type RunLinksProps = { cluster: string; events: readonly TimelineEvent[]; bounds: Bounds; nowMs: number };

/** Links to the latest maintenance runs in the range, because a click on a bar selects a time. */
export function RunLinks({ cluster, events, bounds, nowMs }: RunLinksProps) {
  const runs = events.flatMap(({ maintenanceRun: run, atMs, endMs, text }) =>
    run !== undefined && atMs <= bounds.toMs && (endMs ?? Infinity) >= bounds.fromMs
      ? { run, atMs, text }
      : [],
  );
  if (runs.length === 0) return null;
  return (
    <ul
      aria-label="Maintenance runs"
      className="flex shrink-0 flex-col gap-1 border-t border-line px-5 py-2 text-sm text-soft"
    >
      {runs.length > MAX_LINKS && <li>The table lists {runs.length - MAX_LINKS} more.</li>}
      {runs.slice(-MAX_LINKS).map(({ run, atMs, text }) => (
        <li key={run} className="flex flex-wrap gap-x-3 wrap-anywhere">
          <Timestamp atMs={atMs} nowMs={nowMs} />
          <RunLink cluster={cluster} run={run} text={text} />
        </li>
      ))}
    </ul>
  );
}
