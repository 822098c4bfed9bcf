import { useInfiniteQuery } from '@tanstack/react-query';
import { LEVEL_RANK } from '~domain/problems/record.ts';
import { type IncidentSelection, incidentsQuery } from '../../../core/api/incidents.ts';
import { useNow } from '../../../core/api/live-context.tsx';
import { formatCount } from '../../../lib/text/units.ts';
import { Button } from '../../../ui/Button.tsx';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { Panel } from '../../../ui/Panel.tsx';
import { DocLink } from '../../../ui/DocLink.tsx';
import { IncidentRow } from './IncidentRow.tsx';
import { useStaleness } from './useStaleness.tsx';

const TEXTS = {
  open: {
    title: 'Open',
    empty: 'No open incidents',
    hint: 'An incident opens when a problem lasts longer than the alert delay.',
  },
  resolved: {
    title: 'History',
    empty: 'No resolved incidents',
    hint: 'An incident moves here when all of its problems have ended.',
  },
} as const;

type IncidentListProps = { selection: IncidentSelection; filtered: boolean; onShowAll(): void };

export function IncidentList({ selection, filtered, onShowAll }: IncidentListProps) {
  const nowMs = useNow('live');
  const query = useInfiniteQuery(incidentsQuery(selection));
  const { stale, asOfMs, note } = useStaleness(query);
  const { title, empty, hint } = TEXTS[selection.state];
  // Open incidents are sorted by severity. Resolved ones have no current severity and stay newest first.
  const incidents = (query.data?.pages.flatMap(({ items }) => items) ?? []).toSorted(
    (a, b) => LEVEL_RANK[b.currentSeverity ?? 'ok'] - LEVEL_RANK[a.currentSeverity ?? 'ok'],
  );
  const count = `${formatCount(incidents.length)}${query.hasNextPage ? '+' : ''}`;
  const nextStep = filtered ? (
    <Button look="tool" onClick={onShowAll}>
      Show all
    </Button>
  ) : selection.state === 'open' ? (
    <DocLink page="incidents#problems">What opens an incident</DocLink>
  ) : (
    <DocLink page="incident-review">How to review an incident</DocLink>
  );
  return (
    <Panel title={title} {...(incidents.length > 0 && { count })}>
      {note}
      {query.data !== undefined && incidents.length === 0 && (
        <EmptyState
          title={`${empty}${filtered ? ' match the filters' : ''}${stale ? ' at that time' : ''}`}
          action={nextStep}
        >
          {filtered ? undefined : hint}
        </EmptyState>
      )}
      {incidents.length > 0 && (
        <ul className="divide-y divide-line">
          {incidents.map((incident) => (
            <IncidentRow key={incident.id} incident={incident} stale={stale} asOfMs={asOfMs} nowMs={nowMs} />
          ))}
        </ul>
      )}
      {query.hasNextPage && (
        <div className="border-t border-line px-5 py-2">
          <Button look="tool" onClick={() => void query.fetchNextPage()} aria-busy={query.isFetchingNextPage}>
            Show older incidents
          </Button>
        </div>
      )}
    </Panel>
  );
}
