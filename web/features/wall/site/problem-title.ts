import { counted } from '~domain/summary/phrases.ts';
import type { ProblemSummary } from '~wire/briefing.ts';

/** On a wall of several clusters, an outage of a whole cluster is headed by its name. Returns null for other problems. */
export const outageTitleOf = (cluster: string, { standing }: ProblemSummary): string | null =>
  standing.outage === 'unreachable' ? `${cluster} is unreachable` : null;

/**
 * Returns fallback texts for a line that is too long, longest first. A problem with several subjects keeps the
 * cluster's name, because a title such as "2 members are unreachable" does not identify the cluster.
 */
export function shortTitlesOf(
  cluster: string,
  { title, standing }: Pick<ProblemSummary, 'title' | 'standing'>,
): string[] {
  if (standing.outage !== undefined) return [];
  const [members, instances] = [standing.members, standing.instances ?? 0];
  if ((members || instances) <= 1) return [title];
  const counts = [
    ...(members > 0 ? [counted(members, 'member')] : []),
    ...(instances > 0 ? [counted(instances, 'instance')] : []),
  ];
  return [...new Set([counts.join(' and '), counts[0]])].map((each) => `${cluster}: ${each} affected`);
}
