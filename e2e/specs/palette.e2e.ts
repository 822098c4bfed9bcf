import type { Page } from '@playwright/test';
import { awaitKeyboard, checkedStep, expect, expectAccessible, recordRequests, test } from '../fixtures.ts';
import { openUserMenu } from '../fixtures/user-menu.ts';

const palette = (page: Page) => page.getByRole('dialog', { name: 'Find' });
const options = (page: Page) => palette(page).getByRole('option');
const highlighted = (page: Page) => palette(page).locator('[role=option][data-highlighted]');

async function openPalette(page: Page): Promise<void> {
  await awaitKeyboard(page);
  await page.keyboard.press('Control+k');
  await expect(palette(page).getByRole('combobox')).toBeFocused();
}

test.describe('two clusters', () => {
  test.use({
    plans: { prod: { members: 3, speed: 10 }, lab: { members: 1, speed: 10 } },
    certificate: 'admin',
  });

  test(
    "the palette finds another cluster's members without fetching it, and instances",
    { tag: '@slow' },
    async ({ board, page, clusters }) => {
      const requests = recordRequests(page);
      await board.open('/clusters/prod');
      await openPalette(page);
      await page.keyboard.type('lab node');
      await expect(highlighted(page)).toHaveText('node-1lab');
      expect(requests.filter((path) => path.includes('/clusters/lab'))).toEqual([]);
      await page.keyboard.press('Enter');
      await expect(page).toHaveURL(/\/clusters\/lab\/members\/node-1$/);
      await expect(palette(page)).toBeHidden();

      const [instance] = (await clusters.get('prod')?.control.instances()) ?? [];
      await openPalette(page);
      await page.keyboard.type(`prod ${instance?.name}`);
      await expect(highlighted(page)).toHaveText(`${instance?.name}${instance?.member}, prod`);
      await page.keyboard.press('Control+a');
      await page.keyboard.type('prod');
      await page.keyboard.press('Enter');
      await expect(page).toHaveURL(/\/clusters\/prod$/);
    },
  );
});

test("the palette lists and opens the current member's tabs", { tag: '@slow' }, async ({ board, page }) => {
  await page.goto('/clusters/prod/members/node-2');
  await expect(board.title).toHaveText('node-2');
  await openPalette(page);
  const pages = palette(page).getByRole('group', { name: 'Pages' }).getByRole('option');
  await expect(pages).toHaveText([
    'Overviewnode-2',
    'Hardwarenode-2',
    'Instancesnode-2',
    'Storagenode-2',
    'Eventsnode-2',
    'Rawnode-2',
    'Overviewprod',
    'Instancesprod',
    'Timelineprod',
    'Resilienceprod',
    'Maintenanceprod',
    'Compare two timesprod',
    'Wallprod',
    'Incidentssilences, channels',
    'Set up a wall displaysettings, QR code',
    'Add cluster',
    'Settingsclusters, access, storage',
    'Accesssettings',
    'Tokens and displayssettings',
    'Storagesettings',
    'Aboutsettings',
    'Audit loguser activity',
    'Help',
  ]);
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await expectAccessible(page, `the palette, ${colorScheme}`);
  }
  await page.keyboard.press('ArrowDown');
  await expect(highlighted(page)).toHaveText('Hardwarenode-2');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  await expect(highlighted(page)).toHaveText('Keyboard shortcutshelp');
  await page.keyboard.type('stor');
  await expect(highlighted(page)).toHaveText('Storagenode-2');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/\/members\/node-2\/storage$/);
});

test.describe('on a page without a cluster', () => {
  test.use({ certificate: 'admin' });

  for (const [paths, tag] of [
    [['/help'], []],
    [['/settings', '/enrol'], ['@slow']],
  ] as const) {
    test(
      `the palette finds the current cluster's pages and instances at ${paths.join(' and ')}`,
      { tag: [...tag] },
      async ({ board, page, sim }) => {
        const [instance] = await sim.control.instances();
        for (const path of paths) {
          await page.goto(path);
          await expect(board.title).toBeVisible();
          await openPalette(page);
          for (const [typed, found] of [
            ['export', 'Timelineprod'],
            ['vms', 'Instancesprod'],
            ['login', 'Accesssettings'],
            ['add', 'Add cluster'],
            [instance?.name ?? '', `${instance?.name}${instance?.member}`],
          ] as const) {
            await page.keyboard.press('Control+a');
            await page.keyboard.type(typed);
            await expect(highlighted(page), typed).toHaveText(found);
          }
          await page.keyboard.press('Enter');
          await expect(page).toHaveURL(/\/clusters\/prod\/instances\/[^/]+\/[^/]+$/);
        }
      },
    );
  }
});

