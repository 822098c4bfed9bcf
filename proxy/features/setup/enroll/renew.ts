/**
 * Renews the client key and certificate of a configured cluster. LXD and Incus let any client, even a
 * restricted one, replace its own certificate and keep its permissions. If the old certificate is no longer
 * trusted, a token is required.
 * The new pair is staged next to the old one until it has been verified, so the next attempt can complete an
 * interrupted renewal.
 */

import { X509Certificate } from 'node:crypto';
import { SCRIPTLET_EXTENSION, scriptletCommand } from '#core/domain/access/grant.ts';
import { createLxdClient } from '#core/lxd/client.ts';
import type { PinnedIdentity } from '#core/lxd/pinned-connector.ts';
import { fetchGrant } from '#core/lxd/read/grant.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { Grant } from '#core/wire/grant.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import { fingerprintOf, makeClientPair } from './client-pair.ts';
import { type ClientFiles, type ConfiguredCluster, findCluster, loadIdentity } from './configured-cluster.ts';
import { discoverCluster, ENROLL_CLIENT_OPTIONS } from './discover.ts';
import { type EnrollFailure, reasonOf, serverFailure, configFailure } from './failure.ts';
import type { EnrollFileSystem } from './file-system.ts';
import { type TrustingServer, firstTrusting } from './first-responding.ts';
import { PKI_HINT, isSignedByCa, remedyAfterAcceptance } from './pki.ts';
import { NAME_TAKEN_HINT, findIssuer, redeem } from './redeem.ts';
import { replaceCertificate } from './replace-certificate.ts';
import { parseToken } from './token.ts';

export type RenewRequest = {
  /** The cluster's name in the configuration. */
  name: string;
  /** A trust token. If null, the old certificate authorizes the renewal. */
  token: string | null;
  /** Absolute path. */
  configPath: string;
  /** The data directory, which may contain a stored certificate fingerprint. Null if unknown. */
  dataDir?: string | null;
  nowMs: number;
  place: EnrollFileSystem;
  pause(ms: number): Promise<void>;
};

export type RenewedCertificate = {
  name: string;
  /** How the new certificate was authorized. `earlier` means that an interrupted renewal was completed. */
  by: 'certificate' | 'token' | 'earlier';
  grant: Grant | null;
  /** Set if the server may have an authorization scriptlet that names the old certificate. */
  scriptletCommand: string | null;
  notAfterMs: number;
  /**
   * The SHA-256 fingerprint of the new certificate. `oldFingerprint` is null if the old certificate was
   * unreadable.
   */
  fingerprint: string;
  oldFingerprint: string | null;
  files: ClientFiles;
};

const RETRY_HINT = 'run the same command again to complete the renewal';

export async function renew(request: RenewRequest): Promise<Result<RenewedCertificate, EnrollFailure>> {
  const { place, nowMs } = request;
  const token = request.token === null ? null : parseToken(request.token, nowMs);
  if (token?.ok === false) return err({ kind: 'settings', ...token.error });
  const found = findCluster(place, request.configPath, request.name, request.dataDir ?? null);
  if (!found.ok) return found;
  const cluster = found.value;
  const { files } = cluster;
  const staged = loadIdentity(place, stagedFiles(files), cluster.pin);
  if (staged.ok) {
    const ended = await resumeRenewal(request, cluster, staged.value);
    if (ended !== null) return ended;
  }
  for (const path of Object.values(stagedFiles(files))) place.remove(path);

  const old = loadIdentity(place, files, cluster.pin);
  if (!old.ok && token === null) return old;
  const common = old.ok ? commonNameOf(old.value.clientCertPem) : `rollcall@${cluster.name}`;
  const pair = await makeClientPair(common, nowMs);
  const next: PinnedIdentity = {
    clientCertPem: pair.certPem,
    clientKeyPem: pair.keyPem,
    serverFingerprint: cluster.pin,
  };
  const written = stagePair(place, files, next);
  if (!written.ok) return written;
  const trusted =
    token === null
      ? await renewWithCertificate(old.ok ? old.value : next, next, cluster)
      : await renewWithToken(next, token.value, cluster);
  if (!trusted.ok) {
    if (trusted.error.settled) {
      for (const path of Object.values(stagedFiles(files))) place.remove(path);
    }
    return err(trusted.error.failure);
  }
  return activate(request, cluster, {
    next,
    by: token === null ? 'certificate' : 'token',
    origin: trusted.value,
  });
}

