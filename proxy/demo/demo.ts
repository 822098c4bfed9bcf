/** The demo: a simulated cluster with generated history, used when no cluster is configured. */
import type { ClusterConfig } from '../config/config.ts';
import type { HistoryStore } from '../history/store.ts';
import { startDemo as startSimulatedCluster } from '../sim/demo.ts';
import { readOnce } from './read-once.ts';
import { writeDemoHistory } from './write-history.ts';

export type Demo = {
  cluster: ClusterConfig;
  /** Writes 30 days of generated history. Returns an error message, or null on success. */
  writeHistory(
    store: HistoryStore,
    intervals: { rollCallIntervalMs: number; probeIntervalMs: number },
  ): Promise<string | null>;
  close(): Promise<void>;
};

/**
 * Starts the simulated cluster. Rollcall connects to it like a real one: over TLS, with a read-only identity.
 */
export async function startDemo(now: () => number): Promise<Demo> {
  const sim = await startSimulatedCluster();
  const cluster: ClusterConfig = {
    key: 'demo',
    name: 'demo',
    endpoints: sim.endpoints,
    clientCertPem: sim.viewer.certPem,
    clientKeyPem: sim.viewer.keyPem,
    serverFingerprint: sim.serverFingerprint,
    clientCertNotAfterMs: Number.POSITIVE_INFINITY,
    files: null,
    from: 'demo',
    serverCertNotAfterMs: null,
  };
  return {
    cluster,
    async writeHistory(store, { rollCallIntervalMs, probeIntervalMs }) {
      const { key, name } = cluster;
      const watched = { key, name, demo: true, rollCallIntervalMs, probeIntervalMs };
      const state = await readOnce(cluster, watched);
      if (state === null) return 'the simulated cluster took too long to respond';
      return writeDemoHistory(store, state, now());
    },
    close: () => sim.close(),
  };
}
