/** Polls a cluster until one complete snapshot, including member details, is available. */

import { setTimeout as pause } from 'node:timers/promises';
import { pollCluster } from '#core/cluster/polling/poll-cluster.ts';
import { createMemberDetails } from '#core/cluster/state/member-details.ts';
import { type PolledClusterInfo, firstSnapshot } from '#core/cluster/state/snapshot.ts';
import type { ClusterConfig } from '#core/config/config.ts';
import { compareInstances } from '#core/domain/instances/instance.ts';
import { createLxdClient } from '#core/lxd/client.ts';
import { createCostlyRequests } from '#core/lxd/costly-requests.ts';
import { createEndpoints } from '#core/lxd/endpoints.ts';
import { type Clock, systemClock } from '#core/util/clock.ts';
import { err } from '#core/util/result.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { DemoClusterState } from './timeline.ts';

const TIMEOUT_MS = 10_000;

/**
 * Delays up to this length only limit the load on a real cluster, so they are shortened for the simulator.
 */
const MAX_THROTTLE_DELAY_MS = 250;
const fastClock: Clock = {
  ...systemClock,
  setTimeout: (run, ms) => systemClock.setTimeout(run, ms <= MAX_THROTTLE_DELAY_MS ? ms / 10 : ms),
};

/** Returns null on timeout. */
export async function readOnce(
  config: ClusterConfig,
  watched: PolledClusterInfo,
): Promise<DemoClusterState | null> {
  const costly = createCostlyRequests({ clock: systemClock });
  const client = costly.limit(createLxdClient(config));
  const details = createMemberDetails();
  const { promise: complete, resolve } = Promise.withResolvers<ClusterSnapshot>();
  const isComplete = ({ members, rings: slowPolls }: ClusterSnapshot): boolean =>
    members.length > 0 &&
    slowPolls.instances.observedAtMs !== null &&
    details.placementSettings() !== null &&
    members.every(
      ({ server_name: name, probe }) =>
        probe.state === 'answering' &&
        details.detail(name)?.state.value &&
        details.detail(name)?.pools.value &&
        details.hardware(name)?.value,
    );
  const polling = pollCluster({
    cluster: watched,
    first: firstSnapshot(watched, Date.now()),
    client,
    costly,
    endpoints: createEndpoints(config.endpoints),
    validity: () => ({ clientNotAfterMs: null, serverNotAfterMs: null }),
    publish(snapshot) {
      if (isComplete(snapshot)) resolve(snapshot);
    },
    recording: () => ({ state: 'recording', sinceMs: null, reason: null, firstMs: null }),
    details,
    // The simulator would cache CPU counters from before the story's restarts.
    metricsClient: () => ({
      ...client,
      get: async () => err({ kind: 'unreachable', message: 'not requested' }),
    }),
    monitoring: () => config.monitoring,
    onFrame() {},
    onMismatch() {},
    clock: fastClock,
    random: Math.random,
  });
  const controller = new AbortController();
  const timeout = pause(TIMEOUT_MS, null, { signal: controller.signal }).catch(() => null);
  const snapshot = await Promise.race([complete, timeout]);
  controller.abort();
  polling.stop();
  await client.close();
  if (snapshot === null) return null;
  const instances = (details.instances.list() ?? []).toSorted(compareInstances);
  const settings = details.placementSettings();
  const configuredHealing = config.monitoring?.healing;
  const placement = settings && {
    ...settings,
    ...(configuredHealing !== undefined && { configuredHealing }),
  };
  return { snapshot, instances, placement, detail: details.detail, hardware: details.hardware };
}
