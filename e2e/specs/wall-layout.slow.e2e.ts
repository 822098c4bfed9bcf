import { expect, expectAccessible } from '../fixtures.ts';
import {
  TOO_OLD_MS,
  blocked,
  fakeClustersTest as test,
  evacuated,
  failed,
  memberRow,
  offline,
  online,
  silent,
  vitals,
} from '../fixtures/fake-clusters.ts';
import {
  ALL_SCREENS,
  LARGEST_SCREEN,
  PHONE,
  SCREENS,
  cutOff,
  expectNoOverflow,
  expectReadableLayout,
  expectValidLayout,
  resizeWall,
  wallOf,
} from '../fixtures/wall.ts';

const rolesOf = (number: number): string[] =>
  number === 1 ? ['database-leader', 'database'] : number <= 3 ? ['database'] : [];

const healthyMembers = (count: number) =>
  memberRow(count, (name, number) => online(name, rolesOf(number), { vitals: vitals() }));

/**
 * Like `healthyMembers`, but each of the last four members has a different problem. In smaller clusters only
 * the last one does.
 */
const membersWithProblems = (count: number) =>
  healthyMembers(count).map((member, index) => {
    const { server_name: name, roles } = member;
    if (index === count - 1) return offline(name, undefined, { roles });
    if (count < 4) return member;
    if (index === count - 2) return evacuated(name, undefined, { roles });
    if (index === count - 3) return blocked(name, 'waiting for other members', { roles });
    return index === count - 4 ? { ...member, probe: silent() } : member;
  });

const timedOut = failed('timeout', TOO_OLD_MS);
/** One member count for each layout that shows text. */
const FOR_AXE: readonly number[] = [12, 60, 200];

for (const count of [1, 3, 12, 60, 200, 1000]) {
  test(`${count} members fit every screen, healthy or unhealthy`, async ({ page, serve }) => {
    const boards = await serve([{ key: 'prod', members: healthyMembers(count) }]);
    const { title, tiles, members, problems } = wallOf(page);
    await page.goto(`${boards.url}/wall?shift=off`);
    await expect(title).toHaveText(/online and reachable/);
    await expect(tiles).toHaveCount(count);
    // Sizes scale with the screen height, so one member count is enough to check the largest screen.
    const screens = count === 12 ? [...ALL_SCREENS, LARGEST_SCREEN] : ALL_SCREENS;
    for (const screen of screens) {
      await resizeWall(page, screen);
      await expectReadableLayout(page, screen, `well, ${screen.width} wide`);
    }
    await expect(problems).toHaveCount(0);
    if (FOR_AXE.includes(count)) await expectAccessible(page, 'well');

    // If the only member is down, all requests to the cluster fail.
    const parts = count === 1 ? { server: timedOut, members: timedOut } : {};
    boards.show([{ key: 'prod', members: membersWithProblems(count), parts }]);
    await expect(page).toHaveTitle(count === 1 ? /Unknown/ : /Degraded/);
    await expect(title).toContainText(count === 1 ? 'respond' : `node-${count} has been offline`);
    for (const screen of screens) {
      await resizeWall(page, screen);
      await expectReadableLayout(page, screen, `broken, ${screen.width} wide`);
    }
    if (count >= 200) {
      await expect(problems).toContainText(`node-${count - 1}Evacuated`);
      await expect(problems).toContainText(`node-${count - 2}Blocked`);
    }
    if (count === 1000) await expect(members).toHaveAttribute('data-form', 'heat');
    if (FOR_AXE.includes(count)) await expectAccessible(page, 'broken');
  });
}

const PROBLEMS = [
  (name: string) => offline(name),
  (name: string) => online(name, [], { probe: silent() }),
  (name: string) => evacuated(name),
  (name: string) => evacuated(name, undefined, { probe: silent() }),
  (name: string) => blocked(name, 'waiting for other members'),
];
/** Every member has a problem. The names have `length` characters and differ only at the end. */
const allBroken = (count: number, length: number) =>
  memberRow(count, (_name, number) => {
    const name = String(number).padStart(length, 'prod-eu-central-1-compute-rack-');
    const troubled = PROBLEMS[number % PROBLEMS.length]?.(name) ?? offline(name);
    return { ...troubled, roles: rolesOf(number) };
  });

