import type { ReactNode } from 'react';
import { formatDuration } from '~domain/text/duration.ts';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useTerms } from '#web/core/components/useTerms.ts';
import type { At } from '#web/core/url/at.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import type { Selection, TimelineView } from '#web/features/review/url/period.ts';
import { Button, ButtonLink } from '#web/ui/Button.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { type HistoryExtent, periodBetween } from '../bounds.ts';

type SelectionBarProps = { cluster: string; at: At; view: TimelineView; extent: HistoryExtent };

/**
 * Shows the selected time and the selected range, with their actions. The selected time is hidden on narrow
 * screens because the bar above every page also shows it.
 */
export function SelectionBar({ cluster, at, view, extent }: SelectionBarProps) {
  const paths = usePaths();
  const terms = useTerms();
  const { nowMs } = extent;
  if (at === 'live' && view.selection === null) return null;
  return (
    <div
      className={`flex flex-wrap items-center gap-2 text-sm max-sm:order-1 ${view.selection === null ? 'max-sm:hidden' : ''}`}
    >
      {at !== 'live' && (
        <Line label="Selected time" className="max-sm:hidden">
          <Timestamp atMs={at} nowMs={nowMs} />
          <ButtonLink look="link" to={paths.cluster(cluster)}>
            View {terms.cluster} at this time
          </ButtonLink>
          <ClearButton label="Clear selected time" onClick={() => view.setAt('live')} />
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
        <Timestamp atMs={fromMs} nowMs={extent.nowMs} /> to{' '}
        <Timestamp atMs={toMs} fromMs={fromMs} nowMs={extent.nowMs} />, {formatDuration(toMs - fromMs)}
      </span>
      <Button
        look="link"
        aria-label="Zoom to selection"
        onClick={() => view.setPeriod(periodBetween(fromMs, toMs, extent))}
        className="min-h-6"
      >
        Zoom
      </Button>
      <ClearButton label="Clear selection" onClick={() => view.setSelection(null)} />
    </Line>
  );
}

const ClearButton = ({ label, onClick }: { label: string; onClick(): void }) => (
  <Button look="ghost" aria-label={label} title={label} onClick={onClick} className="-ml-1.5 text-soft">
    <Icon name="close" className="size-3" />
  </Button>
);

type LineProps = { label: string; className?: string; children: ReactNode };

function Line({ label, className = '', children }: LineProps) {
  return (
    <div
      role="group"
      aria-label={label}
      className={`flex min-h-7 flex-wrap items-center gap-x-3 rounded-sm bg-accent-tint pr-0.5 pl-2.5 ${className}`}
    >
      <span className="font-medium">{label}</span>
      {children}
    </div>
  );
}
