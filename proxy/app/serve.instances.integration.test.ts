import { expect, onTestFinished, test, vi } from 'vitest';
import * as z from 'zod/mini';
import type { ClusterConfig } from '../core/config/config.ts';
import { openSqlite } from '../core/history/sqlite.ts';
import { makeScratch } from '../core/history/testing/scratch.ts';
import { valueOf } from '../core/history/testing/store-suite.ts';
import { InstanceHistory } from '../core/wire/instance-history.ts';
import { InstanceSeries, InstanceUsageResponse } from '../core/wire/instance-usage.ts';
import { type Sim, startSim } from '../sim/sim.ts';
import { clusterOf, startService } from '../testing/service.ts';

const WAIT = { timeout: 30_000, interval: 200 };

async function start(configure: (sim: Sim) => ClusterConfig) {
  const [scratch, sim] = await Promise.all([makeScratch(), startSim({ members: 3, instances: 12 })]);
  const store = valueOf(await openSqlite(scratch.path('rollcall.db')));
  const settings = { dataDir: scratch.path('.'), clusters: [configure(sim)] };
  const service = await startService(settings, { openStore: async () => store });
  onTestFinished(async () => {
    await service.close();
    await sim.close();
    await scratch.dispose();
  });
  const request = (path: string) => fetch(`${service.url}/api/clusters/prod/${path}`);
  const get = async <T>(schema: z.ZodMiniType<T>, path: string): Promise<T> =>
    z.parse(schema, await (await request(path)).json());
  /** Waits until an instance has recorded usage. */
  const recorded = await vi.waitFor(async () => {
    const at = `at=${new Date().toISOString()}`;
    const [first] = (await get(InstanceUsageResponse, `instance-usage?${at}`)).value ?? [];
    if (first === undefined) throw new Error('no usage is recorded yet');
    return { ...first, at, path: `projects/${first.project}/instances/${first.name}` };
  }, WAIT);
  return { sim, request, get, ...recorded };
}

test('an instance has its history and usage after it stopped and was deleted', async () => {
  const { sim, request, get, project, name, member, at, path } = await start((each) =>
    clusterOf(each, 'prod', each.viewer),
  );
  // On a busy machine, a late probe splits a span with an unknown one.
  const statuses = async () =>
    (await get(InstanceHistory, path)).spans
      .flatMap(({ state, status }) => (state === 'unknown' ? [] : [status ?? state]))
      .filter((status, index, all) => status !== all[index - 1]);
  // The usage can be recorded before the first instance list.
  await vi.waitFor(async () => expect(await statuses()).toEqual(['Running']), WAIT);
  await sim.control.exitInstance({ project, name });
  await vi.waitFor(async () => expect(await statuses()).toEqual(['Running', 'Stopped']), WAIT);
  const live = await get(InstanceUsageResponse, `instance-usage?member=${member}`);
  expect(live.value).not.toContainEqual(expect.objectContaining({ project, name }));

  await sim.control.deleteInstance({ project, name });
  await vi.waitFor(async () => expect(await statuses()).toEqual(['Running', 'Stopped', 'absent']), WAIT);
  expect(await get(InstanceHistory, path)).toMatchObject({
    value: null,
    events: [{ action: 'instance-deleted' }, { action: 'instance-shutdown' }],
  });
  expect(await get(InstanceHistory, `${path}?${at}`)).toMatchObject({
    value: { status: 'Running', location: member },
    events: [],
  });
  const { memoryBytes } = await get(InstanceSeries, `${path}/series?range=hour`);
  expect(memoryBytes).toContainEqual(expect.any(Number));
  expect((await request(`${path}-other`)).status).toBe(404);
  expect((await request('instance-usage?member=node-9')).status).toBe(404);
});

test('a metrics certificate provides usage while the instance list is denied', async () => {
  const { get, project, name, path } = await start((sim) => ({
    ...clusterOf(sim),
    metrics: {
      clientCertPem: sim.metrics.certPem,
      clientKeyPem: sim.metrics.keyPem,
      clientCertNotAfterMs: 4e12,
    },
  }));
  const { value } = await get(InstanceUsageResponse, 'instance-usage');
  expect(value).toContainEqual(expect.objectContaining({ project, name }));
  expect(await get(InstanceHistory, path)).toMatchObject({ part: { status: 'refused' }, value: null });
});
