/** The wall fits its screen for any number of members and clusters, any names and any scale. */

import type { Locator, Page } from '@playwright/test';
import { expect, expectAccessible, keyboardOf, expectInside } from '../fixtures.ts';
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
import { LAPTOP, longName } from '../fixtures/long-names.ts';
import { clustersOnMap, expectSiteFits, siteWallOf } from '../fixtures/site-wall.ts';
import {
  ALL_SCREENS,
  LARGEST_SCREEN,
  PHONE,
  SCREENS,
  expectNoOverflow,
  expectReadableLayout,
  expectValidLayout,
  resizeWall,
  wallOf,
  fontPx,
} from '../fixtures/wall.ts';

const WIDE = { width: 1920, height: 1080 };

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

/** Counts the members that have a tile or are part of an "and N more" below the tiles. */
async function countMembers(page: Page): Promise<number> {
  const { tiles, apart } = wallOf(page);
  const rests = await page.locator('div:has(> [data-form]) + p').allInnerTexts();
  return rests.reduce((sum, text) => sum + restIn(text), await tiles.or(apart).count());
}

for (const count of [1, 3, 20, 200, 1000]) {
  test(`${count} members fit every screen, healthy or unhealthy`, async ({ page, serve }) => {
    const boards = await serve([{ key: 'prod', members: healthyMembers(count) }]);
    const { title, tiles, apart } = wallOf(page);
    await page.setViewportSize(WIDE);
    await page.goto(`${boards.url}/wall?shift=off&theme=${count === 20 ? 'light' : 'dark'}`);
    await expect(title).toContainText('online');
    if (count <= 200) await expect(tiles).toHaveCount(count);
    // Sizes scale with the screen height, so one member count is enough for the other sizes.
    const screens = count === 20 ? [...ALL_SCREENS, LARGEST_SCREEN] : SCREENS;
    for (const screen of screens) {
      await resizeWall(page, screen);
      await expectReadableLayout(page, screen, `well, ${screen.width} wide`);
      await expect.poll(() => countMembers(page)).toBe(count);
    }
    await expect(apart).toHaveCount(0);

    // If the only member is down, all requests to the cluster fail.
    const parts = count === 1 ? { server: timedOut, members: timedOut } : {};
    boards.show([{ key: 'prod', members: membersWithProblems(count), parts }]);
    await expect(page).toHaveTitle(count === 1 ? /Unknown/ : /Degraded/);
    await expect(title).toContainText(count === 1 ? 'The cluster is unreachable' : `node-${count}`);
    for (const screen of screens) {
      await resizeWall(page, screen);
      await expectReadableLayout(page, screen, `broken, ${screen.width} wide`);
    }
    if (count >= 200)
      await expect(apart).toContainText([`node-${count - 2}Blocked`, `node-${count - 1}Evacuated`]);
    if (count === 20 || count === 200) await expectAccessible(page, 'broken');
  });
}

for (const count of [4, 12, 50])
  test(`${count} compact tiles have whole host names and show a high load`, async ({ page, serve }) => {
    const healthy = memberRow(count, (_name, number) =>
      online(longName(number), rolesOf(number), {
        vitals: vitals({ cpuThreads: 4, load: [number === 2 ? 6 : 1, 1, 1] }),
      }),
    );
    const boards = await serve([{ key: 'prod', members: healthy }]);
    const { title, tiles } = wallOf(page);
    await page.goto(`${boards.url}/wall?shift=off`);
    for (const [word, members] of [
      ['online', healthy],
      ['offline', healthy.with(count - 1, offline(longName(count)))],
    ] as const) {
      boards.show([{ key: 'prod', members }]);
      await expect(title).toContainText(word);
      for (const screen of [WIDE, LAPTOP]) {
        await resizeWall(page, screen);
        await expectReadableLayout(page, screen, `${word}, ${screen.width} wide`);
        await expect(tiles.first()).toContainText(longName(1));
        await expect(tiles.filter({ hasText: 'load' })).toHaveText(/-02.*load 150%/);
      }
    }
  });

