import { DAY_MS, HOUR_MS } from '../domain/time.ts';
import type { Role } from '../wire/session.ts';
import type { SessionLimits } from './session.ts';

export type Account = {
  name: string;
  /** The password hash, in the format that `parsePasswordHash` accepts. Never log it. */
  password: string;
  role: Role;
  /** Keys of the clusters that the account can access. Defaults to all clusters. */
  clusters?: string[];
};

export const DEFAULT_LIMITS: SessionLimits = { idleMs: 12 * HOUR_MS, longestMs: 30 * DAY_MS };

/** Maximum password length, enforced in the configuration and at login. */
export const MAX_PASSWORD = 512;
