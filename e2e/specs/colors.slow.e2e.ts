/**
 * Checks rendered colors and shapes for all vision types. The clusters are static, so one screenshot is
 * enough.
 */

import type { Locator, Page } from '@playwright/test';
import { type Dashboard, expect } from '../fixtures.ts';
import {
  type PixelSample,
  contrast,
  sampleByVisionType,
  sampleElements,
  shapeDistance,
  lightness,
  pairs,
  textsOf,
  withoutScripts,
} from '../fixtures/color-vision.ts';
import {
  type FakeServer,
  type Serve,
  TOO_OLD_MS,
  blocked,
  fakeClustersTest,
  evacuated,
  failed,
  memberRow,
  offline,
  online,
  silent,
  vitals,
} from '../fixtures/fake-clusters.ts';
import { fullBrowserTest, fullContext } from '../fixtures/full-browser.ts';
import { siteWallOf } from '../fixtures/site-wall.ts';
import { expectValidLayout, wallOf } from '../fixtures/wall.ts';

/** The minimum difference in L* between two status icons. */
const MIN_ICON_DIFFERENCE = 5;
/** The minimum difference in L* between the worst status's background and any other. */
const MIN_BACKGROUND_DIFFERENCE = 12;
/** The minimum share of pixels in which two shapes differ. */
const MIN_SHAPE_DIFFERENCE = 0.3;

const WIDE = { width: 1920, height: 1080 };
const THEMES = ['dark', 'light'] as const;

/** The headless shell renders colors differently. */
const test = fakeClustersTest.extend({ context: fullContext });

test.use({
  viewport: WIDE,
  // Fake clusters have no history, so history requests fail.
  failedRequestsExpected: true,
});

/** The member of prod that has each status. */
const MEMBERS = { online: 'node-1', attention: 'node-3', evacuated: 'node-4', offline: 'node-5' } as const;

/** All members are voters, and the first is the leader. */
const rolesOf = (number: number): string[] => (number === 1 ? ['database-leader', 'database'] : ['database']);
/** Two of three voters are unreachable, so quorum is lost. It has instances, so it gets attention before prod. */
const lostRow = memberRow(3, (name, number) =>
  online(name, rolesOf(number), { vitals: vitals(), ...(number > 1 && { probe: silent() }) }),
);
const prodRow = memberRow(8, (name, number) => {
  if (name === MEMBERS.attention)
    return blocked(name, 'waiting for other members', { roles: rolesOf(number) });
  if (name === MEMBERS.evacuated) return evacuated(name, undefined, { roles: [] });
  // With four members down, the wall's title counts them, so each has a tile.
  if (number >= 5) return offline(name, undefined, { roles: [] });
  return online(name, rolesOf(number), { vitals: vitals() });
});
const timedOut = failed('timeout', TOO_OLD_MS);

/** Serves one cluster for each level. prod has one member for each status. */
const serveEach = (serve: Serve): Promise<FakeServer> =>
  serve([
    { key: 'calm', members: memberRow(3, (name, number) => online(name, rolesOf(number))) },
    { key: 'lost', members: lostRow, parts: { members: failed('lxd-error', TOO_OLD_MS) } },
    { key: 'prod', members: prodRow },
    {
      key: 'silent',
      members: memberRow(3, (name, number) => online(name, rolesOf(number), { probe: silent() })),
      parts: { server: timedOut, members: timedOut },
    },
  ]);

const shapeIn = (place: Locator): Locator => place.locator('svg').first();
const shapesIn = <Name extends string>(places: Readonly<Record<Name, Locator>>): Record<string, Locator> =>
  Object.fromEntries(Object.entries<Locator>(places).map(([name, place]) => [name, shapeIn(place)]));

/** Opens the wall of prod and returns a tile for each status. */
async function openProdWall(page: Page, url: string): Promise<Record<keyof typeof MEMBERS, Locator>> {
  await page.goto(url);
  const { tiles, age } = wallOf(page);
  await expect(age).toContainText(/^live/);
  const tile = (name: string): Locator => tiles.filter({ hasText: name });
  await expect(tile(MEMBERS.offline)).toContainText('Offline');
  await expect(tile(MEMBERS.evacuated)).toContainText('Evacuated');
  await expect(tile(MEMBERS.attention)).toContainText('Blocked');
  return {
    online: tile(MEMBERS.online),
    attention: tile(MEMBERS.attention),
    evacuated: tile(MEMBERS.evacuated),
    offline: tile(MEMBERS.offline),
  };
}

