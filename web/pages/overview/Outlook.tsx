import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { formatDuration } from '~domain/text/duration.ts';
import { IncidentsResponse } from '~wire/incident.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { get } from '../../api/client.ts';
import { keyOf } from '../../api/queries.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { useAt } from '../../url/at.tsx';
import { withBasePath } from '../../url/base-path.ts';
import { usePaths } from '../../url/paths.ts';

const LINK = 'text-accent underline underline-offset-3';

/** The worst failure of one member, and the last incident. Both load after the first paint. */
export function Outlook({ snapshot, nowMs }: { snapshot: ClusterSnapshot; nowMs: number }) {
  const cluster = snapshot.cluster.key;
  const at = useAt();
  const paths = usePaths();
  const resilience = useQuery({
    queryKey: keyOf(at, 'cluster', cluster, 'resilience', 'summary'),
    // The dynamic import keeps the schemas out of the initial bundle.
    queryFn: async ({ signal }) =>
      (await import('../../api/resilience.ts')).fetchSummary(cluster, at, signal),
    gcTime: 0,
  });
  const showsIncident = at === 'live' && snapshot.incident === undefined;
  return (
    <dl className="grid grid-cols-1 content-center items-baseline gap-x-4 text-sm/6 @lg:@max-5xl:grid-cols-[auto_minmax(0,1fr)] @5xl:w-104 @5xl:border-l @5xl:border-edge @5xl:pl-6">
      <dt className="text-soft">
        <Link to={paths.resilience(cluster)} className={LINK}>
          What if a member fails?
        </Link>
      </dt>
      <dd className="one-line md:text-base/6">
        <UntrustedText text={resilience.isSuccess ? resilience.data.summary : '–'} />
      </dd>
      {showsIncident && <LastIncident cluster={cluster} nowMs={nowMs} />}
    </dl>
  );
}

/** It is unmounted during an incident, so it loads again when that ends. */
function LastIncident({ cluster, nowMs }: { cluster: string; nowMs: number }) {
  const paths = usePaths();
  const path = withBasePath(`/api/incidents?limit=1&cluster=${encodeURIComponent(cluster)}`);
  const { data } = useQuery({
    queryKey: ['cluster', cluster, 'last-incident'],
    queryFn: ({ signal }) => get(IncidentsResponse, path, signal),
    gcTime: 0,
  });
  const last = data?.items[0];
  return (
    <>
      <dt className="text-soft">Last incident</dt>
      <dd className="one-line md:text-base/6">
        {last === undefined ? (
          data ? (
            'None recorded'
          ) : (
            '–'
          )
        ) : (
          <Link to={paths.incident(last.id)} className="underline decoration-edge underline-offset-3">
            {formatDuration(nowMs - last.startedAtMs)} ago:{' '}
            <UntrustedText text={last.pastTitle ?? last.title} />
          </Link>
        )}
      </dd>
    </>
  );
}
