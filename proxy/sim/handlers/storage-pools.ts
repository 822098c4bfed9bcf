import { failure, success } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import { forwardToTarget } from '../forwarding.ts';
import { pathOfInstance } from '../instances/instance.ts';
import { mayView } from '../permissions.ts';
import { listOf } from '../request.ts';
import type { SimRequest } from '../request.ts';
import { whenPoolsRespond } from '../storage/hung.ts';
import type { Pool } from '../storage/pools.ts';

const noPool = 'Storage pool not found';

/**
 * `GET /1.0/storage-pools`. On older Incus, restricted certificates cannot list pools, although they can read
 * individual pools.
 */
export function getStoragePools(request: SimRequest): SimResponse {
  const { cluster, client } = request;
  const { version } = cluster.world;
  if (version.product === 'incus' && !version.filtersLists && client.trust === 'restricted')
    return failure(500, version.restrictedError);
  return listOf(request, '/1.0/storage-pools', cluster.pools.list(), (pool) => apiPool(pool, request));
}

/** `GET /1.0/storage-pools/{name}`. The status Unavailable is reported only for requests with `?target=`. */
export async function getStoragePool(request: SimRequest): Promise<SimResponse> {
  const { pools } = request.cluster;
  const pool = pools.find(request.params[0] ?? '');
  if (!pool) return failure(404, noPool);
  const { config, description } = pool;
  return forwardToTarget(request, (member) => {
    const isLocal = request.query.has('target') || !request.cluster.world.isClustered;
    const isUnavailable = isLocal && !pools.isAvailable(pool.name, member);
    const body = { ...apiPool(pool, request), ...(isUnavailable ? { status: 'Unavailable' } : {}) };
    return success(body, { name: pool.name, driver: pool.driver, config, description });
  });
}

export async function getStoragePoolResources(request: SimRequest): Promise<SimResponse> {
  const { pools } = request.cluster;
  const pool = pools.find(request.params[0] ?? '');
  if (!pool) return failure(500, noPool);
  return forwardToTarget(request, (member) =>
    whenPoolsRespond([pool], member, request.cluster, () => success(pools.usage(pool, member))),
  );
}

/**
 * Only admins see `config`, and `used_by` is limited to the client's projects. The order of `locations`
 * varies, as on real servers.
 */
function apiPool({ config, description, name, driver }: Pool, { cluster, client }: SimRequest) {
  const { world, clock } = cluster;
  const locations = world.members().map((member) => member.name);
  const first = Math.floor(clock.nowMs() / 1000) % locations.length;
  const isAdmin = client.trust === 'admin';
  const instances = cluster.instances
    .list()
    .filter((instance) => instance.pool === name && mayView(client, instance.project));
  const profile = mayView(client, 'default') && name === 'local' ? ['/1.0/profiles/default'] : [];
  return {
    config: isAdmin ? config : null,
    description,
    name,
    driver,
    used_by: [...instances.map(pathOfInstance), ...profile],
    status: 'Created',
    locations: [...locations.slice(first), ...locations.slice(0, first)],
  };
}
