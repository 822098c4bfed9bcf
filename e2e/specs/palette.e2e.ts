import {
  checkedStep,
  expectAccessibleInBothThemes,
  awaitKeyboard,
  expect,
  recordRequests,
  test,
} from '../fixtures.ts';
import { highlighted, openPalette, options, palette } from '../fixtures/palette.ts';
import { openUserMenu } from '../fixtures/user-menu.ts';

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
      await expect(highlighted(page)).toHaveText(
        `${instance?.name}${instance?.project}, ${instance?.member}, prod`,
      );
      await page.keyboard.press('Control+a');
      await page.keyboard.type('prod');
      await page.keyboard.press('Enter');
      await expect(page).toHaveURL(/\/clusters\/prod$/);
    },
  );
});

test(
  'the palette opens pages, restores the focus and runs global commands',
  { tag: '@slow' },
  async ({ board, browser, context, page }) => {
    await checkedStep(page, "the palette lists and opens the current member's tabs", async () => {
      await page.goto('/clusters/prod/members/node-2');
      await expect(board.title).toHaveText('node-2');
      await openPalette(page);
      const pages = palette(page).getByRole('group', { name: 'Pages' }).getByRole('option');
      await expect(pages).toContainText(['Overviewnode-2', 'Rawnode-2', 'Overviewprod', 'Help']);
      await expectAccessibleInBothThemes(page, 'the palette');
      await page.keyboard.press('ArrowDown');
      await expect(highlighted(page)).toHaveText('Usagenode-2');
      await page.keyboard.press('ArrowUp');
      await page.keyboard.press('ArrowUp');
      await expect(highlighted(page)).toHaveText('Keyboard shortcutshelp');
      await page.keyboard.type('stor');
      await expect(highlighted(page)).toHaveText('Storagenode-2');
      await page.keyboard.press('Enter');
      await expect(page).toHaveURL(/\/members\/node-2\/storage$/);
    });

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

test.describe('on a page without a cluster', () => {
  test.use({ certificate: 'admin' });

  test("the palette finds the current cluster's pages and instances", async ({ board, page, sim }) => {
    const [instance] = await sim.control.instances();
    await page.goto('/help');
    await expect(board.title).toBeVisible();
    await openPalette(page);
    for (const [typed, found] of [
      ['export', 'Timelineprod'],
      ['vms', 'Instancesprod'],
      ['login', 'Accesssettings'],
      ['add', 'Add cluster'],
      [instance?.name ?? '', `${instance?.name}${instance?.project}, ${instance?.member}`],
    ] as const) {
      await page.keyboard.press('Control+a');
      await page.keyboard.type(typed);
      await expect(highlighted(page), typed).toHaveText(found);
    }
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(/\/clusters\/prod\/instances\/[^/]+\/[^/]+$/);
  });
});
