/**
 * Renews the client key and certificate of a configured cluster. LXD and Incus let any client, even a
 * restricted one, replace its own certificate and keep its permissions. If the old certificate is no longer
 * trusted, a token is required.
 * The new pair is staged next to the old one until it has been verified, so the next attempt can complete an
 * interrupted renewal.
 */
import { X509Certificate } from 'node:crypto';
import { createLxdClient } from '../../lxd/client.ts';
import { mostTelling } from '../../lxd/failure.ts';
import { fetchGrant } from '../../lxd/read/grant.ts';
import { fetchServer } from '../../lxd/read/roll-call.ts';
import type { PinnedIdentity } from '../../lxd/pinned-connector.ts';
import { type Result, err, ok } from '../../result.ts';
import type { Grant } from '../../wire/grant.ts';
import type { Failure } from '../../wire/snapshot.ts';
import { fingerprintOf, makeClientPair } from './client-pair.ts';
import { type EnrollFailure, reasonOf, server, settings } from './failure.ts';
import { type ClientFiles, type KnownCluster, findCluster, identityIn } from './known-cluster.ts';
import { learn, PATIENT } from './learn.ts';
import type { Place } from './place.ts';
import { PKI_HINT, isSignedByCa, remedyAfterAcceptance } from './pki.ts';
import { greet, redeem } from './redeem.ts';
import { parseToken } from './token.ts';
import { succeed } from './succession.ts';

export type RenewRequest = {
  /** The cluster's name in the configuration. */
  name: string;
  /** Null authenticates with the old certificate instead. */
  token: string | null;
  /** Absolute path. */
  configPath: string;
  /** Used to find the stored pin. Null if unknown. */
  dataDir?: string | null;
  nowMs: number;
  place: Place;
  pause(ms: number): Promise<void>;
};

export type Renewed = {
  name: string;
  /** How the new certificate was authorized. `earlier` means that an interrupted renewal was completed. */
  by: 'certificate' | 'token' | 'earlier';
  grant: Grant | null;
  notAfterMs: number;
  /** SHA-256 of the new certificate. `oldFingerprint` is null if the old file was unreadable. */
  fingerprint: string;
  oldFingerprint: string | null;
  files: ClientFiles;
};

const AGAIN = 'run the same command again to complete the renewal';

export async function renew(request: RenewRequest): Promise<Result<Renewed, EnrollFailure>> {
  const { place, nowMs } = request;
  const token = request.token === null ? null : parseToken(request.token, nowMs);
  if (token?.ok === false) return err({ kind: 'settings', ...token.error });
  const found = findCluster(place, request.configPath, request.name, request.dataDir ?? null);
  if (!found.ok) return found;
  const cluster = found.value;
  const { files } = cluster;
  const waiting = identityIn(place, beside(files), cluster.pin);
  if (waiting.ok) {
    const ended = await endEarlier(request, cluster, waiting.value);
    if (ended !== null) return ended;
  }
  for (const path of Object.values(beside(files))) place.remove(path);

  const old = identityIn(place, files, cluster.pin);
  if (!old.ok && token === null) return old;
  const common = old.ok ? commonNameOf(old.value.clientCertPem) : `rollcall@${cluster.name}`;
  const pair = await makeClientPair(common, nowMs);
  const next: PinnedIdentity = {
    clientCertPem: pair.certPem,
    clientKeyPem: pair.keyPem,
    serverFingerprint: cluster.pin,
  };
  const written = writeBeside(place, files, next);
  if (!written.ok) return written;
  const trusted =
    token === null
      ? await vouch(old.ok ? old.value : next, next, cluster)
      : await redeemFor(next, token.value, cluster);
  if (!trusted.ok) {
    if (trusted.error.settled) {
      for (const path of Object.values(beside(files))) place.remove(path);
    }
    return err(trusted.error.failure);
  }
  return take(request, cluster, {
    next,
    by: token === null ? 'certificate' : 'token',
    origin: trusted.value,
  });
}

const beside = ({ clientCert, clientKey }: ClientFiles): ClientFiles => ({
  clientCert: `${clientCert}.new`,
  clientKey: `${clientKey}.new`,
});

const commonNameOf = (certPem: string): string =>
  /(?:^|\n)CN=([^\n]{1,60})/.exec(new X509Certificate(certPem).subject)?.[1] ?? 'rollcall';

function writeBeside(place: Place, files: ClientFiles, next: PinnedIdentity): Result<null, EnrollFailure> {
  const { clientCert, clientKey } = beside(files);
  try {
    // Write the key first: the next attempt could not use a certificate without it.
    place.create(clientKey, next.clientKeyPem);
    place.create(clientCert, next.clientCertPem);
    return ok(null);
  } catch (error) {
    for (const path of [clientKey, clientCert]) place.remove(path);
    return err(settings(`${clientKey} cannot be written: ${reasonOf(error)}`, 'make its directory writable'));
  }
}

/** Completes an interrupted renewal. Returns null if the cluster does not trust the staged certificate. */
async function endEarlier(
  request: RenewRequest,
  cluster: KnownCluster,
  next: PinnedIdentity,
): Promise<Result<Renewed, EnrollFailure> | null> {
  const greeted = await askFirst(next, cluster.endpoints);
  if (!greeted.ok) {
    return greeted.error.kind === 'untrusted'
      ? null
      : err(server(greeted.error.message, `when ${cluster.name} can be reached, ${AGAIN}`));
  }
  return take(request, cluster, { next, by: 'earlier', origin: greeted.value.origin });
}

