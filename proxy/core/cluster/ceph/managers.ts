/** Requests the metrics of Ceph's managers. Errors never contain a URL's path, credentials or a response. */
import type { CephConfig } from '../../config/options/ceph.ts';
import type { CephReading } from '../../domain/resources/ceph.ts';
import { isPassingStatus, requestTarget } from '../../outbound/check.ts';
import { type Result, err, ok } from '../../util/result.ts';
import { parseCephMetrics } from './metrics.ts';

/** Releases up to 17 include the counters of every daemon, which take about 30 kB for each OSD. */
const MAX_BYTES = 32 * 2 ** 20;

/** `reading` is null for a standby manager. An error has the cause and the fix. */
export async function readManager(
  manager: CephConfig['managers'][number],
  signal?: AbortSignal,
): Promise<Result<CephReading | null, string>> {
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
  const reading = parseCephMetrics(text);
  if (reading !== null || text.trim() === '') return ok(reading);
  return err(`${host} sent no Ceph health; use the /metrics URL of the manager's prometheus module`);
}

/** Resolves to the first reading, so that a manager whose host is down causes no delay. */
export function readCeph(
  { managers }: CephConfig,
  signal?: AbortSignal,
): Promise<Result<CephReading, string>> {
  const { promise, resolve } = Promise.withResolvers<Result<CephReading, string>>();
  const errors = managers.map(async (manager) => {
    const result = await readManager(manager, signal);
    if (result.ok && result.value !== null) resolve(ok(result.value));
    return result.ok ? [] : [result.error];
  });
  void Promise.all(errors).then((all) =>
    resolve(err(all.flat()[0] ?? 'every listed manager is on standby; add the active one to ceph.urls')),
  );
  return promise;
}
