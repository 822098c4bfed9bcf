import { useQuery } from '@tanstack/react-query';
import { predatesOutage } from '~domain/summary/outdated.ts';
import { formatShare } from '~domain/text/share.ts';
import { DAY_MS } from '~domain/time.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { isPaced } from '../api/pacing.ts';
import { uptimeQuery } from '../api/uptime.ts';
import { useAt } from '../url/at.tsx';

/**
 * Data gaps below this fraction are not mentioned, because they are smaller than the precision of the
 * displayed percentages.
 */
const MIN_GAP_SHARE = 0.0001;
/**
 * A longer time range is shown only if the history exceeds the next shorter range by this factor. Otherwise
 * both would show almost the same uptime.
 */
const MIN_RANGE_FACTOR = 1.05;

type UptimeSummaryProps = { snapshot: ClusterSnapshot; member?: string };

/**
 * Cluster availability or member reachability over the last 1, 30 and 90 days, limited to the recorded
 * history.
 */
export function UptimeSummary({ snapshot, member }: UptimeSummaryProps) {
  const { cluster, recording, problems = [] } = snapshot;
  const { data } = useQuery(uptimeQuery(cluster.key, useAt(), isPaced(snapshot, member ?? null)));
  if (data === undefined || predatesOutage(data.nowMs, problems, member)) return null;
  const recordedDays = (data.nowMs - (recording.firstMs ?? data.nowMs)) / DAY_MS;
  const summaries = data.ranges.flatMap(({ days, cluster: whole, members }, index) => {
    const share = member === undefined ? whole : members[member];
    const daysBefore = data.ranges[index - 1]?.days ?? 0;
    if (share === undefined || share.up === null || recordedDays < daysBefore * MIN_RANGE_FACTOR) return [];
    const coversAllHistory = recordedDays < days;
    // If the history is shorter than the range, the time before a member joined does not count as a data gap.
    const recorded = coversAllHistory ? ((whole.recorded ?? 0) * days) / recordedDays : (share.recorded ?? 0);
    // The lower bound covers the time in which the cluster was unreachable, so that is no gap.
    const gap = 1 - recorded * (share.upAtLeast ? share.up / share.upAtLeast : 1);
    const missing = gap < MIN_GAP_SHARE ? '' : ` (no data for ${formatShare(gap)})`;
    const range = coversAllHistory
      ? 'since the first record'
      : days === 1
        ? 'over 24 h'
        : `over ${days} days`;
    const up =
      share.upAtLeast === undefined ? formatShare(share.up) : `at least ${formatShare(share.upAtLeast)}`;
    return `${up} ${range}${missing}`;
  });
  if (summaries.length === 0) return null;
  return `${member === undefined ? 'Database available' : 'Reachable'} ${summaries.join(', ')}`;
}
