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
  /** Includes the TCP connection. */
  tlsMs: number;
  /** For a server's first response. */
  responseMs: number;
  /** For each clock sample. */
  clockMs: number;
  /** Delay between clock samples, chosen to spread them across one second. */
  sampleIntervalMs: number;
  /** For the member list and the permission checks. */
  listMs: number;
  /** Shorter than `totalMs`, so that a slow provider gets a specific finding. */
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
