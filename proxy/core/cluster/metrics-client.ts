/** The client for the metrics certificate, which has its own connections. */

import { isDeepStrictEqual } from 'node:util';
import type { ClusterConfig } from '../config/config.ts';
import { type LxdClient, createLxdClient } from '../lxd/client.ts';
import type { CostlyRequests } from '../lxd/costly-requests.ts';
import type { PinnedIdentity } from '../lxd/pinned-connector.ts';

export type MetricsClient = {
  /** Null if no metrics certificate is configured. A new certificate or pin results in a new client. */
  current(): LxdClient | null;
  use(config: ClusterConfig): void;
  close(): Promise<void>;
};

export function createMetricsClient(config: ClusterConfig, costly: CostlyRequests): MetricsClient {
  let identity: PinnedIdentity | null = null;
  let client: LxdClient | null = null;
  const use = ({ metrics, serverFingerprint }: ClusterConfig): void => {
    const next = metrics === undefined ? null : { ...metrics, serverFingerprint };
    if (isDeepStrictEqual(next, identity)) return;
    void client?.close();
    identity = next;
    client = next === null ? null : costly.limit(createLxdClient(next));
  };
  use(config);
  return { current: () => client, use, close: async () => client?.close() };
}
