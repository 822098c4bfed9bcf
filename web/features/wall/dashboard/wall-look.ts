import { confirmedFaults, rankedFaults } from '~domain/verdict/attention.ts';
import type { Level } from '~wire/verdict.ts';
import type { ClusterDashboard } from '../../../core/components/useDashboard.ts';
import { type ClusterStyle, styleOfCluster } from '../../../lib/status/cluster-style.ts';

export type WallLook = ClusterStyle & {
  /** The level whose colors the wall takes. */
  level: Level;
  /** Whether the page has no fresh data from Rollcall. That differs from Rollcall having none from the cluster. */
  isCutOff: boolean;
};

export function wallLookOf({ verdict: { level }, briefing }: ClusterDashboard): WallLook {
  const style = styleOfCluster({ level, problems: confirmedFaults(briefing) });
  return {
    ...style,
    level: style.shape === 'offline' ? 'critical' : level,
    isCutOff: level === 'unknown' && rankedFaults(briefing).length === 0,
  };
}
