/** Requests the metrics of Ceph's managers. Errors never contain a URL's path, credentials or a response. */

import type { CephConfig } from '#core/config/options/ceph.ts';
import { isPassingStatus, requestTarget } from '#core/outbound/check.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { type CephMetrics, parseCephMetrics } from './metrics.ts';

/** Releases up to 17 include the counters of every daemon, which take about 30 kB for each OSD. */
const MAX_BYTES = 32 * 2 ** 20;

/** Resolves to null for a standby manager. An error has the cause and the fix. */
export async function readManager(
  manager: CephConfig['managers'][number],
  signal?: AbortSignal,
): Promise<Result<CephMetrics | null, string>> {
  const response = await requestTarget(manager, {
    maxBytes: MAX_BYTES,
    ...(signal && { stopSignal: signal }),
  });
  if (!response.ok) return response;
  const { status, text } = response.value;
  const { host } = new URL(manager.url);
  if (status === 401 || status === 403)
    return err(`${host} returned HTTP status ${status}; correct the credentials`);
  if (!isPassingStatus(status))
    return err(`${host} returned HTTP status ${status}; check the URL, and that the prometheus module runs`);
  if (text === null) return err(`${host} sent an incomplete or oversized response; check the URL`);
  const metrics = parseCephMetrics(text);
  if (metrics !== null || text.trim() === '') return ok(metrics);
  return err(`${host} sent no Ceph health; use the /metrics URL of the manager's prometheus module`);
}

/** `manager` also tells apart the managers behind one load balancer. */
export type ManagerResponse = Pick<CephMetrics, 'reading' | 'count'> & { manager: string };

/** The responses of all managers that call themselves active, or an error if there is none. */
export type CephRound = { requestedAtMs: number; responses: Result<ManagerResponse[], string> };

/** Waits for every manager, because one that was cut off responds sooner than its successor. */
export async function readCeph(
  { managers }: CephConfig,
  signal?: AbortSignal,
): Promise<CephRound['responses']> {
  const results = await Promise.all(managers.map((manager) => readManager(manager, signal)));
  const responses = results.flatMap((result, index) =>
    result.ok && result.value !== null ? { ...result.value, manager: `${index} ${result.value.daemon}` } : [],
  );
  if (responses.length > 0) return ok(responses);
  return (
    results.find((result) => !result.ok) ??
    err('every listed manager is on standby; add the active one to ceph.urls')
  );
}
