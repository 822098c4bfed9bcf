/** `GET /1.0/cluster/members/NAME/state`: load, memory and storage of a member. API extension `cluster_member_state`. */

import { z } from 'zod';
import { isValidUsage } from '#core/domain/resources/usage.ts';
import { type MemberState, NO_SYSINFO } from '#core/wire/detail.ts';
import { Amount } from '#core/wire/hardware.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { PoolUsage } from './pools.ts';
import { type ReadResult, orNull, read } from './read.ts';

/** Missing and invalid values become null. */
const amount = orNull(Amount);

const isPossibleFree = (free: number | null, total: number | null): boolean =>
  free === null || total === null || isValidUsage({ used: free, total });

const SysinfoSchema = z
  .object({
    uptime: amount,
    load_averages: orNull(z.tuple([Amount, Amount, Amount])),
    total_ram: amount,
    free_ram: amount,
    shared_ram: amount,
    buffered_ram: amount,
    total_swap: amount,
    free_swap: amount,
    processes: amount,
    logical_cpus: amount,
  })
  .refine(({ free_ram, total_ram }) => isPossibleFree(free_ram, total_ram), {
    path: ['free_ram'],
    error: 'the free amount exceeds the total',
  })
  .refine(({ free_swap, total_swap }) => isPossibleFree(free_swap, total_swap), {
    path: ['free_swap'],
    error: 'the free amount exceeds the total',
  });

const StateSchema: z.ZodType<MemberState> = z.object({
  sysinfo: SysinfoSchema.nullish().transform((sysinfo) => sysinfo ?? NO_SYSINFO),
  storage_pools: z
    .record(z.string(), PoolUsage)
    .nullish()
    .transform((pools) => pools ?? {}),
});

/** Send this to the member itself. A forwarded request hangs for as long as the member is frozen. */
export const fetchMemberState = (
  client: LxdClient,
  origin: string,
  member: string,
  options: GetOptions,
): ReadResult<MemberState> =>
  read(client, origin, `/1.0/cluster/members/${encodeURIComponent(member)}/state`, StateSchema, options);
