import { z } from 'zod';
import { runInBackground } from './background.ts';
import { Config, ControlError, fault, faultWith, InstanceRef, instanceNamed, Name, Text } from './fault.ts';
import { startError } from './instances/boot.ts';
import { instanceTypes, pathOfInstance } from './instances/instance.ts';
import type { Instance, InstanceStatus } from './instances/instance.ts';
import type { Member } from './member.ts';
import { runReplicator } from './replicator.ts';
import type { Cluster } from './request.ts';
import { imageToken } from './tokens.ts';
import { severities } from './warnings.ts';

const node = { member: 'node-2' };
const skew = { type: 'Time skew detected between leader and local' };
const shop = { name: 'shop-1', project: 'web' };

const share = z.number().min(0).max(1).nullable();

const NewInstance = z.strictObject({
  ...InstanceRef.shape,
  member: Name,
  type: z.enum(instanceTypes).optional(),
  status: z.enum(['Running', 'Stopped', 'Frozen', 'Ready', 'Error']).optional(),
  pool: Name.optional(),
  architecture: Name.optional(),
  ephemeral: z.boolean().optional(),
  config: Config.optional(),
  devices: z.record(Name, Config).optional(),
  memoryUsage: z.int().min(0).optional(),
});

const gerunds: Record<InstanceStatus, string | undefined> = {
  Running: 'Starting',
  Stopped: 'Stopping',
  Frozen: 'Freezing',
  Ready: undefined,
  Error: undefined,
};

/**
 * Creates the control methods for instances, operations, warnings and resource usage. `memberNamed` throws
 * for an unknown member.
 */
