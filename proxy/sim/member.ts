import { kernelVersion } from './hardware/host.ts';
import type { Random } from './random.ts';
import type { DatabaseRole } from './roles.ts';
import { evacuationStatus } from './status.ts';
import type { Evacuation } from './status.ts';
import type { SimulatedVersion } from './versions.ts';

/** The stored state of a member. Derived values such as its status are computed on request. */
export type Member = ReturnType<typeof memberFrom>;

/** What runs on a host. Memory is in bytes. */
export type HostUsage = {
  /** Load averages over 1, 5 and 15 minutes. */
  load: [number, number, number];
  /** Memory used by processes, excluding caches and shared memory. */
  memoryInUse: number;
  /** The RAM of VMs, which the kernel counts as cached. */
  memoryShared: number;
  /** The number of processes, including threads. */
  processes: number;
};

type State = {
  /**
   * `down` means that the port is closed. A frozen member is `up`, because its kernel still accepts
   * connections.
   */
  power: 'up' | 'down';
  /** A daemon that starts without quorum accepts connections, but responds to nothing until quorum returns. */
  awaitsQuorum: boolean;
  role: DatabaseRole;
  /** Roles assigned by an operator, such as `event-hub`. */
  assignedRoles: string[];
  evacuation: Evacuation;
  /** What last left the member Evacuated. The API does not expose it. */
  evacuationResult: 'done' | 'failed' | 'healed';
  config: Record<string, string>;
  /** Names of the groups besides `default`. */
  groups: string[];
  isInDefaultGroup: boolean;
  /**
   * Injected values for the load per CPU thread and the fraction of memory in use. Null means no override.
   */
  forced: { load: number | null; memory: number | null };
  /** Replaces both the generated and the injected usage of the host. */
  usageAt?: (atMs: number) => HostUsage;
};

/**
 * `url` is the address in the member list. `clientUrl` differs from it only with a separate cluster network.
 */
export type NewMember = { name: string; url: string; clientUrl?: string; failureDomain: string };

export const groupsOf = ({ groups, isInDefaultGroup }: Member): string[] =>
  isInDefaultGroup ? ['default', ...groups] : groups;

/** Whether its status is Evacuated, Evacuating or Restoring. */
export const isInMaintenance = ({ evacuation }: Member, version: SimulatedVersion): boolean =>
  evacuationStatus(evacuation, version) !== undefined;

export const acceptsHeartbeats = (member: Member): boolean => member.responsive && !member.isShuttingDown;

const dayMs = 86_400_000;

/**
 * Creates a member with a random uptime and a heartbeat within the last `heartbeatSpreadMs`. `id` is the
 * database ID, which increases in join order.
 */
export function memberFrom(
  { name, url, clientUrl = url, failureDomain }: NewMember,
  id: number,
  { nowMs, heartbeatSpreadMs, random }: { nowMs: number; heartbeatSpreadMs: number; random: Random },
) {
  const state: State = {
    power: 'up',
    awaitsQuorum: false,
    role: 'spare',
    assignedRoles: [],
    evacuation: 'none',
    evacuationResult: 'done',
    config: {},
    groups: [],
    isInDefaultGroup: true,
    forced: { load: null, memory: null },
  };
  return {
    ...state,
    id,
    name,
    url,
    clientUrl,
    hostname: name,
    /** The name that the daemon read when it started. */
    nameAtStart: name,
    kernel: kernelVersion,
    isHostOff: false,
    frozen: false,
    /** From the signal until its exit, the daemon serves GET requests but rejects heartbeats. */
    isShuttingDown: false,
    /** Whether the other members listen to its events. They also need that connection to forward a request. */
    hasEventConnection: true,
    /** The member cannot reach the other members, but clients can reach it. */
    isPartitioned: false,
    /** Clients cannot reach the member, but the other members can. */
    isPathBlocked: false,
    /** Whether the member responds to the other members. */
    responsive: true,
    /** When `acceptsHeartbeats` last changed. */
    changedAtMs: nowMs - dayMs,
    /** The last heartbeat that the leader recorded in the database. */
    heartbeatAtMs: nowMs - Math.floor(random() * heartbeatSpreadMs),
    /** Whether the member responded in the last heartbeat round. */
    isHeard: true,
    blocked: false,
    /** The number of upgrades applied. */
    upgrades: 0,
    architecture: 'x86_64',
    failureDomain,
    description: '',
    /** True once the member is removed from the cluster. Its daemon keeps running as a standalone server. */
    removed: false,
    /** If false, the member has no copy of the trust store and treats every client as untrusted. */
    hasTrustStore: true,
    pid: 1000 + Math.floor(random() * 3000),
    bootedAtMs: nowMs - Math.floor((1 + random() * 90) * dayMs),
  };
}
