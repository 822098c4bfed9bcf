import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { formatDuration } from '~domain/duration.ts';
import { Timestamp } from '../../components/Timestamp.tsx';
import type { At } from '../../url/at.tsx';
import { usePaths } from '../../url/paths.ts';
import type { Selection, TimelineView } from '../../url/period.ts';
import { type HistoryExtent, periodBetween } from './bounds.ts';

const button = 'text-accent underline decoration-edge underline-offset-3 hover:decoration-current';

type SelectionBarProps = { cluster: string; at: At; view: TimelineView; extent: HistoryExtent };

/**
 * Shows the selected time and the selected range, with their actions. The selected time is hidden on narrow
 * screens because the bar above every page also shows it.
 */
export function SelectionBar({ cluster, at, view, extent }: SelectionBarProps) {
  const paths = usePaths();
  const { nowMs } = extent;
  if (at === 'live' && view.selection === null) return null;
  return (
    <div className="flex shrink-0 flex-wrap gap-x-6 border-b border-line bg-accent-tint px-5 py-1.5 text-sm">
      {at !== 'live' && (
        <Line label="Selected time" className="max-sm:hidden">
          <Timestamp atMs={at} nowMs={nowMs} />
          <Link to={paths.cluster(cluster)} className={button}>
            View cluster at this time
          </Link>
          <button type="button" className={button} onClick={() => view.setAt('live')}>
            Clear
          </button>
        </Line>
      )}
      {view.selection !== null && <SelectedRange selection={view.selection} view={view} extent={extent} />}
    </div>
  );
}

type SelectedRangeProps = { selection: NonNullable<Selection>; view: TimelineView; extent: HistoryExtent };

function SelectedRange({ selection: { fromMs, toMs }, view, extent }: SelectedRangeProps) {
  return (
    <Line label="Selection">
      <span>
        <Timestamp atMs={fromMs} nowMs={extent.nowMs} /> to <Timestamp atMs={toMs} nowMs={extent.nowMs} />,{' '}
        {formatDuration(toMs - fromMs)}
      </span>
      <button
        type="button"
        className={button}
        onClick={() => view.setPeriod(periodBetween(fromMs, toMs, extent))}
      >
        Zoom to selection
      </button>
      <button type="button" className={button} onClick={() => view.setSelection(null)}>
        Clear selection
      </button>
    </Line>
  );
}

type LineProps = { label: string; className?: string; children: ReactNode };

function Line({ label, className = '', children }: LineProps) {
  return (
    <div
      role="group"
      aria-label={label}
      className={`flex flex-wrap items-center gap-x-4 gap-y-1 ${className}`}
    >
      <span className="font-medium">{label}</span>
      {children}
    </div>
  );
}
