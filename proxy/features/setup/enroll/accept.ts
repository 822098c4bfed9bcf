/**
 * Replaces a cluster's pinned certificate, for example after `lxc cluster update-certificate`. Every member
 * that responds must present the certificate whose fingerprint the operator supplied.
 */

import { storedPinFile } from '#core/config/stored-pin.ts';
import { parseFingerprint } from '#core/config/values.ts';
import { createLxdClient } from '#core/lxd/client.ts';
import type { PinnedIdentity } from '#core/lxd/pinned-connector.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { type ConfiguredCluster, findCluster, loadIdentity } from './configured-cluster.ts';
import { discoverCluster, ENROLL_CLIENT_OPTIONS } from './discover.ts';
import { setInCluster } from './edit-config.ts';
import { type EnrollFailure, reasonOf, serverFailure, configFailure } from './failure.ts';
import type { EnrollFileSystem } from './file-system.ts';

export type AcceptRequest = {
  name: string;
  /** The fingerprint as the user entered it, not yet validated. */
  fingerprint: string;
  /** Absolute path. */
  configPath: string;
  /** The data directory, which may contain a stored certificate fingerprint. Null if unknown. */
  dataDir?: string | null;
  place: EnrollFileSystem;
  pause(ms: number): Promise<void>;
};

export type AcceptedCertificate = {
  name: string;
  fingerprint: string;
  oldFingerprint: string;
  /** The servers that present the new certificate. */
  presenting: string[];
  unreachable: string[];
  /** Configured addresses that present another certificate, and at which no member is listed. */
  former: string[];
  /** Absolute path of the updated file. */
  file: string;
};

export async function accept(request: AcceptRequest): Promise<Result<AcceptedCertificate, EnrollFailure>> {
  const { name, configPath, place, dataDir = null } = request;
  const fingerprint = parseFingerprint(request.fingerprint);
  if (!fingerprint.ok) {
    const remedy = 'use the 64-digit certificate_fingerprint from "lxc info" on a member';
    return err(configFailure(`--accept ${fingerprint.what}`, remedy));
  }
  const found = findCluster(place, configPath, name, dataDir);
  if (!found.ok) return found;
  const cluster = found.value;
  if (cluster.pin === fingerprint.value)
    return err(configFailure(`this certificate of ${name} is already pinned`, 'there is nothing to accept'));
  const identity = loadIdentity(place, cluster.files, fingerprint.value);
  if (!identity.ok) return identity;

  const check = await checkServers(request, cluster, identity.value);
  if (!check.ok) return check;
  const { presenting, unreachable, former, certPem } = check.value;
  const file = cluster.files.serverCert ?? configPath;
  try {
    // Read the configuration again, in case it was edited in the meantime.
    if (cluster.files.serverCert === null) {
      const pinned = setInCluster(request, 'serverFingerprint', fingerprint.value);
      if (!pinned.ok) return err(configFailure(pinned.error, 'then try again'));
    } else place.replace(file, certPem);
    // Delete any stored fingerprint, so that it cannot override the accepted certificate.
    if (dataDir !== null) place.remove(storedPinFile(dataDir, cluster.id));
  } catch (error) {
    return err(
      configFailure(`${file} cannot be written: ${reasonOf(error)}`, 'make it writable and try again'),
    );
  }
  return ok({
    name,
    fingerprint: fingerprint.value,
    oldFingerprint: cluster.pin,
    presenting,
    unreachable,
    former,
    file,
  });
}

type CertificateCheck = Pick<AcceptedCertificate, 'presenting' | 'unreachable' | 'former'> & {
  certPem: string;
};

/**
 * Verifies the certificate of every configured endpoint and discovered member. No request is sent to a server
 * whose certificate differs.
 */
async function checkServers(
  { name, pause }: AcceptRequest,
  { endpoints, origins: known }: ConfiguredCluster,
  identity: PinnedIdentity,
): Promise<Result<CertificateCheck, EnrollFailure>> {
  const check: CertificateCheck = { presenting: [], unreachable: [], former: [], certPem: '' };
  const origins = [...known];
  const mismatches = new Map<string, string>();
  let members: string[] | undefined;
  for (const origin of origins) {
    const client = createLxdClient(identity, ENROLL_CLIENT_OPTIONS);
    const response = await client.get(origin, '/1.0', { deadlineMs: 30_000 });
    if (response.ok) check.certPem ||= client.serverCertPem() ?? '';
    const learned =
      response.ok && check.presenting.length === 0
        ? await discoverCluster(client, origin, identity.clientCertPem, pause)
        : null;
    await client.close();
    if (response.ok) check.presenting.push(origin);
    else if (response.error.kind === 'pin-mismatch') mismatches.set(origin, response.error.message);
    else check.unreachable.push(origin);
    if (learned?.ok === true) {
      members = learned.value.endpoints;
      origins.push(...members.filter((each) => !origins.includes(each)));
    }
  }
  // While a member is unaccounted for, any configured address may be its gateway.
  const isComplete = members?.every((origin) => check.presenting.includes(origin)) === true;
  const isFormer = (origin: string): boolean =>
    members?.includes(origin) === false && (isComplete || !endpoints.includes(origin));
  for (const [origin, message] of mismatches) {
    if (isFormer(origin)) continue;
    const remedy = `nothing was changed; compare the fingerprint with the output of "lxc info" on a member of ${name}`;
    return err(serverFailure(`${origin} does not present the specified certificate: ${message}`, remedy));
  }
  check.former = endpoints.filter((origin) => mismatches.has(origin));
  check.unreachable = check.unreachable.filter((origin) => endpoints.includes(origin) || !isFormer(origin));
  return check.presenting.length > 0
    ? ok(check)
    : err(
        serverFailure(
          `no server of ${name} is responding`,
          'nothing was changed; try again when one is reachable',
        ),
      );
}
