/** Checks that the managers in the `ceph` section report Ceph's health. */

import { readManager } from '#core/cluster/ceph/managers.ts';
import type { ClusterConfig } from '#core/config/config.ts';
import { type Finding, reporterFor } from './finding.ts';

export async function examineCeph(
  { name, monitoring }: ClusterConfig,
  signal?: AbortSignal,
): Promise<Finding[]> {
  if (monitoring?.ceph === undefined) return [];
  const { managers, pools = [] } = monitoring.ceph;
  const reporter = reporterFor(name, name);
  const results = await Promise.all(
    managers.map(async (manager) => ({
      host: new URL(manager.url).host,
      result: await readManager(manager, signal),
    })),
  );
  const [reading] = results.flatMap(({ result }) => (result.ok && result.value?.reading) || []);
  const findings = results.map(({ host, result }) => {
    if (result.ok)
      return reporter.ok(
        'ceph',
        `${host} is ${result.value === null ? 'a standby' : 'the active'} Ceph manager`,
      );
    const [what = '', remedy = 'check ceph.urls'] = result.error.split('; ');
    return reporter.warning('ceph', what, remedy);
  });
  if (reading === undefined) {
    const remedy = 'list every manager in ceph.urls, and enable its prometheus module (docs/ceph.md)';
    return [...findings, reporter.problem('ceph', 'no manager reports the health of Ceph', remedy)];
  }
  const unknown = pools.filter((pool) => reading.pools.every((each) => each.name !== pool));
  return [
    ...findings,
    ...unknown.map((pool) =>
      reporter.warning(
        'ceph',
        `Ceph has no pool "${pool}"`,
        'set ceph.pools to names from "ceph osd pool ls"',
      ),
    ),
  ];
}
