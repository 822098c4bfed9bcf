import type { Clock } from '../core/util/clock.ts';
import type { Delays } from './delays.ts';
import { success } from './envelope.ts';
import type { SimResponse } from './envelope.ts';
import type { Instances } from './instances/instances.ts';
import type { ListCache } from './instances/list-cache.ts';
import type { EventBus } from './lifecycle.ts';
import type { Member } from './member.ts';
import type { Networks } from './networks.ts';
import type { Operations } from './operations.ts';
import type { PlacementGroup, PlacementGroups } from './placement-groups.ts';
import type { Projects } from './projects.ts';
import type { Pools } from './storage/pools.ts';
import type { Volumes } from './storage/volumes.ts';
import type { Client, TrustStore } from './trust.ts';
import type { Warnings } from './warnings.ts';
import type { World } from './world.ts';

/** Cluster links, placement groups and replicators of LXD 6.9, with the API's field names. */
export type Services = {
  links?: readonly { name: string; description: string; type: string; isReachable: boolean }[];
  placementGroups?: readonly PlacementGroup[];
  replicators?: readonly {
    name: string;
    project: string;
    config: { cluster: string; schedule: string };
    last_run_at: string;
    last_run_status: string;
  }[];
};

/** The state shared by all requests to the simulated cluster. */
export type Cluster = {
  name: string;
  seed: number;
  world: World;
  clock: Clock;
  events: EventBus;
  delays: Delays;
  operations: Operations;
  pools: Pools;
  warnings: Warnings;
  trust: TrustStore;
  projects: Projects;
  instances: Instances;
  instanceLists: ListCache;
  networks: Networks;
  volumes: Volumes;
  placementGroups: PlacementGroups;
  services: Services;
  /** Cluster-wide config keys set through the control API. */
  serverConfig: Record<string, string>;
  serverCertPem: string;
  serverFingerprint: string;
  /** Removes a member from the cluster. Its daemon keeps running as a standalone server. */
  removeMember: (member: Member) => Promise<void>;
  /** Kills the member's daemon. */
  crash: (member: Member) => void;
  /** Resolves once the member is able to serve requests. */
  whenRunning: (member: Member) => Promise<void>;
};

/**
 * A request as passed to a handler, after authorization and after waiting for the database if the route needs
 * it.
 */
export type SimRequest = {
  cluster: Cluster;
  /** The member that received the request. */
  member: Member;
  client: Client;
  /** The decoded wildcard segments of the path. */
  params: string[];
  query: URLSearchParams;
  /** The parsed body; undefined when there was none or it was not JSON. */
  body: unknown;
  ifMatch: string | undefined;
};

/** With `recursion=1` or higher, lists contain objects instead of URLs. */
export const isRecursive = (query: URLSearchParams): boolean => Number(query.get('recursion') ?? '0') > 0;

/** Returns objects or paths, depending on `recursion`. LXD 5.0 encodes the paths twice, which breaks them. */
export function listOf<Item extends { name: string }>(
  { cluster, query }: SimRequest,
  collection: string,
  items: readonly Item[],
  toApi: (item: Item) => unknown = (item) => item,
): SimResponse {
  if (isRecursive(query)) return success(items.map(toApi));
  const isTwice = cluster.world.version.name === 'lxd-5.0';
  const escaped = (name: string) =>
    isTwice ? encodeURIComponent(encodeURIComponent(name)) : encodeURIComponent(name);
  return success(items.map(({ name }) => `${collection}/${escaped(name)}`));
}
