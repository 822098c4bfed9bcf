import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openMemory } from '../core/history/testing/memory-store.ts';
import { ClusterResponse } from '../core/wire/api.ts';
import { startSim } from '../sim/sim.ts';
import { clusterOf, startService } from '../testing/service.ts';

it('starts with a hung disk, serves live data and reports the problem', async ({ onTestFinished }) => {
  const dataDir = await mkdtemp(join(tmpdir(), 'rollcall-disk-'));
  onTestFinished(() => rm(dataDir, { recursive: true }));
  const sim = await startSim({ members: 3 });
  onTestFinished(() => sim.close());
  const never = () => new Promise<never>(() => {});
  const service = await startService(
    { dataDir, clusters: [clusterOf(sim)] },
    {
      openStore: async () => ({
        ...openMemory(),
        ...{ write: never, last: never, at: never, changes: never, lastChangeId: never },
      }),
    },
  );
  onTestFinished(() => service.close());
  const shown = async () =>
    ClusterResponse.parse(await (await fetch(`${service.url}/api/clusters/prod`)).json());
  await expect.poll(async () => (await shown()).verdict.level).toBe('ok');
  await expect
    .poll(async () => (await shown()).snapshot.recording)
    .toMatchObject({ state: 'failing', reason: 'the disk or database is not responding' });
});
