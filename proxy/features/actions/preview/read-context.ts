/**
 * Fetches the data for a preview, using the actions certificate. Data that cannot be fetched is set to null.
 */

import { z } from 'zod';
import { isRemote } from '#core/cluster/state/member-record.ts';
import { memberOfAction } from '#core/domain/activity/action.ts';
import { instanceLabel } from '#core/domain/instances/instance.ts';
import { withLocations } from '#core/domain/members/standalone.ts';
import { rulesFor } from '#core/domain/placement/rules.ts';
import type { PlacementInstance, PlacementState } from '#core/domain/placement/types.ts';
import type { ServerInfo } from '#core/lxd/read/cluster.ts';
import { IDENTITIES_EXTENSION } from '#core/lxd/read/grant.ts';
import { OperationSchema } from '#core/lxd/read/operations.ts';
import { responseListOf, listOf, stringMap, text } from '#core/lxd/read/read.ts';
import type { Action } from '#core/wire/action.ts';
import type { InstanceUsage } from '#core/wire/instance-usage.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Acting } from '../acting.ts';
import { ORIGIN_KEY, at } from '../requests.ts';
import type { Context, Visibility } from './findings.ts';
import { withBackups } from './read-backups.ts';
import { type Read, readMembers, withMemoryUsage } from './read-capacity.ts';
import { withFollowingDisks } from './read-following-disks.ts';

const Instances = responseListOf(
  z.object({
    name: z.string(),
    project: text('default'),
    type: text('container'),
    status: text(),
    location: text(),
    architecture: text(),
    ephemeral: z.boolean().catch(false),
    config: stringMap,
    expanded_config: stringMap,
    expanded_devices: z.nullish(z.record(z.string(), stringMap)).transform((devices) => devices ?? {}),
  }),
);
const Pools = responseListOf(z.object({ name: z.string(), driver: text() }));
const Networks = responseListOf(
  z
    .object({ name: z.string(), type: text(), managed: z.boolean(), config: stringMap })
    .transform(({ config, ...network }) => ({
      ...network,
      // The server sends no settings to an identity that may not edit the network.
      hasDns: network.managed && Object.keys(config).length > 0 && config['dns.mode'] !== 'none',
    })),
);
const Configured = responseListOf(
  z.object({ name: z.string(), project: text('default'), config: stringMap }),
);
const Volumes = responseListOf(
  z.object({ name: z.string(), project: text('default'), type: text(), location: text() }),
);
const Operations = z.nullable(z.record(z.string(), listOf(OperationSchema)));
const ServerConfig = z.object({ config: z.nullish(z.record(z.string(), z.unknown())) });
const Identity = z.object({
  type: z.string(),
  effective_permissions: listOf(z.object({ entity_type: z.string(), entitlement: z.string() })),
});

type Base = { snapshot: ClusterSnapshot; server: ServerInfo; nowMs: number };

const PLANNED: ReadonlySet<Action['kind']> = new Set([
  'evacuate',
  'restore',
  'move-back',
  'remove-member',
  'change-instances',
  'move-instances',
]);

/** The context also covers an evacuation of each of `otherMembers`, so that one read serves several previews. */
export async function readContext(
  acting: Acting,
  action: Action,
  { usage, ...base }: Base & { usage: () => readonly InstanceUsage[] },
  otherMembers: readonly string[] = [],
): Promise<Context> {
  const { server } = base;
  const read: Read = async (path, schema) => {
    const result = await acting.read(path, schema);
    return result.ok ? result.value : null;
  };
  const isPlanned = PLANNED.has(action.kind);
  const [{ instances: listed, visibility }, operations, rules] = await Promise.all([
    isPlanned ? readInstances(acting, server) : { instances: [], visibility: 'all' as const },
    isPlanned || memberOfAction(action) !== null ? readOperations(read, server) : [],
    isPlanned ? readRules(read, base) : NO_RULES,
  ]);
  const isInvolved = (instance: PlacementInstance): boolean =>
    isAffected(action, instance) || otherMembers.includes(instance.location);
  const located = withLocations(listed, base.snapshot).map((each) => withCurrentOrigin(action, each));
  const withVolumes = rulesFor(server).migratesOwnVolumes
    ? await withFollowingDisks(read, located, isInvolved, rules.pools)
    : located;
  const instances = server.apiExtensions.has('container_backup')
    ? await withBackups(acting, action, withVolumes, isInvolved)
    : withVolumes;
  const affected = new Set(instances.filter(isInvolved));
  const [members, measured, volumes] = await Promise.all([
    readMembers(read, action, instances, [...affected], base),
    withMemoryUsage(read, action, instances, affected, usage),
    action.kind === 'remove-member' ? readVolumes(read, action.member, rules.pools) : [],
  ]);
  return {
    ...base,
    state: { ...rules, server, members, instances: measured },
    visibility,
    operations,
    volumes,
  };
}