test.describe('with all members unhealthy', () => {
  for (const [count, length] of [
    [3, 63],
    [12, 40],
    [60, 63],
    [200, 12],
    [1000, 40],
  ] as const) {
    test(`${count} members with ${length}-character names are named or counted`, async ({ page, serve }) => {
      const boards = await serve([{ key: 'prod-eu-central-1', members: allBroken(count, length) }]);
      const { title, members, tiles, problems } = wallOf(page);
      await page.setViewportSize({ width: 1920, height: 1080 });
      await page.goto(`${boards.url}/wall?shift=off`);
      await expect(title).toContainText(/unreachable|been offline/);
      await expect(tiles).toHaveCount(count);
      for (const screen of SCREENS) {
        await resizeWall(page, screen);
        await expectReadableLayout(page, screen, `${screen.width} wide`);
        const listed = await problems.getByRole('listitem').allTextContents();
        const rest = listed.at(-1)?.match(/^and (\d+) more( affected)?$/)?.[1];
        if (listed.length > 0)
          expect(listed.length + (rest === undefined ? 0 : Number(rest) - 1)).toBe(count);
        // Truncated names must remain distinct.
        const all = (await members.getAttribute('data-form')) === 'heat' ? problems : members;
        const names = await all.locator('bdi.font-semibold').allTextContents();
        expect(names.length).toBeGreaterThan(0);
        expect(new Set(names).size).toBe(names.length);
      }
    });
  }

  test('each of 12 clusters is named or counted without clipping', async ({ page, serve }) => {
    const clusters = Array.from({ length: 12 }, (_, index) => ({
      key: `prod-region-${index + 1}`,
      members: allBroken(index === 0 ? 200 : 12, 40),
    }));
    const boards = await serve(clusters);
    await page.goto(`${boards.url}/wall?shift=off`);
    const others = page.getByRole('complementary', { name: 'Other clusters' });
    await expect(others.getByRole('heading')).not.toHaveCount(0);
    for (const screen of SCREENS) {
      await resizeWall(page, screen);
      await expectReadableLayout(page, screen, `${screen.width} wide`);
      const texts = others.locator('h2, p, li');
      await expect.poll(() => cutOff(texts), `cut off, ${screen.width} wide`).toEqual([]);
      await expectNoOverflow(others.getByRole('list'), `${screen.width} wide`);
      const shown = await others.getByRole('heading').count();
      const rest = /and (\d+) more/.exec(await others.innerText())?.[1] ?? '0';
      expect(shown + Number(rest)).toBe(11);
    }
  });
});

// A cluster has three voters unless `cluster.max_voters` is set.
test('the quorum summary fits every screen with 5 to 51 voters', async ({ page, serve }) => {
  const VOTERS = [5, 7, 9, 51];
  const { title, database } = wallOf(page);
  const boards = await serve(
    VOTERS.map((voters) => {
      const roles = (number: number) => (number <= voters ? rolesOf(1).slice(number === 1 ? 0 : 1) : []);
      const members = memberRow(60, (name, number) =>
        number === 3 ? { ...offline(name), roles: roles(number) } : online(name, roles(number)),
      );
      return { key: `voters-${voters}`, members };
    }),
  );
  for (const voters of VOTERS) {
    await page.goto(`${boards.url}/wall/voters-${voters}?shift=off`);
    await expect(title).toContainText('node-3 has been offline');
    await expect(database).toContainText(`${voters - 1} of ${voters} voters up`);
    for (const screen of SCREENS) {
      await resizeWall(page, screen);
      await expectReadableLayout(page, screen, `${voters} voters, ${screen.width} wide`);
    }
  }
});

test('the same change on many members is grouped into one line', async ({ page, serve }) => {
  const well = healthyMembers(1000);
  const boards = await serve([{ key: 'prod', members: well }]);
  const { title, changes } = wallOf(page);
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.goto(`${boards.url}/wall`);
  await expect(title).toHaveText(/online and reachable/);
  await expect(changes).toContainText('No changes yet');
  boards.show([
    {
      key: 'prod',
      members: well.map((each, index) =>
        index < 300 ? { ...offline(each.server_name, 0), roles: each.roles } : each,
      ),
    },
  ]);
  await expect(title).toContainText('and 298 others');
  const lines = changes.getByRole('listitem');
  // The page receives only the last 200 changes, so the counts are lower bounds.
  await expect(lines.filter({ hasText: /and at least \d+ others Online → Offline$/ })).toHaveCount(1);
  await expect(lines.filter({ hasText: /and at least \d+ others unreachable$/ })).toHaveCount(1);
  await expect(lines).toHaveCount(2);
  await expect(page.locator('[data-mark=fresh]')).toHaveCount(300);
});

