/** Builds join tokens in the format that `lxc cluster add` prints, and lists the valid ones. */

import { z } from 'zod';
import { instant } from '#core/lxd/read/read.ts';
import type { JoinTokens } from '#core/wire/action.ts';

const JoinTokenMetadata = z.object({
  serverName: z.string(),
  fingerprint: z.string(),
  addresses: z.array(z.string()),
  secret: z.string(),
  expiresAt: z.string().optional(),
});

/**
 * Builds the token from the metadata of the operation that created it. Returns null if the metadata contains
 * no token.
 */
export function joinTokenOf(metadata: unknown): string | null {
  const parsed = JoinTokenMetadata.safeParse(metadata);
  if (!parsed.success) return null;
  const { serverName: server_name, expiresAt: expires_at, ...rest } = parsed.data;
  return Buffer.from(JSON.stringify({ server_name, ...rest, expires_at })).toString('base64');
}

const MIN_FINAL_STATUS_CODE = 200;

/**
 * Parses `GET /1.0/operations?recursion=1`. The server represents each join token as an operation that runs
 * until the token is used, canceled or expired.
 */
export const JoinTokensResponse = z
  .record(
    z.string(),
    z.array(z.object({ id: z.string(), status_code: z.number(), metadata: z.unknown() })).nullable(),
  )
  .nullable()
  .transform((byStatus): JoinTokens['tokens'] =>
    Object.values(byStatus ?? {}).flatMap((operations) =>
      (operations ?? []).flatMap(({ id, status_code, metadata }) => {
        const parsed = JoinTokenMetadata.safeParse(metadata);
        if (!parsed.success || status_code >= MIN_FINAL_STATUS_CODE) return [];
        const { serverName, expiresAt } = parsed.data;
        return { operation: id, member: serverName, expiresAtMs: instant.parse(expiresAt) };
      }),
    ),
  );
