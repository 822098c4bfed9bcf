import { useQuery } from '@tanstack/react-query';
import { pastIncidentQuery } from '#web/core/api/queries.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { TextLink } from '#web/ui/TextLink.tsx';

/** Links to the incident that was going on at `atMs`. */
export function PastIncident({ cluster, atMs }: { cluster: string; atMs: number }) {
  const paths = usePaths();
  const { data: incident } = useQuery(pastIncidentQuery(cluster, atMs));
  return incident && <TextLink to={paths.incident(incident.id)}>View incident</TextLink>;
}
