/** The demo: a simulated cluster with generated history, used when no cluster is configured. */

import type { ClusterConfig } from '../../core/config/config.ts';
import type { HistoryStore } from '../../core/history/store.ts';
import type { Feature } from '../../core/http/feature.ts';
import { startDemo as startSimulatedCluster } from '../../sim/demo.ts';
import { createActionSupport } from './action-support.ts';
import { readOnce } from './read-once.ts';
import { ABSENCES, BOOT_MS, periodOf } from './story.ts';
import { writeDemoHistory } from './write-history.ts';

export type Demo = {
  cluster: ClusterConfig;
  /** Adapts the simulated cluster to the user's actions and maintenance runs. */
  feature: Feature;
  /** Writes 30 days of generated history. Returns an error message, or null on success. */
  writeHistory(
    store: HistoryStore,
    intervals: { rollCallIntervalMs: number; probeIntervalMs: number },
  ): Promise<string | null>;
  close(): Promise<void>;
};

/**
 * Starts the simulated cluster. Rollcall connects to it like a real one: over TLS, with a read-only identity
 * for monitoring and a second certificate for actions.
 */
export async function startDemo(now: () => number): Promise<Demo> {
  const sim = await startSimulatedCluster();
  // The live hosts have been up since their last reboot in the generated history.
  for (const absence of ABSENCES.filter(({ kind }) => kind === 'rebooted'))
    await sim.control.setUptime(absence.member, BOOT_MS - periodOf(absence, 0).toMs);
  const cluster: ClusterConfig = {
    key: 'demo',
    name: 'demo',
    endpoints: sim.endpoints,
    clientCertPem: sim.viewer.certPem,
    clientKeyPem: sim.viewer.keyPem,
    serverFingerprint: sim.serverFingerprint,
    clientCertNotAfterMs: Number.POSITIVE_INFINITY,
    files: null,
    actions: {
      clientCertPem: sim.admin.certPem,
      clientKeyPem: sim.admin.keyPem,
      clientCertNotAfterMs: Number.POSITIVE_INFINITY,
      // Actions affect only the simulation, so they are safe on any listen address.
      withoutLogIn: true,
    },
    from: 'demo',
    serverCertNotAfterMs: null,
  };
  return {
    cluster,
    feature: createActionSupport(sim, cluster.key),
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
