/**
 * Registers a new certificate with a cluster using a token. Local steps that can fail run before the token is
 * used up. A repeated run continues with the key of an interrupted one, which the cluster may already trust.
 */

import { type LxdClient, createLxdClient } from '#core/lxd/client.ts';
import type { PinnedIdentity } from '#core/lxd/pinned-connector.ts';
import { fetchServer } from '#core/lxd/read/cluster.ts';
import { type Result, err } from '#core/util/result.ts';
import { makeClientPair } from './client-pair.ts';
import { ENROLL_CLIENT_OPTIONS } from './discover.ts';
import { type EnrollFailure, serverFailure } from './failure.ts';
import type { EnrollFileSystem } from './file-system.ts';
import { REQUEST_OPTIONS } from './first-responding.ts';
import { discardKeyFiles, writeKeyFiles } from './key-files.ts';
import { PKI_HINT } from './pki.ts';
import type { Progress } from './progress.ts';
import { type TokenIssuer, NAME_TAKEN_HINT, findIssuer, redeem } from './redeem.ts';
import type { EnrollToken } from './token.ts';

/** The cluster's name and the absolute output paths. The cluster certificate is saved only if `serverCert` is set. */
export type PairFiles = {
  name: string;
  clientCert: string;
  clientKey: string;
  serverCert?: string;
  /** Files that other certificates of the cluster would use. */
  later?: readonly string[];
};

export type TrustRequest<Files> = {
  token: EnrollToken;
  nowMs: number;
  place: EnrollFileSystem;
  configPath: string;
  progress: Progress;
  /** Whether the interrupted run has already added the files to the configuration. */
  isConfigured: boolean;
  filesFor(issuer: TokenIssuer): Files;
};

/**
 * The state after the cluster has accepted the token. Failures from here on are reported but not rolled back.
 */
export type TrustedClient<Files> = {
  client: LxdClient;
  identity: PinnedIdentity;
  origin: string;
  files: Files;
};

const RESUME_HINT = 'try again to finish';
const RETRY_HINT = 'create a new token (this one may be used up) and try again';

export async function becomeTrusted<Files extends PairFiles, T>(
  { token, nowMs, place, configPath, progress, isConfigured, filesFor }: TrustRequest<Files>,
  finish: (trusted: TrustedClient<Files>) => Promise<Result<T, EnrollFailure>>,
): Promise<Result<T, EnrollFailure>> {
  const earlier = progress.read().pair;
  const pair = earlier ?? (await makeClientPair(`rollcall@${token.clientName || 'rollcall'}`, nowMs));
  const identity: PinnedIdentity = {
    clientCertPem: pair.certPem,
    clientKeyPem: pair.keyPem,
    serverFingerprint: token.fingerprint,
  };
  await using client = createLxdClient(identity, ENROLL_CLIENT_OPTIONS);
  const issuer = await findIssuer(client, token);
  if (!issuer.ok)
    return err(serverFailure(issuer.error.message, 'check that this machine can reach that address'));
  const files = filesFor(issuer.value);
  const texts = new Map([
    [files.clientKey, pair.keyPem],
    [files.clientCert, pair.certPem],
    ...(files.serverCert === undefined ? [] : [[files.serverCert, client.serverCertPem() ?? ''] as const]),
  ]);
  // The files come first, so that a full disk does not waste the single-use token.
  const { certPem, keyPem } = pair;
  const written = writeKeyFiles(
    { place, configPath },
    progress,
    texts,
    { name: files.name, pair: { certPem, keyPem } },
    files.later,
  );
  if (!written.ok) return written;
  const known = earlier && (await fetchServer(client, issuer.value.origin, REQUEST_OPTIONS));
  if (known?.ok === false && known.error.kind !== 'untrusted')
    return err(serverFailure(known.error.message, RESUME_HINT));
  const redeemed = known?.ok === true ? known : await redeem(client, token, issuer.value);
  if (!redeemed.ok) {
    const { responded, isNameTaken, message } = redeemed.error;
    if (!responded)
      return err(
        serverFailure(
          message,
          `the certificate may already be trusted, so ${files.clientKey} was kept; ${RESUME_HINT}`,
        ),
      );
    if (isConfigured) progress.clear();
    else discardKeyFiles(place, progress);
    return err(serverFailure(message, isNameTaken === true ? NAME_TAKEN_HINT : `${RETRY_HINT}; ${PKI_HINT}`));
  }
  return await finish({ client, identity, origin: issuer.value.origin, files });
}
