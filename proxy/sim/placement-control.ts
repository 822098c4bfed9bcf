import { z } from 'zod';
import { setNetworkAvailable, setPoolAvailable } from './availability.ts';
import { ControlError, fault, faultWith, Config, Name } from './fault.ts';
import type { Member } from './member.ts';
import { networkTypes } from './networks.ts';
import type { Cluster } from './request.ts';
import type { Pool } from './storage/pools.ts';

const InProject = { name: Name, project: Name.optional() };

/**
 * Creates the control methods for settings that determine where instances can run. `memberNamed` throws for
 * an unknown member.
 */
export function placementControls(cluster: Cluster, memberNamed: (name: string) => Member) {
  const { world, clock, pools, projects, networks, volumes, placementGroups } = cluster;

  const poolNamed = (name: string): Pool => {
    const pool = pools.find(name);
    if (!pool) throw new ControlError('not-possible', `storage pool ${name} not found`);
    return pool;
  };

  return {
    setArchitecture: fault(
      'Sets the architecture of the member. Its existing instances keep theirs.',
      { member: 'node-2', architecture: 'x86_64' },
      z.tuple([Name, Name]),
      (member, architecture) => {
        memberNamed(member).architecture = architecture;
      },
    ),
    setProjectConfig: fault(
      'Merges keys into the config of a project, which is created if missing. An empty value removes a key.',
      { project: 'web', config: { restricted: 'true', 'restricted.cluster.groups': 'default' } },
      z.tuple([Name, Config]),
      (project, config) => projects.configure(project, config, world.actor()),
    ),
    deleteProject: fault(
      'Deletes a project that has no instances.',
      { project: 'staging' },
      z.tuple([Name]),
      (project) => {
        if (cluster.instances.list().some((each) => each.project === project))
          throw new ControlError('not-possible', `project ${project} has instances`);
        projects.remove(project, world.actor());
      },
    ),
    setServerConfig: fault(
      'Replaces the extra cluster-wide keys in `GET /1.0`. A scriptlet is shown but never run.',
      { config: { 'instances.placement.scriptlet': 'def instance_placement(request, members): return' } },
      z.tuple([Config]),
      (config) => {
        cluster.serverConfig = config;
        cluster.events.lifecycle('config-updated', '/1.0', world.actor());
      },
    ),
    setScriptlet: fault(
      "Gives restricted certificates without projects the access of Rollcall's `current` or `outdated` scriptlet (Incus 7.8).",
      { scriptlet: 'outdated' },
      z.tuple([z.enum(['current', 'outdated'])]),
      (scriptlet) => {
        if (!world.version.extensions.includes('authorization_scriptlet'))
          throw new ControlError('not-possible', `${world.version.name} has no authorization scriptlet`);
        cluster.trust.scriptlet = scriptlet;
        cluster.events.lifecycle('config-updated', '/1.0', world.actor());
      },
    ),
    setPoolAvailable: fault(
      'Makes a storage pool Unavailable on the member, or available again.',
      { member: 'node-2', pool: 'local', available: false },
      z.tuple([Name, Name, z.boolean()]),
      (member, pool, available) => setPoolAvailable(poolNamed(pool), memberNamed(member), available, cluster),
    ),
    setNetworkAvailable: fault(
      'Makes a network Unavailable on the member, or available again. `project` is optional.',
      { member: 'node-2', network: 'br0', available: false, project: 'default' },
      z.tuple([Name, Name, z.boolean(), Name.optional()]),
      (member, name, available, project?: string) => {
        const network = networks.find(project ?? 'default', name);
        if (!network?.managed) throw new ControlError('not-possible', `managed network ${name} not found`);
        setNetworkAvailable(network, memberNamed(member), available, cluster);
      },
    ),
    setNetwork: faultWith(
      'Creates or replaces a network. Optional: `project`, `managed` (true by default).',
      { name: 'uplink', type: 'physical' },
      z.strictObject({ ...InProject, type: z.enum(networkTypes), managed: z.boolean().optional() }),
      ({ name, type, project = 'default', managed = true }) => networks.put({ name, project, type, managed }),
    ),
    setPlacementGroup: faultWith(
      'Creates or replaces a placement group (LXD 6). Instances join it with `placement.group`. Optional: `project`.',
      { name: 'apart', policy: 'spread', rigor: 'strict' },
      z.strictObject({
        ...InProject,
        policy: z.enum(['spread', 'compact']),
        rigor: z.enum(['strict', 'permissive']),
      }),
      ({ name, project = 'default', policy, rigor }) =>
        placementGroups.put({ name, project, config: { policy, rigor } }),
    ),
    setBackups: faultWith(
      'Replaces the stored backups of an instance. Optional: `project`.',
      { name: 'shop-1', project: 'web', backups: ['backup0'] },
      z.strictObject({ ...InProject, backups: z.array(Name) }),
      ({ name, project = 'default', backups }) => {
        const instance = cluster.instances.find(project, name);
        if (!instance) throw new ControlError('not-possible', `instance ${name} not found`);
        cluster.instances.update(instance, { backups });
      },
    ),
    createVolume: faultWith(
      'Creates a custom volume. In a shared pool it belongs to no member. Optional: `project`, `usedBytes`, `followsInstance`.',
      { member: 'node-2', pool: 'local', name: 'uploads' },
      z.strictObject({
        ...InProject,
        member: Name,
        pool: Name,
        usedBytes: z.number().min(0).optional(),
        followsInstance: z.boolean().optional(),
      }),
      ({ name, project = 'default', member, pool, usedBytes = 0, followsInstance = false }) => {
        const { id } = memberNamed(member);
        const memberId = poolNamed(pool).isShared ? null : id;
        projects.ensure(project, member);
        volumes.add({
          name,
          project,
          pool,
          memberId,
          createdAtMs: clock.nowMs(),
          usedBytes,
          followsInstance,
        });
      },
    ),
  };
}
