/** Schemas of the per-member history records. Each record is stored under its member's name. */

import * as z from 'zod/mini';
import { MemberPool, ServerFacts } from '#core/wire/detail.ts';
import { InstanceCounts } from '#core/wire/member-metrics.ts';
import { DatabaseReading, Member, Probe } from '#core/wire/snapshot.ts';
import { ObservedTime, StoredPart } from './part.ts';

const number = z.number();
const numberOrNull = z.nullable(z.number());

/** The member's entry in LXD's member list, plus its probe result. Stored with kind `member`. */
export const MemberFact = z.extend(z.omit(Member, { vitals: true }), {
  probe: z.extend(z.omit(Probe, { latencyMs: true, observedAtMs: true }), {
    observed: ObservedTime,
    /** It is as old as the probe result. */
    database: z.exactOptional(z.omit(DatabaseReading, { observedAtMs: true })),
  }),
});
export type MemberFact = z.infer<typeof MemberFact>;

/**
 * The rarely changing values from the member's state and hardware, stored with kind `host`. Slowly changing
 * amounts are updated only when they change by 2% of their total.
 */
export const HostFact = z.object({
  state: StoredPart,
  sysinfo: z.nullable(
    z.object({
      total_ram: number,
      shared_ram: number,
      buffered_ram: number,
      total_swap: number,
      free_swap: number,
      logical_cpus: numberOrNull,
      bootAtMs: number,
    }),
  ),
  resources: StoredPart,
  cpuThreads: numberOrNull,
  guestRam: z.exactOptional(z.enum(['estimated', 'missing'])),
  hugePages: z.exactOptional(z.object({ totalBytes: number, usedBytes: number })),
  memoryBytes: numberOrNull,
});
export type HostFact = z.infer<typeof HostFact>;

/**
 * The member's storage pools, stored with kind `pools`. `totalBytes` is null if the member reports no usage
 * for the pool.
 */
export const PoolsFact = z.object({
  part: StoredPart,
  value: z.nullable(
    z.array(
      z.extend(z.omit(MemberPool, { space: true, lastReadAtMs: true }), {
        totalBytes: numberOrNull,
        /** Set while the member cannot read the pool, which then has no samples. */
        last: z.exactOptional(z.object({ usedBytes: number, atMs: number })),
      }),
    ),
  ),
});
export type PoolsFact = z.infer<typeof PoolsFact>;

/** The number of instances on the member by status and type, and their pools. Stored with kind `counts`. */
export const CountsFact = z.extend(InstanceCounts, { rootPools: z.exactOptional(z.array(z.string())) });
export type CountsFact = z.infer<typeof CountsFact>;

/** The server information that the member reports, stored with kind `server`. */
export const ServerFact = z.object({ part: StoredPart, value: z.nullable(ServerFacts) });
export type ServerFact = z.infer<typeof ServerFact>;
