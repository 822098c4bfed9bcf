import type { Identity, TestCluster } from '../clusters/cluster.ts';
import { makeIdentity } from '../clusters/identity.ts';
import type { Difference } from './differences.ts';
import { connectTo, type Client } from './https.ts';
import { Members, type Member } from './shapes/cluster.ts';
import { Success } from './shapes/envelope.ts';

/** `stranger` presents an untrusted certificate, and `nobody` presents none. */
export type Caller = 'admin' | 'restricted' | 'restrictedWithProjects' | 'stranger' | 'nobody';

export const TRUSTED = ['admin', 'restricted', 'restrictedWithProjects'] as const;
export const RESTRICTED = ['restricted', 'restrictedWithProjects'] as const;

/** The cluster under test and its clients. */
export type Subject = {
  cluster: TestCluster;
  /** The effective `cluster.offline_threshold`. For a simulation, it is divided by the speed. */
  offlineThresholdMs: number;
  has(difference: Difference): boolean;
  /** Returns a cached client for a member, by default the first. */
  as(caller: Caller, member?: string): Client;
  /** Reads the member list from `member`. Throws on an error response. */
  list(member?: string): Promise<Member[]>;
  close(): Promise<void>;
};

export type Traits = { offlineThresholdMs: number; differences: readonly Difference[] };

export async function makeSubject(
  cluster: TestCluster,
  { offlineThresholdMs, differences }: Traits,
): Promise<Subject> {
  const stranger = await makeIdentity('stranger');
  const identities: Record<Caller, Identity | undefined> = {
    admin: cluster.admin,
    restricted: cluster.restricted,
    restrictedWithProjects: cluster.restrictedWithProjects,
    stranger,
    nobody: undefined,
  };
  const clients = new Map<string, Client>();
  const as = (caller: Caller, member?: string) => {
    const endpoint = member === undefined ? firstOf(cluster.endpoints) : cluster.endpointOf(member);
    const key = `${caller} ${endpoint}`;
    const client = clients.get(key) ?? connectTo(endpoint, identities[caller]);
    clients.set(key, client);
    return client;
  };

  return {
    cluster,
    offlineThresholdMs,
    has: (difference) => differences.includes(difference),
    as,
    async list(member) {
      const response = await as('restricted', member).ask('/1.0/cluster/members?recursion=1');
      return Members.parse(Success.parse(response.body).metadata);
    },
    async close() {
      await Promise.all([...clients.values()].map((client) => client.close()));
      await cluster.close();
    },
  };
}

/** Throws if the list is empty. */
export function firstOf<T>(items: readonly T[]): T {
  const [first] = items;
  if (first === undefined) throw new Error('the list is empty');
  return first;
}

/** Throws if the member is not listed. */
export function rowOf(members: readonly Member[], name: string): Member {
  return firstOf(members.filter((each) => each.server_name === name));
}

/** The error message for a restricted certificate that lacks permission. */
export const refusalOf = ({ has }: Subject): string =>
  has('weak-restrictions') ? 'not authorized' : 'Certificate is restricted';

export const untrustedErrorOf = ({ has }: Subject): string =>
  has('status-text-errors') ? 'Forbidden' : 'not authorized';

export const isLeader = (member: Member): boolean => member.roles.includes('database-leader');

export const statuses = (members: readonly Member[]): Record<string, string> =>
  Object.fromEntries(members.map((each) => [each.server_name, each.status]));

/** In join order. */
export async function followers({ cluster }: Subject): Promise<string[]> {
  const leader = await cluster.leader();
  return cluster.memberNames.filter((name) => name !== leader);
}
