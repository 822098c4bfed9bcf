import { z } from 'zod';
import { accepted, failure, memberNotFound, success } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import { rulesOf } from '../evacuation/context.ts';
import { migrate, migrationError } from '../evacuation/steps.ts';
import { forwardTo } from '../forwarding.ts';
import { noRequestor, startError } from '../instances/boot.ts';
import { isUp, pathOfInstance } from '../instances/instance.ts';
import type { Instance } from '../instances/instance.ts';
import { showLiveMigration } from '../instances/live-migration.ts';
import { requestorOf } from '../lifecycle.ts';
import { isInMaintenance } from '../member.ts';
import type { SimRequest } from '../request.ts';

const STATES = {
  start: ['Starting', 'Running'],
  stop: ['Stopping', 'Stopped'],
  restart: ['Restarting', 'Running'],
  freeze: ['Freezing', 'Frozen'],
  unfreeze: ['Unfreezing', 'Running'],
} as const;
const Change = z.object({
  action: z.enum(['start', 'stop', 'restart', 'freeze', 'unfreeze']),
  force: z.boolean().catch(false),
});

const instanceNotFound = (): SimResponse => failure(404, 'Instance not found');

const instanceOf = ({ cluster, params, query }: SimRequest): Instance | undefined =>
  cluster.instances.find(query.get('project') || 'default', params[0] ?? '');

/** `PUT /1.0/instances/{name}/state`. The operation fails if the instance is already in that state. */
export function putInstanceState(request: SimRequest): SimResponse {
  const { instances, world, delays } = request.cluster;
  const instance = instanceOf(request);
  const change = Change.safeParse(request.body).data;
  if (!instance) return instanceNotFound();
  if (change === undefined) return failure(400, 'Unknown action');
  const member = world.get(instance.memberId);
  if (change.action !== 'stop' && member && isInMaintenance(member, world.version))
    return failure(403, 'Cluster member is evacuated');
  const [verb, status] = STATES[change.action];
  const isVmStop = instance.type === 'virtual-machine' && status === 'Stopped';
  const isAnonymous = isVmStop && world.version.anonymousVmStops;
  const mayBeLate = isVmStop && !change.force && world.version.lateVmShutdownEvents;
  const delayMs = mayBeLate ? delays.next(world.timings.lateShutdownEventMs) : 0;
  const requestor =
    isAnonymous && member ? noRequestor(member, request.cluster) : requestorOf(request.client, world.version);
  return operate(request, instance, verb, (current) => {
    const error = status === 'Running' && !isUp(current) ? startError(current, request.cluster) : '';
    if (error !== '') {
      const { stopCause = 'requested', failsLate, lastUsedAtMs } = current;
      const failed = instances.update(current, {
        stopCause: change.action === 'start' && stopCause === 'requested' ? 'start-failed' : stopCause,
        lastUsedAtMs: failsLate ? request.cluster.clock.nowMs() : lastUsedAtMs,
      });
      if (failsLate) instances.emit('stopped', failed, { requestor });
      return error;
    }
    if (current.stopCause === 'paused' && !change.force)
      return 'The instance cannot be cleanly shutdown as in Error status';
    if (change.action === 'restart' && !isUp(current)) return 'The instance is already stopped';
    if (change.action === 'restart' && startError(current, request.cluster) !== '') {
      instances.setStatus(current, 'Stopped', { requestor, isClean: !change.force, cause: 'died' });
      return startError(current, request.cluster);
    }
    if (change.action === 'restart') instances.restart(current, { requestor });
    else if (current.status === status) return `The instance is already ${status.toLowerCase()}`;
    else instances.setStatus(current, status, { requestor, isClean: !change.force, delayMs });
    return '';
  });
}

/**
 * `POST /1.0/instances/{name}?target=MEMBER` moves an instance. A running instance requires live migration,
 * which is the default on real servers. Without a target, the request renames the instance.
 */
