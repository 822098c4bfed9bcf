/** Polls every LXD member directly, with the proxy's certificate, as a reference for assertions. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { TestCluster } from '../clusters/cluster.ts';
import { connectTo, type Client } from '../contract/https.ts';
import { Members, type Member } from '../contract/shapes/cluster.ts';
import { Success } from '../contract/shapes/envelope.ts';

/** One member's response. `atMs` is its arrival time in ms UTC. */
export type Word = { atMs: number; by: string; list: Member[] };

/** `what` describes the condition in the timeout error. */
export type Awaited = { what: string; sinceMs: number };

export type Truth = {
  since(sinceMs: number): Word[];
  /** Returns the first matching response since `sinceMs`. Throws on timeout. */
  until(condition: (word: Word) => boolean, awaited: Awaited): Promise<Word>;
  close(): Promise<void>;
};

const HANGS_MS = 240_000;
const ASK_EVERY_MS = 250;
const DEADLINE_MS = 4000;
/** Requests block during an election. This per-member limit gives precise times without a backlog. */
const MAX_WAITING = 4;

export function listenToLxd(cluster: TestCluster): Truth {
  const words: Word[] = [];
  const clients = new Map<string, Client>();
  const waiting = new Map<string, number>();

  const clientOf = (endpoint: string): Client => {
    const client = clients.get(endpoint) ?? connectTo(endpoint, cluster.restricted);
    clients.set(endpoint, client);
    return client;
  };
  const ask = async (by: string): Promise<void> => {
    const endpoint = cluster.endpointOf(by);
    const already = waiting.get(endpoint) ?? 0;
    if (already >= MAX_WAITING) return;
    waiting.set(endpoint, already + 1);
    try {
      const options = { deadlineMs: DEADLINE_MS };
      const { body } = await clientOf(endpoint).ask('/1.0/cluster/members?recursion=1', options);
      const answer = Success.safeParse(body);
      if (answer.success) words.push({ atMs: Date.now(), by, list: Members.parse(answer.data.metadata) });
    } catch {
      // The member is down, frozen or has no leader.
    } finally {
      waiting.set(endpoint, (waiting.get(endpoint) ?? 1) - 1);
    }
  };
  const timer = setInterval(() => {
    for (const name of cluster.memberNames) void ask(name);
  }, ASK_EVERY_MS);

  const since = (sinceMs: number): Word[] => words.filter(({ atMs }) => atMs >= sinceMs);
  return {
    since,
    async until(condition, { what, sinceMs }) {
      const deadlineAtMs = Date.now() + HANGS_MS;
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
export const statusIn = ({ list }: Word, name: string): string | undefined =>
  list.find(({ server_name }) => server_name === name)?.status;

/**
 * Whether a list is reliable while only `gone` is down: it names a new leader and no other member is Offline.
 * Members appear Offline between an election and the new leader's first heartbeats.
 */
export const isGood = ({ by, list }: Word, gone: string): boolean => {
  const others = list.filter(({ server_name }) => server_name !== gone);
  return (
    by !== gone &&
    others.every(({ status }) => status !== 'Offline') &&
    others.some(({ roles }) => roles.includes('database-leader'))
  );
};
