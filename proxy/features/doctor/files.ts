/**
 * Checks the permissions of the configured files. The configuration check verifies that they are readable and
 * match.
 */

import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { ClusterConfig, TlsConfig } from '#core/config/config.ts';
import { accessClassOf, currentUser } from '#core/config/key-access.ts';
import { shellArg } from '#core/domain/text/shell.ts';
import { type Finding, reporterFor } from './finding.ts';

const OPEN_TO_OTHERS = 0o077;
/** The HTTPS key may be group-readable, for example by Debian's ssl-cert group. */
const READ_BY_GROUP = 0o040;
const WRITTEN_BY_OTHERS = 0o022;

/** `settingsFile` is an absolute path and may not exist. */
export async function examineFiles(
  settingsFile: string,
  clusters: readonly ClusterConfig[],
  tls: TlsConfig | null,
): Promise<Finding[]> {
  const ofClusters = clusters.map(async ({ name, files }) => {
    if (files === null) return [];
    const pairs = files.metrics === undefined ? [files] : [files, files.metrics];
    const certificates = [
      ...pairs.map(({ clientCert }) => clientCert),
      ...(files.serverCert === null ? [] : [files.serverCert]),
    ];
    const keys = await Promise.all(pairs.map(({ clientKey }) => checkKeyFile(clientKey, name)));
    return [...keys.flat(), ...(await writableByOthers(certificates, name))];
  });
  return [
    ...(await writableByOthers([settingsFile], null)),
    ...(await Promise.all(ofClusters)).flat(),
    ...(tls === null ? [] : await checkTlsFiles(tls)),
  ];
}

async function checkTlsFiles({ written: { directory, cert, key } }: TlsConfig): Promise<Finding[]> {
  return [
    ...(await checkKeyFile(resolve(directory, key), null, READ_BY_GROUP)),
    ...(await writableByOthers([resolve(directory, cert)], null)),
  ];
}

/**
 * Checks a key file. Keys with group or other permissions beyond `allowed`, and beyond what Rollcall needs to
 * read them, are skipped, because the configuration check already warns about them.
 */
async function checkKeyFile(path: string, cluster: string | null, allowed = 0): Promise<Finding[]> {
  const mode = await modeOf(path);
  const owner = await stat(path).catch(() => null);
  if (mode === null || owner === null) return [];
  const needed = accessClassOf(owner, currentUser()) === 'group' ? READ_BY_GROUP : 0;
  if ((mode & OPEN_TO_OTHERS & ~(allowed | needed)) !== 0) return [];
  const who = (mode & READ_BY_GROUP) === 0 ? 'its owner' : 'its owner and a group';
  return [
    reporterFor(path, cluster).ok('files', `only ${who} can read the key, and it matches the certificate`),
  ];
}

/**
 * Reports files that other users can modify, which would let them change the servers that Rollcall trusts or
 * the identity that it uses.
 */
async function writableByOthers(paths: readonly string[], cluster: string | null): Promise<Finding[]> {
  const findings = paths.map(async (path) => {
    const mode = await modeOf(path);
    if (mode === null || (mode & WRITTEN_BY_OTHERS) === 0) return [];
    const what = `writable by other users (mode ${formatMode(mode)})`;
    return [reporterFor(path, cluster).warning('files', what, `chmod go-w ${shellArg(path, 'PATH')}`)];
  });
  return (await Promise.all(findings)).flat();
}

/** Formats permission bits in octal, such as `0640`. */
export const formatMode = (mode: number): string => (mode & 0o777).toString(8).padStart(4, '0');

/** Returns null if the file is missing or inaccessible, and on Windows. */
export async function modeOf(path: string): Promise<number | null> {
  if (process.platform === 'win32') return null;
  try {
    return (await stat(path)).mode;
  } catch {
    return null;
  }
}
