/** Checks that the cluster accepts the metrics certificate. */

import type { ClusterConfig } from '#core/config/config.ts';
import { metricsCommand } from '#core/domain/access/grant.ts';
import { checkMetricsAccess } from '#core/lxd/read/metrics-access.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import type { DoctorContext } from './context.ts';
import { type Finding, reporterFor } from './finding.ts';

/** `origin` must be a reachable server of the cluster. */
export async function examineMetrics(
  { key, name, metrics, serverFingerprint }: ClusterConfig,
  origin: string,
  { timeouts }: Pick<DoctorContext, 'timeouts'>,
): Promise<Finding[]> {
  if (metrics === undefined) return [];
  const reporter = reporterFor(name, name);
  const access = await checkMetricsAccess({ ...metrics, serverFingerprint }, origin, timeouts.listMs);
  if (access === 'allowed')
    return [reporter.ok('metrics', 'the metrics certificate can read instance usage')];
  if (access !== 'refused')
    return [reporter.note('metrics', 'the metrics certificate could not be tested', 'try again later')];
  const remedy = `print the command that trusts it: ${metricsCommand(key, INVOCATION.command)}`;
  return [reporter.problem('metrics', 'the cluster does not trust the metrics certificate', remedy)];
}
