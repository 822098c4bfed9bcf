/** The gate for a configured HTTP check. Messages never contain the URL's path, credentials or the response. */

import type { Cluster } from '#core/cluster/cluster.ts';
import type { MaintenanceCheck } from '#core/config/config.ts';
import { isOutOfService } from '#core/domain/maintenance/maintenance.ts';
import { isPassingStatus, requestCheck } from '#core/outbound/check.ts';
import type { GateResult } from './types.ts';

/** These statuses, like redirects, mean that the check is misconfigured. Waiting does not help. */
const MISCONFIGURED: ReadonlySet<number> = new Set([401, 403, 404, 405]);

/** The check of an out-of-service member must not block the others. */
export function gatingChecks(cluster: Cluster): MaintenanceCheck[] {
  const { snapshot } = cluster.view();
  return (cluster.monitoring()?.maintenanceChecks ?? []).filter(
    ({ member = null }) => member === snapshot.maintenanceRun?.member || !isOutOfService(member, snapshot),
  );
}

export async function httpGate(check: MaintenanceCheck): Promise<GateResult> {
  const { name } = check;
  const gate = { id: `check:${name}`, label: `Check ${name}` };
  const response = await requestCheck(check);
  if (!response.ok)
    return {
      ...gate,
      state: 'unknown',
      canRecover: true,
      causes: [`no-response ${name}`],
      message: `The check ${name} got no response: ${response.error}.`,
    };
  const status = response.value;
  const message = `The check ${name} returned HTTP status ${status}.`;
  return isPassingStatus(status)
    ? { ...gate, state: 'passed', message }
    : {
        ...gate,
        state: 'failed',
        causes: [`status-${status} ${name}`],
        message: `${message} ${remedyFor(status)}`,
        ...(status >= 400 && !MISCONFIGURED.has(status) && { canRecover: true }),
      };
}

function remedyFor(status: number): string {
  if (status < 400) return 'Redirects are not followed, so configure the final URL.';
  if (status === 401 || status === 403) return 'Correct the credentials of the check.';
  if (status === 404 || status === 405) return 'Correct the URL of the check. It must accept GET requests.';
  return 'Wait until the service is healthy.';
}