test('a critical cluster is readable on every screen', async ({ page, serve }) => {
  const members = healthyMembers(3).map((member, index) =>
    index === 0 ? member : { ...member, probe: silent() },
  );
  const boards = await serve([{ key: 'prod', members, parts: { members: timedOut } }]);
  await page.goto(`${boards.url}/wall?shift=off`);
  await expect(wallOf(page).title).toContainText('Quorum is lost');
  for (const screen of ALL_SCREENS) {
    await resizeWall(page, screen);
    await expectReadableLayout(page, screen, `${screen.width} wide`);
  }
  await expectAccessible(page, 'critical');
});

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

    [60, 63],

    [1000, 40],
  ] as const) {
    test(`${count} members with ${length}-character names are named or counted`, async ({ page, serve }) => {
      const boards = await serve([{ key: 'prod-eu-central-1', members: allBroken(count, length) }]);
      const { title, tiles, apart } = wallOf(page);
      await page.setViewportSize(WIDE);
      await page.goto(`${boards.url}/wall?shift=off`);
      await expect(title).toContainText(/unreachable|offline/);
      for (const screen of SCREENS) {
        await resizeWall(page, screen);
        await expectReadableLayout(page, screen, `${screen.width} wide`);
        await expect.poll(() => countMembers(page)).toBe(count);
        // Truncated names must remain distinct.
        const names = await tiles.or(apart).locator('p:first-child > svg + .font-semibold').allTextContents();
        expect(names.length).toBeGreaterThan(0);
        expect(new Set(names).size).toBe(names.length);
      }
    });
  }
});

// A cluster has three voters unless `cluster.max_voters` is set.
test('the quorum summary fits every screen with 5 to 51 voters', async ({ page, serve }) => {
  const VOTERS = [5, 51];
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
    await expect(title).toContainText('node-3 is offline');
    await expect(database).toContainText(`${voters - 1} of ${voters} voters`);
    for (const screen of SCREENS) {
      await resizeWall(page, screen);
      await expectReadableLayout(page, screen, `${voters} voters, ${screen.width} wide`);
    }
  }
});

test('the layout fits every screen with different scale and show settings', async ({ page, serve }) => {
  const boards = await serve([{ key: 'prod', members: healthyMembers(12) }]);
  const { title, tiles, lastIncident, database, clock, age } = wallOf(page);
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.goto(`${boards.url}/wall`);
  await expect(tiles.first()).toContainText('3 runningmemory 25% · storage 20%');
  boards.show([{ key: 'prod', members: membersWithProblems(12) }]);
  for (const query of ['scale=0.5', 'scale=3', 'show=none', 'show=clock,numbers']) {
    await page.goto(`${boards.url}/wall?${query}`);
    await expect(title).toContainText(/offline|unreachable/);
    const scale = Number(/scale=(.*)/.exec(query)?.[1] ?? 1);
    for (const screen of [PHONE, ...SCREENS]) {
      await resizeWall(page, screen, scale);
      await expectValidLayout(page, screen, `${query}, ${screen.width} wide`);
      // The title names the two members that are down.
      await expect.poll(() => countMembers(page)).toBe(10);
      await expect(age).toContainText('live');
    }
    if (query.startsWith('show')) {
      await expect(lastIncident.or(database)).toHaveCount(0);
      await expect(clock).toHaveCount(query.includes('clock') ? 1 : 0);
      await resizeWall(page, { width: 1920, height: 1080 });
      await expect(tiles.first().filter({ hasText: 'memory' })).toHaveCount(
        query.includes('numbers') ? 1 : 0,
      );
    }
  }
});

test('several problems share the area, worst first', async ({ page, serve }) => {
  const fullestPool = { name: 'local', usedBytes: 97, totalBytes: 100 };
  const members = healthyMembers(6)
    .with(3, online('node-4', [], { vitals: vitals({ fullestPool }) }))
    .with(4, blocked('node-5', 'waiting for other members'))
    .with(5, offline('node-6'));
  const boards = await serve([{ key: 'prod', members }]);
  const { problems } = wallOf(page);
  await page.setViewportSize(WIDE);
  await page.goto(`${boards.url}/wall?shift=off`);
  await expect(problems.getByRole('heading')).toHaveText([/node-6 is offline/, /node-5/, /full on node-4/]);
  for (const screen of SCREENS) {
    await resizeWall(page, screen);
    await expectReadableLayout(page, screen, `${screen.width} wide`);
  }
});

test('long names are shortened where they are alike', async ({ page, serve }) => {
  const named = (index: number): string => `rack${index}-node-07.dc2.europe-west.infrastructure.example.net`;
  const members = memberRow(20, (_name, number) =>
    number === 20 ? offline(named(20)) : online(named(number), rolesOf(number)),
  );
  const boards = await serve([{ key: 'prod', members }]);
  const { title, tiles } = wallOf(page);
  await page.goto(`${boards.url}/wall?shift=off`);
  await resizeWall(page, WIDE);
  await expect(title).toContainText('rack20-node-07.dc2.europe-west.infrastructure.example.net is offline');
  await expect(tiles.last().locator('bdi').first()).toHaveText(/^rack19-node-07[-.\w]*…$/);
  await expect(tiles.last()).toHaveAccessibleName(
    'rack19-node-07.dc2.europe-west.infrastructure.example.net: Online',
  );
  for (const screen of SCREENS) {
    await resizeWall(page, screen);
    await expect.poll(() => countMembers(page)).toBe(19);
    await expectReadableLayout(page, screen, `long names, ${screen.width} wide`);
  }
});

