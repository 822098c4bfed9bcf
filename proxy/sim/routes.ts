import { databaseFailure, lookUpFailure } from './database-failure.ts';
import { failure, notAuthorized, notFound, notImplemented } from './envelope.ts';
import type { SimResponse } from './envelope.ts';
import {
  deleteCertificate,
  getCertificate,
  getCertificates,
  patchCertificate,
  postCertificates,
} from './handlers/certificates.ts';
import * as changes from './handlers/changes.ts';
import * as cluster from './handlers/cluster.ts';
import { deleteGroup, patchGroup, postGroups, putGroup } from './handlers/groups.ts';
import {
  getIdentities,
  getIdentity,
  getOwnIdentity,
  patchIdentity,
  postIdentities,
} from './handlers/identities.ts';
import {
  patchInstance,
  postInstance,
  postInstanceRebuild,
  putInstance,
  putInstanceState,
} from './handlers/instance-changes.ts';
import {
  getInstance,
  getInstanceBackups,
  getInstanceLog,
  getInstances,
  getInstanceSnapshot,
  getInstanceSnapshots,
  getInstanceState,
} from './handlers/instances.ts';
import { getMetrics } from './handlers/metrics.ts';
import { getNetwork, getNetworks } from './handlers/networks.ts';
import { deleteOperation, getOperation, getOperations, waitForOperation } from './handlers/operations.ts';
import { getProject, getProjects } from './handlers/projects.ts';
import { getResources, getRoot, getServer, getWarning, getWarnings } from './handlers/server.ts';
import { getLinkState, getLinks, getPlacementGroups, getReplicators } from './handlers/services.ts';
import { getStoragePool, getStoragePoolResources, getStoragePools } from './handlers/storage-pools.ts';
import { getVolumeState, getVolumes } from './handlers/storage-volumes.ts';
import { denial } from './permissions.ts';
import type { SimRequest } from './request.ts';
import type { Client } from './trust.ts';
import type { SimulatedVersion } from './versions.ts';

type Handler = (request: SimRequest) => SimResponse | Promise<SimResponse>;

type Route = {
  /** `*` matches one path segment. */
  path: string;
  /** The method that untrusted clients may also use. */
  publicMethod?: 'GET' | 'POST';
  /** The path exists only with this API extension. */
  needs?: string;
  /** Clients with access to the `default` project may delete this resource. */
  isInProject?: boolean;
  /**
   * How the route waits for the database. `long` uses the long timeout, and `unread` does not wait. If
   * omitted, the normal timeout applies.
   */
  database?: 'long' | 'unread';
  get?: Handler;
  /** Write methods require an unrestricted certificate. */
  post?: Handler;
  put?: Handler;
  patch?: Handler;
  delete?: Handler;
  /** If set, any trusted client may send PATCH, and the handler checks that the client owns the resource. */
  checksOwnership?: true;
  /** Without this API extension, GET returns 501. */
  getNeeds?: string;
};

/** Deletion is not simulated for these resources, so authorized clients get 404. */
const deleteNotFound: Handler = ({ cluster: { world } }) => notFound(world.version);

const identities = 'access_management_tls';

