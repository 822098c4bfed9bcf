import { hostOf } from './hardware/host.ts';
import { hostMetrics } from './hardware/metrics.ts';
import { groupsOf } from './member.ts';
import type { Member } from './member.ts';
import { roleNames } from './roles.ts';
import { statusOf } from './status.ts';
import type { Pools } from './storage/pools.ts';
import type { SimulatedVersion } from './versions.ts';
import type { World } from './world.ts';

export type ApiMember = ApiMemberSettings & {
  server_name: string;
  url: string;
  database: boolean;
  status: string;
  message: string;
  architecture: string;
};

/** The editable fields of a member. The ETag is computed from these fields only. */
export type ApiMemberSettings = {
  roles: string[];
  failure_domain: string;
  description: string;
  config: Record<string, string>;
  groups: string[];
};

export function settingsOf(world: World, member: Member): ApiMemberSettings {
  return {
    roles: [...roleNames(member.role, member === world.leader(), world.version), ...member.assignedRoles],
    failure_domain: member.failureDomain,
    description: member.description,
    config: member.config,
    groups: groupsOf(member),
  };
}

/** Builds the API object, with the status computed for `nowMs`. */
export function apiMember(world: World, member: Member, nowMs: number): ApiMember {
  return {
    ...settingsOf(world, member),
    server_name: member.name,
    url: member.url,
    database: member.role !== 'spare',
    ...statusOf(
      { ...member, heartbeatAtMs: world.lastHeartbeatAtMs(member), versionGap: world.upgrades.gapOf(member) },
      nowMs,
      world.timings.offlineThresholdMs,
      world.version,
    ),
    architecture: member.architecture,
  };
}

type StateOptions = { seed: number; version: SimulatedVersion; pools: Pools; guestBytes?: number };

/**
 * The body of `GET /1.0/cluster/members/{name}/state` at `nowMs`. Sizes are in bytes and the uptime is in
 * seconds.
 */
export function memberState(
  member: Member,
  nowMs: number,
  { seed, version, pools, guestBytes = 0 }: StateOptions,
) {
  const host = hostOf(member.id, seed);
  const metrics = hostMetrics(member, host, nowMs, guestBytes);
  return {
    sysinfo: {
      uptime: Math.floor((nowMs - member.bootedAtMs) / 1000),
      load_averages: metrics.load,
      total_ram: metrics.ram,
      free_ram: metrics.memoryFree,
      shared_ram: metrics.memoryShared,
      buffered_ram: Math.round(metrics.ram / 204_800) * 4096,
      total_swap: 0,
      free_swap: 0,
      processes: metrics.processes,
      ...(version.extensions.includes('state_logical_cpus') ? { logical_cpus: host.cpus } : {}),
    },
    storage_pools: Object.fromEntries(pools.list().map((pool) => [pool.name, pools.usage(pool, member)])),
  };
}

export type ApiGroup = {
  description: string;
  members: string[];
  name: string;
  used_by?: string[];
  config?: Record<string, string>;
};

const apiGroup = (world: World, name: string, description: string, members: readonly Member[]): ApiGroup => ({
  description,
  members: members.map((member) => member.name),
  name,
  ...(world.version.groupsUsedBy ? { used_by: [] } : {}),
  ...(world.version.extensions.includes('clustering_groups_config') ? { config: {} } : {}),
});

export function apiGroups(world: World): ApiGroup[] {
  const members = world.members();
  return [...world.groups].map(([name, description]) => {
    const own = members.filter((member) => groupsOf(member).includes(name));
    return apiGroup(world, name, description, own);
  });
}
