/** Dependencies shared by all checks. */
import type { Lookup } from './name.ts';

export type Tools = {
  now(): number;
  lookup: Lookup;
  waiting: Waiting;
  /** Aborts when the overall time limit is reached. */
  signal: AbortSignal;
};

/**
 * Tests lengthen these timeouts for steps that should succeed, and shorten them for steps that should hang.
 */
export type Waiting = {
  allMs: number;
  nameMs: number;
  tcpMs: number;
  /** Includes the TCP connection. */
  tlsMs: number;
  /** For a server's first response. */
  answerMs: number;
  /** For each clock sample. */
  clockMs: number;
  /** Delay between clock samples, chosen to spread them across one second. */
  betweenMs: number;
  /** For the member list and the permission checks. */
  listMs: number;
  /** Shorter than `totalMs`, so that a slow provider gets a specific finding. */
  providerMs: number;
};

export const WAITING: Waiting = {
  allMs: 9000,
  nameMs: 2000,
  tcpMs: 1500,
  tlsMs: 2000,
  answerMs: 2500,
  clockMs: 1500,
  betweenMs: 230,
  listMs: 3000,
  providerMs: 6000,
};
