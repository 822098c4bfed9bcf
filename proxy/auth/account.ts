/** Who may log in with a password, and for how long that holds. */
import type { Role } from '../wire/session.ts';
import type { SessionLimits } from './session.ts';
import { DAY_MS, HOUR_MS } from '../domain/time.ts';

export type Account = {
  name: string;
  /** As `parsePasswordHash` reads it. Never log it. */
  password: string;
  role: Role;
  /** The keys of those that it is for; missing: all of them. */
  clusters?: string[];
};

export const DEFAULT_LIMITS: SessionLimits = { idleMs: 12 * HOUR_MS, longestMs: 30 * DAY_MS };

/** Longer ones are refused, in the settings as at the log-in. */
export const MAX_PASSWORD = 512;
