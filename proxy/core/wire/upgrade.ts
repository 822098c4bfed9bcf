/** An upgrade of the cluster, from the first new version to the last. `domain/members/upgrade.ts` decides it. */

import * as z from 'zod/mini';
import { Since } from './since.ts';

export const Upgrade = z.object({
  /**
   * - `working`: the versions differ, and that keeps no member from serving requests.
   * - `waiting`: the upgraded members serve no requests until the others have followed.
   * - `starting`: all have followed, and are starting.
   */
  phase: z.enum(['working', 'waiting', 'starting']),
  /** When the first daemon stopped, if that was seen. */
  since: Since,
  /** When the phase last changed, or an outdated member last followed. */
  progressAtMs: z.number(),
  /** When a member was first listed as Blocked. Null if the versions differ without that. */
  blockedAtMs: z.nullable(z.number()),
});
export type Upgrade = z.infer<typeof Upgrade>;

/**
 * - `outdated`: it has yet to be upgraded.
 * - `restarting`: it was outdated, and its daemon is down while its host is up.
 * - `waiting`: it runs the newer version, which serves no requests yet and has not reported its number.
 * - `upgraded`: it has responded with the newer version.
 */
export const UpgradeRole = z.enum(['outdated', 'restarting', 'waiting', 'upgraded']);
export type UpgradeRole = z.infer<typeof UpgradeRole>;
