/** Polls a cluster until one complete snapshot, including member details, is available. */
import { setTimeout as pause } from 'node:timers/promises';
import { type Clock, systemClock } from '../clock.ts';
import { pollCluster } from '../cluster/polling/poll-cluster.ts';
import { createMemberDetails } from '../cluster/state/member-details.ts';
import { type Watched, firstSnapshot } from '../cluster/state/snapshot.ts';
import type { ClusterConfig } from '../config/config.ts';
import { createLxdClient } from '../lxd/client.ts';
import { createEndpoints } from '../lxd/endpoints.ts';
import type { ClusterSnapshot } from '../wire/snapshot.ts';
import type { Known } from './moments.ts';

const GIVE_UP_AFTER_MS = 10_000;

/**
 * Delays up to this length only limit the load on a real cluster, so they are shortened for the simulator.
 */
const SPARING_MS = 250;
const hurried: Clock = {
  ...systemClock,
  setTimeout: (run, ms) => systemClock.setTimeout(run, ms <= SPARING_MS ? ms / 10 : ms),
};

/** Returns null on timeout. */
export async function readOnce(config: ClusterConfig, watched: Watched): Promise<Known | null> {
  const client = createLxdClient(config);
  const details = createMemberDetails();
  const { promise: whole, resolve } = Promise.withResolvers<ClusterSnapshot>();
  const isWhole = ({ members, rings }: ClusterSnapshot): boolean =>
    members.length > 0 &&
    rings.instances.observedAtMs !== null &&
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
    endpoints: createEndpoints(config.endpoints, [], new Map()),
    validity: () => ({ clientNotAfterMs: null, serverNotAfterMs: null }),
    publish(snapshot) {
      if (isWhole(snapshot)) resolve(snapshot);
    },
    recording: () => ({ state: 'recording', sinceMs: null, reason: null, firstMs: null }),
    details,
    onFrame() {},
    onLearned() {},
    onMismatch() {},
    clock: hurried,
    random: Math.random,
  });
  const giveUp = new AbortController();
  const late = pause(GIVE_UP_AFTER_MS, null, { signal: giveUp.signal }).catch(() => null);
  const snapshot = await Promise.race([whole, late]);
  giveUp.abort();
  polling.stop();
  await client.close();
  if (snapshot === null) return null;
  const instances = details.allInstances().value ?? [];
  return { snapshot, instances, detail: details.detail, hardware: details.hardware };
}
