import { join } from 'node:path';
import { freeNetwork, randomNetwork, randomNetwork6 } from './addresses.ts';
import type { TestCluster } from './cluster.ts';
import { makeCredentials } from './credentials.ts';
import { makeGuardedDir } from './guarded-dir.ts';
import { startMember } from './member.ts';
import { bootstrapPreseed } from './preseed.ts';
import { realCluster, waitForVoters } from './real-cluster.ts';
import { makeRoster } from './roster.ts';
import type { Software } from './software.ts';

export type RealOptions = {
  /** Defaults to 3. Members are named `lxd-1`, `lxd-2` or `incus-1`, and so on. */
  members?: number;
  /** Replaces the product's name in the names of the members. */
  prefix?: string;
  /** `cluster.offline_threshold` in seconds. Must exceed 10, and defaults to 20. */
  offlineThresholdS?: number;
  /** Uses `::1` with one port per member instead of one host per member in 127.0.0.0/8. */
  ipv6?: boolean;
  /** An empty directory for all files. Defaults to a temporary directory. */
  dir?: string;
};

/** Starts a cluster of real daemons on loopback addresses. */
export async function startReal(software: Software, options: RealOptions = {}): Promise<TestCluster> {
  const { members: count = 3, offlineThresholdS, ipv6 = false, prefix = software.product } = options;
  const names = Array.from({ length: count }, (_, index) => `${prefix}-${index + 1}`);
  const dir = await makeGuardedDir(options.dir);
  const network = await freeNetwork(count, ipv6 ? randomNetwork6 : randomNetwork);
  let started = 0;
  const startNext = (name: string) => {
    started += 1;
    return startMember(software, {
      name,
      dir: join(dir.path, `m${started}`),
      ...network.addressOf(started),
    });
  };
  try {
    // All daemons start at once, but they must join one after the other.
    const [founder, ...others] = names.map(startNext);
    if (!founder) throw new RangeError('a cluster has at least one member');
    await founder.init(bootstrapPreseed(founder.name, founder.address));
    if (offlineThresholdS !== undefined) {
      // Not in the preseed: LXD 5.0.2 applies that before clustering and crashes on this key. The value must
      // be valid, because a rejected one leaves Incus 6.0.4 without its addresses.
      await founder.client(['config', 'set', `cluster.offline_threshold=${offlineThresholdS}`]);
    }
    const roster = makeRoster(founder);
    for (const member of others) await roster.join(member);
    await waitForVoters(roster);
    const credentials = await makeCredentials(software, founder, dir.path);
    return realCluster({ software, roster, credentials, startNext, close: dir.release });
  } catch (error) {
    await dir.release();
    throw error;
  }
}
