import type { Locator } from '@playwright/test';
import {
  expectAccessibleInBothThemes,
  type Dashboard,
  expect,
  expectNoOverlap,
  expectNoHorizontalScroll,
  type Sim,
  test,
} from '../fixtures.ts';

test.use({ certificate: 'admin', beatMs: 2000 });

const WIDE = { width: 1440, height: 900 };
const PHONE = { width: 390, height: 844 };
/** axe runs at the last size. */
const SCREENS = [WIDE, PHONE];

type PageCase = {
  path: string;
  /** A selector that matches once the content has loaded. */
  contents: string;
  /** Controls that must not overlap. */
  controls(board: Dashboard): Locator;
  /** Controls in a scrolling frame, which must not overlap each other. */
  scrolled?(board: Dashboard): Locator;
};

const inTable = ({ page, tools }: Dashboard): Locator => tools.or(page.getByRole('banner').getByRole('link'));
const inVerdict = ({ verdict }: Dashboard): Locator =>
  verdict.getByRole('button').or(verdict.getByRole('link'));
const inSummary = ({ page }: Dashboard): Locator => {
  const summary = page.getByRole('region', { name: 'Summary' });
  return summary.getByRole('button').or(summary.getByRole('link'));
};
const inMain = ({ page }: Dashboard): Locator => {
  const main = page.getByRole('main');
  return main.getByRole('navigation').getByRole('link').or(main.getByRole('button'));
};
/** Lanes that are scrolled out of view are clipped, so the frame stands in for their buttons. */
const aroundLanes = (board: Dashboard): Locator =>
  inMain(board).and(board.page.locator(':not([role=application] *)')).or(board.page.getByRole('application'));
const inLanes = ({ page }: Dashboard): Locator => page.getByRole('application').getByRole('button');

const CLUSTER = '/clusters/prod';

/** Pages that list all members. */
const CLUSTER_PAGES: readonly PageCase[] = [
  { path: CLUSTER, contents: 'role=rowheader', controls: inTable },
  { path: `${CLUSTER}?view=domains`, contents: 'role=group[name="Failure domains"]', controls: inTable },
  { path: `${CLUSTER}?view=groups`, contents: 'role=group[name="Cluster groups"]', controls: inTable },
  { path: `${CLUSTER}/timeline`, contents: 'role=application', controls: aroundLanes, scrolled: inLanes },
  { path: `${CLUSTER}/timeline?as=table`, contents: 'role=table', controls: inMain },
  { path: `${CLUSTER}/timeline?range=all`, contents: 'role=region[name="Summary"]', controls: inSummary },
  {
    path: `${CLUSTER}/timeline?range=all&availability=calendar`,
    contents: 'role=region[name="Summary"]',
    controls: inSummary,
  },
  { path: `${CLUSTER}/instances`, contents: 'role=rowheader', controls: inMain },
  { path: `${CLUSTER}/activity`, contents: 'text=The history begins', controls: inMain },
];

const memberPages = (member: string): PageCase[] =>
  [
    // A member that failed before its first poll has no charts or hardware data.
    ['', 'role=slider[name="Status over time"]'],
    ['/hardware', 'text=/Network cards|Hardware(:| could) not/'],
    ['/instances', 'role=rowheader'],
    ['/storage', 'text=Space'],
    [
      '/events',
      'role=group[name="Activity of the last 30 days"] >> text=/, \\d+ \\w+ \\d{4}$|Nothing was recorded/',
    ],
    ['/raw', 'pre'],
  ].map(([tab = '', contents = '']) => ({
    path: `${CLUSTER}/members/${member}${tab}`,
    contents,
    controls: inVerdict,
  }));

/** Pages that do not depend on the cluster's state. */
const STATIC_PAGES: readonly PageCase[] = [
  {
    path: '/help',
    contents: 'role=heading[level=1]',
    controls: ({ page }) => page.getByRole('main').getByRole('link'),
  },
  { path: '/settings', contents: 'role=heading[level=1]', controls: inMain },
  { path: '/help/wall', contents: 'role=heading[level=1]', controls: inMain },
];

async function expectToFit(
  board: Dashboard,
  pages: readonly PageCase[],
  state: string,
  check?: (label: string) => Promise<void>,
): Promise<void> {
  const { page } = board;
  for (const { path, contents, controls, scrolled } of pages) {
    await page.setViewportSize(WIDE);
    await page.goto(path);
    await expect(page.locator(contents).first()).toBeVisible();
    for (const screen of SCREENS) {
      await page.setViewportSize(screen);
      const label = `${path}, ${state}, ${screen.width} wide`;
      // On a member's page, the band below the hidden heading shows the name.
      await expect(page.locator('h1:not(.sr-only), h1.sr-only + *').first(), label).toBeInViewport();
      await expectNoHorizontalScroll(page, label);
      await expectNoOverlap(controls(board), label);
      if (scrolled !== undefined) await expectNoOverlap(scrolled(board), label);
    }
    await check?.(`${path}, ${state}`);
  }
}

/** Causes one problem of each kind, as far as the member count allows. */
async function breakSome({ control }: Sim): Promise<void> {
  const [first, second, third, fourth, fifth] = (await control.members()).toReversed();
  if (first !== undefined) await control.freeze(first.name);
  if (third === undefined) return;
  if (second !== undefined && fourth !== undefined) await control.kill(second.name);
  await control.block(third.name);
  if (fifth !== undefined) await control.evacuate(fifth.name);
}

/** Opens the healthy cluster, then causes the problems. */
async function openBroken(board: Dashboard, sim: Sim, last: string): Promise<void> {
  await board.open(CLUSTER);
  await expect(board.page).toHaveTitle(/OK/);
  await breakSome(sim);
  await expect(board.page).toHaveTitle(last === 'node-1' ? /Unknown/ : /Degraded/);
  await expect(board.row(last)).toContainText(/Unreachable|Offline|Unknown/);
}

test.describe('5 members', () => {
  test.use({ plans: { prod: { members: 5, speed: 10, failureDomains: 3 } } });
  const ALL_PAGES = [...CLUSTER_PAGES, ...memberPages('node-5'), ...STATIC_PAGES];

  test('every page loads and fits a phone with an unhealthy cluster', async ({ board, page, sim }) => {
    test.slow();
    await openBroken(board, sim, 'node-5');
    await page.setViewportSize(PHONE);
    for (const { path, contents } of ALL_PAGES) {
      await page.goto(path);
      await expect(page.locator(contents).first(), path).toBeVisible();
      await expectNoHorizontalScroll(page, path);
    }
  });

  test(
    'every page is accessible and fits every screen with an unhealthy cluster',
    { tag: '@slow' },
    async ({ board, page, sim }) => {
      test.slow();
      await openBroken(board, sim, 'node-5');
      await expectToFit(board, ALL_PAGES, 'broken', (label) => expectAccessibleInBothThemes(page, label));
    },
  );
});

for (const members of [1, 60]) {
  test.describe(`${members} members`, { tag: '@slow' }, () => {
    test.use({ plans: { prod: { members, speed: 10, failureDomains: 3 } } });

    test('cluster pages fit every screen', async ({ board, sim }) => {
      test.slow();
      await expectToFit(board, CLUSTER_PAGES.slice(0, 1), 'well');
      await openBroken(board, sim, `node-${members}`);
      // When the whole cluster's status is unknown, its member's status is also unknown.
      const pages = members === 1 ? [...CLUSTER_PAGES, ...memberPages('node-1')] : CLUSTER_PAGES;
      await expectToFit(board, pages, 'broken');
    });
  });
}
