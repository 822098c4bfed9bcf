import { useInfiniteQuery, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useLocation } from 'react-router';
import { counted } from '~domain/summary/phrases.ts';
import { isChannelFailing } from '~features/alerts/rules/channel-state.ts';
import type { IncidentsResponse } from '~wire/incident.ts';
import { alertsQuery } from '#web/core/api/alerts.ts';
import { incidentsQuery } from '#web/core/api/incidents.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { INCIDENTS_KEY, clustersQuery } from '#web/core/api/queries.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { useParam } from '#web/core/url/param.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { Button } from '#web/ui/Button.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { usePageTitle } from '#web/ui/usePageTitle.ts';
import { hasExpired } from '../components/silence-state.ts';
import { SilenceButton } from '../components/SilenceButton.tsx';
import { INCIDENT_FILTER, isFiltered } from '../url/incident-filter.ts';
import { ChannelsPanel } from './ChannelsPanel.tsx';
import { IncidentFilters } from './IncidentFilters.tsx';
import { IncidentList } from './IncidentList.tsx';
import { SilencesPanel } from './SilencesPanel.tsx';
import { useStaleness } from './useStaleness.tsx';

/** Counts the incidents on the pages that are not loaded. The first page has the total. */
function unloadedOf(pages: readonly IncidentsResponse[] = []): number {
  const loaded = pages.reduce((sum, { items }) => sum + items.length, 0);
  return Math.max(0, (pages[0]?.total ?? 0) - loaded);
}

export function IncidentsPage() {
  usePageTitle('Incidents');
  const clusters = useQuery(clustersQuery()).data?.clusters ?? [];
  useRefetchOnChange(JSON.stringify(clusters.flatMap(({ incident }) => incident ?? [])));
  const [filter, setFilter] = useParam(INCIDENT_FILTER);
  // A relative range starts at a fixed time, because a moving start would discard the loaded pages.
  const [openedMs] = useState(useNow('live'));
  const { range, ...rest } = filter;
  const selection = { ...rest, fromMs: range === null ? rest.fromMs : openedMs - range.ms };
  const openQuery = useInfiniteQuery(incidentsQuery({ ...selection, state: 'open' }));
  const resolvedQuery = useInfiniteQuery(incidentsQuery({ ...selection, state: 'resolved' }));
  const staleness = useStaleness(openQuery);
  const history = useStaleness(resolvedQuery, 'Resolved incidents');
  // An incident that was resolved between the two responses is in both.
  const pages = [openQuery, resolvedQuery].flatMap(({ data }) => data?.pages ?? []);
  const incidents = [...new Map(pages.flatMap(({ items }) => items).map((each) => [each.id, each])).values()];
  const unfinished = [openQuery, resolvedQuery].find(({ hasNextPage }) => hasNextPage);
  const filtered = isFiltered(filter);
  const { hash } = useLocation();
  const showsAlerting = hash === '#silences' || hash === '#channels';
  const listedOpen = incidents.filter(({ endedAtMs }) => endedAtMs === null).length;
  const open = listedOpen + unloadedOf(openQuery.data?.pages);
  const resolved = incidents.length - listedOpen + unloadedOf(resolvedQuery.data?.pages);
  const isNarrowed = (filter.q ?? filter.cluster ?? filter.severity ?? filter.toMs) !== null;
  const noun = `${isNarrowed ? 'matching ' : ''}incident`;
  return (
    <main className="flex w-full max-w-[120rem] flex-col gap-3 px-3 py-4 md:px-6">
      <header className="flex flex-wrap items-center justify-between gap-x-6 gap-y-2">
        <div>
          <h1 className="sr-only">Incidents</h1>
          <p role="status" className="text-verdict font-medium tracking-[-0.012em]">
            {staleness.stale
              ? 'Incidents'
              : `${open === 0 ? `No ${noun}` : counted(open, noun)} ${open > 1 ? 'are' : 'is'} open`}
          </p>
          <p className="min-h-6 text-soft md:text-lg">
            {resolved > 0 &&
              `${formatCount(resolved)}${open > 0 ? ' more' : ''} ${resolved === 1 ? 'was' : 'were'} resolved${range === null ? '' : ` in the ${range.label.toLowerCase()}`}.`}
          </p>
        </div>
        <AlertingLinks isOpen={showsAlerting} />
      </header>
      {showsAlerting && (
        <div className="grid items-start gap-3 md:grid-cols-2">
          <SilencesPanel />
          <ChannelsPanel />
        </div>
      )}
      <section aria-label="Incidents" className="rounded-md border border-line bg-surface">
        <IncidentFilters filter={filter} clusters={clusters} onChange={setFilter} />
        {staleness.note}
        {!staleness.stale && resolvedQuery.data !== undefined && history.note}
        {openQuery.data !== undefined && resolvedQuery.data !== undefined && incidents.length === 0 && (
          <EmptyState
            title={`No incidents${filtered ? ' match the filters' : ''}${staleness.stale || history.stale ? ' at that time' : ''}`}
            action={<DocLink page="incidents#problems">What opens an incident</DocLink>}
          >
            {filtered ? undefined : 'An incident opens when a problem lasts longer than the alert delay.'}
          </EmptyState>
        )}
        {incidents.length > 0 && (
          <IncidentList
            {...{ incidents, staleness }}
            namesCluster={clusters.length > 1}
            isSearch={filter.q !== null}
          />
        )}
        {!staleness.stale && resolvedQuery.data === undefined && (
          <div className={incidents.length > 0 ? 'border-t border-line' : undefined}>{history.note}</div>
        )}
        {unfinished !== undefined && (
          <div className="border-t border-line px-5 py-2">
            <Button
              look="tool"
              onClick={() => void unfinished.fetchNextPage()}
              aria-busy={unfinished.isFetchingNextPage}
            >
              Show older incidents
            </Button>
          </div>
        )}
      </section>
    </main>
  );
}

/** The links open and close both panels. A channel that fails is flagged even while they are closed. */
function AlertingLinks({ isOpen }: { isOpen: boolean }) {
  const { search } = useLocation();
  const nowMs = useNow('live');
  const { data } = useQuery(alertsQuery());
  const silences = data?.silences.filter((each) => !hasExpired(each, nowMs)).length;
  const failing = data?.channels.filter(
    (each) => isChannelFailing(each) || each.warning !== undefined,
  ).length;
  const link = (hash: string, text: string): ReactNode => (
    <TextLink to={{ search, hash: isOpen ? '' : hash }} aria-expanded={isOpen}>
      {text}
    </TextLink>
  );
  return (
    <nav aria-label="Alerting" className="flex flex-wrap items-center gap-x-4">
      {link('#silences', silences ? counted(silences, 'silence') : 'Silences')}
      <span className="flex items-center gap-1.5">
        {Boolean(failing) && <StatusShape shape="attention" className="size-3" />}
        {link(
          '#channels',
          data?.channels.length
            ? `${counted(data.channels.length, 'channel')}${failing ? `, ${failing} with a problem` : ''}`
            : 'Channels',
        )}
      </span>
      <SilenceButton label="Add silence" />
    </nav>
  );
}

/** The stream reports open incidents before the next poll would, so refetch the lists when they change. */
function useRefetchOnChange(openIncidents: string): void {
  const queryClient = useQueryClient();
  const previous = useRef(openIncidents);
  useEffect(() => {
    if (previous.current === openIncidents) return;
    previous.current = openIncidents;
    void queryClient.invalidateQueries({ queryKey: INCIDENTS_KEY });
  }, [openIncidents, queryClient]);
}
