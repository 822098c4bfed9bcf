/** Dependencies shared by all checks. */

import type { Lookup } from './dns.ts';

export type DoctorContext = {
  now(): number;
  lookup: Lookup;
  timeouts: DoctorTimeouts;
  /** Aborts when the overall time limit is reached. */
  signal: AbortSignal;
};

/**
 * Tests lengthen these timeouts for steps that should succeed, and shorten them for steps that should hang.
 */
export type DoctorTimeouts = {
  totalMs: number;
  dnsMs: number;
  tcpMs: number;
  /** Timeout for the TLS handshake, including the TCP connection. */
  tlsMs: number;
  /** Timeout for a server's first response. */
  responseMs: number;
  /** Timeout for each request that samples a server's clock. */
  clockMs: number;
  /** Delay between clock samples, chosen to spread them across one second. */
  sampleIntervalMs: number;
  /** Timeout for fetching the member list and checking permissions. */
  listMs: number;
  /**
   * Timeout for the OIDC provider. It is shorter than `totalMs`, so that a slow provider is reported as such.
   */
  providerMs: number;
};

export const DEFAULT_TIMEOUTS: DoctorTimeouts = {
  totalMs: 9000,
  dnsMs: 2000,
  tcpMs: 1500,
  tlsMs: 2000,
  responseMs: 2500,
  clockMs: 1500,
  sampleIntervalMs: 230,
  listMs: 3000,
  providerMs: 6000,
};