/** Returns the first server that trusts this identity, with its API extensions. */
async function askFirst(
  identity: PinnedIdentity,
  endpoints: readonly string[],
): Promise<Result<{ origin: string; extensions: ReadonlySet<string> }, Failure>> {
  const client = createLxdClient(identity);
  const failures: Failure[] = [];
  try {
    for (const origin of endpoints) {
      const answer = await fetchServer(client, origin, { deadlineMs: 5000 });
      if (answer.ok) return ok({ origin, extensions: answer.value.value.apiExtensions });
      failures.push({ ...answer.error, message: `${origin}: ${answer.error.message}` });
    }
    return err(mostTelling(failures));
  } finally {
    await client.close();
  }
}

/** `settled` is true if the new certificate is definitely untrusted, so its files can be deleted. */
type NotTrusted = { settled: boolean; failure: EnrollFailure };

/** Authenticates with the old certificate to replace it. Returns the origin that accepted the request. */
async function vouch(
  old: PinnedIdentity,
  next: PinnedIdentity,
  cluster: KnownCluster,
): Promise<Result<string, NotTrusted>> {
  const withToken = `create a new token on a member and run: rollcall enroll --renew ${cluster.id} TOKEN`;
  const asked = await askFirst(old, cluster.endpoints);
  if (!asked.ok) {
    const { kind, message } = asked.error;
    const failure =
      kind === 'untrusted'
        ? server(`${cluster.name} no longer trusts the old certificate`, withToken)
        : server(message, 'check that this machine can reach the cluster');
    return err({ settled: true, failure });
  }
  const { origin, extensions } = asked.value;
  // In PKI mode, replacing a CA-signed certificate with a self-signed one would lock Rollcall out. A token leaves the old one trusted.
  if (isSignedByCa(old.clientCertPem)) {
    const what = `the certificate for ${cluster.name} is signed by a CA, and its replacement would be self-signed`;
    return err({ settled: true, failure: server(what, `${PKI_HINT}; otherwise ${withToken}`) });
  }
  const fingerprint = fingerprintOf(old.clientCertPem);
  const client = createLxdClient(old);
  const grant = await fetchGrant(client, origin, { fingerprint, extensions }, { deadlineMs: 5000 });
  await client.close();
  const isIdentity = grant.ok && grant.value.value.kind === 'identity';
  const outcome = await succeed(old, next, { origin, fingerprint, isIdentity });
  if (outcome.ok) return ok(origin);
  const { answered, message } = outcome.error;
  return err({
    settled: answered,
    failure: answered
      ? server(`${cluster.name} rejected the certificate replacement: ${message}`, withToken)
      : server(message, `the new certificate may already be trusted; ${AGAIN}`),
  });
}

async function redeemFor(
  next: PinnedIdentity,
  token: Parameters<typeof redeem>[1],
  cluster: KnownCluster,
): Promise<Result<string, NotTrusted>> {
  if (token.fingerprint !== cluster.pin) {
    const what = `the fingerprint in this token does not match the pinned certificate of ${cluster.name}`;
    const remedy =
      'if its certificate was changed, accept that first: rollcall enroll --accept FINGERPRINT --name NAME';
    return err({ settled: true, failure: settings(what, remedy) });
  }
  const client = createLxdClient(next, PATIENT);
  try {
    const greeted = await greet(client, token);
    if (!greeted.ok)
      return err({
        settled: true,
        failure: server(greeted.error.message, 'check that this machine can reach that address'),
      });
    const spent = await redeem(client, token, greeted.value);
    if (spent.ok) return ok(greeted.value.origin);
    const { answered, message } = spent.error;
    const remedy = answered
      ? `create a new token (this one may be used up) and try again; ${PKI_HINT}`
      : `the new certificate may already be trusted; ${AGAIN}`;
    return err({ settled: answered, failure: server(message, remedy) });
  } finally {
    await client.close();
  }
}

type Taking = { next: PinnedIdentity; by: Renewed['by']; origin: string };

/** Verifies the new certificate, then replaces the old files. */
async function take(
  request: RenewRequest,
  { name, files }: KnownCluster,
  { next, by, origin }: Taking,
): Promise<Result<Renewed, EnrollFailure>> {
  const { place, pause } = request;
  const client = createLxdClient(next);
  const learned = await learn(client, origin, next.clientCertPem, pause);
  await client.close();
  if (!learned.ok) {
    return err(
      server(
        `the new certificate cannot be used yet: ${learned.error.message}`,
        remedyAfterAcceptance(learned.error, AGAIN),
      ),
    );
  }
  const oldFingerprint = fingerprintIn(place, files.clientCert);
  try {
    place.replace(files.clientKey, next.clientKeyPem);
    place.replace(files.clientCert, next.clientCertPem);
  } catch (error) {
    return err(
      settings(`${files.clientKey} cannot be replaced: ${reasonOf(error)}`, `make it writable, and ${AGAIN}`),
    );
  }
  for (const path of Object.values(beside(files))) place.remove(path);
  return ok({
    name,
    by,
    grant: learned.value.grant,
    notAfterMs: new X509Certificate(next.clientCertPem).validToDate.getTime(),
    fingerprint: fingerprintOf(next.clientCertPem),
    oldFingerprint,
    files: { clientCert: files.clientCert, clientKey: files.clientKey },
  });
}

function fingerprintIn(place: Place, path: string): string | null {
  try {
    return fingerprintOf(place.read(path) ?? '');
  } catch {
    return null;
  }
}
