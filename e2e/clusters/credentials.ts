import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ClusterFiles, Identity } from './cluster.ts';
import { fingerprintOf, makeIdentity } from './identity.ts';
import { clusterCertificateFile, type Member } from './member.ts';
import type { Software } from './software.ts';

/** The client identities that a cluster trusts, and its server certificate. */
export type Credentials = {
  serverCertPem: string;
  serverFingerprint: string;
  admin: Identity;
  restricted: Identity;
  restrictedWithProjects: Identity;
  files: ClusterFiles;
};

/** Creates the identities, adds them to the trust store, and writes the files for `npm start` to `dir`. */
export async function makeCredentials(
  software: Software,
  founder: Member,
  dir: string,
): Promise<Credentials> {
  const [admin, restricted, restrictedWithProjects] = await Promise.all([
    makeIdentity('rollcall-admin'),
    makeIdentity('rollcall'),
    makeIdentity('rollcall-default'),
  ]);
  const serverCertPem = await readFile(clusterCertificateFile(founder), 'utf8');
  const files = await writeFiles(dir, restricted, serverCertPem);
  const trust = async (name: string, { certPem }: Identity, ...limits: string[]) => {
    const file = join(dir, `${name}.crt`);
    await writeFile(file, certPem);
    await founder.client([...software.trust(file, name), ...limits]);
  };
  await trust('admin', admin);
  // LXD 5.21 and 6 require unique names, and tests enroll further certificates as `rollcall`.
  await trust('rollcall-restricted', restricted, '--restricted');
  await trust('rollcall-default', restrictedWithProjects, '--restricted', '--projects', 'default');
  return {
    serverCertPem,
    serverFingerprint: fingerprintOf(serverCertPem),
    admin,
    restricted,
    restrictedWithProjects,
    files,
  };
}

/** Writes an identity and the pinned certificate for `npm start`. Only the owner can read the key. */
export async function writeFiles(
  dir: string,
  identity: Identity,
  serverCertPem: string,
): Promise<ClusterFiles> {
  const files = {
    dir,
    clientCert: join(dir, 'client.crt'),
    clientKey: join(dir, 'client.key'),
    serverCert: join(dir, 'cluster.crt'),
  };
  await Promise.all([
    writeFile(files.clientCert, identity.certPem),
    writeFile(files.clientKey, identity.keyPem, { mode: 0o600 }),
    writeFile(files.serverCert, serverCertPem),
  ]);
  return files;
}
