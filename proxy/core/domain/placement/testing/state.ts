/** Builders for the input of the placement model. Instances are on node-3 by default. */

import type {
  PlacementInstance,
  PlacementMember,
  PlacementState,
  Plan,
  ServerVersion,
  StringMap,
} from '../types.ts';

export const GIB = 1024 ** 3;

export const SERVERS = {
  'LXD 5.0': { product: 'lxd', version: '5.0.2' },
  'LXD 5.21': { product: 'lxd', version: '5.21.7' },
  'LXD 6.9': { product: 'lxd', version: '6.9' },
  'LXD 6.10': { product: 'lxd', version: '6.10.3' },
  'Incus 6': { product: 'incus', version: '6.0.4' },
  'Incus 7': { product: 'incus', version: '7.0.2' },
  'Incus 7.7': { product: 'incus', version: '7.7' },
  'Incus 7.8': { product: 'incus', version: '7.8' },
} as const satisfies Record<string, ServerVersion>;
export type ServerName = keyof typeof SERVERS;

type InstanceOptions = Partial<PlacementInstance> & { devices?: Record<string, StringMap> };

export const instance = (
  name: string,
  { config = {}, devices = {}, ...rest }: InstanceOptions = {},
): PlacementInstance => ({
  name,
  project: 'default',
  type: 'container',
  status: 'Running',
  location: 'node-3',
  architecture: 'x86_64',
  ephemeral: false,
  config,
  expanded_config: config,
  expanded_devices: { root: { type: 'disk', path: '/', pool: 'local' }, ...devices },
  memoryUsageBytes: GIB / 10,
  ...rest,
});

export const member = (name: string, options: Partial<PlacementMember> = {}): PlacementMember => ({
  server_name: name,
  status: 'Online',
  architecture: 'x86_64',
  config: {},
  groups: ['default'],
  cpuThreads: 8,
  memory: { totalBytes: 64 * GIB, usedBytes: 16 * GIB },
  unavailablePools: [],
  ...options,
});

/** Three members, with the given settings for node-1 and node-2. */
export const members = (
  first: Partial<PlacementMember> = {},
  second: Partial<PlacementMember> = {},
): PlacementMember[] => [member('node-1', first), member('node-2', second), member('node-3')];

export const stateOf = (
  server: ServerName,
  instances: readonly PlacementInstance[],
  options: Partial<PlacementState> = {},
): PlacementState => ({
  server: SERVERS[server],
  members: members(),
  instances,
  pools: [
    { name: 'local', remote: false },
    { name: 'ceph', remote: true },
  ],
  networks: [
    { name: 'managed', type: 'bridge', managed: true },
    { name: 'unmanaged', type: 'bridge', managed: false },
    { name: 'uplink', type: 'physical', managed: true },
  ],
  projects: [],
  placementGroups: [],
  hasScriptlet: false,
  ...options,
});

export const outcomesOf = ({ instances }: Plan): Record<string, string> =>
  Object.fromEntries(instances.map((plan) => [plan.instance.name, plan.outcome]));