export function postInstance(request: SimRequest): SimResponse {
  const { cluster, query, body } = request;
  const { world, instances, pools } = cluster;
  const instance = instanceOf(request);
  const target = world.find(query.get('target') ?? '');
  if (!instance) return instanceNotFound();
  if (!query.has('target')) return renameInstance(request, instance);
  if (!target || target.removed) return memberNotFound();
  if (target.id === instance.memberId)
    return failure(400, "Target must be different than instance's current location");
  if (world.isOverdue(target)) return failure(400, 'Target cluster member is offline');
  if (rulesOf(cluster).rejectsMoveToEvacuated && isInMaintenance(target, world.version))
    return failure(400, 'Target cluster member is evacuated');
  const isSourceUp = world.get(instance.memberId)?.responsive === true;
  if (!isSourceUp && !pools.find(instance.pool)?.isShared)
    return failure(400, "Instance's cluster member is offline and its storage is not remote");
  const isLive = z.object({ live: z.boolean() }).safeParse(body).data?.live ?? true;
  if (isSourceUp && isUp(instance) && !isLive)
    return failure(400, 'Instance must be stopped to be moved statelessly');
  if (instance.backups?.length) return failure(400, 'Instance has backups');
  const location = isSourceUp ? undefined : request.member.name;
  const move = (current: Instance): string => {
    // The server assumes that an instance on an offline member is not running.
    const assumed: Instance = isSourceUp ? current : { ...current, status: 'Stopped' };
    const error = migrationError(assumed, target, cluster);
    if (error === '') migrate(instances.update(current, { status: assumed.status }), target, cluster);
    return error;
  };
  if (!isSourceUp || !isUp(instance) || migrationError(instance, target, cluster) !== '')
    return operate(request, instance, 'Migrating', move, { location });
  const durationMs = world.timings.liveMigrationMs;
  showLiveMigration(instance, durationMs, cluster);
  return operate(request, instance, 'Migrating', move, { durationMs });
}

/** `PUT /1.0/instances/{name}` with `restore`. The server stops a running instance, and starts it afterward. */
export function putInstance(request: SimRequest): SimResponse {
  const { instances, world } = request.cluster;
  const instance = instanceOf(request);
  if (!instance) return instanceNotFound();
  if (!z.object({ restore: z.string().min(1) }).safeParse(request.body).success)
    return failure(501, 'not implemented');
  const requestor = requestorOf(request.client, world.version);
  const restore = (current: Instance): string => {
    if (!isUp(current)) return '';
    const stopped = instances.setStatus(current, 'Stopped', { requestor, cause: 'died' });
    const error = stopped ? startError(stopped, request.cluster) : '';
    if (stopped && error === '') instances.setStatus(stopped, 'Running', { requestor });
    return error;
  };
  return operate(request, instance, 'Restoring', restore, { noun: 'snapshot' });
}

/** `POST /1.0/instances/{name}/rebuild`. The instance keeps its identity. */
export function postInstanceRebuild(request: SimRequest): SimResponse {
  const instance = instanceOf(request);
  if (!instance) return instanceNotFound();
  if (isUp(instance)) return failure(400, 'Instance must be stopped to be rebuilt');
  return operate(request, instance, 'Rebuilding', () => '');
}

const Rename = z.object({ name: z.string().min(1) });

function renameInstance(request: SimRequest, instance: Instance): SimResponse {
  const { instances, world } = request.cluster;
  const name = Rename.safeParse(request.body).data?.name;
  if (name === undefined) return failure(400, 'Invalid instance name');
  if (instances.find(instance.project, name)) return failure(409, `Name "${name}" already in use`);
  return operate(request, instance, 'Renaming', (current) => {
    if (isUp(current)) return 'Renaming of running instance not allowed';
    instances.rename(current, name, { requestor: requestorOf(request.client, world.version) });
    return '';
  });
}

const Patch = z.object({ config: z.record(z.string(), z.string().nullable()).nullish() });

/** `PATCH /1.0/instances/{name}`: only `config` is applied. An empty value removes a key. */
export async function patchInstance(request: SimRequest): Promise<SimResponse> {
  const { instances, world } = request.cluster;
  const member = world.get(instanceOf(request)?.memberId ?? 0);
  const patch = Patch.safeParse(request.body).data;
  if (!member) return instanceNotFound();
  if (!patch) return failure(400, 'json: cannot unmarshal');
  const changes = Object.entries(patch.config ?? {}).map(([key, value]) => [key, value ?? '']);
  return forwardTo(member, request, () => {
    const instance = instanceOf(request);
    if (!instance) return instanceNotFound();
    const updated = instances.configure(instance, Object.fromEntries(changes));
    instances.emit('updated', updated, { requestor: requestorOf(request.client, world.version) });
    return success({});
  });
}

/**
 * Runs an operation on an instance. When the operation ends, `act` is called with the instance's latest state
 * and returns an error message or an empty string.
 */
function operate(
  { cluster, client }: SimRequest,
  instance: Instance,
  verb: string,
  act: (current: Instance) => string,
  {
    location = cluster.world.get(instance.memberId)?.name ?? '',
    durationMs = cluster.world.timings.secondMs,
    noun = 'instance',
  }: { location?: string | undefined; durationMs?: number; noun?: string } = {},
): SimResponse {
  const { clock, operations, world, instances } = cluster;
  const operation = operations.start({
    description: `${verb} ${noun}`,
    location,
    project: instance.project,
    resources: { instances: [pathOfInstance(instance)] },
    requestor: requestorOf(client, world.version),
  });
  clock.setTimeout(() => {
    if (!operations.isRunning(operation.id)) return;
    const current = instances.find(instance.project, instance.name);
    operations.finish(operation.id, current ? act(current) : 'Instance not found');
  }, durationMs);
  return accepted(operation);
}
