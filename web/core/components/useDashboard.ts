import { useSuspenseQuery } from '@tanstack/react-query';
import { isMemberListCurrent } from '~domain/database/reachability.ts';
import { type Look, lookOfCluster } from '~domain/verdict/look.ts';
import type { ClusterResponse } from '~wire/api.ts';
import type { Assessment } from '~wire/briefing.ts';
import { assessmentInZone } from '#web/lib/status/in-zone.ts';
import { pageAssessment } from '#web/lib/status/page-assessment.ts';
import { useConnection, useNow } from '../api/live-context.tsx';
import { clusterQuery } from '../api/queries.ts';
import { type At, useAt } from '../url/at.tsx';
import { useZone } from '../url/display.tsx';

/** A cluster's state and verdict, either live or at the selected time. */
export type ClusterDashboard = Assessment & {
  /** Its assessment is omitted, because that may have expired. */
  view: Omit<ClusterResponse, keyof Assessment>;
  /**
   * True if the data is too old to show the current state. An unknown verdict does not by itself make the
   * data stale.
   */
  stale: boolean;
  look: Look;
  nowMs: number;
  proxyLost: boolean;
};

/** Must be used below a route that has loaded the cluster. `atOverride` replaces the selected time. */
export function useDashboard(cluster: string, atOverride?: At): ClusterDashboard {
  const selectedAt = useAt();
  const at = atOverride ?? selectedAt;
  const { data: view } = useSuspenseQuery(clusterQuery(cluster, at));
  // The current connection state does not affect historical data.
  const proxyLost = useConnection().state === 'lost' && at === 'live';
  const nowMs = useNow(at);
  const assessedAtMs = view.moment?.atMs ?? view.snapshot.observedAtMs;
  const { verdict, briefing } = assessmentInZone(
    pageAssessment(view, nowMs, proxyLost),
    assessedAtMs,
    useZone(),
  );
  const stale = verdict.level === 'unknown' && !isMemberListCurrent(view.snapshot, nowMs);
  const look = lookOfCluster({ level: verdict.level, problems: briefing });
  return { view, verdict, briefing, stale, look, nowMs, proxyLost };
}
