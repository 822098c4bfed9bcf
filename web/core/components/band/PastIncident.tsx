import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { rangeIncidentsQuery } from '../../api/incidents.ts';
import { usePaths } from '../../url/paths.ts';

/** Links to the incident that was going on at `atMs`, which a past snapshot does not name. */
export function PastIncident({ cluster, atMs }: { cluster: string; atMs: number }) {
  const paths = usePaths();
  const { data } = useQuery({ ...rangeIncidentsQuery(cluster, atMs, atMs + 1), refetchInterval: false });
  const incident = data?.items[0];
  return (
    incident && (
      <Link to={paths.incident(incident.id)} className="text-accent hover:underline">
        View incident
      </Link>
    )
  );
}
