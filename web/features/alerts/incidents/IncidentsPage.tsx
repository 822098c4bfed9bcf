import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { INCIDENTS_KEY } from '../../../core/api/queries.ts';
import { useNow } from '../../../core/api/live-context.tsx';
import { clustersQuery } from '../../../core/api/queries.ts';
import { usePageTitle } from '../../../ui/usePageTitle.ts';
import { INCIDENT_FILTER, NO_FILTER, isFiltered } from '../url/incident-filter.ts';
import { useParam } from '../../../core/url/param.ts';
import { ChannelsPanel } from './ChannelsPanel.tsx';
import { IncidentFilters } from './IncidentFilters.tsx';
import { IncidentList } from './IncidentList.tsx';
import { SilencesPanel } from './SilencesPanel.tsx';

export function IncidentsPage() {
  usePageTitle('Incidents');
  const clusters = useQuery(clustersQuery()).data?.clusters ?? [];
  useRefetchOnChange(JSON.stringify(clusters.flatMap(({ incident }) => incident ?? [])));
  const [filter, setFilter] = useParam(INCIDENT_FILTER);
  // A relative range starts at a fixed time, because a moving start would discard the loaded pages.
  const [openedMs] = useState(useNow('live'));
  const { range, ...rest } = filter;
  const selection = { ...rest, fromMs: range === null ? rest.fromMs : openedMs - range.ms };
  const filtered = isFiltered(filter);
  const showAll = (): void => setFilter(NO_FILTER);
  return (
    <main className="flex w-full max-w-[120rem] flex-col gap-5 px-3 py-5 md:px-6 md:py-7">
      <header className="flex flex-col gap-3">
        <div className="flex items-baseline justify-between gap-4">
          <h1 className="text-verdict font-medium">Incidents</h1>
          <a href="#silences" className="text-sm text-accent underline underline-offset-3 xl:hidden">
            Silences and channels
          </a>
        </div>
        <IncidentFilters filter={filter} clusters={clusters} onChange={setFilter} />
      </header>
      <div className="grid items-start gap-5 xl:grid-cols-[minmax(0,1fr)_24rem]">
        <div className="flex min-w-0 flex-col gap-5">
          <IncidentList selection={{ ...selection, state: 'open' }} filtered={filtered} onShowAll={showAll} />
          <IncidentList
            selection={{ ...selection, state: 'resolved' }}
            filtered={filtered}
            onShowAll={showAll}
          />
        </div>
        <div id="silences" className="flex min-w-0 scroll-mt-28 flex-col gap-5">
          <SilencesPanel />
          <ChannelsPanel />
        </div>
      </div>
    </main>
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
