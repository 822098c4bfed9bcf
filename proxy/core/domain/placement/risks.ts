/** Decides whether a risk exceeds the one that an operator accepted. */

import type { Risks } from '#core/wire/action.ts';

/** The severity of a key with this prefix is the missing amount in MiB. */
const SHORTFALL = 'shortfall ';
/** Free memory changes between any two checks, so a shortfall may grow by the larger of these. */
const TOLERATED_SHARE = 0.25;
const TOLERATED_MIB = 512;

export const shortfallRisk = (subject: string, missingBytes: number): Risks => ({
  [SHORTFALL + subject]: Math.ceil(missingBytes / 1024 ** 2),
});

export function exceeds(key: string, severity: number, accepted: number | undefined): boolean {
  if (accepted === undefined) return severity > 0;
  const tolerance = key.startsWith(SHORTFALL) ? Math.max(accepted * TOLERATED_SHARE, TOLERATED_MIB) : 0;
  return severity > accepted + tolerance;
}

export const isWorse = (current: Risks, accepted: Risks): boolean =>
  Object.entries(current).some(([key, severity]) => exceeds(key, severity, accepted[key]));
