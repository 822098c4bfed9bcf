/** Runs the compiled proxy in its own process. */

import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod/mini';
import type { Scope } from '../harness/scope.ts';
import { type Actor, startActor } from './actor.ts';
import type { Upstream } from './upstream.ts';

export type RollcallActor = Actor & {
  url: string;
  /** The cluster's key. */
  key: string;
};

type RollcallOptions = { checkout: string; dataDir?: string };

/** Each version runs with the settings that its own packages use. */
const MemorySettings = z.object({
  FLAGS: z.array(z.string()),
  OWN_NODE_FLAGS: z.array(z.string()),
  ALLOCATOR: z.record(z.string(), z.string()),
});
export const CLUSTER_KEY = 'bench';
const SETTLED_DEADLINE_MS = 90_000;

/** Below 1, so that a single late probe does not fail a benchmark. */
const MIN_RESPONDING_SHARE = 0.99;

/** Resolves when the member list is loaded and nearly all members have responded to a probe. */
export const startRollcall = (
  scope: Scope,
  upstream: Pick<Upstream, 'endpoints' | 'clientCert' | 'clientKey' | 'serverCert'>,
  options: RollcallOptions,
): Promise<RollcallActor> =>
  startConfigured(scope, options, {
    LXD_CLUSTER_NAME: CLUSTER_KEY,
    LXD_ENDPOINTS: upstream.endpoints.join(','),
    LXD_CLIENT_CERT: upstream.clientCert,
    LXD_CLIENT_KEY: upstream.clientKey,
    LXD_SERVER_CERT: upstream.serverCert,
  });

/** The clusters come from `env`, or from `rollcall.yaml` in the data directory. This waits only for `CLUSTER_KEY`. */
export async function startConfigured(
  scope: Scope,
  { checkout, dataDir }: RollcallOptions,
  env: Readonly<Record<string, string>> = {},
): Promise<RollcallActor> {
  const dir = dataDir ?? (await scope.directory());
  const { FLAGS, OWN_NODE_FLAGS, ALLOCATOR } = MemorySettings.parse(
    await import(join(checkout, 'bin/memory.mjs')),
  );
  const actor = scope.own(
    await startActor({
      command: process.execPath,
      args: [...FLAGS, ...OWN_NODE_FLAGS, join(checkout, 'compiled/main.js'), 'start'],
      cwd: dir,
      env: {
        ...ALLOCATOR,
        ROLLCALL_LISTEN: '127.0.0.1:0',
        ROLLCALL_DATA: dir,
        ROLLCALL_LOG_LEVEL: 'warn',
        ...env,
      },
      cores: 'server',
      ready: /\bRollcall .* (http:\/\/127\.0\.0\.1:\d+)\s/,
    }),
  );
  const url = actor.readyMatch[1] ?? '';
  const deadlineAtMs = Date.now() + SETTLED_DEADLINE_MS;
  while (!(await isSettled(url))) {
    if (Date.now() > deadlineAtMs)
      throw new Error('timed out waiting for the members to respond to Rollcall');
    // Serializing a large view more often would slow the startup down.
    await sleep(1000);
  }
  return { ...actor, url, key: CLUSTER_KEY };
}

/** The current response schema would reject an earlier release, which lacks the newer fields. */
const StartupProgress = z.object({
  snapshot: z.object({
    parts: z.object({ members: z.object({ status: z.string() }) }),
    members: z.array(z.object({ probe: z.object({ state: z.string() }) })),
  }),
});

async function isSettled(url: string): Promise<boolean> {
  const response = await fetch(`${url}/api/clusters/${CLUSTER_KEY}`);
  const { snapshot } = StartupProgress.parse(await response.json());
  const { parts, members } = snapshot;
  const responding = members.filter(({ probe }) => probe.state === 'answering');
  return parts.members.status === 'ok' && responding.length >= MIN_RESPONDING_SHARE * members.length;
}

export async function requestsSent({ url }: RollcallActor): Promise<number> {
  const metrics = await (await fetch(`${url}/metrics`)).text();
  const series = metrics.matchAll(/^rollcall_cluster_requests_total\{.*\} (\d+)$/gm);
  return [...series].reduce((sum, [, count]) => sum + Number(count), 0);
}
