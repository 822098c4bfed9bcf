/** Running containers on a real cluster, and a storage pool that a member can lose. */
import { mkdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import * as z from 'zod/mini';
import type { TestCluster } from '../../clusters/cluster.ts';
import { IDLE_IMAGE } from '../../clusters/idle-image.ts';
import { eventually } from '../../contract/eventually.ts';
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

  return {
    api,
    second,
    third,
    change,
    /** Waits until the server itself reports the status. */
    async reaches(name: string, status: string): Promise<void> {
      await eventually(async () => {
        const state = State.parse(await api.request('GET', `/1.0/instances/${name}/state`));
        if (state.status !== status) throw new Error(`${name} is ${state.status}, not ${status}`);
      });
    },
    hidePool: (member: string) => rename(sourceOf(member), `${sourceOf(member)}.away`),
    returnPool: (member: string) => rename(`${sourceOf(member)}.away`, sourceOf(member)),
  };
}
