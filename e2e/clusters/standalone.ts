import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { freeNetwork, randomNetwork } from './addresses.ts';
import { makeGuardedDir } from './guarded-dir.ts';
import { type Member, startMember } from './member.ts';
import { standalonePreseed } from './preseed.ts';
import type { Software } from './software.ts';

export type StandaloneServer = {
  member: Member;
  endpoint: string;
  /** The certificate that the server presents until clustering is enabled. */
  serverCertPem: string;
  /** A directory for the test's files, which `close` removes. */
  dir: string;
  close(): Promise<void>;
};

/** Starts one real daemon that is not clustered, with a storage pool. */
export async function startStandalone(software: Software): Promise<StandaloneServer> {
  const dir = await makeGuardedDir(undefined);
  try {
    const network = await freeNetwork(1, randomNetwork);
    const member = startMember(software, { name: 'm1', dir: join(dir.path, 'm1'), ...network.addressOf(1) });
    await member.init(standalonePreseed(member.address));
    const serverCertPem = await readFile(join(member.dir, 'server.crt'), 'utf8');
    return {
      member,
      endpoint: `https://${member.address}`,
      serverCertPem,
      dir: dir.path,
      close: dir.release,
    };
  } catch (error) {
    await dir.release();
    throw error;
  }
}