test('the layout fits every screen with different scale and show settings', async ({ page, serve }) => {
  const boards = await serve([{ key: 'prod', members: healthyMembers(12) }]);
  const { title, tiles, changes, database, clock, age } = wallOf(page);
  await page.goto(`${boards.url}/wall`);
  await expect(tiles).toHaveCount(12);
  // Add changes, because the list of changes also needs space.
  boards.show([{ key: 'prod', members: membersWithProblems(12) }]);
  for (const query of ['scale=0.5', 'scale=2', 'scale=3', 'show=none', 'show=clock,numbers']) {
    await page.goto(`${boards.url}/wall?${query}`);
    await expect(title).toContainText('been offline');
    const scale = Number(/scale=(.*)/.exec(query)?.[1] ?? 1);
    for (const screen of [...ALL_SCREENS, PHONE]) {
      await resizeWall(page, screen, scale);
      await expectValidLayout(page, screen, `${query}, ${screen.width} wide`);
      await expect(tiles).toHaveCount(12);
      await expect(age).toContainText('live');
    }
    if (query.startsWith('show')) {
      await expect(changes.or(database)).toHaveCount(0);
      await expect(clock).toHaveCount(query.includes('clock') ? 1 : 0);
    }
  }
});

test('tiles show load and memory unless the show setting omits them', async ({ page, serve }) => {
  const boards = await serve([{ key: 'prod', members: healthyMembers(12) }]);
  const { tiles } = wallOf(page);
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.goto(`${boards.url}/wall`);
  await expect(tiles.first()).toContainText(/load\d+\.\d+mem\d+%/);
  await page.goto(`${boards.url}/wall?show=activity,clock,quorum`);
  await expect(tiles.first()).toContainText('Online');
  await expect(tiles.first()).not.toContainText('load');
});

test('tiles show instances as marks or counts, and as unknown on a dead member', async ({ page, serve }) => {
  const instances = {
    running: 900,
    stopped: 40,
    frozen: 3,
    error: 2,
    other: 1,
    containers: 946,
    virtualMachines: 0,
  };
  const members = [
    online('node-1', rolesOf(2), { vitals: vitals() }),
    online('node-2', rolesOf(2), { vitals: vitals({ instances }) }),
    online('node-3', rolesOf(1), { vitals: vitals(), probe: silent() }),
  ];
  const boards = await serve([{ key: 'prod', members }]);
  const { tiles } = wallOf(page);
  const marksOn = (index: number) => tiles.nth(index).locator('[data-instance-marks] svg');
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.goto(`${boards.url}/wall?shift=off`);
  await expect(tiles.nth(0)).toContainText('3 running, 1 stopped');
  await expect(marksOn(0)).toHaveCount(4);
  await expect(tiles.nth(1)).toContainText('900');
  await expect(marksOn(1)).toHaveCount(0);
  await expect(tiles.nth(2)).toContainText('4 unknown, 3 were running');
  await expect(tiles.nth(2)).not.toContainText(/leader|mem|load/);
  for (const screen of ALL_SCREENS) {
    await resizeWall(page, screen);
    await expectReadableLayout(page, screen, `instances, ${screen.width} wide`);
  }
});

test('clusters without data do not displace a degraded cluster', async ({ page, serve }) => {
  const unknown = Array.from({ length: 11 }, (_, index) => ({
    key: `away-${index + 1}`,
    members: memberRow(3, (name, number) => online(name, rolesOf(number), { probe: silent() })),
    parts: { server: timedOut, members: timedOut },
  }));
  const degraded = ['prod', 'test'].map((key) => ({ key, members: membersWithProblems(12) }));
  const boards = await serve([...unknown, ...degraded]);
  const others = page.getByRole('complementary', { name: 'Other clusters' });
  await page.goto(`${boards.url}/wall?shift=off`);
  await expect(wallOf(page).verdict).toContainText('prod');
  await expect(others.getByRole('heading').first()).toHaveText('test');
  await expect(others).toContainText(/and (\d+) more: \1 Unknown/);
});

test('long names omit their common domain', async ({ page, serve }) => {
  const named = (index: number): string => `rack${index}-node-07.dc2.example.net`;
  const members = memberRow(12, (_name, number) =>
    number === 12 ? offline(named(12)) : online(named(number), rolesOf(number)),
  );
  const boards = await serve([{ key: 'prod', members }]);
  const { title, tiles } = wallOf(page);
  await page.goto(`${boards.url}/wall?shift=off`);
  await expect(title).toContainText('rack12-node-07.dc2.example.net has been offline');
  await expect(tiles.last().locator('bdi').first()).toHaveText('rack12-node-07');
  await expect(
    page.getByRole('listitem', { name: /^rack12-node-07\.dc2\.example\.net: Offline/ }),
  ).toBeVisible();
  for (const screen of ALL_SCREENS) {
    await resizeWall(page, screen);
    await expect(tiles).toHaveCount(12);
    await expectReadableLayout(page, screen, `long names, ${screen.width} wide`);
  }
});
