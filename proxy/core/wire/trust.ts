/** The pinned cluster certificate and the permissions of Rollcall's certificate. */

import * as z from 'zod/mini';
import { Grant } from './grant.ts';

/**
 * A certificate that servers presented instead of the pinned one. Rollcall sends no requests to these
 * servers. `by` lists their member names, or their URLs if no members are known. `sinceMs` is when this proxy
 * process first saw the certificate.
 */
export const OtherCertificate = z.object({
  /** The SHA-256 fingerprint, as 64 lowercase hexadecimal digits. */
  fingerprint: z.string(),
  notAfterMs: z.nullable(z.number()),
  by: z.array(z.string()),
  sinceMs: z.number(),
});
export type OtherCertificate = z.infer<typeof OtherCertificate>;

export const Trust = z.object({
  /** The SHA-256 fingerprint of the pinned certificate. Null in historical data that did not record it. */
  pin: z.nullable(z.string()),
  /** The permissions of Rollcall's certificate. Null if the cluster has not reported them. */
  grant: z.nullable(Grant),
  /**
   * Certificates that differ from the pinned one, sorted by the number of members that present them, highest
   * first.
   */
  others: z.array(OtherCertificate),
  /**
   * Set if Rollcall pinned a new certificate at runtime, either because the cluster announced it over a
   * trusted connection or because the configured certificate authority issued it.
   */
  pinBy: z.exactOptional(z.enum(['cluster', 'authority'])),
});
export type Trust = z.infer<typeof Trust>;

export const NO_TRUST: Trust = { pin: null, grant: null, others: [] };
