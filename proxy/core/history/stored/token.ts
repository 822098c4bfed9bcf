import * as z from 'zod/mini';
import { parseJson } from './read.ts';

/** The columns of `displays` that grant access. `clusters` is null for all clusters. */
export const StoredGrant = z.object({
  clusters: z.nullable(z.pipe(z.pipe(z.string(), z.transform(parseJson)), z.array(z.string()))),
  role: z.nullable(z.enum(['viewer', 'operator'])),
});
