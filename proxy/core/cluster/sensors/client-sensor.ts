/** Finds the trusted clients whose certificate is about to expire, or just has. */

import { shortFingerprint } from '#core/domain/access/trust.ts';
import { CLUSTER } from '#core/domain/problems/kind.ts';
import type { Symptom } from '#core/domain/problems/sensor-reading.ts';
import { DAY_MS, HOUR_MS, SECOND_MS } from '#core/domain/time.ts';
import type { ClientNames } from '../polling/client-names.ts';
import { canServe } from '../state/can-serve.ts';
import type { Sensor } from './sensor.ts';

/** It applies after the expiry too. Nobody has missed a client that has been locked out for longer. */
const WINDOW_MS = 14 * DAY_MS;
/** Events announce most changes. */
const EVERY_MS = HOUR_MS;
const RETRY_MS = 30 * SECOND_MS;
const MAX_REPORTED = 100;

export function createClientSensor(clients: Pick<ClientNames, 'listed' | 'reload'>): Sensor {
  let requestedAtMs: number | undefined;
  return (snapshot) => {
    const { certificates, observedAtMs: nowMs } = snapshot;
    const listed = clients.listed();
    // The first request is that of the event subscription.
    requestedAtMs ??= nowMs;
    if (canServe(snapshot) && Math.abs(nowMs - requestedAtMs) >= (listed ? EVERY_MS : RETRY_MS)) {
      requestedAtMs = nowMs;
      clients.reload();
    }
    if (listed === null) return { symptoms: [], recovery: () => 'unobserved' };
    // `certificate-expiring` reports these.
    const own = [certificates.clientNotAfterMs, certificates.metricsNotAfterMs];
    const symptoms = listed
      .filter(
        ({ isMember, notAfterMs = Infinity }) =>
          !isMember && Math.abs(notAfterMs - nowMs) <= WINDOW_MS && !own.includes(notAfterMs),
      )
      .map(({ id, name, notAfterMs = null }, index): Symptom => ({
        subject: CLUSTER,
        level: 'notice',
        params: { id: shortFingerprint(id), description: name, notAfterMs },
        isConfirmed: index < MAX_REPORTED,
      }));
    return {
      symptoms,
      // A renewed certificate has another fingerprint, so it cannot be told from a removed one.
      recovery: ({ params }) => ({
        outcome: listed.some(({ id }) => shortFingerprint(id) === params.id) ? 'unmonitored' : 'removed',
      }),
    };
  };
}