/** All simulated paths. Any other path returns 404. */
const routes: readonly Route[] = [
  { path: '/', database: 'unread', publicMethod: 'GET', get: getRoot },
  { path: '/1.0', database: 'unread', publicMethod: 'GET', get: getServer },
  { path: '/1.0/cluster', database: 'long', get: cluster.getCluster },
  { path: '/1.0/cluster/certificate' },
  { path: '/1.0/cluster/members', get: cluster.getMembers, post: cluster.postMembers },
  { path: '/1.0/certificates', publicMethod: 'POST', get: getCertificates, post: postCertificates },
  {
    path: '/1.0/certificates/*',
    get: getCertificate,
    patch: patchCertificate,
    checksOwnership: true,
    delete: deleteCertificate,
  },
  { path: '/1.0/auth/identities', needs: identities, get: getIdentities },
  { path: '/1.0/auth/identities/tls', needs: identities, publicMethod: 'POST', post: postIdentities },
  {
    path: '/1.0/auth/identities/tls/*',
    needs: identities,
    get: getIdentity,
    patch: patchIdentity,
    checksOwnership: true,
  },
  { path: '/1.0/auth/identities/current', needs: identities, get: getOwnIdentity },
  {
    path: '/1.0/cluster/members/*',
    get: cluster.getMember,
    put: changes.putMember,
    post: changes.postMember,
    delete: changes.deleteMember,
  },
  {
    path: '/1.0/cluster/members/*/state',
    get: cluster.getMemberState,
    getNeeds: 'cluster_member_state',
    post: cluster.postMemberState,
  },
  { path: '/1.0/cluster/groups', get: cluster.getGroups, post: postGroups },
  {
    path: '/1.0/cluster/groups/*',
    get: cluster.getGroup,
    put: putGroup,
    patch: patchGroup,
    delete: deleteGroup,
  },
  { path: '/1.0/cluster/links', needs: 'cluster_links', get: getLinks },
  { path: '/1.0/cluster/links/*/state', needs: 'cluster_links', get: getLinkState },
  { path: '/1.0/placement-groups', needs: 'instance_placement_groups', get: getPlacementGroups },
  { path: '/1.0/replicators', needs: 'replicators', get: getReplicators },
  { path: '/1.0/resources', database: 'unread', get: getResources },
  { path: '/1.0/storage-pools', get: getStoragePools },
  { path: '/1.0/storage-pools/*', get: getStoragePool, delete: deleteNotFound },
  { path: '/1.0/storage-pools/*/resources', get: getStoragePoolResources },
  { path: '/1.0/storage-pools/*/volumes', get: getVolumes },
  { path: '/1.0/storage-pools/*/volumes/*', get: getVolumes },
  { path: '/1.0/storage-pools/*/volumes/custom/*/state', get: getVolumeState },
  { path: '/1.0/networks', get: getNetworks },
  { path: '/1.0/networks/*', get: getNetwork },
  { path: '/1.0/metrics', publicMethod: 'GET', get: getMetrics },
  { path: '/1.0/projects', get: getProjects },
  { path: '/1.0/projects/*', get: getProject },
  { path: '/1.0/instances', get: getInstances },
  {
    path: '/1.0/instances/*',
    isInProject: true,
    get: getInstance,
    post: postInstance,
    put: putInstance,
    patch: patchInstance,
    delete: deleteNotFound,
  },
  { path: '/1.0/instances/*/backups', get: getInstanceBackups },
  { path: '/1.0/instances/*/logs/lxc.log', get: getInstanceLog },
  { path: '/1.0/instances/*/rebuild', post: postInstanceRebuild },
  { path: '/1.0/instances/*/snapshots', get: getInstanceSnapshots },
  { path: '/1.0/instances/*/snapshots/*', get: getInstanceSnapshot },
  { path: '/1.0/instances/*/state', get: getInstanceState, put: putInstanceState },
  { path: '/1.0/profiles/*', isInProject: true, delete: deleteNotFound },
  { path: '/1.0/warnings', get: getWarnings },
  { path: '/1.0/warnings/*', get: getWarning, put: changes.putWarning, delete: changes.deleteWarning },
  { path: '/1.0/operations', get: getOperations },
  { path: '/1.0/operations/*', database: 'unread', get: getOperation, delete: deleteOperation },
  { path: '/1.0/operations/*/wait', database: 'unread', get: waitForOperation },
];

const patterns = routes.map((route) => {
  const path = route.path.replaceAll('.', String.raw`\.`).replaceAll('*', '([^/]+)');
  return { route, pattern: new RegExp(`^${path}$`) };
});

/** Returns undefined for an unknown path, or one with an empty or malformed segment. */
function match(pathname: string): { route: Route; params: string[] } | undefined {
  const found = patterns.find(({ pattern }) => pattern.test(pathname));
  if (!found) return undefined;
  try {
    return {
      route: found.route,
      params: (found.pattern.exec(pathname) ?? []).slice(1).map(decodeURIComponent),
    };
  } catch {
    return undefined;
  }
}

/** Runs the checks in the same order as real servers: path, trust, method, permissions, database. */
export async function handleRequest(
  method: string,
  pathname: string,
  request: Omit<SimRequest, 'params'>,
): Promise<SimResponse> {
  const found = match(pathname);
  const { world } = request.cluster;
  if (request.member.awaitsQuorum) await world.waitForStart(request.member);
  const refusal =
    request.member.isPartitioned && (await lookUpFailure(request.client, world, request.member));
  if (refusal) return refusal;
  if (!found || !has(world.version, found.route.needs)) return notFound(world.version);
  const { route, params } = found;
  const isPublic = route.publicMethod === method;
  if (!isPublic && request.client.trust === 'untrusted') return notAuthorized(world.version);
  if (request.member.isShuttingDown && method !== 'GET' && !/^\/1\.0($|\/operations)/.test(route.path))
    return failure(503, `${world.version.product === 'lxd' ? 'LXD' : 'Incus'} is shutting down`);
  const handler = handlerFor(route, method, world.version);
  if (!handler) return notImplemented(world.version);
  if (!isPublic && !mayUse(route, method, request.client)) return denial(request.client, world.version);
  if (!world.isClustered && route.path === '/1.0/cluster/members')
    return failure(500, 'Server is not clustered');
  if (!world.isClustered && route.path.startsWith('/1.0/cluster/groups'))
    return failure(400, 'This server is not clustered');
  if (route.database !== 'unread') {
    const database = await world.waitForDatabase(route.database ?? 'usual', request.member);
    if (!database.ok) return databaseFailure(database.error, world.version);
  }
  return handler({ ...request, params });
}

function handlerFor(route: Route, method: string, version: SimulatedVersion): Handler | undefined {
  if (method === 'GET') return has(version, route.getNeeds) ? route.get : undefined;
  if (method === 'DELETE') return route.delete;
  if (method === 'PATCH') return route.patch;
  if (method === 'PUT') return route.put;
  return method === 'POST' ? route.post : undefined;
}

const has = ({ extensions }: SimulatedVersion, extension: string | undefined): boolean =>
  extension === undefined || extensions.includes(extension);

function mayUse(route: Route, method: string, { trust, projects }: Client): boolean {
  if (method === 'GET' || (method === 'PATCH' && route.checksOwnership) || trust === 'admin') return true;
  return method === 'DELETE' && route.isInProject === true && projects.includes('default');
}
