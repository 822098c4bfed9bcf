import type { Locator, Page } from '@playwright/test';
import { type Dashboard, expect, expectNoOverlap, test } from '../fixtures.ts';

/** Menu labels and the headings of their pages. */
const NAV_ITEMS = [
  ['Instances', 'Instances'],
  ['Usage', 'Usage'],
  ['Activity', 'Activity'],
  ['Incidents', 'Incidents'],
  ['Timeline', 'Timeline'],
  ['Resilience', 'Resilience'],
  ['Settings', 'Settings'],
  ['Help', 'Help'],
] as const;

const UNDER_MORE = new Set(['Settings', 'Help']);
const UNDER_MORE_ON_PHONES = new Set(['Usage', 'Activity', 'Resilience', 'Wall', ...UNDER_MORE]);

const PHONE = { width: 390, height: 844 };

/** The links on the help page and the headings of their pages. */
const HELP_LINKS = {
  Overview: 'All 3 members are online',
  Instances: 'Instances',
  Usage: 'Usage',
  Activity: 'Activity',
  Incidents: 'Incidents',
  Timeline: 'Timeline',
  Resilience: 'Resilience',
  Wall: 'All 3 members are online',
  Compare: 'Compare two times',
  Clusters: 'All 3 members are online',
  'Set up a wall display': 'Set up a wall display',
  Settings: 'Settings',
  Help: 'Help',
};

const menuOf = (page: Page): Locator => page.getByRole('navigation', { name: 'Menu' });

test(
  'the menu and the help page lead to every page at every width',
  { tag: '@slow' },
  async ({ board, page }) => {
    test.slow();
    const menu = menuOf(page);
    await board.open();

    await test.step('"Skip to content" focuses the main region', async () => {
      await page.keyboard.press('Tab');
      const skip = page.getByRole('button', { name: 'Skip to content' });
      await expect(skip).toBeFocused();
      await expect(skip).toBeInViewport();
      await page.keyboard.press('Enter');
      await expect(page.getByRole('main')).toBeFocused();
    });

    for (const size of [{ width: 1536, height: 900 }, PHONE]) {
      await page.setViewportSize(size);
      await expect(menu.getByRole('link').or(menu.getByRole('button'))).toHaveCount(size === PHONE ? 5 : 9);
      const reveal = async (label: string): Promise<Locator> => {
        if ((size === PHONE ? UNDER_MORE_ON_PHONES : UNDER_MORE).has(label))
          await menu.getByRole('button', { name: 'More' }).click();
        return menu.getByRole('link', { name: label });
      };
      for (const [word, title] of NAV_ITEMS) {
        await (await reveal(word)).click();
        await expect(board.title).toHaveText(title);
        await expect(await reveal(word)).toHaveAttribute('aria-current', 'page');
        await page.keyboard.press('Escape');
        await expect(menu).toBeInViewport();
      }
      if (size === PHONE) await expectAtTheBottom(page);
      await menu.getByRole('link', { name: 'Overview' }).click();
      await expect(board.rows).toHaveCount(3);
      await (await reveal('Wall')).click();
      await expect(page).toHaveURL(/\/wall\/prod$/);
      await page.goBack();
    }
    await page.setViewportSize({ width: 1920, height: 1080 });
    for (const place of await menu.getByRole('link').all()) await place.click({ trial: true });

    await test.step('the help links to every page', async () => {
      await menu.getByRole('button', { name: 'More' }).click();
      await menu.getByRole('link', { name: 'Help' }).click();
      const links = page.getByRole('region', { name: 'Pages' }).getByRole('link');
      await expect(links).toHaveText(Object.keys(HELP_LINKS));
      for (const [word, title] of Object.entries(HELP_LINKS)) {
        await expect(board.title).toHaveText('Help');
        await links.filter({ hasText: word }).first().click();
        await expect(board.title, word).toHaveText(title);
        if (title !== 'Help') await page.goBack();
      }
    });
  },
);

/** On a phone, the menu is at the bottom of the screen and must not cover the end of the help page. */
async function expectAtTheBottom(page: Page): Promise<void> {
  const menu = menuOf(page);
  const last = page.getByRole('main').getByText('Clear selection, then time, then exit');
  const bottom = async (): Promise<number> => {
    const box = await menu.boundingBox();
    return Math.round((box?.y ?? 0) + (box?.height ?? 0));
  };
  expect(await bottom()).toBe(PHONE.height);
  await page.mouse.wheel(0, 100_000);
  await expect(last).toBeInViewport({ ratio: 1 });
  await expect.poll(bottom).toBe(PHONE.height);
  await expectNoOverlap(menu.or(last), 'at the end of the page');
}

/** The link target of each menu item for the cluster `prod`. */
const NAV_HREFS = {
  Overview: '/clusters/prod',
  Instances: '/clusters/prod/instances',
  Usage: '/clusters/prod/usage',
  Activity: '/clusters/prod/activity',
  Incidents: '/incidents',
  Timeline: '/clusters/prod/timeline',
  Resilience: '/clusters/prod/resilience',
  Wall: '/wall/prod',
  Settings: '/settings',
  Help: '/help',
};

