/** Running containers on a real cluster, and a storage pool that a member can lose. */

import { mkdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import * as z from 'zod/mini';
import type { TestCluster } from '#e2e/clusters/cluster.ts';
import { IDLE_IMAGE } from '#e2e/clusters/idle-image.ts';
import { eventually } from '#e2e/contract/eventually.ts';
import { connectToServer } from '../placement/server-api.ts';

export const POOL = 'tank';

const State = z.object({ status: z.string() });

export type Workload = Awaited<ReturnType<typeof createWorkload>>;

/**
 * Starts `db-1` and `web-1` on the second member, and `files-1` and `app-1` on the third. Only `files-1` is in
 * `POOL`, and only `app-1` moves in an evacuation. All have `boot.autostart=true`.
 */
export async function createWorkload(cluster: TestCluster) {
  const [first = '', second = '', third = ''] = cluster.memberNames;
  const api = connectToServer(cluster, first);
  // A missing default source is recreated empty, so the pool needs a source of its own.
  const sourceOf = (member: string): string => join(cluster.files.dir, `${POOL}-${member}`);
  const pool = { name: POOL, driver: 'dir' };
  for (const member of cluster.memberNames) {
    await mkdir(sourceOf(member));
    const config = { source: sourceOf(member) };
    await api.request('POST', `/1.0/storage-pools?target=${member}`, { ...pool, config });
  }
  await api.request('POST', '/1.0/storage-pools', pool);
  // The first instance imports the image.
  await cluster.createInstance({ name: 'never-started', member: first });

  const change = (name: string, action: 'start' | 'stop', force = false): Promise<void> =>
    api.operate('PUT', `/1.0/instances/${name}/state`, { action, force, timeout: 30 });
  for (const [name, member, rootPool, evacuate] of [
    ['db-1', second, 'local', 'stop'],
    ['web-1', second, 'local', 'stop'],
    ['files-1', third, POOL, 'stop'],
    ['app-1', third, 'local', 'migrate'],
  ] as const) {
    await api.operate('POST', `/1.0/instances?target=${member}`, {
      name,
      config: { 'boot.autostart': 'true', 'cluster.evacuate': evacuate },
      devices: { root: { type: 'disk', path: '/', pool: rootPool } },
      source: { type: 'image', alias: IDLE_IMAGE },
    });
    await change(name, 'start');
  }

  const statusOf = async (name: string): Promise<string> =>
    State.parse(await api.request('GET', `/1.0/instances/${name}/state`)).status;
  const repairs: (() => Promise<void>)[] = [];

  return {
    second,
    third,
    change,
    /** Waits until the server itself reports the status. */
    reaches: (name: string, status: string): Promise<void> =>
      eventually(async () => expect(await statusOf(name)).toBe(status)),
    async killSecond(): Promise<void> {
      await cluster.kill(second);
      repairs.push(() => cluster.start(second));
    },
    /** Removes the source of the pool on the third member, which notices at its next start. */
    async hidePool(): Promise<void> {
      const source = sourceOf(third);
      await rename(source, `${source}.away`);
      repairs.push(async () => {
        // A running daemon retries the pool only once a minute.
        await cluster.stop(third);
        await rename(`${source}.away`, source);
        await cluster.start(third);
      });
    },
    /** Undoes the faults, and starts the containers that were killed. */
    async repair(): Promise<void> {
      for (const repair of repairs.splice(0)) await repair();
      for (const name of ['db-1', 'web-1'])
        if ((await eventually(() => statusOf(name))) === 'Stopped') await change(name, 'start');
    },
  };
}
