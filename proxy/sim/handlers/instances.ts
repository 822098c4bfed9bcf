import { sleep } from '#core/util/clock.ts';
import { failure, success, successFromJson } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import { forwardTo, whenServingMembers } from '../forwarding.ts';
import { cutShort, isCutShort } from '../incomplete-lists.ts';
import { apiInstance, backupsOf, fullParts, withoutSensitiveKeys } from '../instances/api-instance.ts';
import { apiState } from '../instances/api-state.ts';
import { whenNotHung } from '../instances/hung.ts';
import { instanceStatusCodes, pathOfInstance } from '../instances/instance.ts';
import type { Instance } from '../instances/instance.ts';
import { asShown } from '../instances/live-migration.ts';
import { snapshotsOf } from '../instances/snapshots.ts';
import type { Member } from '../member.ts';
import { instanceScope, mayViewSensitive, projectAccessError } from '../permissions.ts';
import { listOf } from '../request.ts';
import type { SimRequest } from '../request.ts';

/**
 * `GET /1.0/instances`, sorted by project and name. With recursion, instances on unreachable members have the
 * status Error. The request waits up to 30 s for a frozen member that is not yet Offline, or one with a hung VM.
 */
export async function getInstances(request: SimRequest): Promise<SimResponse> {
  const { cluster, client, query } = request;
  const scope = instanceScope(client, query, cluster.world.version);
  if (!scope.ok) return scope.response;
  const { unknownProjectError } = cluster.world.version;
  if (unknownProjectError !== undefined && !cluster.projects.find(query.get('project') || 'default'))
    return failure(404, unknownProjectError);
  const isListed = ({ project }: Instance): boolean => scope.includesProject(project);
  const list = (): Instance[] =>
    cluster.instances
      .list()
      .filter(isListed)
      .flatMap((each) => asShown(each) ?? []);
  const instances = isCutShort(request) ? await cutShort(request, list) : list();
  const recursion = recursionOf(query);
  if (recursion === 0) return success(instances.map(pathOfInstance));

  const { delays, clock, world } = cluster;
  if (delays.instanceLists === 'failing') return failure(500, 'context deadline exceeded');
  // The states are already read, so a list can arrive after the event that makes it outdated.
  const delayMs = delays.instanceLists === 'slow' ? world.timings.slowListMs : delays.next();
  const [absent] = await Promise.all([
    unreachableMembers(request, instances),
    whenNotHung(cluster, (each) => isListed(each) && each.memberId === request.member.id),
    delayMs > 0 && sleep(clock, delayMs),
  ]);
  const locationOf = ({ memberId }: Instance) => ({
    location: cluster.world.get(memberId)?.name ?? '',
    isAbsent: absent.has(memberId),
  });
  const projects = [...new Set(instances.map(({ project }) => project))];
  const json = cluster.instanceLists.json(`${recursion} ${projects.join('/')}`, {
    recursion,
    instances,
    locationOf,
  });
  if (mayViewSensitive(client, world.version)) return successFromJson(json);
  return success(JSON.parse(json.toString()).map(withoutSensitiveKeys));
}

/** `GET /1.0/instances/{name}`, in `?project=` or the default project. */
export const getInstance = (request: SimRequest): Promise<SimResponse> =>
  forwardToInstance(
    request,
    (instance, member) => {
      const { seed, world } = request.cluster;
      const body = apiInstance(instance, { seed, location: member.name });
      const { architecture, config, devices, ephemeral, profiles } = body;
      const isFull = recursionOf(request.query) > 0;
      const shown = mayViewSensitive(request.client, world.version) ? body : withoutSensitiveKeys(body);
      return success(isFull ? { ...shown, ...fullParts(instance, request.cluster) } : shown, {
        architecture,
        config,
        devices,
        ephemeral,
        profiles,
      });
    },
    {
      ifUnreachable(instance, member) {
        const { seed, world } = request.cluster;
        if (!world.version.readsInstanceFromDatabase || recursionOf(request.query) > 0) return undefined;
        const stored = apiInstance(instance, { seed, location: member.name });
        return success({ ...stored, status: 'Error', status_code: instanceStatusCodes.Error });
      },
    },
  );

export const getInstanceState = (request: SimRequest): Promise<SimResponse> =>
  forwardToInstance(request, (instance) => success(apiState(instance, request.cluster)));

