import * as z from 'zod/mini';
import { Role } from '../wire/session.ts';
import type { VisibleClusters } from './viewer.ts';

/** The contents of the encrypted session cookie. */
export const SessionClaims = z.object({
  id: z.string(),
  by: z.enum(['account', 'oidc', 'display', 'token']),
  name: z.string(),
  role: Role,
  clusters: z.union([z.literal('all'), z.array(z.string())]),
  startedAtMs: z.int(),
  /** Approximate time of last use. It is updated only when the cookie is renewed. */
  usedAtMs: z.int(),
  /** A fingerprint of the credential, such as the password hash. The session is invalid once it changes. */
  mark: z.nullable(z.string()),
});
export type SessionClaims = z.infer<typeof SessionClaims>;

export type Identity = Pick<SessionClaims, 'by' | 'name' | 'role' | 'clusters' | 'mark'>;

/** A session's current permissions, derived from its account, provider or token. */
export type SessionGrant = { role: Role; clusters: VisibleClusters; limits: SessionLimits };

export type SessionLimits = {
  /** The session expires after this long without use. */
  idleMs: number;
  /** The maximum lifetime, regardless of use. */
  longestMs: number;
};
