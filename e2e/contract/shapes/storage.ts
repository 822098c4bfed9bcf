import * as z from 'zod/mini';
import { Config } from './scalars.ts';

const Usage = z.strictObject({ used: z.int(), total: z.int() });

/** Usage on one member, in bytes and inodes. */
export const PoolResources = z.strictObject({ space: Usage, inodes: Usage });

export const StoragePool = z.strictObject({
  name: z.string(),
  driver: z.string(),
  description: z.string(),
  status: z.string(),
  /** Null for clients without write access. */
  config: z.nullable(Config),
  /** Includes only the resources that the client can see. */
  used_by: z.array(z.string()),
  /** Members, in any order. */
  locations: z.array(z.string()),
});
