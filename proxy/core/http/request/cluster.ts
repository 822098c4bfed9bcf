import type { FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { err, ok } from '#core/util/result.ts';
import { unknownCluster } from '../plugins/errors.ts';
import type { ApiResult } from './query.ts';

export const ClusterParams = z.object({ cluster: z.string() });

export function resolveCluster(
  { params }: Pick<FastifyRequest, 'params'>,
  clusters: Clusters,
): ApiResult<Cluster> {
  const { cluster: key } = ClusterParams.parse(params);
  const cluster = clusters.get(key);
  return cluster === undefined ? err(unknownCluster(key, clusters.keys())) : ok(cluster);
}
