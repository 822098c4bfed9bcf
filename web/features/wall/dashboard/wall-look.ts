import { rankedFaults } from '~domain/verdict/attention.ts';
import { toneOf } from '~domain/verdict/look.ts';
import type { Level } from '~wire/verdict.ts';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import type { ClusterStyle } from '#web/lib/status/cluster-style.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';

export type WallLook = ClusterStyle & {
  /** The level whose colors the wall takes. */
  level: Level;
  /** Whether the page has no fresh data from Rollcall. That differs from Rollcall having none from the cluster. */
  isCutOff: boolean;
};

export function wallLookOf({ verdict: { level }, briefing, look }: ClusterDashboard): WallLook {
  return {
    ...LEVEL_STYLES[look],
    level: toneOf(look),
    isCutOff: level === 'unknown' && rankedFaults(briefing).length === 0,
  };
}