/** Opens the wall of the cluster without quorum and returns the tile of the member that still responds. */
async function openLostWall(page: Page, url: string): Promise<Locator> {
  await page.goto(url);
  const { tiles, verdict } = wallOf(page);
  await expect(verdict).toContainText('Critical');
  const tile = tiles.filter({ hasText: 'node-1' });
  await expect(tile).toContainText('Unknown');
  return tile;
}

/** Opens the overview of prod and returns a cell for each status. */
async function openProdTable({ page, statusCell }: Dashboard, url: string): Promise<Record<string, Locator>> {
  await page.goto(url);
  await expect(statusCell(MEMBERS.offline)).toContainText('Offline');
  await expect(statusCell(MEMBERS.evacuated)).toContainText('Evacuated');
  await expect(statusCell(MEMBERS.attention)).toContainText('Blocked');
  await expect(page).toHaveTitle(/Degraded/);
  return Object.fromEntries(Object.entries(MEMBERS).map(([status, name]) => [status, statusCell(name)]));
}

async function openSilentTable({ page, statusCell }: Dashboard, url: string): Promise<Locator> {
  await page.goto(url);
  await expect(page).toHaveTitle(/Unknown/);
  return statusCell('node-1');
}

/** Opens the wall of all clusters and returns an element for each level. */
async function openLevels(page: Page, url: string): Promise<Record<string, Locator>> {
  await page.goto(url);
  const { panel, lines, place, age } = siteWallOf(page);
  await expect(age).toContainText(/^live/);
  const places = { critical: panel, degraded: lines.first(), ok: place('calm'), unknown: place('silent') };
  await expect(places.critical).toContainText('Critical');
  await expect(places.degraded).toContainText('prod: ');
  await expect(places.ok.getByRole('heading')).toHaveAccessibleName('calm: OK');
  await expect(places.unknown.getByRole('heading')).toHaveAccessibleName('silent: Unknown');
  return places;
}

const minLightnessDifference = (drawn: ReadonlyMap<string, PixelSample>, of: 'ground' | 'mark'): number =>
  Math.min(...pairs(drawn).map(({ a, b }) => Math.abs(lightness(a[of]) - lightness(b[of]))));

function expectDistinctIcons(drawn: ReadonlyMap<string, PixelSample>, where: string): void {
  for (const { names, a, b } of pairs(drawn)) {
    const apart = Math.abs(lightness(a.mark) - lightness(b.mark));
    expect(apart, `${names}, ${where}: ${a.mark.join()} and ${b.mark.join()}`).toBeGreaterThanOrEqual(
      MIN_ICON_DIFFERENCE,
    );
  }
  for (const [name, { mark, ground }] of drawn) {
    expect(contrast(mark, ground), `${name} on its ground, ${where}`).toBeGreaterThanOrEqual(3);
  }
}

function expectDistinctShapes(drawn: ReadonlyMap<string, PixelSample>, where: string): void {
  for (const { names, a, b } of pairs(drawn)) {
    expect(shapeDistance(a.form, b.form), `forms of ${names}, ${where}`).toBeGreaterThanOrEqual(
      MIN_SHAPE_DIFFERENCE,
    );
  }
}

function expectDistinctBackground(
  drawn: ReadonlyMap<string, PixelSample>,
  worst: string,
  where: string,
): void {
  const strongest = drawn.get(worst)?.ground ?? [0, 0, 0];
  for (const [name, { ground }] of drawn) {
    if (name === worst) continue;
    const apart = Math.abs(lightness(strongest) - lightness(ground));
    expect(apart, `the grounds of ${worst} and ${name}, ${where}`).toBeGreaterThanOrEqual(
      MIN_BACKGROUND_DIFFERENCE,
    );
  }
}

type SamplesByVisionType = Awaited<ReturnType<typeof sampleByVisionType>>;

