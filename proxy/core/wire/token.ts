/** Schemas for `/api/tokens`, which manages API tokens. */

import * as z from 'zod/mini';
import { DisplayClusters, DisplayDraft } from './display.ts';
import { Role } from './session.ts';

/** `lastUsedAtMs` is null for an unused token, and `expiresAtMs` is null if the token never expires. */
export const Token = z.object({
  id: z.string(),
  /** The token's unique name. It is untrusted user input. */
  name: z.string(),
  /** `role` and `clusters` do not exceed the creator's current rights, unless the token is suspended. */
  role: Role,
  clusters: DisplayClusters,
  madeAtMs: z.number(),
  /** The user who created the token, or null for the command line. */
  madeBy: z.nullable(z.string()),
  /** When the token was last used, accurate to one minute. */
  lastUsedAtMs: z.nullable(z.number()),
  expiresAtMs: z.nullable(z.number()),
  /** Set while the token is refused, because its creator has no access to any of its clusters. */
  isSuspended: z.exactOptional(z.literal(true)),
});
export type Token = z.infer<typeof Token>;

/** Response to `GET /api/tokens`, newest first. Revoked tokens are excluded. */
export const TokensResponse = z.object({ tokens: z.array(Token) });
export type TokensResponse = z.infer<typeof TokensResponse>;

/** Body of `POST /api/tokens`. */
export const TokenDraft = z.object({ ...DisplayDraft.shape, role: Role, forMs: z.nullable(z.number()) });
export type TokenDraft = z.infer<typeof TokenDraft>;

/** Response to `POST /api/tokens`. The secret is returned only once. */
export const CreateTokenResponse = z.object({ token: Token, secret: z.string() });
export type CreateTokenResponse = z.infer<typeof CreateTokenResponse>;
