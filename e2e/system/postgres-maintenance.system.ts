// Checks that another proxy continues a rolling maintenance run when the proxy that drives it is killed.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MaintenanceReport } from '../../proxy/wire/maintenance-run.ts';
import type { MaintenanceStep } from '../../proxy/wire/maintenance-summary.ts';
import { waitFor } from '../../proxy/testing/wait-for.ts';
import { whyNoPostgres } from './postgres-server.ts';
import { KEY, type Proxy, type SharedProxies, startSharedProxies } from './shared-proxies.ts';

const INSTANCES = ['a', 'b', 'c', 'd', 'e', 'f'];

const whyNot = whyNoPostgres();

const post = ({ watch }: Proxy, path: string, body: object): Promise<Response> =>
  fetch(`${watch.url}/api/clusters/${KEY}/maintenance${path}`, {
    method: 'POST',
    headers: { 'x-rollcall': '1', 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });

const reportAt = async ({ watch }: Proxy, id: string): Promise<MaintenanceReport> =>
  MaintenanceReport.parse(await watch.ask(`/maintenance/${id}`));

async function reaches(proxy: Proxy, id: string, step: MaintenanceStep): Promise<void> {
  const run = await waitFor(async () => {
    const current = await reportAt(proxy, id);
    if (current.pause === null) expect(current.members[0]?.step).toBe(step);
    return current;
  });
  expect(run.pause).toBeNull();
}

describe.skipIf(whyNot !== undefined)(
  `rolling maintenance with two proxies${whyNot === undefined ? '' : ` (${whyNot})`}`,
  () => {
    let all: SharedProxies;
    let one: Proxy;
    let two: Proxy;
    beforeAll(async () => {
      all = await startSharedProxies({
        count: 2,
        beatMs: 500,
        acting: true,
        // Slow enough to kill a proxy during an evacuation.
        cluster: { members: 3, speed: 1, instances: 0, version: 'lxd-5.21' },
      });
      const [first, second] = all.proxies;
      if (first === undefined || second === undefined) throw new Error('expected two proxies');
      [one, two] = [first, second];
      const config = { 'cluster.evacuate': 'migrate', 'limits.memory': '1GiB' };
      for (const name of INSTANCES)
        await all.sim.control.createInstance({ name, member: 'node-2', status: 'Running', config });
    });
    afterAll(() => all?.close());

    const writeCount = async (): Promise<number> =>
      (await all.sim.control.requests()).filter(({ method }) => method !== 'GET').length;

    it('is taken over during the evacuation and the restore, and sends each request once', async () => {
      const id = randomUUID();
      // Only one proxy runs at first, so that the one that is killed is the driver.
      await two.watch.kill();
      expect((await post(one, '', { id, members: ['node-2'], waitFor: 'continue' })).status).toBe(202);
      await reaches(one, id, 'evacuating');
      await waitFor(async () => expect(await writeCount()).toBe(1));
      await one.watch.kill();
      await two.watch.start();
      await reaches(two, id, 'ready');

      await one.watch.start();
      expect((await post(one, `/${id}/commands`, { command: 'continue', member: 'node-2' })).status).toBe(
        200,
      );
      await waitFor(async () => expect(await writeCount()).toBe(2));
      await two.watch.kill();
      await reaches(one, id, 'done');
      await two.watch.start();

      expect(await reportAt(two, id)).toMatchObject({
        state: 'done',
        downtime: { length: INSTANCES.length },
      });
      expect(await writeCount()).toBe(2);
      const instances = await all.sim.control.instances();
      expect(new Set(instances.map(({ status, member }) => `${status} ${member}`))).toEqual(
        new Set(['Running node-2']),
      );
    });

    it('accepts one of two simultaneous starts, and one of two simultaneous aborts', async () => {
      const ids = [randomUUID(), randomUUID()];
      const starts = await Promise.all(
        [one, two].map((proxy, index) => post(proxy, '', { id: ids[index], members: ['node-3'] })),
      );
      expect(starts.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([202, 409]);
      const id = ids[starts.findIndex(({ status }) => status === 202)];
      const aborts = await Promise.all(
        [one, two].map((proxy) => post(proxy, `/${id}/commands`, { command: 'abort' })),
      );
      expect(aborts.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([200, 409]);
    });
  },
);
