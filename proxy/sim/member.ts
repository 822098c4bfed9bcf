import type { Guise } from './guise.ts';
import type { Random } from './random.ts';
import type { DatabaseRole } from './roles.ts';
import { evacuationStatus } from './status.ts';
import type { Evacuation } from './status.ts';

/** A member of the simulated cluster, as a record of facts; what follows from them is computed when asked. */
export type Member = ReturnType<typeof memberFrom>;

/** What becomes of it. */
type State = {
  /** `down`: the port is closed. A frozen member is up: its kernel still accepts connections. */
  power: 'up' | 'down';
  role: DatabaseRole;
  /** Those that operators give it, such as `event-hub`. */
  givenRoles: string[];
  evacuation: Evacuation;
  config: Record<string, string>;
  /** Names of the groups besides `default`. */
  groups: string[];
  isInDefaultGroup: boolean;
  /** What the host is made to do; null: it does as it likes. Load to a thread of its processors, share of the memory in use. */
  forced: { load: number | null; memory: number | null };
};

/** `url`: as the member list has it, where the members find each other. `clientUrl`: where clients find it, which is the same
 *  unless the members have a network of their own. */
export type NewMember = { name: string; url: string; clientUrl?: string; failureDomain: string };

export const groupsOf = ({ groups, isInDefaultGroup }: Member): string[] =>
  isInDefaultGroup ? ['default', ...groups] : groups;

/** Whether its status is Evacuated, Evacuating or Restoring. */
export const isInMaintenance = ({ evacuation }: Member, guise: Guise): boolean =>
  evacuationStatus(evacuation, guise) !== undefined;

const dayMs = 86_400_000;

/** One that has been up for some time, with a heartbeat of the last `heartbeatSpreadMs`. `id`: the database's, in whose order
 *  members are listed, which is that of joining. */
export function memberFrom(
  { name, url, clientUrl = url, failureDomain }: NewMember,
  id: number,
  { nowMs, heartbeatSpreadMs, random }: { nowMs: number; heartbeatSpreadMs: number; random: Random },
) {
  const state: State = {
    power: 'up',
    role: 'spare',
    givenRoles: [],
    evacuation: 'none',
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
    frozen: false,
    /** Up and not frozen, and since when. */
    responsive: true,
    changedAtMs: nowMs - dayMs,
    /** What the database says, written by the leader. */
    heartbeatAtMs: nowMs - Math.floor(random() * heartbeatSpreadMs),
    /** Whether it answered in the leader's last round of heartbeats. */
    isHeard: true,
    blocked: false,
    /** How often it was upgraded. */
    upgrades: 0,
    architecture: 'x86_64',
    failureDomain,
    description: '',
    /** Left the cluster: its daemon goes on alone. */
    removed: false,
    /** Knows whom the cluster trusts. One that does not treats every client as a stranger. */
    knowsTrusted: true,
    /** Changes with every start of the daemon. */
    pid: 1000 + Math.floor(random() * 3000),
    /** When its host was booted: the uptime counts from here. */
    bootedAtMs: nowMs - Math.floor((1 + random() * 90) * dayMs),
  };
}
