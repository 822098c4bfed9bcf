// Checks that another proxy takes over a running action when the proxy that started it is killed.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Action, type ActionRun, ActionsResponse } from '../../proxy/wire/action.ts';
import { AuditResponse } from '../../proxy/wire/audit.ts';
import { eventually } from '../contract/eventually.ts';
import { whyNoPostgres } from './postgres-server.ts';
import { KEY, type Proxy, type SharedProxies, startSharedProxies } from './shared-proxies.ts';

const INSTANCES = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
const OURS = { 'x-rollcall': '1', 'content-type': 'application/json' };

const whyNot = whyNoPostgres();

describe.skipIf(whyNot !== undefined)(
  `an action on one of three proxies${whyNot === undefined ? '' : ` (${whyNot})`}`,
  () => {
    let all: SharedProxies;
    beforeAll(async () => {
      all = await startSharedProxies({
        beatMs: 500,
        acting: true,
        // Slow enough to kill a proxy during the action.
        cluster: { members: 3, speed: 0.3, instances: 0, version: 'lxd-6' },
      });
      for (const name of INSTANCES) {
        await all.sim.control.createInstance({ name, member: 'node-2' });
        await all.sim.control.startInstance({ name });
      }
    });
    afterAll(() => all?.close());

    const beginAt = ({ watch }: Proxy, id: string, action: Action): Promise<Response> =>
      fetch(`${watch.url}/api/clusters/${KEY}/actions`, {
        method: 'POST',
        headers: OURS,
        body: JSON.stringify({ id, action }),
      });
    const ordersGiven = async (): Promise<number> =>
      (await all.sim.control.requests()).filter(({ method }) => method !== 'GET').length;
    const runAt = async ({ watch }: Proxy, id: string): Promise<ActionRun> => {
      const run = ActionsResponse.parse(await watch.ask('/actions')).runs.find((each) => each.id === id);
      if (run === undefined) throw new Error('the run is not listed');
      return run;
    };

    it('is visible on every proxy and completes once after its proxy is killed', async () => {
      const leader = all.leader();
      const [first, ...others] = all.proxies.filter((proxy) => proxy !== leader);
      if (first === undefined || leader === undefined) throw new Error('expected three proxies');
      const id = randomUUID();
      const begun = await beginAt(first, id, { kind: 'evacuate', member: 'node-2', mode: 'migrate' });
      expect(begun.status).toBe(202);
      const left = [leader, ...others];
      await eventually(async () => {
        for (const proxy of left)
          expect(await runAt(proxy, id)).toMatchObject({ state: 'running', progress: { total: 8 } });
      });
      await first.watch.kill();
      await eventually(async () => {
        for (const proxy of left)
          expect(await runAt(proxy, id)).toMatchObject({ state: 'done', instances: { moved: 8 } });
      });
      await first.watch.start();
      expect(await runAt(first, id)).toMatchObject({ state: 'done' });
      const audit = AuditResponse.parse(await (await fetch(`${leader.watch.url}/api/audit`)).json());
      expect(audit.entries.map(({ kind }) => kind)).toEqual(['action-ended', 'action-begun']);
      expect(await ordersGiven()).toBe(1);
    });

    it('is rejected while another proxy acts on the same member, even simultaneously', async () => {
      await all.sim.control.clearRequests();
      const restore: Action = { kind: 'restore', member: 'node-2', moveBack: true };
      const answers = await Promise.all(all.proxies.map((proxy) => beginAt(proxy, randomUUID(), restore)));
      expect(answers.filter(({ status }) => status === 202)).toHaveLength(1);
      expect(answers.filter(({ status }) => status === 409)).toHaveLength(2);
      expect(await ordersGiven()).toBe(1);
    });
  },
);
