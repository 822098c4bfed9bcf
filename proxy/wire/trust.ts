/** The pinned cluster certificate and the permissions of Rollcall's certificate. */
import * as z from 'zod/mini';
import { Grant } from './grant.ts';

/**
 * A certificate that servers presented instead of the pinned one. Rollcall sends no requests to these
 * servers. `by` lists their member names, or their URLs if no members are known. `sinceMs` is when this proxy
 * process first saw the certificate.
 */
export const OtherCertificate = z.object({
  /** SHA-256: 64 lower-case hexadecimal digits. */
  fingerprint: z.string(),
  notAfterMs: z.nullable(z.number()),
  by: z.array(z.string()),
  sinceMs: z.number(),
});
export type OtherCertificate = z.infer<typeof OtherCertificate>;

export const Trust = z.object({
  /** SHA-256 of the pinned certificate. Null if it was not recorded for that time. */
  pin: z.nullable(z.string()),
  /** Null if the cluster has not reported it. */
  grant: z.nullable(Grant),
  /** Sorted by the number of members that present them, highest first. */
  others: z.array(OtherCertificate),
  /**
   * Set if this proxy process replaced the configured pin. Either the cluster announced the new certificate
   * over a trusted connection, or the configured certificate authority issued it.
   */
  pinBy: z.exactOptional(z.enum(['cluster', 'authority'])),
});
export type Trust = z.infer<typeof Trust>;

export const NO_TRUST: Trust = { pin: null, grant: null, others: [] };