/** Checks all five statuses, which are spread over two pages. */
function expectDistinctStatuses(seen: SamplesByVisionType, others: SamplesByVisionType, where: string): void {
  for (const [visionType, drawn] of seen) {
    const all = new Map([...drawn, ...(others.get(visionType) ?? [])]);
    expect([...all.keys()]).toHaveLength(5);
    expectDistinctIcons(all, `${where}, ${visionType}`);
    expectDistinctShapes(all, `${where}, ${visionType}`);
  }
  // Verify that the simulation is active: achromatopsia must produce gray.
  const grey = seen.get('achromatopsia')?.get('offline')?.mark ?? [0, 1, 2];
  expect(Math.max(...grey) - Math.min(...grey)).toBeLessThanOrEqual(2);
}

test('statuses and levels differ by lightness and shape, and the worst by background', async ({
  board,
  page,
  serve,
}) => {
  test.slow();
  const boards = await serveEach(serve);
  for (const theme of THEMES) {
    await page.emulateMedia({ colorScheme: theme });
    const tiles = await openProdWall(page, `${boards.url}/wall/prod?shift=off&theme=${theme}`);
    const onWall = await sampleByVisionType(page, shapesIn(tiles));
    for (const [visionType, drawn] of await sampleByVisionType(page, tiles))
      expectDistinctBackground(drawn, 'offline', `${theme}, ${visionType}`);
    const unknownTile = await openLostWall(page, `${boards.url}/wall/lost?shift=off&theme=${theme}`);
    const unknown = await sampleByVisionType(page, { unknown: shapeIn(unknownTile) });
    expectDistinctStatuses(onWall, unknown, `on a wall, ${theme}`);

    const levels = await openLevels(page, `${boards.url}/wall?shift=off&theme=${theme}`);
    for (const [visionType, drawn] of await sampleByVisionType(page, levels))
      expectDistinctBackground(drawn, 'critical', `${theme}, ${visionType}`);
    for (const [visionType, drawn] of await sampleByVisionType(page, shapesIn(levels)))
      expectDistinctIcons(drawn, `levels, ${theme}, ${visionType}`);

    const silentCell = await openSilentTable(board, `${boards.url}/clusters/silent`);
    const unknownCell = await sampleByVisionType(page, { unknown: shapeIn(silentCell) });
    const cells = shapesIn(await openProdTable(board, `${boards.url}/clusters/prod`));
    expectDistinctStatuses(await sampleByVisionType(page, cells), unknownCell, `in a table, ${theme}`);

    // Verify that the check can fail, by giving two statuses the same color.
    await page
      .locator('html')
      .evaluate((root: { style: { setProperty(name: string, value: string): void } }) =>
        root.style.setProperty('--color-attention-mark', 'var(--color-evacuated-mark)'),
      );
    expect(minLightnessDifference(await sampleElements(page, cells), 'mark')).toBeLessThan(1);
  }
});

/** WCAG level AAA. */
const HIGH_CONTRAST = 7;

const lowestContrast = async (page: Page): Promise<number> =>
  Math.min(...(await textsOf(page)).map(({ ground, ink }) => contrast(ground, ink)));

async function expectHighContrast(page: Page, where: string): Promise<void> {
  const texts = await textsOf(page);
  expect(texts.length, where).toBeGreaterThan(10);
  const weak = texts
    .map(({ words, ground, ink }) => ({ words, ground, ink, contrast: contrast(ground, ink) }))
    .filter((text) => text.contrast < HIGH_CONTRAST);
  expect(weak, `less than 7:1 at ${where}`).toEqual([]);
}