export function workloadFaults(cluster: Cluster, memberNamed: (name: string) => Member) {
  const { pools, instances, projects, operations, events, warnings, world } = cluster;

  const resourcesOf = (subjects: readonly Pick<Instance, 'name' | 'project'>[]): Record<string, string[]> => {
    if (world.version.name !== 'lxd-5.0') return { instances: subjects.map(pathOfInstance) };
    const paths = (collection: string) =>
      subjects.map(({ name }) => `/1.0/${collection}/${encodeURIComponent(name)}`);
    return { containers: paths('containers'), instances: paths('instances') };
  };

  /** As on real servers, every instance change creates an operation. */
  const operate = (
    description: string,
    subject: Pick<Instance, 'name' | 'project' | 'memberId'>,
    act: () => void,
  ): void => {
    const { id } = operations.start({
      description: `${description} instance`,
      location: world.get(subject.memberId)?.name ?? '',
      project: subject.project,
      resources: resourcesOf([subject]),
    });
    act();
    operations.finish(id);
  };

  const statusFault = (summary: string, status: InstanceStatus) =>
    faultWith(summary, shop, InstanceRef, (named) => {
      const instance = instanceNamed(instances, named);
      if (instance.status === status) return;
      const error =
        status === 'Running' && instance.status === 'Stopped' ? startError(instance, cluster) : '';
      if (error !== '') throw new ControlError('not-possible', error);
      const gerund = gerunds[status];
      const act = (): void => void instances.setStatus(instance, status);
      if (gerund === undefined) act();
      else operate(gerund, instance, act);
    });

  return {
    setLoad: fault(
      'Sets the load averages to `share` times the CPU count. `null` resets it.',
      { ...node, share: 1.5 },
      z.tuple([Name, z.number().min(0).max(1000).nullable()]),
      (member, load) => {
        memberNamed(member).forced.load = load;
      },
    ),
    setMemoryUse: fault(
      'Sets the fraction of memory in use. `null` resets it.',
      { ...node, share: 0.97 },
      z.tuple([Name, share]),
      (member, memory) => {
        memberNamed(member).forced.memory = memory;
      },
    ),
    fillPool: fault(
      'Sets the used fraction of a pool, on all members if it is shared. 1 puts its running VMs in Error. `null` resets it.',
      { ...node, pool: 'local', share: 0.92 },
      z.tuple([Name, Name, share]),
      (memberName, poolName, filled) => {
        const member = memberNamed(memberName);
        const pool = pools.find(poolName);
        if (!pool) throw new ControlError('not-possible', `storage pool ${poolName} not found`);
        pools.fill(pool, member, filled);
        if (filled !== 1) return;
        for (const each of instances.list()) {
          const usesPool = each.pool === pool.name && (pool.isShared || each.memberId === member.id);
          if (usesPool && each.type === 'virtual-machine' && each.status === 'Running')
            instances.update(each, { status: 'Error', stopCause: 'paused' });
        }
      },
    ),
    hangPool: fault(
      'Makes requests for the usage of a pool hang, on all members if it is shared, or respond again.',
      { ...node, pool: 'local', hangs: true },
      z.tuple([Name, Name, z.boolean()]),
      (memberName, poolName, hangs) => {
        const pool = pools.find(poolName);
        if (!pool) throw new ControlError('not-possible', `storage pool ${poolName} not found`);
        pools.setHung(pool, memberNamed(memberName), hangs);
      },
    ),
    createInstance: faultWith(
      'Creates an instance on the member, and its project if that is missing. Options: see [Instances](#instances).',
      { ...node, ...shop, type: 'virtual-machine' },
      NewInstance,
      ({ name, project = 'default', member: memberName, pool = 'local', status = 'Stopped', ...options }) => {
        const member = memberNamed(memberName);
        if (instances.find(project, name))
          throw new ControlError('not-possible', `instance ${name} already exists in project ${project}`);
        if (!pools.find(pool)) throw new ControlError('not-possible', `storage pool ${pool} not found`);
        projects.ensure(project, member.name);
        operate('Creating', { name, project, memberId: member.id }, () => {
          const instance = instances.create({
            name,
            project,
            member,
            pool,
            type: options.type ?? 'container',
            architecture: options.architecture ?? member.architecture,
            config: options.config ?? {},
            devices: options.devices ?? {},
            ephemeral: options.ephemeral ?? false,
            memoryUsage: options.memoryUsage ?? null,
          });
          instances.setStatus(instance, status);
        });
      },
    ),
    startInstance: statusFault('Starts or resumes an instance.', 'Running'),
    stopInstance: statusFault('Force-stops an instance, deleting it if ephemeral.', 'Stopped'),
    freezeInstance: statusFault('Freezes an instance.', 'Frozen'),
    breakInstance: statusFault('Sets the instance status to Error without an event.', 'Error'),
    deleteInstance: faultWith('Deletes an instance.', shop, InstanceRef, (named) => {
      const instance = instanceNamed(instances, named);
      operate('Deleting', instance, () => instances.remove(instance));
    }),
    /** Returns the ID of the operation. */
    startOperation: faultWith(
      'Runs an operation for `seconds`. It reports progress if `stage` is set.',
      { ...node, description: 'Downloading image', seconds: 30, stage: 'download', mayCancel: true },
      z.strictObject({
        member: Name,
        description: Text,
        seconds: z.number().positive().max(86_400),
        stage: z
          .string()
          .regex(/^[a-z_]{1,60}$/)
          .optional(),
        project: Name.optional(),
        instances: z.array(Name).max(1000).readonly().optional(),
        mayCancel: z.boolean().optional(),
        /** If set, the operation fails with this error. */
        error: Text.optional(),
      }),
      ({ member, mayCancel, instances: names, project, ...work }) => {
        const location = memberNamed(member).name;
        const resources =
          names && resourcesOf(names.map((name) => ({ name, project: project ?? 'default' })));
        // An operation without a project stands for a task of the server.
        const byUser = project !== undefined && { requestor: events.operator };
        if (world.version.usesEntityUrl && work.stage === 'download') imageToken(location, cluster);
        return runInBackground(
          { ...work, project, location, resources, may_cancel: mayCancel, ...byUser },
          { ...cluster, timings: world.timings },
        ).id;
      },
    ),
    /** Returns the ID of the operation. Compared with `export` on LXD 5.21.7, LXD 6.9 and Incus 7.0. */
    exportInstance: faultWith(
      'Exports an instance for `seconds`. Optional: `project`, `error` to fail, and `interrupted` for Ctrl-C.',
      { ...shop, seconds: 30 },
      InstanceRef.extend({
        seconds: z.number().positive().max(86_400),
        error: Text.optional(),
        interrupted: z.boolean().optional(),
      }),
      ({ seconds, error, interrupted = false, ...named }) => {
        const instance = instanceNamed(instances, named);
        const { name, usesEntityUrl } = world.version;
        // Incus 7 streams the archive to the client. The others store a backup first.
        const isStreamed = name.startsWith('incus-7');
        const own = resourcesOf([instance]);
        const backups = [pathOfInstance(instance).replace(/\?|$/, '/backups/backup0$&')];
        const { id } = runInBackground(
          {
            description: 'Backing up instance',
            project: instance.project,
            location: world.get(instance.memberId)?.name ?? '',
            resources: isStreamed ? own : { backups, ...(!usesEntityUrl && own) },
            may_cancel: usesEntityUrl,
            seconds,
            error: isStreamed && interrupted ? 'Error writing tarball: io: read/write on closed pipe' : error,
          },
          { ...cluster, timings: world.timings },
        );
        // LXD 6 accepts the cancellation, and LXD 5.21 refuses it. Both continue the backup.
        if (interrupted) operations.requestCancel(id);
        return id;
      },
    ),
    /** Returns the ID of the operation. */
    runReplicator: faultWith(
      'Runs a replicator on LXD 6.10, whose snapshot freezes the instance for `seconds`, or for good with `staysFrozen`.',
      { ...shop, seconds: 30 },
      z.strictObject({
        ...InstanceRef.shape,
        seconds: z.number().positive().max(86_400),
        staysFrozen: z.boolean().optional(),
      }),
      ({ seconds, staysFrozen = false, ...named }) => {
        if (!world.version.extensions.includes('durable_operations'))
          throw new ControlError('not-possible', 'the run of a replicator is simulated only for LXD 6.10');
        return runReplicator({ instance: instanceNamed(instances, named), seconds, staysFrozen }, cluster);
      },
    ),
    cancelOperation: fault(
      'Cancels an operation, even if clients cannot.',
      { operation: '0b9d2a4e-5d0f-4c5e-9a53-3f1f6f0c7d11' },
      z.tuple([Name]),
      (id) => {
        if (!operations.cancel(id, true))
          throw new ControlError('not-possible', `operation ${JSON.stringify(id)} is not running`);
      },
    ),
    /** Returns the ID of the warning. */
    raiseWarning: faultWith(
      'Raises a warning or increments its count. Restricted certificates cannot see warnings.',
      { ...node, ...skew, message: 'Leader is 12 s ahead', severity: 'moderate' },
      z.strictObject({
        member: Name,
        type: Text,
        message: Text,
        severity: z.enum(severities).optional(),
        project: Name.optional(),
        /** API path of the affected resource. */
        entity: Text.optional(),
      }),
      ({ member, message, entity, ...warning }) =>
        warnings.raise({
          ...warning,
          location: memberNamed(member).name,
          last_message: message,
          entity_url: entity,
        }).uuid,
    ),
    resolveWarning: fault(
      'Resolves warnings of a type on the member.',
      { ...node, ...skew },
      z.tuple([Name, Text]),
      (member, type) => {
        if (warnings.resolve(memberNamed(member).name, type) === 0)
          throw new ControlError(
            'not-possible',
            `${member} has no warning of the type ${JSON.stringify(type)}`,
          );
      },
    ),
    sendLifecycle: faultWith(
      'Sends an arbitrary lifecycle event.',
      { ...node, action: 'image-refreshed', source: '/1.0/images/0e60015346f0' },
      z.strictObject({
        member: Name,
        action: Name,
        source: Text,
        project: Name.optional(),
        name: Name.optional(),
        context: z.record(z.string(), z.unknown()).optional(),
      }),
      ({ action, source, member, ...more }) =>
        events.lifecycle(action, source, memberNamed(member).name, more),
    ),
  };
}
