/** What a session says, and what it is worth, whichever way somebody logged in. */
import * as z from 'zod/mini';
import { Role } from '../wire/session.ts';
import type { VisibleClusters } from './viewer.ts';

/** What is sealed. */
export const Claims = z.object({
  id: z.string(),
  by: z.enum(['account', 'oidc', 'display', 'token']),
  name: z.string(),
  role: Role,
  clusters: z.union([z.literal('all'), z.array(z.string())]),
  /** Of the log-in. */
  startedAtMs: z.int(),
  /** Of this cookie: of the last use, as far as that is told apart. */
  usedAtMs: z.int(),
  /** Of what it rests on, such as a password: where that has changed, the session holds no longer. */
  mark: z.nullable(z.string()),
});
export type Claims = z.infer<typeof Claims>;

/** What somebody who just became known is told to be. */
export type Identity = Pick<Claims, 'by' | 'name' | 'role' | 'clusters' | 'mark'>;

/** What a session is worth now, by whatever it rests on. */
export type Standing = { role: Role; clusters: VisibleClusters; limits: SessionLimits };

export type SessionLimits = {
  /** Without use, ms. */
  idleMs: number;
  /** With use, ms. */
  longestMs: number;
};