test('high contrast reaches 7:1, set by URL on the wall and by the system elsewhere', async ({
  board,
  page,
  serve,
}) => {
  test.slow();
  const boards = await serveEach(serve);
  for (const theme of THEMES) {
    const wall = `?shift=off&theme=${theme}`;
    await openLevels(page, `${boards.url}/wall${wall}&contrast=high`);
    await expectHighContrast(page, `the wall of all, ${theme}`);

    const tiles = await openProdWall(page, `${boards.url}/wall/prod${wall}&contrast=high`);
    await expectHighContrast(page, `a wall, ${theme}`);

    await expect(tiles.online).toHaveCSS('border-top-width', '2px');
    await expectValidLayout(page, WIDE, `high contrast, ${theme}`);
    const high = await lowestContrast(page);
    await openProdWall(page, `${boards.url}/wall/prod${wall}`);
    // Verify that the parameter has an effect. The wall reaches 7:1 even without it.
    expect(await lowestContrast(page), theme).toBeLessThan(high);
  }
  await page.emulateMedia({ contrast: 'more' });
  await page.goto(boards.url);
  await expect(page.getByRole('main').getByText('Critical').first()).toBeVisible();
  for (const colorScheme of THEMES) {
    await page.emulateMedia({ colorScheme });
    await expectHighContrast(page, `all clusters, ${colorScheme}`);
  }
  await openProdTable(board, `${boards.url}/clusters/prod`);
  for (const colorScheme of THEMES) {
    await page.emulateMedia({ colorScheme });
    await expectHighContrast(page, `an overview, ${colorScheme}`);
    await expect(board.verdict).toHaveCSS('border-top-width', '2px');
  }
});

fullBrowserTest(
  "the member page and timeline follow the system's high-contrast setting",
  async ({ board, page, sim }) => {
    await board.open();
    await sim.control.evacuate('node-2');
    await sim.control.kill('node-3');
    await expect(board.statusCell('node-3')).toContainText('Offline');
    await page.emulateMedia({ contrast: 'more' });
    for (const colorScheme of THEMES) {
      await page.emulateMedia({ colorScheme });
      for (const { path, contents } of [
        { path: '/clusters/prod/members/node-3', contents: 'role=slider[name="Status over time"]' },
        { path: '/clusters/prod/timeline', contents: 'role=region[name="Summary"]' },
      ]) {
        await page.goto(path);
        await expect(page.locator(contents)).toBeVisible();
        await expect(page.getByText('Offline').filter({ visible: true }).first()).toBeVisible();
        await expect(page.getByText(/Loading/)).toHaveCount(0);
        await withoutScripts(page, () => expectHighContrast(page, `${path}, ${colorScheme}`));
      }
    }
  },
);

/** Checks that all five statuses have distinct shapes and high contrast. */
function expectShapesVisible(drawn: ReadonlyMap<string, PixelSample>, where: string): void {
  expect([...drawn.keys()]).toHaveLength(5);
  expectDistinctShapes(drawn, where);
  for (const [name, { ground, mark }] of drawn)
    expect(contrast(ground, mark), `${name}, ${where}`).toBeGreaterThanOrEqual(7);
}

test('shapes and borders remain in forced-colors mode', async ({ board, page, serve }) => {
  const boards = await serveEach(serve);
  // The system's colors replace both themes.
  await page.emulateMedia({ colorScheme: 'dark', forcedColors: 'active' });
  const unknownTile = await openLostWall(page, `${boards.url}/wall/lost?shift=off`);
  const unknown = await sampleElements(page, { unknown: shapeIn(unknownTile) });
  const tiles = await openProdWall(page, `${boards.url}/wall/prod?shift=off`);
  const onWall = await sampleElements(page, shapesIn(tiles));
  expectShapesVisible(new Map([...unknown, ...onWall]), 'on a wall');
  // The worst status uses inverted colors. The others are set off by their borders.
  const { offline: worst, online: well } = tiles;
  expect(minLightnessDifference(await sampleElements(page, { worst, well }), 'ground')).toBeGreaterThan(80);
  await expect(tiles.online).toHaveCSS('border-top-style', 'solid');
  await expect(wallOf(page).drain).toBeVisible();

  const silentCell = await openSilentTable(board, `${boards.url}/clusters/silent`);
  const unknownCell = await sampleElements(page, { unknown: shapeIn(silentCell) });
  const cells = await openProdTable(board, `${boards.url}/clusters/prod`);
  const inTable = await sampleElements(page, shapesIn(cells));
  expectShapesVisible(new Map([...unknownCell, ...inTable]), 'in a table');
  await expect(board.verdict).toHaveCSS('border-top-style', 'solid');
  const bar = board.cell(MEMBERS.online, 'Memory').locator('[aria-hidden]').first();
  for (const { ground, mark } of (await sampleElements(page, { bar })).values())
    expect(contrast(ground, mark), 'a bar').toBeGreaterThanOrEqual(1.5);
});
