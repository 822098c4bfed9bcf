/** Polls every LXD member directly, with the proxy's certificate, as a reference for assertions. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { TestCluster } from '../clusters/cluster.ts';
import { connectTo, type Client } from '../contract/https.ts';
import { Members, type Member } from '../contract/shapes/cluster.ts';
import { Success } from '../contract/shapes/envelope.ts';

/** One member's response. `atMs` is its arrival time in ms UTC. */
export type MemberListSample = { atMs: number; by: string; list: Member[] };

/** `what` describes the condition in the timeout error. */
export type LxdWaitOptions = { what: string; sinceMs: number };

export type LxdObserver = {
  since(sinceMs: number): MemberListSample[];
  /** Returns the first matching response since `sinceMs`. Throws on timeout. */
  until(condition: (sample: MemberListSample) => boolean, awaited: LxdWaitOptions): Promise<MemberListSample>;
  close(): Promise<void>;
};

const TIMEOUT_MS = 90_000;
const POLL_INTERVAL_MS = 250;
const DEADLINE_MS = 4000;
/** Requests block during an election. This per-member limit gives precise times without a backlog. */
const MAX_WAITING = 4;

export function observeLxd(cluster: TestCluster): LxdObserver {
  const samples: MemberListSample[] = [];
  const clients = new Map<string, Client>();
  const waiting = new Map<string, number>();

  const clientOf = (endpoint: string): Client => {
    const client = clients.get(endpoint) ?? connectTo(endpoint, cluster.restricted);
    clients.set(endpoint, client);
    return client;
  };
  const poll = async (by: string): Promise<void> => {
    const endpoint = cluster.endpointOf(by);
    const already = waiting.get(endpoint) ?? 0;
    if (already >= MAX_WAITING) return;
    waiting.set(endpoint, already + 1);
    try {
      const options = { deadlineMs: DEADLINE_MS };
      const { body } = await clientOf(endpoint).ask('/1.0/cluster/members?recursion=1', options);
      const response = Success.safeParse(body);
      if (response.success)
        samples.push({ atMs: Date.now(), by, list: Members.parse(response.data.metadata) });
    } catch {
      // The member is down, frozen or has no leader.
    } finally {
      waiting.set(endpoint, (waiting.get(endpoint) ?? 1) - 1);
    }
  };
  const timer = setInterval(() => {
    for (const name of cluster.memberNames) void poll(name);
  }, POLL_INTERVAL_MS);

  const since = (sinceMs: number): MemberListSample[] => samples.filter(({ atMs }) => atMs >= sinceMs);
  return {
    since,
    async until(condition, { what, sinceMs }) {
      const deadlineAtMs = Date.now() + TIMEOUT_MS;
      for (;;) {
        const found = since(sinceMs).find(condition);
        if (found !== undefined) return found;
        if (Date.now() > deadlineAtMs) throw new Error(`timed out waiting for LXD to report: ${what}`);
        await sleep(20);
      }
    },
    async close() {
      clearInterval(timer);
      await Promise.all([...clients.values()].map((client) => client.close()));
    },
  };
}

/** Returns undefined if the member is not listed. */
export const statusIn = ({ list }: MemberListSample, name: string): string | undefined =>
  list.find(({ server_name }) => server_name === name)?.status;

/**
 * Whether a list is reliable while only `gone` is down: it names a new leader and no other member is Offline.
 * Members appear Offline between an election and the new leader's first heartbeats.
 */
export const isReliable = ({ by, list }: MemberListSample, gone: string): boolean => {
  const others = list.filter(({ server_name }) => server_name !== gone);
  return (
    by !== gone &&
    others.every(({ status }) => status !== 'Offline') &&
    others.some(({ roles }) => roles.includes('database-leader'))
  );
};
