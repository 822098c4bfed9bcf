/** Member API URLs. Separate from `paths.ts` to keep them out of the initial bundle. */

import type { ChartRange, SeriesRange } from '~wire/series.ts';
import { urlOf, timeParam } from '#web/lib/url.ts';
import { type At } from './at.tsx';
import { withBasePath } from './base-path.ts';
import { apiPaths } from './paths.ts';

const segment = encodeURIComponent;

const memberPath = (cluster: string, member: string): string =>
  `${apiPaths.cluster(cluster)}/members/${segment(member)}`;

const lxdMember = (cluster: string, member: string): string =>
  withBasePath(`/lxd/${segment(cluster)}/1.0/cluster/members/${segment(member)}`);

export const memberApiPaths = {
  member: (cluster: string, member: string, at: At = 'live'): string =>
    urlOf(memberPath(cluster, member), { at: timeParam(at) }),
  hardware: (cluster: string, member: string, at: At = 'live'): string =>
    urlOf(`${memberPath(cluster, member)}/hardware`, { at: timeParam(at) }),
  instances: (cluster: string, member: string, at: At = 'live'): string =>
    urlOf(`${memberPath(cluster, member)}/instances`, { at: timeParam(at) }),
  usage: (cluster: string, member: string | null, range: ChartRange, at: At, all: boolean): string =>
    urlOf(`${member === null ? apiPaths.cluster(cluster) : memberPath(cluster, member)}/usage`, {
      range,
      at: timeParam(at),
      all: all ? 'true' : null,
    }),
  problem: (cluster: string, member: string): string => `${memberPath(cluster, member)}/problem`,
  allInstances: (cluster: string, at: At = 'live'): string =>
    apiPaths.inCluster(cluster, '/instances', { at: timeParam(at) }),
  series: (cluster: string, member: string, range: SeriesRange, at: At = 'live'): string =>
    urlOf(`${memberPath(cluster, member)}/series`, { range, at: timeParam(at) }),
  /** These endpoints are forwarded to the cluster and return its response. */
  lxdMember,
  lxdState: (cluster: string, member: string): string => `${lxdMember(cluster, member)}/state`,
  lxdResources: (cluster: string, member: string): string =>
    urlOf(withBasePath(`/lxd/${segment(cluster)}/1.0/resources`), { target: member }),
};
