/** Reads the keys that a joining member must provide. The member list poll ignores them. */

import { z } from 'zod';
import { type Result, err, ok } from '#core/util/result.ts';
import type { LxdCluster } from '#core/wire/cluster-details.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import { parseEnvelopeParts } from '../envelope.ts';
import type { LxdResponse } from '../exchange.ts';
import { listOf, text } from './read.ts';

const PATH = '/1.0/cluster';

const ClusterSchema: z.ZodType<LxdCluster> = z.object({
  server_name: z.string(),
  enabled: z.boolean(),
  member_config: listOf(
    z.object({ entity: text(), name: text(), key: z.string(), value: text(), description: text() }),
  ),
});

/** `GET /1.0/cluster`. An invalid key fails the read, because a shorter list would look complete. */
export async function fetchMemberConfig(
  get: (path: string) => Promise<Result<LxdResponse, Failure>>,
): Promise<Result<LxdCluster, Failure>> {
  const response = await get(PATH);
  if (!response.ok) return response;
  const { body, status } = response.value;
  const parsed = parseEnvelopeParts(body.toString('utf8'), status, ClusterSchema, `GET ${PATH}`);
  if (!parsed.ok) return parsed;
  const { value, leftOut } = parsed.value;
  return leftOut === null ? ok(value) : err({ kind: 'garbage', message: `GET ${PATH}: ${leftOut}` });
}
