/** Tests whether a server accepts a metrics certificate. */

import { createLxdClient } from '../client.ts';
import type { PinnedIdentity } from '../pinned-connector.ts';
import type { PermissionResult } from './permissions.ts';

/** A metrics certificate is trusted on `/1.0/metrics` only, so no cheaper request can test it. */
export async function checkMetricsAccess(
  identity: PinnedIdentity,
  origin: string,
  deadlineMs: number,
): Promise<PermissionResult> {
  await using client = createLxdClient(identity);
  const response = await client.get(origin, '/1.0/metrics', { deadlineMs });
  if (!response.ok) return 'unknown';
  const { status } = response.value;
  if (status === 401 || status === 403) return 'refused';
  return status === 200 ? 'allowed' : 'unknown';
}
