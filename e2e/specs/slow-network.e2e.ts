import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures.ts';
import { checkedStep } from '../fixtures/browser-errors.ts';
import type { Dashboard } from '../fixtures/dashboard.ts';
import { delayChunk } from '../fixtures/delay-chunk.ts';
import { waitUntilHealthy } from '../fixtures/healthy.ts';
import { openUserMenu } from '../fixtures/user-menu.ts';

test.use({ plans: { prod: { members: 3, speed: 10 } } });

const loadingOn = (page: Page) =>
  page.getByText('Loading…', { exact: true }).and(page.getByRole('status', { includeHidden: true }));

test(
  'the timeline shows the status before scripts load, then a loading notice',
  { tag: '@slow' },
  async ({ board, page, rollcall }) => {
    await board.open();
    await waitUntilHealthy(rollcall);
    const timeline = `${rollcall.url}/clusters/prod/timeline`;
    await page.route('**/*.js', () => {});
    // The blocked scripts prevent the load event from firing.
    await page.goto(timeline, { waitUntil: 'commit' });
    const main = page.getByRole('main');
    await expect(main.getByText(/^At \d+ \w+ \d{4}, \d\d:\d\d:\d\d UTC:$/)).toBeVisible();
    await expect(main.getByRole('listitem')).toHaveText(
      'OK: prod All 3 members are online and reachable. Instances are not monitored.',
    );
    await expect(main.getByRole('listitem')).toBeVisible();

    await page.unroute('**/*.js');
    await page.route('**/api/**', () => {});
    await page.goto(timeline, { waitUntil: 'commit' });
    await expect(page.getByText('Rollcall is loading')).toBeVisible();
    await expect(page.getByText('Rollcall has not started')).toHaveCount(0);
  },
);

async function expectOpensOnFirstClick(board: Dashboard, button: string): Promise<void> {
  const { page } = board;
  const loadKeyboard = await delayChunk(page, 'common');
  const loadDialogs = await delayChunk(page, 'Modal');
  await board.open('/clusters/prod');
  if (button === 'Choose time zone') await openUserMenu(page);
  await board.header.getByRole('button', { name: button }).click();
  await loadKeyboard();
  await expect(loadingOn(page)).toBeVisible();
  await loadDialogs();
  await expect(page.getByRole('dialog', { name: button })).toBeVisible();
  await expect(loadingOn(page)).toHaveCount(0);
}

test('the first click on Find opens the dialog even if its code loads late', ({ board }) =>
  expectOpensOnFirstClick(board, 'Find'));

test('the page stays usable while its code loads', { tag: '@slow' }, async ({ board, page }) => {
  await checkedStep(page, 'a slow download does not block live updates', async () => {
    const loadParts = await delayChunk(page, 'common');
    await board.open('/clusters/prod');
    await expect(page.getByText(/^live · /).first()).toBeVisible();
    await expect(board.names).toHaveCount(3);
    await loadParts();
    await expect(page.getByText('No incidents.')).toBeVisible();
  });

  await checkedStep(page, 'the time dialogs open on the first click', async () => {
    for (const button of ['Go to time', 'Choose time zone']) await expectOpensOnFirstClick(board, button);
  });

  await checkedStep(page, 'typing right after Ctrl+K searches and triggers no shortcut', async () => {
    const loadKeyboard = await delayChunk(page, 'common');
    const loadDialogs = await delayChunk(page, 'Modal');
    await board.open('/clusters/prod');
    await page.evaluate(`addEventListener('keydown', (event) => { window.lastKey = event; }, true)`);
    await page.keyboard.press('Control+k');
    expect(
      await page.evaluate('!window.lastKey.defaultPrevented'),
      'left to the browser, which has a search of its own',
    ).toBe(false);
    // As a shortcut, "g i" would open the instances page.
    await page.keyboard.type('logi');
    await loadKeyboard();
    await expect(loadingOn(page)).toBeVisible();
    await page.keyboard.type('m');
    await page.keyboard.press('Backspace');
    await loadDialogs();
    const field = page.getByRole('dialog', { name: 'Find' }).getByRole('combobox');
    await expect(field).toBeFocused();
    await page.keyboard.type('n');
    await expect(field).toHaveValue('login');
    await expect(page).toHaveURL(/\/clusters\/prod$/);

    // Repeat with all scripts loaded.
    await page.keyboard.press('Escape');
    await expect(field).toBeHidden();
    await page.keyboard.press('Control+k');
    await page.keyboard.type('login');
    await expect(field).toHaveValue('login');
  });

  await checkedStep(page, 'a menu click gives feedback while the page loads', async () => {
    const loadTimeline = await delayChunk(page, 'TimelinePage');
    await board.open();
    await board.started();
    await board.header.getByRole('button', { name: 'Cluster: prod' }).click();
    await expect(page.getByRole('navigation', { name: 'Clusters' })).toBeVisible();
    await page.keyboard.press('Escape');
    await page.getByRole('navigation', { name: 'Menu' }).getByRole('link', { name: 'Timeline' }).click();
    await expect(loadingOn(page)).toBeVisible();
    await loadTimeline();
    await expect(board.title).toHaveText('Timeline');
    await expect(loadingOn(page)).toHaveCount(0);
  });
});

test.describe('with enough members to virtualize the table', () => {
  test.use({ plans: { prod: { members: 61, speed: 10 } } });

  test(
    'a row keeps the focus when the virtualization code loads',
    { tag: '@slow' },
    async ({ board, page, rollcall }) => {
      await expect.poll(async () => (await rollcall.cluster('prod')).snapshot.members).toHaveLength(61);
      const loadRest = await delayChunk(page, 'VirtualRows');
      await board.open('/clusters/prod?sort=name');
      const linkOf = (member: string) => board.row(member).getByRole('link');
      await expect(board.rows).toHaveCount(60);
      // Rows can be taller than their estimate, for example while they wrap or are off screen.
      await board.rows.evaluateAll((rows) => {
        for (const row of rows.slice(0, 10)) row.style.height = '120px';
      });
      await linkOf('node-30').focus();
      await expect(linkOf('node-30')).toBeInViewport();
      await loadRest();
      await expect(board.rows).not.toHaveCount(60);
      await expect(linkOf('node-30')).toBeFocused();
      await expect(linkOf('node-30')).toBeInViewport();
      await page.keyboard.press('Tab');
      await expect(linkOf('node-31')).toBeFocused();
    },
  );
});

// This test causes console errors on purpose, so it uses pages that are not checked for errors.
test('a page that cannot start says why', async ({ browser, rollcall }) => {
  await test.step('a page whose scripts fail to load shows likely causes and disables translation', async () => {
    const page = await browser.newPage();
    await page.route('**/*.js', (route) => route.fulfill({ status: 404 }));
    await page.goto(`${rollcall.url}/clusters/prod`);
    await expect(
      page.getByRole('heading', { name: 'Rollcall has not started in this browser' }),
    ).toBeVisible();
    await expect(page.getByText('Its scripts could not be loaded.')).toContainText('publicUrl');
    await expect(page.locator('html')).toHaveAttribute('translate', 'no');
  });

  await test.step('an outdated browser shows the supported browsers and no script notice', async () => {
    const page = await browser.newPage();
    await page.addInitScript('delete Map.groupBy');
    await page.goto(`${rollcall.url}/settings`);
    await expect(page.getByText('This browser may be too old.')).toContainText('Firefox 125');
    await expect(page.getByText('Its scripts could not be loaded.')).toBeHidden();
  });
});
