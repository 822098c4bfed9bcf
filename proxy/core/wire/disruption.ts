/** What happened to a member. `domain/disruptions/` has the transitions. */

import * as z from 'zod/mini';
import { Since } from './since.ts';

/** A time in which the member was unreachable or offline, or a restart that was found afterward. */
export const Outage = z.object({
  since: Since,
  /** The last response before the outage. */
  lastSeenAtMs: z.number(),
  /**
   * What the probes showed about the host.
   * - `responding`: only the cluster has lost the member, or it is shutting down.
   * - `refusing`: it refused connections from the start, so only the daemon is down.
   * - `silent`: it does not respond at all.
   * - `booting`: it refuses connections after a time of silence, or after a boot that Rollcall shared.
   */
  contact: z.enum(['responding', 'refusing', 'silent', 'booting', 'unknown']),
  /** Since when the host has given no sign of life. */
  silentSince: z.nullable(Since),
  /** Set if the cluster still had its heartbeats long after it fell silent. The silence then does not date a failure of the host. */
  wasHeard: z.exactOptional(z.literal(true)),
  /** Set if the host has refused a connection since `silentSince`: when it last fell silent. */
  silentAgainAtMs: z.exactOptional(z.number()),
  /** Set until a second probe confirms that a host whose daemon hung accepts no connections: the time of the first. */
  unacceptedAtMs: z.exactOptional(z.number()),
  /** Set while `contact` is `booting`, unless only a daemon that hung has ended: when that was first seen. */
  bootingAtMs: z.exactOptional(z.number()),
  /** When the host first refused a connection. */
  refusingAtMs: z.exactOptional(z.number()),
  /** Since when a new daemon has accepted connections without responding. */
  acceptingAtMs: z.exactOptional(z.number()),
  /** The first response after the outage. */
  backAtMs: z.nullable(z.number()),
  /** Whether the daemon is a new process. */
  restarted: z.boolean(),
  /** Null until the uptime has been read, and on servers that report none. */
  rebooted: z.nullable(z.boolean()),
  /** Set if the host rebooted. */
  bootAtMs: z.nullable(z.number()),
  /** Whether an operator had evacuated the member. */
  planned: z.boolean(),
  /** Whether the host went down together with Rollcall, which did not get to shut down. */
  withRollcall: z.boolean(),
  /** Set if the daemon stops its instances before it exits: when it stopped the first. */
  shutDownAtMs: z.exactOptional(z.number()),
});
export type Outage = z.infer<typeof Outage>;

/** The time from a member's failure or evacuation until it is back in service. */
export const Disruption = z.object({
  /** `unknown` means that the member is evacuated, and that Rollcall cannot tell by whom. */
  cause: z.enum(['failure', 'healing', 'evacuation', 'restore', 'unknown']),
  /**
   * - `working`: an evacuation or restore is running.
   * - `stopping`: the daemon still responds, but stops its instances in order to shut down.
   * - `away`: the member is unreachable or offline.
   * - `starting`: it is back or restored, and may still await a heartbeat or start instances.
   * - `evacuated`: it is up and waits for a restore.
   */
  phase: z.enum(['working', 'stopping', 'away', 'starting', 'evacuated', 'over']),
  since: Since,
  phaseAtMs: z.number(),
  /**
   * While `starting`: since when the member could have started an instance and has not. While `evacuated` without a
   * known success: since when the same number of instances has been running there.
   */
  quietAtMs: z.nullable(z.number()),
  /** Whether the cluster evacuated the member. Unlike `cause`, it lasts through a restore that fails. */
  healed: z.boolean(),
  /** The latest evacuation or restore. `result` is omitted while it runs, and if it was not recorded. */
  work: z.exactOptional(
    z.object({
      startedAtMs: z.number(),
      end: z.nullable(Since),
      failed: z.boolean(),
      result: z.exactOptional(z.enum(['done', 'failed', 'unknown'])),
    }),
  ),
  /** The latest outage. */
  outage: z.exactOptional(Outage),
});
export type Disruption = z.infer<typeof Disruption>;
