/** Starts real daemons with the member names that scenarios use. Renaming would leave cached names behind. */
import { join } from 'node:path';
import { freeNetwork, randomNetwork } from '../../clusters/addresses.ts';
import type { TestCluster } from '../../clusters/cluster.ts';
import { makeCredentials } from '../../clusters/credentials.ts';
import { makeGuardedDir } from '../../clusters/guarded-dir.ts';
import { type Member, startMember } from '../../clusters/member.ts';
import { bootstrapPreseed } from '../../clusters/preseed.ts';
import { realCluster, waitForVoters } from '../../clusters/real-cluster.ts';
import { makeRoster } from '../../clusters/roster.ts';
import type { Software } from '../../clusters/software.ts';

export async function startDaemons(software: Software, count: number): Promise<TestCluster> {
  const network = await freeNetwork(count, randomNetwork);
  const dir = await makeGuardedDir();
  let started = 0;
  const startNext = (name: string): Member => {
    started += 1;
    return startMember(software, { name, dir: join(dir.path, `m${started}`), ...network.addressOf(started) });
  };
  try {
    const founder = startNext('node-1');
    const others = Array.from({ length: count - 1 }, (_, index) => startNext(`node-${index + 2}`));
    await founder.init(bootstrapPreseed(founder.name, founder.address));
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