test.describe('with the proxy down', () => {
  test.use({ failedRequestsExpected: true });

  test("every screen shows the verdict's cluster and when the data went stale", async ({ page, serve }) => {
    const name = 'prod-eu-central-1';
    const members = memberRow(12, (each, number) => (number === 3 ? offline(each) : online(each)));
    const boards = await serve([{ key: name, members }]);
    const { verdict } = wallOf(page);
    await page.clock.install();
    const keyboard = keyboardOf(page);
    await page.goto(`${boards.url}/wall?shift=off`);
    await expect(verdict).toContainText('Degraded');
    for (const screen of SCREENS) {
      await resizeWall(page, screen);
      await expect(verdict.getByText(name)).toBeVisible();
      await expect(verdict.locator('time')).toBeVisible();
      await expectReadableLayout(page, screen, `fresh, ${screen.width} wide`);
    }
    // Let the lazy chunks load before stopping the proxy.
    await keyboard.arrived();
    await boards.close();
    await page.clock.fastForward('30:00:00');
    await expect(verdict).toContainText(/No fresh data.*since \d+ \w+ \d{4}, \d\d:\d\d/);
    for (const screen of [...SCREENS, PHONE]) {
      await resizeWall(page, screen);
      await expectInside(verdict.locator('time').or(verdict.locator('p')), verdict);
      await expectValidLayout(page, screen, `old, ${screen.width} wide`);
      expect((await fontPx(verdict.locator('time')))[0]).toBeGreaterThanOrEqual(
        Math.min(screen.height, 2 * screen.width) / 45,
      );
    }
  });

  for (const count of [12, 200]) {
    test(`the last known state of ${count} members is shown as stale`, async ({ page, serve }) => {
      const was = new Map([
        ['node-3', offline('node-3')],
        ['node-7', online('node-7', [], { probe: silent() })],
        ['node-9', evacuated('node-9')],
      ]);
      const members = memberRow(count, (name) => was.get(name) ?? online(name));
      const boards = await serve([{ key: 'prod', members }]);
      const { title, tiles, apart } = wallOf(page);
      await page.setViewportSize(WIDE);
      await page.clock.install();
      const keyboard = keyboardOf(page);
      await page.goto(`${boards.url}/wall?shift=off`);
      await expect(title).toContainText('node-3 and node-7 are unreachable');
      await expect(page.locator('.tone-online').first()).toBeVisible();
      // Let the lazy chunks load before stopping the proxy.
      await keyboard.arrived();
      await boards.close();
      await page.clock.fastForward('31:00');
      await expect(page.locator('main[data-stale]')).toBeVisible();
      for (const screen of SCREENS) {
        await resizeWall(page, screen);
        await expectReadableLayout(page, screen, `stale, ${screen.width} wide`);
        await expect(page.locator('.loud, .tone-online, .tone-offline, .tone-evacuated')).toHaveCount(0);
        await expect(tiles.or(apart)).toContainText([
          'node-3was Offline',
          'node-7was Unreachable',
          'node-9was Evacuated',
        ]);
        await expect.poll(() => countMembers(page)).toBe(count);
      }
    });
  }
});

const UPRIGHT = { width: 1080, height: 1920 };
const DAY_MS = 86_400_000;

const HEBREW = ['שרת-ייצור-2', 'שרת-ייצור-7'];
const rtlMembers = (broken: number) =>
  memberRow(12, (each, number) => {
    const name = HEBREW[number - 1] ?? each;
    return number <= broken ? offline(name) : online(name);
  });
const brokenRow = (count: number, broken: readonly number[], prefix = 'node-', forMs?: number) =>
  memberRow(count, (_name, number) => {
    const name = `${prefix}${number}`;
    return broken.includes(number) ? offline(name, forMs) : online(name);
  });

/** Returns the x coordinate of the text's left edge. */
const textLeft = (text: Locator): Promise<number> =>
  text.evaluate(
    (element: {
      ownerDocument: {
        createRange(): {
          selectNodeContents(of: unknown): void;
          getBoundingClientRect(): { left: number };
        };
      };
    }) => {
      const range = element.ownerDocument.createRange();
      range.selectNodeContents(element);
      return range.getBoundingClientRect().left;
    },
  );

/** Parses the count from "and N more" or "+N". */
const restIn = (words: string): number =>
  Number(/(?:and |\+)([\d,]+)( more|$)/.exec(words)?.[1]?.replace(',', '') ?? 0);

