/** Has a cluster trust a new certificate by a token. Everything that can fail without the cluster is tried before the token is spent. */
import { type LxdClient, createLxdClient } from '../../lxd/client.ts';
import type { PinnedIdentity } from '../../lxd/pinned-connector.ts';
import { type Result, err, ok } from '../../result.ts';
import { makeClientPair } from './client-pair.ts';
import { type EnrollFailure, reasonOf, server, settings } from './failure.ts';
import { PATIENT } from './learn.ts';
import { refusalBySigner } from './pki.ts';
import type { Place } from './place.ts';
import { type Greeted, greet, redeem } from './redeem.ts';
import type { EnrollToken } from './token.ts';

/** Where to write the pair, absolute; `serverCert`: and the cluster's certificate. */
export type PairFiles = { clientCert: string; clientKey: string; serverCert?: string };

export type Trusting<Files> = {
  token: EnrollToken;
  nowMs: number;
  place: Place;
  filesFor(greeted: Greeted): Files;
};

/** The certificate is trusted by now: whatever fails from here on is said, and undoes nothing. */
export type Trusted<Files> = { client: LxdClient; identity: PinnedIdentity; origin: string; files: Files };

const AGAIN = 'make a new token (this one may be spent) and try again';

export async function becomeTrusted<Files extends PairFiles, T>(
  { token, nowMs, place, filesFor }: Trusting<Files>,
  settle: (trusted: Trusted<Files>) => Promise<Result<T, EnrollFailure>>,
): Promise<Result<T, EnrollFailure>> {
  const pair = await makeClientPair(`rollcall@${token.clientName || 'rollcall'}`, nowMs);
  const identity: PinnedIdentity = {
    clientCertPem: pair.certPem,
    clientKeyPem: pair.keyPem,
    serverFingerprint: token.fingerprint,
  };
  const client = createLxdClient(identity, PATIENT);
  try {
    const greeted = await greet(client, token);
    if (!greeted.ok)
      return err(server(greeted.error.message, 'see that this machine can reach that address'));
    const refusal = await refusalBySigner(greeted.value, token.fingerprint);
    if (refusal !== null) return err(refusal);
    const files = filesFor(greeted.value);
    const texts = new Map([
      [files.clientKey, pair.keyPem],
      [files.clientCert, pair.certPem],
      ...(files.serverCert === undefined ? [] : [[files.serverCert, client.serverCertPem() ?? ''] as const]),
    ]);
    const written = writeAll(place, texts);
    if (!written.ok) return written;
    const spent = await redeem(client, token, greeted.value);
    if (!spent.ok) {
      const { answered, message } = spent.error;
      if (!answered)
        return err(
          server(message, `whether it was trusted is not known, so ${files.clientKey} was kept; ${AGAIN}`),
        );
      for (const path of texts.keys()) place.remove(path);
      return err(server(message, AGAIN));
    }
    return await settle({ client, identity, origin: greeted.value.origin, files });
  } finally {
    await client.close();
  }
}

/** Before the token is spent: a disk that is full must not cost one. */
function writeAll(place: Place, texts: ReadonlyMap<string, string>): Result<null, EnrollFailure> {
  const done: string[] = [];
  for (const [path, text] of texts) {
    try {
      place.create(path, text);
      done.push(path);
    } catch (error) {
      for (const each of done) place.remove(each);
      const remedy = 'remove or move it, give another --name, or another --config';
      return err(settings(`${path} can't be written: ${reasonOf(error)}`, remedy));
    }
  }
  return ok(null);
}
