import { queryOptions, useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { nameList } from '~domain/problems/phrases.ts';
import { formatSpan } from '~domain/summary/incident-span.ts';
import { subjectKey, subjectLabel, subjectsOf } from '~domain/summary/lead-up.ts';
import { SECOND_MS } from '~domain/time.ts';
import type { Incident } from '~wire/incident.ts';
import type { EarlierIncidents as EarlierResponse } from '~wire/lead-up.ts';
import { get } from '#web/core/api/client.ts';
import { INCIDENTS_KEY } from '#web/core/api/queries.ts';
import { useTerms } from '#web/core/components/useTerms.ts';
import { withBasePath } from '#web/core/url/base-path.ts';
import { useZone } from '#web/core/url/display.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import { formatClock, formatDay, formatFull } from '#web/lib/time/instant.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { fullListOf } from './earlier-subjects.ts';

const RETRY_MS = 15 * SECOND_MS;

/** An open incident can gain subjects. Each visit reads the list again, because notes can have been added. */
const earlierQuery = (incident: Incident) =>
  queryOptions({
    queryKey: [...INCIDENTS_KEY, 'earlier', incident.id, subjectsOf(incident).map(subjectKey)],
    queryFn: ({ signal }) =>
      get<EarlierResponse>(withBasePath(`/api/incidents/${encodeURIComponent(incident.id)}/earlier`), signal),
    staleTime: 0,
    refetchInterval: ({ state }) => state.status === 'error' && RETRY_MS,
  });

/** Renders nothing without earlier incidents. A failure is shown, because it would otherwise read as none. */
export function EarlierIncidents({ incident }: { incident: Incident }) {
  const [paths, zone] = [usePaths(), useZone()];
  const terms = useTerms('live');
  const { data, errorUpdateCount } = useQuery(earlierQuery(incident));
  if (data === undefined && errorUpdateCount > 0)
    return (
      <Panel title="Earlier incidents">
        <p className="px-5 py-3 text-soft">The incidents could not be loaded. Retrying automatically.</p>
      </Panel>
    );
  if (data === undefined || data.items.length === 0) return null;
  const { subjects, items } = data;
  const { search, label } = fullListOf(subjects, terms);
  const all = (
    <TextLink
      to={paths.incidents({ q: search, cluster: incident.cluster })}
      className="ml-auto shrink-0 print:hidden"
    >
      {label}
    </TextLink>
  );
  return (
    <Panel
      title={`Earlier incidents of ${nameList(subjects.map(subjectLabel))}`}
      tools={all}
      className="wrap-anywhere *:flex-nowrap"
    >
      <ol className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-4 px-5 py-2 md:gap-x-6">
        {items.map((item) => {
          const { id, startedAtMs, row, pastTitle, title, noteCount } = item;
          // Unlike the cause, the past title includes the length.
          const details = [
            ...(row?.cause || pastTitle === undefined ? [formatSpan(item)] : []),
            ...(noteCount > 0 ? [`${noteCount} ${noteCount === 1 ? 'note' : 'notes'}`] : []),
          ];
          return (
            <li key={id} className="col-span-full grid grid-cols-subgrid">
              <Link
                to={paths.incident(id)}
                className="group col-span-full grid grid-cols-subgrid py-1 leading-6"
              >
                <time
                  dateTime={new Date(startedAtMs).toISOString()}
                  title={formatFull(startedAtMs, zone)}
                  className="whitespace-nowrap text-accent group-hover:underline"
                >
                  {formatDay(startedAtMs, zone, incident.startedAtMs) ?? formatClock(startedAtMs, zone)}
                </time>{' '}
                <span>
                  <UntrustedText text={row?.cause ?? pastTitle ?? title} />
                  <span className="text-faint">
                    {details.map((text) => ` · ${keepUnits(text)}`).join('')}
                  </span>
                </span>
              </Link>
            </li>
          );
        })}
      </ol>
    </Panel>
  );
}