const stagedFiles = ({ clientCert, clientKey }: ClientFiles): ClientFiles => ({
  clientCert: `${clientCert}.new`,
  clientKey: `${clientKey}.new`,
});

const commonNameOf = (certPem: string): string =>
  /(?:^|\n)CN=([^\n]{1,60})/.exec(new X509Certificate(certPem).subject)?.[1] ?? 'rollcall';

function stagePair(
  place: EnrollFileSystem,
  files: ClientFiles,
  next: PinnedIdentity,
): Result<null, EnrollFailure> {
  const { clientCert, clientKey } = stagedFiles(files);
  try {
    // Write the key first, so that an interruption cannot leave a certificate without its key.
    place.create(clientKey, next.clientKeyPem);
    place.create(clientCert, next.clientCertPem);
    return ok(null);
  } catch (error) {
    for (const path of [clientKey, clientCert]) place.remove(path);
    return err(
      configFailure(`${clientKey} cannot be written: ${reasonOf(error)}`, 'make its directory writable'),
    );
  }
}

/** Completes an interrupted renewal. Returns null if the cluster does not trust the staged certificate. */
async function resumeRenewal(
  request: RenewRequest,
  cluster: ConfiguredCluster,
  next: PinnedIdentity,
): Promise<Result<RenewedCertificate, EnrollFailure> | null> {
  const issuer = await firstTrustingServer(next, cluster.origins);
  if (!issuer.ok) {
    return issuer.error.kind === 'untrusted'
      ? null
      : err(serverFailure(issuer.error.message, `when ${cluster.name} can be reached, ${RETRY_HINT}`));
  }
  return activate(request, cluster, { next, by: 'earlier', origin: issuer.value.origin });
}

async function firstTrustingServer(
  identity: PinnedIdentity,
  origins: readonly string[],
): Promise<Result<TrustingServer, Failure>> {
  await using client = createLxdClient(identity);
  return await firstTrusting(client, origins);
}

/** `settled` is true if the new certificate is definitely untrusted, so its files can be deleted. */
type NotTrusted = { settled: boolean; failure: EnrollFailure };

/** Authenticates with the old certificate to replace it. Returns the origin that accepted the request. */
async function renewWithCertificate(
  old: PinnedIdentity,
  next: PinnedIdentity,
  cluster: ConfiguredCluster,
): Promise<Result<string, NotTrusted>> {
  const withToken = `create a new token on a member and run: ${INVOCATION.command} enroll --renew ${cluster.id} TOKEN`;
  const trusting = await firstTrustingServer(old, cluster.origins);
  if (!trusting.ok) {
    const { kind, message } = trusting.error;
    const failure =
      kind === 'untrusted'
        ? serverFailure(`${cluster.name} no longer trusts the old certificate`, withToken)
        : serverFailure(message, `run ${INVOCATION.command} doctor to check every member`);
    return err({ settled: true, failure });
  }
  const { origin, server } = trusting.value;
  const extensions = server.apiExtensions;
  // In PKI mode, replacing a CA-signed certificate with a self-signed one would lock Rollcall out. Renewing
  // with a token is safe, because the old certificate stays trusted.
  if (isSignedByCa(old.clientCertPem)) {
    const what = `the certificate for ${cluster.name} is signed by a CA, and its replacement would be self-signed`;
    return err({ settled: true, failure: serverFailure(what, `${PKI_HINT}; otherwise ${withToken}`) });
  }
  const fingerprint = fingerprintOf(old.clientCertPem);
  const client = createLxdClient(old);
  const grant = await fetchGrant(client, origin, { fingerprint, extensions }, { deadlineMs: 5000 });
  await client.close();
  const isIdentity = grant.ok && grant.value.value.kind === 'identity';
  const outcome = await replaceCertificate(old, next, { origin, fingerprint, isIdentity });
  if (outcome.ok) return ok(origin);
  const { responded, message } = outcome.error;
  return err({
    settled: responded,
    failure: responded
      ? serverFailure(`${cluster.name} rejected the certificate replacement: ${message}`, withToken)
      : serverFailure(message, `the new certificate may already be trusted; ${RETRY_HINT}`),
  });
}

