import { useQuery } from '@tanstack/react-query';
import { TextLink } from '../../../ui/TextLink.tsx';
import { pastIncidentQuery } from '../../api/queries.ts';
import { usePaths } from '../../url/paths.ts';

/** Links to the incident that was going on at `atMs`. */
export function PastIncident({ cluster, atMs }: { cluster: string; atMs: number }) {
  const paths = usePaths();
  const { data: incident } = useQuery(pastIncidentQuery(cluster, atMs));
  return incident && <TextLink to={paths.incident(incident.id)}>View incident</TextLink>;
}
