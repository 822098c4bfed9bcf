/** Sums the layout shifts of an overview that stays open while a member loses power and returns. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright';
import { LAPTOP, longName } from '../e2e/fixtures/long-names.ts';
import { startBrowser } from './actors/browser.ts';
import { CLUSTER_KEY, startRollcall } from './actors/rollcall.ts';
import { type Upstream, startSimulated } from './actors/upstream.ts';
import { VERSIONS, type Version, prepareCheckouts } from './harness/baseline.ts';
import { compared } from './harness/budget.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults } from './harness/report.ts';
import { type Scope, inScope } from './harness/scope.ts';
import { type Shift, recordShifts } from './page/layout-shifts.ts';

const MEMBERS = 4;
const INSTANCES = 12;
/** Long enough for the server to report the member as offline, and for an incident to open. */
const OUTAGE_MS = 45_000;
/** Lets the slower polls catch up with a healthy cluster. */
const SETTLE_MS = 10_000;
const HEALTHY_DEADLINE_MS = 180_000;
/** Smaller shifts are counted, but not listed. */
const MIN_LISTED_SCORE = 0.002;

type Outage = Record<Version, Shift[]>;

async function control({ controlUrl }: Upstream, fault: string, body: object): Promise<void> {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(`${controlUrl}/${fault}`, {
    method: 'POST',
    headers,
    body: JSON.stringify(body),
  });
  if (!response.ok) throw new Error(`the simulator rejected ${fault}: ${await response.text()}`);
}

/** Both versions watch the same outage. */
async function watchOutage(scope: Scope, browser: Browser): Promise<Outage> {
  const checkouts = prepareCheckouts();
  const upstream = await startSimulated(scope, MEMBERS, INSTANCES);
  for (let number = 1; number <= MEMBERS; number += 1)
    await control(upstream, 'rename', { member: `node-${number}`, to: longName(number) });
  const pages = await Promise.all(
    VERSIONS.map(async (version) => {
      const { url } = await startRollcall(scope, upstream, { checkout: checkouts[version] });
      const page = scope.own(await browser.newPage({ viewport: LAPTOP }));
      await page.goto(`${url}/clusters/${CLUSTER_KEY}`);
      return page;
    }),
  );
  const settle = async (): Promise<void> => {
    const name = `All ${MEMBERS} members are online`;
    const timeout = HEALTHY_DEADLINE_MS;
    for (const page of pages) {
      await page.getByRole('heading', { name }).waitFor({ timeout });
      await page.getByRole('link', { name: 'View incident' }).waitFor({ state: 'hidden', timeout });
    }
    await sleep(SETTLE_MS);
  };

  await settle();
  const recordings = await Promise.all(pages.map((page) => page.evaluateHandle(recordShifts)));
  await control(upstream, 'cutPower', { member: longName(2) });
  await sleep(OUTAGE_MS);
  await control(upstream, 'start', { member: longName(2) });
  await settle();
  const [baseline = [], current = []] = await Promise.all(recordings.map((each) => each.jsonValue()));
  return { baseline, current };
}

const sumOf = (shifts: readonly Shift[]): number => shifts.reduce((sum, { score }) => sum + score, 0);

function describeShifts(version: Version, shifts: readonly Shift[]): string {
  const tops = shifts.map(({ tableTop }) => tableTop).filter((top, index, all) => top !== all[index - 1]);
  const listed = shifts.filter(({ score }) => score >= MIN_LISTED_SCORE);
  return [
    `${version}, first round: the table's top was at ${tops.join(', ')} px.`,
    ...listed.map(({ score, elements }) => `  - ${figure(score)}: ${elements}`),
  ].join('\n');
}

await runBenchmark({
  name: 'layout-shift',
  summary: 'Summed layout shift of the overview during an outage and its recovery.',
  option: ['rounds', 2],
  async measure(rounds, scope, progress): Promise<BenchmarkResults> {
    const browser = await startBrowser(scope);
    const outages: Outage[] = [];
    for (let round = 1; round <= rounds; round += 1) {
      progress(`round ${round} of ${rounds}`);
      outages.push(await inScope((own) => watchOutage(own, browser)));
    }
    return {
      budgets: [
        compared('summed layout shift', 'points', (version) => outages.map((each) => sumOf(each[version]))),
      ],
      notes: [
        'The pointer is outside the table, so the rows are reordered.',
        ...VERSIONS.map((version) => describeShifts(version, outages[0]?.[version] ?? [])),
      ],
    };
  },
});
