import { queryOptions, useQuery } from '@tanstack/react-query';
import { formatDuration } from '~domain/text/duration.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { LastIncident } from '~wire/incident.ts';
import { get } from '#web/core/api/client.ts';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { apiPaths } from '#web/core/url/paths.ts';
import { FittingText } from '../text/FittingText.tsx';

/** `openId` is the open incident. The result changes when that one is resolved. */
export const lastIncidentQuery = (cluster: string, openId: string | null) =>
  queryOptions({
    queryKey: ['cluster', cluster, 'last-incident', openId],
    queryFn: ({ signal }) => get<LastIncident>(apiPaths.inCluster(cluster, '/last-incident'), signal),
    gcTime: 0,
  });

/** Shows the time since the last incident while the cluster is OK. */
export function WallLastIncident({ board: { view, verdict, nowMs } }: { board: ClusterDashboard }) {
  const { cluster, incident, recording } = view.snapshot;
  const { data, isError } = useQuery({
    ...lastIncidentQuery(cluster.key, incident?.id ?? null),
    refetchInterval: MINUTE_MS,
  });
  // A new problem has no incident yet.
  if (data === undefined || isError || verdict.level !== 'ok' || incident !== undefined) return null;
  const { firstMs } = recording;
  if (firstMs === null) return null;
  const text =
    data.endedAtMs === null
      ? `No incident in ${formatDuration(nowMs - firstMs)} of history`
      : `Last incident ${formatDuration(nowMs - data.endedAtMs)} ago`;
  return <FittingText plain texts={[text, '']} className="flex-[1_1_8em] text-[1.4em] text-soft" />;
}
