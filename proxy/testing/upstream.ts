/** A simulated cluster with a connected client and a snapshot from one poll. */

import { createClusterCalls, type ClusterCalls } from '../core/cluster/calls.ts';
import { firstSnapshot, withGroups, withMembers } from '../core/cluster/state/snapshot.ts';
import { type LxdClient, createLxdClient } from '../core/lxd/client.ts';
import { type Endpoints, createEndpoints } from '../core/lxd/endpoints.ts';
import { fetchGroups, fetchMembers } from '../core/lxd/read/cluster.ts';
import type { ClusterSnapshot } from '../core/wire/snapshot.ts';
import { type Sim, type SimOptions, startSim } from '../sim/sim.ts';

export type Upstream = ClusterCalls & {
  sim: Sim;
  client: LxdClient;
  endpoints: Endpoints;
  /** Taken at startup. Every part has `nowMs` as its `observedAtMs`. */
  snapshot: ClusterSnapshot;
  /** The requests that reached the cluster since startup, as `METHOD path?query`. */
  asked(): Promise<string[]>;
  close(): Promise<void>;
};

export type UpstreamOptions = SimOptions & { key?: string; admin?: boolean; nowMs?: number };

export async function startUpstream({
  key = 'prod',
  admin = false,
  nowMs = 0,
  ...options
}: UpstreamOptions = {}): Promise<Upstream> {
  const sim = await startSim(options.memberNames === undefined ? { members: 3, ...options } : options);
  const { certPem, keyPem } = admin ? sim.admin : sim.restricted;
  const client = createLxdClient(
    {
      clientCertPem: certPem,
      clientKeyPem: keyPem,
      serverFingerprint: sim.serverFingerprint,
    },
    // On a busy machine, a handshake can take longer than the default.
    { connectTimeoutMs: 10_000 },
  );
  const [origin = ''] = sim.endpoints;
  const ask = { deadlineMs: 60_000 };
  const [members, groups] = await Promise.all([
    fetchMembers(client, origin, ask),
    fetchGroups(client, origin, ask),
  ]);
  if (!members.ok || !groups.ok)
    throw new Error('the simulated cluster is not responding', { cause: [members, groups] });
  const first = firstSnapshot(
    { key, name: key, demo: false, rollCallIntervalMs: 2000, probeIntervalMs: 2000 },
    nowMs,
  );
  const snapshot = withGroups(
    withMembers(first, members.value.value, null, nowMs),
    groups.value.value,
    nowMs,
  );
  await sim.control.clearRequests();
  const endpoints = createEndpoints(sim.endpoints);
  return {
    sim,
    client,
    endpoints,
    snapshot,
    ...createClusterCalls({ client, endpoints, members: () => snapshot.members }),
    async asked() {
      return (await sim.control.requests()).map(({ method, path }) => `${method} ${path}`);
    },
    async close() {
      await client.close();
      await sim.close();
    },
  };
}