/** `GET /1.0/instances/{name}/logs/lxc.log`, which is plain text. */
export const getInstanceLog = (request: SimRequest): Promise<SimResponse> =>
  forwardToInstance(request, ({ name, startLog }) => {
    const time = new Date(request.cluster.clock.nowMs()).toISOString().replaceAll(/[^\d.]/g, '');
    const line = `lxc ${name} ${time} ERROR    start - ../src/lxc/start.c:start:2197 - ${startLog}\n`;
    return { httpStatus: 200, body: startLog === undefined ? '' : line };
  });

export const getInstanceBackups = (request: SimRequest): Promise<SimResponse> =>
  forwardToInstance(request, (instance) =>
    listOf(request, `/1.0/instances/${instance.name}/backups`, backupsOf(instance), (backup) => backup),
  );

export const getInstanceSnapshots = (request: SimRequest): Promise<SimResponse> =>
  forwardToInstance(
    request,
    (instance) => {
      const { seed, clock } = request.cluster;
      return listOf(
        request,
        `/1.0/instances/${instance.name}/snapshots`,
        snapshotsOf(instance, seed, clock.nowMs()),
      );
    },
    { needsProcess: false },
  );

export const getInstanceSnapshot = (request: SimRequest): Promise<SimResponse> =>
  forwardToInstance(request, (instance) => {
    const { seed, clock } = request.cluster;
    const snapshot = snapshotsOf(instance, seed, clock.nowMs()).find(
      ({ name }) => name === request.params[1],
    );
    return snapshot ? success(snapshot) : failure(404, 'InstanceSnapshot not found');
  });

type ForwardOptions = {
  ifUnreachable?: (instance: Instance, member: Member) => SimResponse | undefined;
  /** False if the member answers from the database, also for a hung VM. */
  needsProcess?: boolean;
};

async function forwardToInstance(
  request: SimRequest,
  respond: (instance: Instance, member: Member) => SimResponse,
  { ifUnreachable, needsProcess = true }: ForwardOptions = {},
): Promise<SimResponse> {
  const { cluster, client, params, query } = request;
  const { world } = cluster;
  const project = query.get('project') || 'default';
  const refusal = projectAccessError(client, project, world.version);
  if (refusal) return refusal;
  const stored = cluster.instances.find(project, params[0] ?? '');
  const instance = stored && asShown(stored);
  const subject = instance && world.get(instance.memberId);
  if (!instance || !subject) return failure(404, 'Instance not found');
  // Unlike other forwarded requests, this one waits indefinitely for a frozen member.
  await whenServingMembers(subject, cluster);
  if (instance.isHung && needsProcess) await whenNotHung(cluster, ({ id }) => id === instance.id);
  const response = await forwardTo(subject, request, (member) => respond(instance, member));
  return response.httpStatus === 503 ? (ifUnreachable?.(instance, subject) ?? response) : response;
}

function recursionOf(query: URLSearchParams): 0 | 1 | 2 {
  const requested = Number(query.get('recursion') ?? '0');
  if (requested === 1) return 1;
  return requested >= 2 ? 2 : 0;
}

/** Returns the IDs of the other members that do not return their part of `instances` in time. */
async function unreachableMembers(request: SimRequest, instances: readonly Instance[]): Promise<Set<number>> {
  const { cluster } = request;
  const { world, clock } = cluster;
  const ids = new Set(instances.map(({ memberId }) => memberId));
  const others = [...ids].flatMap((id) => world.get(id) ?? []).filter((each) => each !== request.member);
  const blocked = new Set(instances.filter(({ isHung }) => isHung).map(({ memberId }) => memberId));
  const isAway = (member: Member): boolean => member.power === 'down' || world.isOverdue(member);
  const isStalled = (member: Member): boolean =>
    !member.responsive || world.upgrades.isWaiting(member) || blocked.has(member.id);
  const awaited = others.filter((member) => !isAway(member) && isStalled(member));
  if (awaited.length > 0) {
    const timeout = sleep(clock, world.timings.instancesTimeoutMs);
    const responses = awaited.map(async (member) => {
      while (member.isPartitioned) await sleep(clock, world.timings.secondMs);
      await whenServingMembers(member, cluster);
      await whenNotHung(cluster, ({ memberId }) => memberId === member.id && blocked.has(memberId));
      blocked.delete(member.id);
    });
    await Promise.race([Promise.all(responses), timeout]);
  }
  return new Set(others.filter((member) => isAway(member) || isStalled(member)).map(({ id }) => id));
}
