/** Lets many viewers of different ranges look for the cause while a rack is down. */

import { setTimeout as sleep } from 'node:timers/promises';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import { CLUSTER_KEY } from '../actors/rollcall.ts';
import { serverName } from '../actors/simulated-site.ts';
import type { Omission, Part, Visit } from './part.ts';
import { failRack } from './target.ts';

const VIEWERS = 50;
const RANGES = ['hour', 'day', 'day', 'week', 'month'];
/** The viewers arrive within this time. */
const ARRIVAL_MS = 20 * SECOND_MS;
const MEMBERS = 3;

type Request = { name: string; path: string };

/** Half of the viewers open the cluster's usage, and the others that of a member. Each passes the overview. */
function requestsOfViewer(viewer: number): Request[] {
  const [range = '', cluster] = [RANGES[viewer % RANGES.length], `/api/clusters/${CLUSTER_KEY}`];
  const member = `${cluster}/members/${serverName(CLUSTER_KEY, viewer % MEMBERS)}`;
  return [
    { name: 'digest', path: `/api/digest?cluster=${CLUSTER_KEY}` },
    viewer % 2 === 0
      ? { name: `cluster's usage, ${range}`, path: `${cluster}/usage?range=${range}` }
      : { name: `member's usage, ${range}`, path: `${member}/usage?range=${range}` },
  ];
}

export const viewers: Part = {
  sortedBy: 'slowest s',
  async *visitAll({ target: { rollcall, site }, minutes, isSelected }) {
    const seconds = new Map<string, number[]>();
    const failures: Omission[] = [];
    const view = async (viewer: number): Promise<void> => {
      await sleep((ARRIVAL_MS * viewer) / VIEWERS);
      for (let minute = 0; minute < minutes; minute += 1) {
        if (minute > 0) await sleep(MINUTE_MS);
        for (const { name, path } of requestsOfViewer(viewer).filter((each) => isSelected(each.name))) {
          const startMs = performance.now();
          const response = await fetch(rollcall.url + path);
          const text = await response.text();
          seconds.getOrInsert(name, []).push((performance.now() - startMs) / SECOND_MS);
          if (!response.ok)
            failures.push({ name, reason: `HTTP ${response.status}: ${text}`, isFailure: true });
        }
      }
    };
    await failRack(site, rollcall.url, () =>
      Promise.all(Array.from({ length: VIEWERS }, (_, each) => view(each))),
    );
    yield* failures;
    yield* Array.from(seconds, ([name, all]): Visit => ({
      name,
      costs: {
        'slowest s': Math.max(...all),
        'mean s': all.reduce((sum, each) => sum + each) / all.length,
        requests: all.length,
      },
    }));
  },
};
