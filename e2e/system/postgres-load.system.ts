// Checks that five proxies on one database put the same load on a cluster as one, because only one polls.
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { eventually } from '../contract/eventually.ts';
import { whyNoPostgres } from './postgres-server.ts';
import { type Proxy, type SharedProxies, startSharedProxies } from './shared-proxies.ts';

/** Long enough to include every kind of poll. */
const WINDOW_MS = 15_000;
/** The ratio would be 2 if two proxies polled, and 5 if all did. */
const MAX_RATIO = 1.5;

const whyNot = whyNoPostgres();

describe.skipIf(whyNot !== undefined)(
  `request load on a cluster${whyNot === undefined ? '' : ` (${whyNot})`}`,
  () => {
    let all: SharedProxies;
    beforeAll(async () => {
      all = await startSharedProxies({ count: 5, beatMs: 500 });
      for (const { watch } of all.proxies)
        await eventually(async () => {
          expect((await watch.cluster()).snapshot.members).toHaveLength(5);
        });
    });
    afterAll(() => all?.close());

    /** The proxy's request count since it started, from its metrics. */
    const sentBy = async ({ watch }: Proxy): Promise<number> => {
      const text = await (await fetch(`${watch.url}/metrics`)).text();
      const counts = [...text.matchAll(/^rollcall_cluster_requests_total\{.*\} (\d+)$/gm)];
      return counts.reduce((sum, [, count]) => sum + Number(count), 0);
    };
    const countClusterRequests = async (): Promise<number> => {
      await all.sim.control.clearRequests();
      await sleep(WINDOW_MS);
      return (await all.sim.control.requests()).length;
    };

    it('is the same for five proxies as for one', async () => {
      const leader = all.leader();
      const others = all.proxies.filter((proxy) => proxy !== leader);
      expect(others).toHaveLength(4);
      const ofFive = await countClusterRequests();
      expect(await Promise.all(others.map(sentBy))).toEqual([0, 0, 0, 0]);
      for (const { watch } of others) await watch.stop();
      const ofOne = await countClusterRequests();
      expect(ofOne).toBeGreaterThan(WINDOW_MS / 1000);
      expect(ofFive / ofOne).toBeLessThan(MAX_RATIO);
    });
  },
);
