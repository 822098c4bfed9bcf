import { useQuery } from '@tanstack/react-query';
import { TextLink } from '../../../ui/TextLink.tsx';
import { rangeIncidentsQuery } from '../../api/incidents.ts';
import { usePaths } from '../../url/paths.ts';

/** Links to the incident that was going on at `atMs`, which a past snapshot does not name. */
export function PastIncident({ cluster, atMs }: { cluster: string; atMs: number }) {
  const paths = usePaths();
  const { data } = useQuery({ ...rangeIncidentsQuery(cluster, atMs, atMs + 1), refetchInterval: false });
  const incident = data?.items[0];
  return incident && <TextLink to={paths.incident(incident.id)}>View incident</TextLink>;
}