/** The action also brings back the instances that left the member under a former name. */
function withCurrentOrigin(action: Action, instance: PlacementInstance): PlacementInstance {
  const { config } = instance;
  return 'formerNames' in action && action.formerNames.includes(config[ORIGIN_KEY] ?? '')
    ? { ...instance, config: { ...config, [ORIGIN_KEY]: action.member } }
    : instance;
}

function isAffected(action: Action, { project, name, location, config }: PlacementInstance): boolean {
  if ('instances' in action)
    return action.instances.some((each) => each.project === project && each.name === name);
  if (action.kind === 'evacuate') return location === action.member;
  const isReturning = action.kind === 'restore' || action.kind === 'move-back';
  return isReturning && [location, config['volatile.evacuate.origin']].includes(action.member);
}

/** The server entitlements that allow viewing the instances of all projects. */
const VIEWS_ALL: ReadonlySet<string> = new Set(['admin', 'viewer', 'project_manager']);

/**
 * The server silently omits instances that the caller may not view, so check the caller's permissions to
 * determine whether the list is complete.
 */
async function readInstances(
  acting: Acting,
  { apiExtensions }: ServerInfo,
): Promise<{ instances: PlacementInstance[]; visibility: Visibility }> {
  const [list, identity] = await Promise.all([
    acting.read(at`instances?recursion=1&all-projects=true`, Instances),
    apiExtensions.has(IDENTITIES_EXTENSION) ? acting.read(at`auth/identities/current`, Identity) : null,
  ]);
  if (!list.ok)
    return { instances: [], visibility: list.error.kind === 'forbidden' ? 'forbidden' : 'unreadable' };
  const isLimited =
    identity?.ok === true &&
    identity.value.type === 'Client certificate' &&
    !identity.value.effective_permissions.some(
      ({ entity_type, entitlement }) => entity_type === 'server' && VIEWS_ALL.has(entitlement),
    );
  return { instances: list.value, visibility: isLimited ? 'partial' : 'all' };
}

async function readOperations(read: Read, { apiExtensions }: ServerInfo): Promise<Context['operations']> {
  const scope = apiExtensions.has('operations_get_query_all_projects') ? '&all-projects=true' : '';
  return read(
    `/1.0/operations?recursion=1${scope}`,
    Operations.transform((byStatus) => Object.values(byStatus ?? {}).flat()),
  );
}

type Rules = Omit<PlacementState, 'server' | 'members' | 'instances'>;

const NO_RULES: Rules = {
  pools: [],
  networks: null,
  projects: null,
  placementGroups: null,
  hasScriptlet: null,
};

async function readRules(read: Read, { server, snapshot }: Base): Promise<Rules> {
  const [pools, networks, projects, placementGroups, settings] = await Promise.all([
    read(at`storage-pools?recursion=1`, Pools),
    read(at`networks?recursion=1`, Networks),
    read(at`projects?recursion=1`, Configured),
    rulesFor(server).hasPlacementGroups
      ? read(at`placement-groups?recursion=1&all-projects=true`, Configured)
      : [],
    rulesFor(server).hasScriptlet ? read('/1.0', ServerConfig) : null,
  ]);
  const config = settings?.config ?? null;
  const mayHaveScriptlet =
    rulesFor(server).hasScriptlet && server.apiExtensions.has('instances_placement_scriptlet');
  return {
    pools:
      pools?.map(({ name, driver }) => ({
        name,
        remote: isRemote(driver, server.facts.storage_supported_drivers),
      })) ?? snapshot.pools,
    networks,
    projects,
    placementGroups,
    hasScriptlet:
      config === null && mayHaveScriptlet ? null : Boolean(config?.['instances.placement.scriptlet']),
  };
}

async function readVolumes(read: Read, member: string, pools: Rules['pools']): Promise<string[] | null> {
  const names: string[] = [];
  for (const { name: pool } of pools.filter(({ remote }) => remote !== true)) {
    const volumes = await read(at`storage-pools/${pool}/volumes?recursion=1&all-projects=true`, Volumes);
    if (volumes === null) return null;
    // Exclude snapshots, which are listed as `volume/snapshot`.
    const own = volumes.filter(
      ({ type, location, name }) => type === 'custom' && location === member && !name.includes('/'),
    );
    names.push(...own.map((volume) => `${instanceLabel(volume, volumes)} (pool ${pool})`));
  }
  return names;
}