test.describe('direct page loads', () => {
  test.use({ failedRequestsExpected: true });

  /** Checks the menu links and the cluster switcher on the page at `path`. */
  async function expectNavItems(
    board: Dashboard,
    path: string,
    ends: Record<string, string>,
    scope = 'prod',
  ): Promise<void> {
    const { page, title, header } = board;
    await page.goto(path);
    await expect(title, path).toBeVisible();
    const menu = menuOf(page);
    const labelOf = (word: string): RegExp => new RegExp(`^${word}( ?, \\d+ open)?$`);
    await expect(menu.getByRole('link'), path).toHaveText(Object.keys(ends).map(labelOf));
    for (const [word, end] of Object.entries(ends)) {
      const link = menu.getByRole('link', { name: labelOf(word) });
      await expect(link, `${word} from ${path}`).toHaveAttribute('href', end);
    }
    await header.getByRole('button', { name: `Cluster: ${scope}` }).click();
    const switcher = page.getByRole('navigation', { name: 'Clusters' });
    await expect(switcher.getByRole('link', { name: 'Add cluster' }), path).toBeVisible();
  }

  test.describe('with several clusters', () => {
    test.use({ plans: { lab: { members: 1, speed: 10 }, prod: { members: 3, speed: 10 } } });

    test(
      'menu links target the last opened cluster, or else the worst',
      { tag: '@slow' },
      async ({ board, page, clusters }) => {
        await clusters.get('prod')?.control.kill('node-3');
        await page.goto('/');
        await expect(board.title).toContainText('node-3');
        // Pages that cover all clusters offer only pages that do so too.
        const { Instances: _instances, Usage: _usage, Resilience: _resilience, ...others } = NAV_HREFS;
        const ofAll = {
          ...others,
          Overview: '/',
          Activity: '/activity',
          Timeline: '/timeline',
          Wall: '/wall',
        };
        for (const path of ['/', '/activity', '/timeline'])
          await expectNavItems(board, path, ofAll, 'All clusters');
        // One path of each kind: global page, unknown page, unknown cluster, unknown member and cluster page.
        const kinds = [
          '/settings',
          '/nowhere',
          '/clusters/nosuch',
          '/clusters/prod/members/nosuch',
          '/clusters/prod/members/node-2/storage',
        ];
        for (const path of kinds) await expectNavItems(board, path, NAV_HREFS);

        await page.getByRole('navigation', { name: 'Clusters' }).getByRole('link', { name: /^lab/ }).click();
        await expect(page).toHaveURL(/\/clusters\/lab$/);
        // The URL changes before the page renders, and only a rendered page counts as opened.
        await expect(board.header.getByRole('button', { name: 'Cluster: lab' })).toBeVisible();
        const menu = menuOf(page);
        await menu.getByRole('link', { name: 'Settings' }).click();
        await expect(board.title).toHaveText('Settings');
        await expect(board.header.getByRole('button', { name: 'Cluster: lab' })).toBeVisible();
        await menu.getByRole('link', { name: 'Timeline' }).click();
        await expect(page).toHaveURL(/\/clusters\/lab\/timeline$/);
      },
    );
  });
});

test.describe('with access to instances', () => {
  test.use({ certificate: 'admin' });

  test(
    'instances are searchable, and a dead member links to those it was running',
    { tag: '@slow' },
    async ({ board, page, sim }) => {
      // Wait for the instance count, which shows that the member's instances have been recorded.
      await board.open('/clusters/prod');
      await expect(board.cell('node-3', 'Instances')).toHaveText(/\d/);
      const running = (await sim.control.instances()).filter(
        ({ member, status }) => member === 'node-3' && status === 'Running',
      );
      const table = page.getByRole('table', { name: 'Instances' });
      const rows = table.getByRole('rowheader');
      const [{ name } = { name: 'none' }] = running;
      await menuOf(page).getByRole('link', { name: 'Instances' }).click();
      await page.getByRole('searchbox', { name: 'Filter instances' }).fill(name);
      const found = table.getByRole('row').filter({ has: page.getByRole('link', { name, exact: true }) });
      await expect(rows.first()).toContainText(name);
      await found.getByRole('link', { name: 'node-3' }).click();
      await expect(board.title).toHaveText('node-3');

      const parts = page.getByRole('navigation', { name: 'About this member' });
      await parts.getByRole('link', { name: 'Instances' }).click();
      await expect(rows.first()).toBeVisible();
      await sim.control.kill('node-3');
      await expect(table).toContainText('Unknown');

      await parts.getByRole('link', { name: 'Overview' }).click();
      await expect(board.verdict).toContainText('The daemon of node-3 is not running');
      await expect(board.verdict).toContainText('systemctl status');
      const commands = await board.openCommands();
      await expect(commands, 'it would have to do that itself').not.toContainText('evacuate');
      // The cluster overview shows the same advice and links to the member.
      await menuOf(page).getByRole('link', { name: 'Overview' }).click();
      await expect(board.verdict.getByRole('definition')).toContainText(name);
      await expect(board.verdict).toContainText('systemctl start');
      await board.title.getByRole('link', { name: 'node-3' }).click();
      const lastKnown = page.getByRole('link', { name: `${running.length} running at` });
      await expect(lastKnown).toBeVisible();
      await lastKnown.click();
      await expect(page).toHaveURL(/at=/);
      await page.getByRole('button', { name: /^Running/ }).click();
      await expect(rows).toHaveCount(running.length);
    },
  );
});
