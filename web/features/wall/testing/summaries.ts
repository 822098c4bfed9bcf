/** Cluster summary fixtures. */

import type { ClusterSummary } from '~wire/api.ts';
import type { ProblemSummary, Standing } from '~wire/briefing.ts';

export const LISTED_MS = Date.UTC(2026, 10, 25);
export const LISTED_BEAT_MS = 2000;

/** Builds a fault of one member and one instance, which nobody has acknowledged. */
export const problemOf = (
  key: string,
  level: ProblemSummary['level'],
  standing: Partial<Standing> = {},
): ProblemSummary => ({
  key,
  level,
  title: `${key} is ${level}`,
  sinceMs: LISTED_MS,
  standing: { instances: 1, members: 1, handling: null, ...standing },
});

/** Builds the summary of a three-member cluster with `online` members online. */
export const summaryOf = (name: string, level: ClusterSummary['level'], online = 3): ClusterSummary => ({
  key: name,
  name,
  demo: false,
  product: 'lxd',
  serverVersion: '5.0.2',
  level,
  sentence: `${name} is ${level}.`,
  quorumSentence: '',
  memberCount: 3,
  statuses: { Online: online, Offline: 3 - online },
  ...((level === 'degraded' || level === 'critical') && {
    problems: [problemOf(name, level, { instances: 3 - online })],
  }),
  observedAtMs: LISTED_MS,
  rollCallIntervalMs: LISTED_BEAT_MS,
});
