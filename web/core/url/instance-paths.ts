/** Instance URLs. Separate from `paths.ts` to keep them out of the initial bundle. */

import { formatRfc3339 } from '~domain/text/rfc3339.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';
import type { SeriesRange } from '~wire/series.ts';
import { type At, withAt } from './at.tsx';
import { apiPaths, suffixOf } from './paths.ts';

const segment = encodeURIComponent;

const instancePath = (cluster: string, { project, name }: InstanceRef): string =>
  `${apiPaths.cluster(cluster)}/projects/${segment(project)}/instances/${segment(name)}`;

const query = (params: Record<string, string>, at: At): string =>
  suffixOf(withAt(new URLSearchParams(params), at));

export const instanceApiPaths = {
  usage: (cluster: string, member: string | null, at: At): string =>
    `${apiPaths.cluster(cluster)}/instance-usage${query(member === null ? {} : { member }, at)}`,
  history: (cluster: string, instance: InstanceRef, range: SeriesRange, at: At): string =>
    `${instancePath(cluster, instance)}${query({ range }, at)}`,
  series: (cluster: string, instance: InstanceRef, range: SeriesRange, at: At): string =>
    `${instancePath(cluster, instance)}/series${query({ range }, at)}`,
  /** Without names, it covers the instances that were down. A null end is the present. */
  spans: (cluster: string, fromMs: number, toMs: number | null, names: readonly string[]): string =>
    `${apiPaths.cluster(cluster)}/instance-spans?${new URLSearchParams([
      ['from', formatRfc3339(fromMs)],
      ...(toMs === null ? [] : [['to', formatRfc3339(toMs)]]),
      ...names.map((name) => ['instance', name]),
    ])}`,
  backupFailure: (cluster: string, instance: InstanceRef): string =>
    `${instancePath(cluster, instance)}/backup-failure`,
  problem: (cluster: string, instance: InstanceRef): string => `${instancePath(cluster, instance)}/problem`,
  watch: (cluster: string): string => `${apiPaths.cluster(cluster)}/instance-watch`,
  matches: (cluster: string, terms: readonly string[]): string =>
    `${apiPaths.cluster(cluster)}/instance-matches?${new URLSearchParams(terms.map((term) => ['filter', term]))}`,
};

/** The instance's page in LXD-UI. The Incus UI is a rebranded LXD-UI. */
export const serverUiInstanceUrl = (uiUrl: string, { project, name }: InstanceRef): string =>
  `${uiUrl}/ui/project/${segment(project)}/instance/${segment(name)}`;
