/**
 * Parses the base64-encoded JSON token from `lxc config trust add` or `incus config trust add`. Source:
 * CertificateAddToken in LXD and Incus.
 */

import { z } from 'zod';
import { RESTRICTED_TOKEN, VIEWERS_GROUP, VIEWER_TOKEN } from '#core/domain/access/grant.ts';
import { originOf } from '#core/lxd/endpoints.ts';
import { type Result, err, ok } from '#core/util/result.ts';

export type EnrollToken = {
  /**
   * The original token, which is sent back to the server. It is a secret: never include it in logs or errors.
   */
  text: string;
  clientName: string;
  /** SHA-256 of the server certificate (DER), as 64 lowercase hex digits. */
  fingerprint: string;
  /** All addresses of the member that issued the token, as URL origins. */
  origins: string[];
  /**
   * True for a fine-grained identity token, which uses a different endpoint (LXD extension
   * `access_management_tls`).
   */
  forIdentity: boolean;
};

export type TokenProblem = { what: string; remedy: string };

const Token = z.object({
  client_name: z.string().default(''),
  fingerprint: z
    .string()
    .toLowerCase()
    .regex(/^[0-9a-f]{64}$/),
  addresses: z
    .array(z.string().catch(''))
    .nullish()
    .transform((addresses) => addresses ?? []),
  secret: z.string().min(1),
  expires_at: z.string().nullish(),
  type: z.string().nullish(),
});

/** A cluster join token looks similar, but has a server name. */
const JoinToken = z.object({ server_name: z.string() });

/** A token names neither its product nor its version, so the advice covers each. */
const TOKEN_COMMANDS = {
  monitoring: `"${VIEWERS_GROUP}; ${VIEWER_TOKEN}" (LXD 5.21.3, 6.2 and later), "${RESTRICTED_TOKEN.lxd}" (older LXD) or "${RESTRICTED_TOKEN.incus}"`,
  actions: '"lxc config trust add --name rollcall-actions" or "incus config trust add rollcall-actions"',
};
export type TokenTask = keyof typeof TOKEN_COMMANDS;
const LISTEN_HINT =
  'enable the network API with: lxc config set core.https_address :8443 (or incus config set ...)';
/** Real tokens have a few hundred characters. Longer input is probably the wrong file. */
const MAX_TOKEN_LENGTH = 10_000;

export function parseToken(
  input: string,
  nowMs: number,
  task: TokenTask = 'monitoring',
): Result<EnrollToken, TokenProblem> {
  const remedy = `create a token on a member with ${TOKEN_COMMANDS[task]}`;
  // A pasted token may be wrapped, and may follow the line `Client rollcall certificate add token:`.
  const text = input.slice(input.lastIndexOf(':') + 1).replaceAll(/[\s"']/g, '');
  if (text.length > MAX_TOKEN_LENGTH || !/^[A-Za-z0-9+/_-]+={0,2}$/.test(text)) {
    return err({ what: 'this is not a trust token', remedy });
  }
  const json = parseJson(Buffer.from(text, 'base64').toString('utf8'));
  if (JoinToken.safeParse(json).success) {
    return err({ what: 'this is a cluster join token, not a client trust token', remedy });
  }
  const token = Token.safeParse(json);
  if (!token.success) return err({ what: 'this is not a trust token', remedy });
  const { client_name: clientName, fingerprint, addresses, expires_at: expires, type } = token.data;
  const expiresAtMs = Date.parse(expires ?? '');
  // A token that never expires has a date in the year 1.
  if (expiresAtMs > 0 && expiresAtMs <= nowMs) {
    return err({
      what: `this token expired at ${new Date(expiresAtMs).toISOString()}`,
      remedy,
    });
  }
  if (addresses.length === 0) {
    return err({
      what: 'this token contains no address because its server is not listening on the network',
      remedy: `${LISTEN_HINT}, then ${remedy}`,
    });
  }
  const origins = addresses.flatMap((address) => originOf(`https://${address}`) ?? []);
  if (origins.length === 0) return err({ what: 'this token contains no valid server address', remedy });
  return ok({ text, clientName, fingerprint, origins, forIdentity: (type ?? '') !== '' });
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