test('right-to-left names do not reverse sentences or lists', async ({ page, serve }) => {
  const boards = await serve([
    { key: 'alpha', members: rtlMembers(2) },
    { key: 'beta', members: rtlMembers(2) },
  ]);
  const { title, tiles } = wallOf(page);
  await page.setViewportSize(WIDE);
  await page.goto(`${boards.url}/wall?shift=off`);
  const line = siteWallOf(page).lines.locator('bdi').first();
  await expect(line).toContainText(`beta: ${HEBREW.join(' and ')} are offline`);
  await expect(line).toHaveCSS('direction', 'ltr');
  for (const path of ['/wall', '/wall/alpha']) {
    await page.goto(`${boards.url}${path}?shift=off`);
    await expect(title).toContainText(`${HEBREW.join(' and ')} are offline`);
    await expect(title.locator('bdi')).toHaveText(HEBREW);
    // Retry, because the layout can shift between the two measurements.
    await expect(async () => {
      expect(await textLeft(title.locator('bdi').first())).toBeCloseTo(await textLeft(title), 0);
    }).toPass();
  }
  // At this size both names are on one line, in left-to-right order.
  await page.goto(`${boards.url}/wall/alpha?shift=off&scale=0.5`);
  await resizeWall(page, WIDE, 0.5);
  const [first, second] = [title.locator('bdi').first(), title.locator('bdi').last()];
  expect(await textLeft(first)).toBeLessThan(await textLeft(second));

  boards.show([{ key: 'alpha', members: rtlMembers(0) }]);
  await page.goto(`${boards.url}/wall/alpha?shift=off`);
  const tile = tiles.filter({ hasText: HEBREW[0] ?? '' });
  const [name, icon] = [tile.locator('bdi').first(), await tile.locator('svg').boundingBox()];
  // The name follows its icon, like any other.
  expect(await textLeft(name)).toBeLessThan((icon?.x ?? 0) + 2 * (icon?.width ?? 0));
});

test('every unhealthy member is named or counted at any font size', async ({ page, serve }) => {
  const broken = [2, 3, 7, 10, 12, 17, 22, 24, 27];
  const long = brokenRow(30, broken, 'hypervisor-rack-production-frankfurt-', 4 * DAY_MS);
  const boards = await serve([{ key: 'prod', members: long }]);
  const { title, verdict, apart } = wallOf(page);
  for (const scale of [1, 3]) {
    await page.goto(`${boards.url}/wall?shift=off&scale=${scale}`);
    await expect(title).toContainText('9 members are offline');
    for (const screen of [UPRIGHT, PHONE]) {
      const state = `${screen.width} wide, scale ${scale}`;
      await resizeWall(page, screen, scale);
      await expectValidLayout(page, screen, state);
      await expectInside(verdict.locator('time'), verdict);
      await expect(apart.first(), state).toContainText('Offline');
      await expect.poll(() => countMembers(page), state).toBe(30);
    }
  }
});

const LONG = 'kubernetes-production-frankfurt-';
const ENDS = ['alpha', 'beta', 'gamma', 'delta'];

/** Checks that every cluster is either counted in `rest` or shown with the distinct end of its name. */
async function expectDistinctNames(names: readonly string[], rest: number, state: string): Promise<void> {
  expect(names.length + rest, `${state}: ${names.join(' | ')}`).toBe(ENDS.length);
  for (const name of names) {
    expect(
      ENDS.some((end) => name.endsWith(end.slice(-2))),
      `${state}: ${name}`,
    ).toBe(true);
  }
}

test('long cluster names stay distinct, and clusters that do not fit are counted', async ({
  page,
  serve,
}) => {
  const boards = await serve(
    ENDS.map((end, index) => ({ key: `${LONG}${end}`, members: brokenRow(60, index < 2 ? [2, 7, 9] : []) })),
  );
  const strip = page.getByRole('list', { name: 'Clusters' });
  for (const scale of [1, 3]) {
    // Skip the phone at scale 3, which is meant for a viewing distance of 15 meters.
    const screens = scale === 1 ? [...SCREENS, PHONE] : SCREENS;
    await page.goto(`${boards.url}/wall?shift=off&scale=${scale}`);
    for (const screen of screens) {
      const state = `${screen.width} wide, scale ${scale}`;
      await expectSiteFits(page, screen, `scale ${scale}`);
      const { named, counted } = await clustersOnMap(page);
      expect(named.length, state).toBeGreaterThan(0);
      await expectDistinctNames(named, counted, state);
    }
    await page.goto(`${boards.url}/wall?shift=off&rotate=5m&scale=${scale}`);
    await expect(strip).toBeVisible();
    for (const screen of screens) {
      const state = `in turns, ${screen.width} wide, scale ${scale}`;
      await resizeWall(page, screen, scale);
      await expectValidLayout(page, screen, state);
      await expectInside(strip.getByRole('listitem'), strip);
      await expectNoOverflow(strip, state);
      await expectDistinctNames(
        await strip.locator('bdi').allInnerTexts(),
        restIn(await strip.getByRole('listitem').last().innerText()),
        state,
      );
    }
  }
});
