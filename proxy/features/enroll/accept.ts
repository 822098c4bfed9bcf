/**
 * Replaces a cluster's pinned certificate, for example after `lxc cluster update-certificate`. Every member
 * that responds must present the certificate whose fingerprint the operator supplied.
 */
import { keptPinFile } from '../../config/kept-pin.ts';
import { parseFingerprint } from '../../config/values.ts';
import { createLxdClient } from '../../lxd/client.ts';
import type { PinnedIdentity } from '../../lxd/pinned-connector.ts';
import { type Result, err, ok } from '../../result.ts';
import { type EnrollFailure, reasonOf, server, settings } from './failure.ts';
import { findCluster, identityIn } from './known-cluster.ts';
import { learn, PATIENT } from './learn.ts';
import type { Place } from './place.ts';
import { withPin } from './settings.ts';

export type AcceptRequest = {
  name: string;
  /** Unparsed user input. */
  fingerprint: string;
  /** Absolute path. */
  configPath: string;
  /** Used to find the stored pin. Null if unknown. */
  dataDir?: string | null;
  place: Place;
  pause(ms: number): Promise<void>;
};

export type Accepted = {
  name: string;
  fingerprint: string;
  oldFingerprint: string;
  /** Origins that present the certificate. `unreachable` lists those that did not respond. */
  presenting: string[];
  silent: string[];
  /** Absolute path of the updated file. */
  file: string;
};

export async function accept(request: AcceptRequest): Promise<Result<Accepted, EnrollFailure>> {
  const { name, configPath, place, dataDir = null } = request;
  const fingerprint = parseFingerprint(request.fingerprint);
  if (!fingerprint.ok) {
    const remedy = 'use the 64-digit certificate_fingerprint from "lxc info" on a member';
    return err(settings(`--accept ${fingerprint.what}`, remedy));
  }
  const found = findCluster(place, configPath, name, dataDir);
  if (!found.ok) return found;
  const cluster = found.value;
  if (cluster.pin === fingerprint.value)
    return err(settings(`this certificate of ${name} is already pinned`, 'there is nothing to accept'));
  const identity = identityIn(place, cluster.files, fingerprint.value);
  if (!identity.ok) return identity;

  const seen = await look(request, cluster.endpoints, identity.value);
  if (!seen.ok) return seen;
  const { presenting, silent, certPem } = seen.value;
  const file = cluster.files.serverCert ?? configPath;
  try {
    // Read the configuration again, in case it was edited in the meantime.
    const text = cluster.files.serverCert === null ? place.read(configPath) : null;
    place.replace(file, text === null ? certPem : withPin(text, name, fingerprint.value));
    // The accepted certificate supersedes any stored pin.
    if (dataDir !== null) place.remove(keptPinFile(dataDir, cluster.id));
  } catch (error) {
    return err(settings(`${file} cannot be written: ${reasonOf(error)}`, 'make it writable and try again'));
  }
  return ok({ name, fingerprint: fingerprint.value, oldFingerprint: cluster.pin, presenting, silent, file });
}

type Seen = { presenting: string[]; silent: string[]; certPem: string };

/**
 * Verifies the certificate of every configured endpoint and discovered member. No request is sent to a server
 * whose certificate differs.
 */
async function look(
  { name, pause }: AcceptRequest,
  endpoints: readonly string[],
  identity: PinnedIdentity,
): Promise<Result<Seen, EnrollFailure>> {
  const seen: Seen = { presenting: [], silent: [], certPem: '' };
  const toSee = [...endpoints];
  for (const origin of toSee) {
    const client = createLxdClient(identity, PATIENT);
    const answer = await client.get(origin, '/1.0', { deadlineMs: 30_000 });
    seen.certPem ||= client.serverCertPem() ?? '';
    const learned =
      answer.ok && seen.presenting.length === 0
        ? await learn(client, origin, identity.clientCertPem, pause)
        : null;
    await client.close();
    if (!answer.ok && answer.error.kind === 'pin-mismatch') {
      const remedy = `nothing was changed; compare the fingerprint with the output of "lxc info" on a member of ${name}`;
      return err(
        server(`${origin} does not present the specified certificate: ${answer.error.message}`, remedy),
      );
    }
    if (!answer.ok) {
      seen.silent.push(origin);
      continue;
    }
    seen.presenting.push(origin);
    if (learned?.ok === true) toSee.push(...learned.value.endpoints.filter((each) => !toSee.includes(each)));
  }
  return seen.presenting.length > 0
    ? ok(seen)
    : err(
        server(`no server of ${name} is responding`, 'nothing was changed; try again when one is reachable'),
      );
}
