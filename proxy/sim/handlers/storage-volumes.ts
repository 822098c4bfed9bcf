import { failure, success } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import { goTimestamp } from '../go-format.ts';
import { instanceScope, mayViewVolume } from '../permissions.ts';
import { isRecursive } from '../request.ts';
import type { SimRequest } from '../request.ts';

/** `GET /1.0/storage-pools/{pool}/volumes` and `.../volumes/{type}`: custom volumes and the root volumes of instances. */
export function getVolumes({ cluster, client, params, query }: SimRequest): SimResponse {
  const { world, pools, volumes, instances } = cluster;
  const [poolName = '', wantedType] = params;
  const pool = pools.find(poolName);
  if (!pool) return failure(404, 'Storage pool not found');
  const scope = instanceScope(client, query, world.version);
  if (!scope.ok) return scope.response;
  const listed = [...instances.list(), ...volumes.list().map((volume) => ({ ...volume, type: 'custom' }))]
    .filter((each) => each.pool === pool.name && scope.includesProject(each.project))
    .filter(({ type }) => (wantedType === undefined || type === wantedType) && mayViewVolume(client, type))
    .map(({ name, project, type, memberId, createdAtMs, ...rest }) => ({
      config:
        'followsInstance' in rest && rest.followsInstance ? { 'migration.follow_instance': 'true' } : {},
      description: '',
      name,
      type,
      used_by: [],
      location: pool.isShared ? '' : (world.get(memberId ?? 0)?.name ?? ''),
      content_type: type === 'virtual-machine' ? 'block' : 'filesystem',
      project,
      created_at: goTimestamp(createdAtMs),
    }));
  if (isRecursive(query)) return success(listed);
  const base = `/1.0/storage-pools/${encodeURIComponent(pool.name)}/volumes`;
  return success(
    listed.map(({ name, type, project, location }) => {
      const search = new URLSearchParams({
        ...(project === 'default' ? {} : { project }),
        ...(location === '' ? {} : { target: location }),
      });
      return `${base}/${type}/${encodeURIComponent(name)}${search.size === 0 ? '' : `?${search.toString()}`}`;
    }),
  );
}

/** `GET /1.0/storage-pools/{pool}/volumes/custom/{name}/state`. */
export function getVolumeState({ cluster, client, params, query }: SimRequest): SimResponse {
  const { world, volumes } = cluster;
  const scope = instanceScope(client, query, world.version);
  if (!scope.ok) return scope.response;
  if (!mayViewVolume(client, 'custom')) return failure(403, 'Permission denied');
  const target = query.get('target');
  const volume = volumes
    .list()
    .filter(
      ({ pool, name, project }) => pool === params[0] && name === params[1] && scope.includesProject(project),
    )
    .find(({ memberId }) => memberId === null || target === null || world.get(memberId)?.name === target);
  return volume
    ? success({ usage: { used: volume.usedBytes, total: 0 } })
    : failure(404, 'Storage volume not found');
}
