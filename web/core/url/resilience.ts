/** The parameters and API URLs of the resilience and maintenance pages. */

import { type At, withAt } from './at.tsx';
import { formatList, parseList } from './lists.ts';
import type { Param } from './param.ts';
import { apiPaths, atSuffix, suffixOf } from './paths.ts';

/** The members that fail together, or that are selected for maintenance. */
export const SELECTED_MEMBERS: Param<string[]> = {
  read: (params) => parseList(params.get('members') ?? ''),
  write: (members) => ({ members: formatList(members) }),
};

export const resilienceApiPaths = {
  assessment: (cluster: string, at: At): string => `${apiPaths.cluster(cluster)}/resilience${atSuffix(at)}`,
  scenario(cluster: string, members: readonly string[], at: At): string {
    const query = withAt(new URLSearchParams(members.map((member) => ['member', member])), at);
    return `${apiPaths.cluster(cluster)}/resilience/scenario${suffixOf(query)}`;
  },
  runs: (cluster: string): string => `${apiPaths.cluster(cluster)}/maintenance`,
  run: (cluster: string, id: string): string =>
    `${apiPaths.cluster(cluster)}/maintenance/${encodeURIComponent(id)}`,
};
