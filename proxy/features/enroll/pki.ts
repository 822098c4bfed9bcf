/**
 * Clusters in PKI mode (`server.ca`) trust only client certificates that their authority has signed. Ours are self-signed: Incus
 * 6.0.4 and 7.0.2 take a token for one, say yes, and trust it all the same no more than before. LXD 5.0.2 does trust it then.
 */
import { clientAuthorities } from './client-authorities.ts';
import { type EnrollFailure, server } from './failure.ts';
import { isIncus } from './redeem.ts';

type AskedServer = { origin: string; extensions: Iterable<string> };

/** Why a certificate that we make would be of no use at this server; null: it is. `pin`: of the cluster's certificate. */
export async function refusalBySigner(
  { origin, extensions }: AskedServer,
  pin: string,
): Promise<EnrollFailure | null> {
  const offered = [...extensions];
  const trustsAny = !offered.includes('explicit_trust_token') && !isIncus(offered);
  const authorities = trustsAny ? [] : await clientAuthorities(origin, pin);
  if (authorities.length === 0) return null;
  return server(
    `this cluster is in PKI mode: it trusts only client certificates signed by ${authorities.join(' or ')}`,
    'have one signed, as docs/enrollment.md says under "PKI mode"; nothing was sent, so a token is still good',
  );
}
