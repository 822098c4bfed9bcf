import type { ProblemSummary } from '~wire/briefing.ts';

/** On a wall of several clusters, an outage of a whole cluster is headed by its name. Returns null for other problems. */
export const outageTitleOf = (cluster: string, { standing }: ProblemSummary): string | null =>
  standing.outage === 'unreachable' ? `${cluster} is unreachable` : null;
