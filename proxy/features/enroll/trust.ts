/**
 * Registers a new certificate with a cluster using a token. Local steps that can fail run before the token is
 * used up.
 */
import { type LxdClient, createLxdClient } from '../../lxd/client.ts';
import type { PinnedIdentity } from '../../lxd/pinned-connector.ts';
import { type Result, err, ok } from '../../util/result.ts';
import { makeClientPair } from './client-pair.ts';
import { type EnrollFailure, reasonOf, serverFailure, configFailure } from './failure.ts';
import { ENROLL_CLIENT_OPTIONS } from './discover.ts';
import { PKI_HINT } from './pki.ts';
import type { EnrollFileSystem } from './file-system.ts';
import { type TokenIssuer, NAME_TAKEN_HINT, findIssuer, redeem } from './redeem.ts';
import type { EnrollToken } from './token.ts';

/** Absolute output paths. The cluster certificate is saved only if `serverCert` is set. */
export type PairFiles = { clientCert: string; clientKey: string; serverCert?: string };

export type TrustRequest<Files> = {
  token: EnrollToken;
  nowMs: number;
  place: EnrollFileSystem;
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

const RETRY_HINT = 'create a new token (this one may be used up) and try again';

export async function becomeTrusted<Files extends PairFiles, T>(
  { token, nowMs, place, filesFor }: TrustRequest<Files>,
  finish: (trusted: TrustedClient<Files>) => Promise<Result<T, EnrollFailure>>,
): Promise<Result<T, EnrollFailure>> {
  const pair = await makeClientPair(`rollcall@${token.clientName || 'rollcall'}`, nowMs);
  const identity: PinnedIdentity = {
    clientCertPem: pair.certPem,
    clientKeyPem: pair.keyPem,
    serverFingerprint: token.fingerprint,
  };
  const client = createLxdClient(identity, ENROLL_CLIENT_OPTIONS);
  try {
    const issuer = await findIssuer(client, token);
    if (!issuer.ok)
      return err(serverFailure(issuer.error.message, 'check that this machine can reach that address'));
    const files = filesFor(issuer.value);
    const texts = new Map([
      [files.clientKey, pair.keyPem],
      [files.clientCert, pair.certPem],
      ...(files.serverCert === undefined ? [] : [[files.serverCert, client.serverCertPem() ?? ''] as const]),
    ]);
    const written = writeAll(place, texts);
    if (!written.ok) return written;
    const redeemed = await redeem(client, token, issuer.value);
    if (!redeemed.ok) {
      const { responded, isNameTaken, message } = redeemed.error;
      if (!responded)
        return err(
          serverFailure(
            message,
            `the certificate may already be trusted, so ${files.clientKey} was kept; ${RETRY_HINT}`,
          ),
        );
      for (const path of texts.keys()) place.remove(path);
      return err(
        serverFailure(message, isNameTaken === true ? NAME_TAKEN_HINT : `${RETRY_HINT}; ${PKI_HINT}`),
      );
    }
    return await finish({ client, identity, origin: issuer.value.origin, files });
  } finally {
    await client.close();
  }
}

/** Writes the files before the token is redeemed, so that a full disk does not waste the single-use token. */
export function writeAll(
  place: EnrollFileSystem,
  texts: ReadonlyMap<string, string>,
): Result<null, EnrollFailure> {
  const done: string[] = [];
  for (const [path, text] of texts) {
    try {
      place.create(path, text);
      done.push(path);
    } catch (error) {
      for (const each of done) place.remove(each);
      const remedy = 'remove or move it, or use another --name or --config';
      return err(configFailure(`${path} cannot be written: ${reasonOf(error)}`, remedy));
    }
  }
  return ok(null);
}
