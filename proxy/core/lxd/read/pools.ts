/** Reads storage pools and their usage on the queried server. API extension `storage`. */

import { z } from 'zod';
import { isValidUsage } from '#core/domain/resources/usage.ts';
import { ok } from '#core/util/result.ts';
import type { StoragePool } from '#core/wire/detail.ts';
import { Amount } from '#core/wire/hardware.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { withOmitted } from './omissions.ts';
import { type Fetched, type ReadResult, responseListOf, orNull, read, text } from './read.ts';

const PoolSchema = z.object({ name: z.string(), driver: text(), description: text(), status: text() });
const PoolListSchema = responseListOf(PoolSchema);

/**
 * Space or inode usage. Go omits `used` if it is 0. A `used` above `total` is invalid: it comes from an
 * unsigned underflow, or from a thin pool that counts shared data.
 */
const Usage = z
  .object({
    used: z.nullish(Amount).transform((used) => used ?? 0),
    total: Amount,
  })
  .refine(isValidUsage, { error: 'the used amount exceeds the total' });
/** Block drivers omit inodes or report 0. */
export const PoolUsage = z.object({
  space: Usage,
  inodes: orNull(Usage),
});
export type PoolUsage = z.infer<typeof PoolUsage>;

/**
 * `GET /1.0/storage-pools?recursion=1`, for the whole cluster. Incus returns 500 for a restricted
 * certificate.
 */
const fetchPools = (client: LxdClient, origin: string, options: GetOptions): ReadResult<StoragePool[]> =>
  read(client, origin, '/1.0/storage-pools?recursion=1', PoolListSchema, options);

const poolPath = (name: string): string => `/1.0/storage-pools/${encodeURIComponent(name)}`;

/** `GET /1.0/storage-pools/NAME`, which Incus allows for a restricted certificate. */
const fetchPool = (
  client: LxdClient,
  origin: string,
  pool: string,
  options: GetOptions,
): ReadResult<StoragePool> => read(client, origin, poolPath(pool), PoolSchema, options);

/** `GET /1.0/storage-pools/NAME/resources`: bytes and inode counts on the queried server. */
export const fetchPoolUsage = (
  client: LxdClient,
  origin: string,
  pool: string,
  options: GetOptions,
): ReadResult<PoolUsage> => read(client, origin, `${poolPath(pool)}/resources`, PoolUsage, options);

/** Incus also returns 500 when access to a list is denied. */
const POSSIBLE_DENIALS: ReadonlySet<Failure['kind']> = new Set(['forbidden', 'lxd-error']);

/**
 * Fetches all pools. Incus does not let a restricted certificate list pools but does let it read them
 * individually, so the fallback fetches each pool in `names`. `known` is the previous result.
 */
export async function fetchAllPools(
  client: LxdClient,
  origin: string,
  names: readonly string[],
  options: GetOptions,
  known: readonly StoragePool[] = [],
): ReadResult<StoragePool[]> {
  const list = await fetchPools(client, origin, options);
  if (list.ok) {
    const listing = { listed: list.value.value, known, pathOf: ({ name }: StoragePool) => poolPath(name) };
    return ok({ ...list.value, value: await withOmitted(client, origin, listing, options) });
  }
  if (names.length === 0 || !POSSIBLE_DENIALS.has(list.error.kind)) return list;
  const pools: StoragePool[] = [];
  let ms = 0;
  let leftOut: Fetched<StoragePool>['leftOut'] = null;
  for (const name of names) {
    const pool = await fetchPool(client, origin, name, options);
    if (!pool.ok) {
      leftOut ??= pool.error;
      continue;
    }
    pools.push(pool.value.value);
    ms += pool.value.ms;
    leftOut ??= pool.value.leftOut;
  }
  if (pools.length === 0) return list;
  return ok({ value: pools, origin, ms, leftOut });
}
