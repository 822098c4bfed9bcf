/** Instance URLs. Separate from `paths.ts` to keep them out of the initial bundle. */

import type { InstanceRef } from '~wire/instance-problem.ts';
import type { ChartRange, SeriesRange } from '~wire/series.ts';
import { urlOf, timeParam, rangeParams } from '#web/lib/url.ts';
import { type At } from './at.tsx';
import { apiPaths } from './paths.ts';

const segment = encodeURIComponent;

const instancePath = (cluster: string, { project, name }: InstanceRef): string =>
  `${apiPaths.cluster(cluster)}/projects/${segment(project)}/instances/${segment(name)}`;

export const instanceApiPaths = {
  usage: (cluster: string, member: string | null, at: At): string =>
    apiPaths.inCluster(cluster, '/instance-usage', { member, at: timeParam(at) }),
  history: (cluster: string, instance: InstanceRef, range: SeriesRange, at: At): string =>
    urlOf(instancePath(cluster, instance), { range, at: timeParam(at) }),
  series: (cluster: string, instance: InstanceRef, range: ChartRange, at: At): string =>
    urlOf(`${instancePath(cluster, instance)}/series`, { range, at: timeParam(at) }),
  /** Without names, it covers the instances that were down. A null end is the present. */
  spans: (cluster: string, fromMs: number, toMs: number | null, names: readonly string[]): string =>
    apiPaths.inCluster(cluster, '/instance-spans', { ...rangeParams({ fromMs, toMs }), instance: names }),
  backupFailure: (cluster: string, instance: InstanceRef): string =>
    `${instancePath(cluster, instance)}/backup-failure`,
  problem: (cluster: string, instance: InstanceRef): string => `${instancePath(cluster, instance)}/problem`,
  watch: (cluster: string): string => `${apiPaths.cluster(cluster)}/instance-watch`,
  matches: (cluster: string, terms: readonly string[]): string =>
    apiPaths.inCluster(cluster, '/instance-matches', { filter: terms }),
};

/** The instance's page in LXD-UI. The Incus UI is a rebranded LXD-UI. */
export const serverUiInstanceUrl = (uiUrl: string, { project, name }: InstanceRef): string =>
  `${uiUrl}/ui/project/${segment(project)}/instance/${segment(name)}`;
