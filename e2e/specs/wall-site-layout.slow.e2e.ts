/** The wall of several clusters fits its screen, and names or counts every cluster and every problem. */

import { expect, expectAccessible } from '../fixtures.ts';
import {
  type FakeCluster,
  TOO_OLD_MS,
  failed,
  fakeClustersTest as test,
  memberRow,
  offline,
  online,
  silent,
  vitals,
} from '../fixtures/fake-clusters.ts';
import { fakeFleet } from '../fixtures/fake-fleet.ts';
import {
  clustersOnMap,
  countClusters,
  countProblems,
  expectSiteFits,
  siteWallOf,
} from '../fixtures/site-wall.ts';
import { ALL_SCREENS, SCREENS } from '../fixtures/wall.ts';

const WIDE = { width: 1920, height: 1080 };

const rolesOf = (number: number): string[] =>
  number === 1 ? ['database-leader', 'database'] : number <= 3 ? ['database'] : [];

/** Each rack has six members. The first three are voters. */
const clusterOf = (key: string, count: number): FakeCluster => ({
  key,
  members: memberRow(count, (_name, number) =>
    online(`${key}-host-${String(number).padStart(2, '0')}`, rolesOf(number), {
      failure_domain: count > 6 ? `rack-${Math.ceil(number / 6)}` : 'default',
      vitals: vitals(),
    }),
  ),
});

/** A large cluster, two small ones, and single servers. */
const siteOf = (count: number): FakeCluster[] =>
  [
    clusterOf('production', 24),
    clusterOf('staging', 5),
    clusterOf('lab', 3),
    ...Array.from({ length: count }, (_, index) => clusterOf(`edge-warehouse-${index + 1}`, 1)),
  ].slice(0, count);

/** Takes the last `count` members offline. */
const withDown = (cluster: FakeCluster, count: number): FakeCluster => ({
  ...cluster,
  members: cluster.members.map((member, index) => {
    const { server_name, roles, failure_domain } = member;
    const isDown = index >= cluster.members.length - count;
    return isDown
      ? offline(server_name, undefined, { roles, failure_domain, vitals: member.vitals })
      : member;
  }),
});

for (const count of [2, 9, 50])
  test(`${count} clusters fit every screen, healthy or with a rack and a host down`, async ({
    page,
    serve,
  }) => {
    const site = siteOf(count);
    const boards = await serve(site);
    const { title, panel, lines, names, place, cells } = siteWallOf(page);
    const expectFits = async (state: string): Promise<void> => {
      for (const screen of count === 9 ? ALL_SCREENS : SCREENS) {
        await expectSiteFits(page, screen, state);
        await expect.poll(() => countClusters(page), state).toBe(count);
        await expect(cells('production')).toHaveCount(24);
      }
    };
    await page.setViewportSize(WIDE);
    await page.goto(`${boards.url}/wall?shift=off`);
    await expect(title).toHaveText(/^All \d+ servers are online$/);
    await expectSiteFits(page, WIDE, 'healthy');
    if (count <= 9) await expect(names).toHaveText(site.map(({ key }) => key));
    await expect(place('production')).toContainText(/rack-1.*rack-2.*rack-3.*rack-4/);
    await expectFits('healthy');

    boards.show(site.slice(0, 2).map((cluster, index) => withDown(cluster, index === 0 ? 6 : 1)));
    await expect(panel).toContainText(/^production·Degraded/);
    await expect(lines).toHaveText([/^staging: .*Not acknowledged$/]);
    await expect(cells('production').and(page.locator('[data-state=offline]'))).toHaveCount(6);
    await expectFits('broken');
    await expectAccessible(page, `${count} clusters, broken`);
  });

test('each of 12 unhealthy clusters and its problem is named or counted', async ({ page, serve }) => {
  const boards = await serve(
    Array.from({ length: 12 }, (_, index) =>
      withDown(
        clusterOf(`prod-eu-central-region-${index + 1}`, index === 0 ? 200 : 12),
        index === 0 ? 150 : 8,
      ),
    ),
  );
  await page.goto(`${boards.url}/wall?shift=off`);
  await expect(siteWallOf(page).panel).toContainText('prod-eu-central-region-1·');
  for (const screen of SCREENS) {
    await expectSiteFits(page, screen, 'all unhealthy');
    await expect.poll(() => countClusters(page)).toBe(12);
    await expect.poll(() => countProblems(page)).toBe(12);
  }
});

test('a hundred clusters fit, and those in trouble are named first', async ({ page, serve }) => {
  const fleet = fakeFleet(100, 30);
  const boards = await serve(fleet);
  const healthy = fleet.slice(30).map(({ key }) => key);
  await page.goto(`${boards.url}/wall?shift=off`);
  for (const screen of SCREENS) {
    await expectSiteFits(page, screen, 'a hundred clusters');
    await expect.poll(() => countClusters(page)).toBe(100);
    const { named } = await clustersOnMap(page);
    expect(named[0]).toBe('vienna-01');
    expect(named.filter((name) => healthy.includes(name))).toEqual([]);
  }
  await expectAccessible(page, 'a wall of a hundred clusters');
});

test('clusters without data and without an incident do not displace a degraded cluster', async ({
  page,
  serve,
}) => {
  const timedOut = failed('timeout', TOO_OLD_MS);
  const unknown = Array.from({ length: 11 }, (_, index) => ({
    key: `away-${index + 1}`,
    members: memberRow(3, (name, number) => online(name, rolesOf(number), { probe: silent() })),
    parts: { server: timedOut, members: timedOut },
  }));
  const boards = await serve([
    ...unknown,
    withDown(clusterOf('prod', 12), 2),
    withDown(clusterOf('test', 12), 1),
  ]);
  const { panel, lines, names, hatching } = siteWallOf(page);
  await page.goto(`${boards.url}/wall?shift=off`);
  await expectSiteFits(page, WIDE, 'without data');
  await expect(panel).toContainText(/^prod·Degraded/);
  await expect(lines).toHaveText([/^test: /]);
  await expect(names.nth(1)).toHaveAccessibleName('test: Degraded');
  await expect(hatching).toHaveCount(0);
  await expect.poll(() => countClusters(page)).toBe(13);
});
