/** Reads the phase of a member's disruption, for the headline and for what counts as its consequence. */

import type { Member } from '#core/wire/snapshot.ts';
import { GRACE_MS } from './grace.ts';

/** Whether the member is on its way back from an outage, and that is not overdue. */
export function isReturning({ disruption, status }: Member, nowMs: number): boolean {
  const { phase, outage, quietAtMs } = disruption ?? {};
  if (outage === undefined || (phase !== 'starting' && phase !== 'away')) return false;
  // While the member is Offline, this phase ends when its heartbeat is overdue.
  if (outage.backAtMs !== null)
    return (
      phase === 'starting' &&
      (quietAtMs !== null || status === 'Offline' || nowMs - outage.backAtMs < GRACE_MS.unread)
    );
  const bootingAtMs = outage.contact === 'booting' ? outage.bootingAtMs : undefined;
  return nowMs - (outage.acceptingAtMs ?? bootingAtMs ?? -Infinity) < GRACE_MS.unread;
}

/** Whether the daemon is known to be a new process. */
export function hasRestarted({ disruption }: Member): boolean {
  const { restarted = false, contact, shutDownAtMs } = disruption?.outage ?? {};
  return restarted || contact === 'refusing' || contact === 'booting' || shutDownAtMs !== undefined;
}