test(
  'the palette opens, closes, restores the focus and runs global commands',
  { tag: '@slow' },
  async ({ board, page, context, browser }) => {
    await checkedStep(page, 'restores focus when it closes', async () => {
      await board.open();
      await awaitKeyboard(page);
      await page.keyboard.press('/');
      await page.keyboard.press('Control+k');
      await expect(palette(page)).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(palette(page)).toBeHidden();
      await expect(board.textFilter).toBeFocused();
    });

    await checkedStep(page, 'opens with a click and closes by keyboard or mouse', async () => {
      await board.open();
      await awaitKeyboard(page);
      const find = page.getByRole('button', { name: 'Find' });
      for (const close of [
        () => page.keyboard.press('Escape'),
        () => page.keyboard.press('Control+k'),
        () => palette(page).getByRole('button', { name: 'Close' }).click(),
        () => page.mouse.click(5, 400),
      ]) {
        await find.click();
        await expect(palette(page)).toBeVisible();
        await close();
        await expect(palette(page)).toBeHidden();
      }

      await find.click();
      const member = options(page).filter({ hasText: /^node-2/ });
      // Wait for the highlight to follow the pointer. Playwright clicks faster than a user can.
      await member.hover();
      await expect(member).toHaveAttribute('data-highlighted');
      await member.click({ modifiers: ['Control'] });
      // Playwright misses some tabs opened with Ctrl+click, so list them through CDP.
      const session = await browser.newBrowserCDPSession();
      const memberTabs = async () =>
        (await session.send('Target.getTargets')).targetInfos.filter(({ url }) =>
          url.endsWith('/members/node-2'),
        );
      await expect.poll(memberTabs).toHaveLength(1);
      await expect(palette(page)).toBeVisible();
      for (const { targetId } of await memberTabs()) await session.send('Target.closeTarget', { targetId });
    });

    await checkedStep(page, 'runs global commands', async () => {
      await context.grantPermissions(['clipboard-write']);
      await board.open('/clusters/prod?q=node-1');
      await openPalette(page);
      await page.keyboard.type('dark');
      await expect(highlighted(page)).toHaveText('Dark themecolors');
      await page.keyboard.press('Enter');
      await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
      await expect(page).toHaveURL(/q=node-1$/);
      await expect(palette(page)).toBeHidden();

      await openPalette(page);
      await page.keyboard.type('zone');
      await expect(options(page)).toHaveText([
        'Choose time zone…',
        'Times in UTCtime zone',
        'Local timetime zone',
      ]);
      await page.keyboard.press('ArrowDown');
      await page.keyboard.press('ArrowDown');
      await page.keyboard.press('Enter');
      const menu = await openUserMenu(page);
      await expect(menu.getByRole('button', { name: 'Local' })).toHaveAttribute('aria-pressed', 'true');
      await page.keyboard.press('Escape');

      await openPalette(page);
      await page.keyboard.type('copy');
      await page.keyboard.press('Enter');
      await expect(palette(page).getByRole('status')).toHaveText('Copied');
      await page.keyboard.press('Control+a');
      await page.keyboard.press('Control+v');
      await expect(palette(page).getByRole('combobox')).toHaveValue(page.url());

      await page.keyboard.press('Control+a');
      await page.keyboard.type('keyb');
      await page.keyboard.press('Enter');
      await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible();
      await expect(palette(page)).toBeHidden();
    });
  },
);

test.describe('a thousand members', () => {
  test.use({ plans: { prod: { members: 1000, speed: 1 } }, beatMs: 1000 });

  test('are searchable, with at most 50 results shown', { tag: '@slow' }, async ({ board, page, sim }) => {
    await board.open('/clusters/prod');
    await openPalette(page);
    await expect(options(page)).toHaveCount(50);
    await page.keyboard.type('node-7');
    await expect(options(page)).toHaveCount(50);
    await expect(options(page).first()).toHaveText('node-7prod');
    await expect(options(page).nth(1)).toHaveText('node-70prod');
    await expect(palette(page).getByRole('status')).toHaveText(
      '221 more. Keep typing to narrow the results.',
    );

    // The highlighted option must survive the re-render after each poll.
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowDown');
    await expect(highlighted(page)).toHaveText('node-71prod');
    await sim.control.setDescription('node-999', 'changed');
    await expect(page.getByText('description none → changed')).toBeVisible();
    await expect(highlighted(page)).toHaveText('node-71prod');

    await page.keyboard.type('77');
    await expect(options(page)).toHaveText(['node-777prod']);
    await expect(palette(page).getByRole('status')).toHaveText('');
    await page.keyboard.type('x');
    await expect(options(page)).toHaveCount(0);
    await expect(palette(page).getByRole('status')).toHaveText('No results.');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Backspace');
    await expect(highlighted(page)).toHaveText('node-777prod');
    await page.keyboard.press('Enter');
    await expect(board.title).toHaveText('node-777');
  });
});
