import { useTerms } from '#web/core/components/useTerms.ts';
import type { TimelineView } from '#web/features/review/url/period.ts';
import { Button } from '#web/ui/Button.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';

/** Explains why no member is shown. `hasData` is true if the range has members that a filter hides. */
export function NoLanes({ view, hasData }: { view: TimelineView; hasData: boolean }) {
  const { member } = useTerms('live');
  if (!hasData) {
    return (
      <EmptyState
        title="No data for this time."
        action={
          <Button onClick={() => view.setPeriod({ kind: 'last', range: 'all' })}>Show all history</Button>
        }
      />
    );
  }
  if (view.lanes === 'changed') {
    return (
      <EmptyState
        title="No problems recorded in this time range."
        action={<Button onClick={() => view.setLanes('all')}>Include healthy {member}s</Button>}
      />
    );
  }
  const clear = (): void => view.setFilter((current) => ({ ...current, member: '' }));
  return (
    <EmptyState
      title={`No ${member} matches the filter.`}
      action={<Button onClick={clear}>Clear filter</Button>}
    />
  );
}
