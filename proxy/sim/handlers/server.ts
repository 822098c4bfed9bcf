import { failure, success } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import { environmentOf } from '../environment.ts';
import { forwardToTarget } from '../forwarding.ts';
import { resourcesOf } from '../hardware/resources.ts';
import { guestRamOn } from '../instances/limits.ts';
import type { Member } from '../member.ts';
import { mayViewWarnings } from '../permissions.ts';
import { seededRandom, seededUuid } from '../random.ts';
import { isRecursive } from '../request.ts';
import type { Cluster, SimRequest } from '../request.ts';

/** Cluster-wide configuration, which real servers store in the database. */
const clusterConfig = { 'images.auto_update_interval': '0' };

export const getRoot = (): SimResponse => success(['/1.0']);

/** `GET /1.0` works without the database. Untrusted clients get fewer fields. Supports `?target=`. */
export async function getServer(request: SimRequest): Promise<SimResponse> {
  const { cluster, client } = request;
  const { version } = cluster.world;
  const publicFields = {
    api_extensions: version.extensions,
    api_status: 'stable',
    api_version: '1.0',
    auth: client.trust === 'untrusted' ? 'untrusted' : 'trusted',
    public: false,
    auth_methods: ['tls'],
    ...(version.reportsClientCertificate ? { client_certificate: client.fingerprint !== undefined } : {}),
  };
  if (client.trust === 'untrusted') {
    return success({
      ...(version.product === 'incus' || version.reportsClientCertificate
        ? { config: publicConfig(request) ?? version.hiddenConfig }
        : {}),
      ...publicFields,
      ...(version.hidesExtensions ? { api_extensions: null } : {}),
    });
  }
  return forwardToTarget(request, (member) => {
    const metadata = {
      config:
        client.trust === 'admin'
          ? { ...serverConfig(member, cluster), ...publicConfig(request) }
          : (publicConfig(request) ?? version.hiddenConfig),
      ...publicFields,
      ...(version.extensions.includes('auth_user')
        ? { auth_user_name: client.fingerprint, auth_user_method: 'tls' }
        : {}),
      environment: environmentOf(member, cluster),
    };
    return success(metadata, metadata);
  });
}

/** Returns null if the client may see no key. */
function publicConfig({ cluster, client }: SimRequest): Record<string, string> | null {
  if (!cluster.world.version.publishesConfig) return null;
  const microCloud = cluster.serverConfig['user.microcloud'];
  const config = {
    ...(microCloud !== undefined && { 'user.microcloud': microCloud }),
    ...(client.trust !== 'untrusted' && { 'volatile.uuid': seededUuid(seededRandom(cluster.seed)) }),
  };
  return Object.keys(config).length === 0 ? null : config;
}

/** Includes the cluster-wide keys only while the database is available. */
function serverConfig(member: Member, { world, serverConfig: extra }: Cluster): Record<string, string> {
  const own = {
    ...(world.isClustered ? { 'cluster.https_address': new URL(member.url).host } : {}),
    'core.https_address': new URL(member.clientUrl).host,
  };
  // A faster simulation has a shorter threshold. Like a real server, it omits the default.
  const thresholdS = world.timings.offlineThresholdMs / 1000;
  const threshold = thresholdS === 20 ? {} : { 'cluster.offline_threshold': String(thresholdS) };
  return world.databaseState() === 'ready' && !member.isPartitioned
    ? { ...own, ...clusterConfig, ...threshold, ...extra }
    : own;
}

/** `GET /1.0/resources`. Needs the database only to resolve `?target=`. */
export const getResources = (request: SimRequest): Promise<SimResponse> =>
  forwardToTarget(request, (member) => {
    const { clock, seed, world, instances } = request.cluster;
    const guestBytes = guestRamOn(member, instances.list(), seed);
    return success(resourcesOf(member, clock.nowMs(), seed, world.version, guestBytes));
  });

/** `GET /1.0/warnings` lists the warnings of all members. Requires an admin or viewer. */
export function getWarnings(request: SimRequest): SimResponse {
  const { cluster, client, query } = request;
  if (!mayViewWarnings(client)) return failure(403, cluster.world.version.restrictedError);
  const warnings = cluster.warnings.list();
  return success(isRecursive(query) ? warnings : warnings.map(({ uuid }) => `/1.0/warnings/${uuid}`));
}

export function getWarning({ cluster, client, params }: SimRequest): SimResponse {
  if (!mayViewWarnings(client)) return failure(403, cluster.world.version.restrictedError);
  const warning = cluster.warnings.list().find(({ uuid }) => uuid === params[0]);
  return warning ? success(warning, { status: warning.status }) : failure(404, 'Warning not found');
}