async function renewWithToken(
  next: PinnedIdentity,
  token: Parameters<typeof redeem>[1],
  cluster: ConfiguredCluster,
): Promise<Result<string, NotTrusted>> {
  if (token.fingerprint !== cluster.pin) {
    const what = `the fingerprint in this token does not match the pinned certificate of ${cluster.name}`;
    const remedy = `if its certificate was changed, accept that first: ${INVOCATION.command} enroll --accept FINGERPRINT --name NAME`;
    return err({ settled: true, failure: configFailure(what, remedy) });
  }
  await using client = createLxdClient(next, ENROLL_CLIENT_OPTIONS);
  const issuer = await findIssuer(client, token);
  if (!issuer.ok)
    return err({
      settled: true,
      failure: serverFailure(issuer.error.message, 'check that this machine can reach that address'),
    });
  const redeemed = await redeem(client, token, issuer.value);
  if (redeemed.ok) return ok(issuer.value.origin);
  const { responded, isNameTaken, message } = redeemed.error;
  if (isNameTaken === true) return err({ settled: true, failure: serverFailure(message, NAME_TAKEN_HINT) });
  const remedy = responded
    ? `create a new token (this one may be used up) and try again; ${PKI_HINT}`
    : `the new certificate may already be trusted; ${RETRY_HINT}`;
  return err({ settled: responded, failure: serverFailure(message, remedy) });
}

type Activation = { next: PinnedIdentity; by: RenewedCertificate['by']; origin: string };

/** Verifies the new certificate, then replaces the old files. */
async function activate(
  request: RenewRequest,
  { id, name, files }: ConfiguredCluster,
  { next, by, origin }: Activation,
): Promise<Result<RenewedCertificate, EnrollFailure>> {
  const { place, pause } = request;
  const client = createLxdClient(next);
  const learned = await discoverCluster(client, origin, next.clientCertPem, pause);
  await client.close();
  if (!learned.ok) {
    return err(
      serverFailure(
        `the new certificate cannot be used yet: ${learned.error.message}`,
        remedyAfterAcceptance(learned.error, RETRY_HINT),
      ),
    );
  }
  const oldFingerprint = fingerprintIn(place, files.clientCert);
  try {
    place.replace(files.clientKey, next.clientKeyPem);
    place.replace(files.clientCert, next.clientCertPem);
  } catch (error) {
    return err(
      configFailure(
        `${files.clientKey} cannot be replaced: ${reasonOf(error)}`,
        `make it writable, and ${RETRY_HINT}`,
      ),
    );
  }
  for (const path of Object.values(stagedFiles(files))) place.remove(path);
  return ok({
    name,
    by,
    grant: learned.value.grant,
    scriptletCommand:
      learned.value.extensions.has(SCRIPTLET_EXTENSION) && learned.value.grant?.kind === 'restricted'
        ? scriptletCommand(id, INVOCATION.command)
        : null,
    notAfterMs: new X509Certificate(next.clientCertPem).validToDate.getTime(),
    fingerprint: fingerprintOf(next.clientCertPem),
    oldFingerprint,
    files: { clientCert: files.clientCert, clientKey: files.clientKey },
  });
}

function fingerprintIn(place: EnrollFileSystem, path: string): string | null {
  try {
    return fingerprintOf(place.read(path) ?? '');
  } catch {
    return null;
  }
}
