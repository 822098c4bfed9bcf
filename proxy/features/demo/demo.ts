/** The demo: a simulated cluster with generated history, used when no cluster is configured. */

import type { ClusterConfig } from '#core/config/config.ts';
import type { HistoryStore } from '#core/history/store.ts';
import type { Feature } from '#core/http/feature.ts';
import type { Instance } from '#core/wire/instance.ts';
import { startDemo as startSimulatedCluster } from '#sim/demo.ts';
import { createActionSupport } from './action-support.ts';
import { createInstanceStory } from './instance-story.ts';
import { seedReadings } from './instance-usage.ts';
import { createPastUsage } from './past-usage.ts';
import { readOnce } from './read-once.ts';
import { ABSENCES, BOOT_MS, FIRST_BOOT_AGO_MS, WATCH_ALL, periodOf } from './story.ts';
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
  for (const { name } of await sim.control.members()) await sim.control.setUptime(name, FIRST_BOOT_AGO_MS);
  for (const { project, name } of await sim.control.instances())
    await sim.control.setLastStart({ project, name, atMs: now() - FIRST_BOOT_AGO_MS + BOOT_MS });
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
    monitoring: { watch: WATCH_ALL },
    from: 'demo',
    serverCertNotAfterMs: null,
  };
  /** The instances as the generated history leaves them. */
  let instances: Instance[] = [];
  return {
    cluster,
    feature(app, deps) {
      const usage = deps.clusters.get(cluster.key)?.members.usage;
      if (usage) seedReadings(usage, instances, createPastUsage(sim), now());
      return createActionSupport(sim, cluster.key)(app, deps);
    },
    async writeHistory(store, { rollCallIntervalMs, probeIntervalMs }) {
      const { key, name } = cluster;
      const watched = { key, name, demo: true, rollCallIntervalMs, probeIntervalMs };
      const state = await readOnce(cluster, watched);
      if (state === null) return 'the simulated cluster took too long to respond';
      const endMs = now();
      const story = createInstanceStory(state.instances, endMs);
      instances = state.instances.map((instance) => story.instanceAt(instance, endMs));
      for (const each of instances)
        await sim.control.setLastStart({
          project: each.project,
          name: each.name,
          atMs: each.lastUsedAtMs ?? 0,
        });
      return writeDemoHistory(store, state, createPastUsage(sim), endMs);
    },
    close: () => sim.close(),
  };
}
