/** The parameters and API URLs of the resilience and maintenance pages. */

import { timeParam } from '#web/lib/url.ts';
import { type At } from './at.tsx';
import { formatList, parseList } from './lists.ts';
import type { Param } from './param.ts';
import { apiPaths } from './paths.ts';

/** The members that fail together, or that are selected for maintenance. */
export const SELECTED_MEMBERS: Param<string[]> = {
  read: (params) => parseList(params.get('members') ?? ''),
  write: (members) => ({ members: formatList(members) }),
};

export const resilienceApiPaths = {
  assessment: (cluster: string, at: At): string =>
    apiPaths.inCluster(cluster, '/resilience', { at: timeParam(at) }),
  scenario: (cluster: string, members: readonly string[], at: At): string =>
    apiPaths.inCluster(cluster, '/resilience/scenario', { member: members, at: timeParam(at) }),
  runs: (cluster: string): string => `${apiPaths.cluster(cluster)}/maintenance`,
  run: (cluster: string, id: string): string =>
    `${apiPaths.cluster(cluster)}/maintenance/${encodeURIComponent(id)}`,
};
