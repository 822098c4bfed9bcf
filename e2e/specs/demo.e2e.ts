import { readFile } from 'node:fs/promises';
import { checkedStep, expect, expectAccessible, readClipboard, test } from '../fixtures.ts';
import { openExportMenu } from '../fixtures/timeline.ts';

test.use({ plans: {}, failedRequestsExpected: true });

test(
  'demo mode is labeled on every page, in exports and on the wall',
  { tag: '@slow' },
  async ({ board, page }) => {
    await checkedStep(page, 'every page shows the DEMO label', async () => {
      await board.open();
      await expect(page).toHaveURL(/\/clusters\/demo$/);
      await expect(board.rows).toHaveCount(5);
      await expect(board.header).toContainText('DEMO');
      await expect(board.header).toContainText('simulated cluster with sample data');
      await expectAccessible(page, 'the demo');

      await board.row('birch').click();
      await expect(board.title).toHaveText('birch');
      await expect(board.header).toContainText('DEMO');

      for (const path of [
        '/settings',

        '/clusters/nosuch',
        '/clusters/demo/members/nosuch',
      ]) {
        await page.goto(path);
        await expect(board.title).toBeVisible();
        await expect(board.header, path).toContainText('DEMO');
      }
    });

    await checkedStep(page, 'instances are watched, and have a plausible CPU usage at once', async () => {
      await page.goto('/clusters/demo/members/rowan');
      const row = page.getByRole('row', { name: /monitor-1/ });
      await expect(row).toContainText(/Running\s*CPU \d\d?(\.\d)?%/);
      await expect(row).not.toContainText('not watched');
    });

    await checkedStep(
      page,
      'the details and the predictions both know that LXD 6.10 cannot heal',
      async () => {
        await page.goto('/clusters/demo/resilience');
        await expect(page.getByRole('main')).toContainText('This server does not support healing');
        await page.goto('/clusters/demo?details=cluster');
        await expect(page.getByRole('dialog')).toContainText('HealingNot supported by this server');
      },
    );

    await checkedStep(page, 'the timeline opens on the last incident, and keeps a chosen range', async () => {
      await page.goto('/clusters/demo/timeline');
      const ranges = page.getByRole('navigation', { name: 'Time range' });
      await expect(ranges.locator('[aria-current]')).toHaveText('6 h');
      await ranges.getByRole('link', { name: '1 h', exact: true }).click();
      await expect(page).toHaveURL(/range=1h$/);
      await expect(ranges.locator('[aria-current]')).toHaveText('1 h');
    });

    await checkedStep(page, 'exports contain sample events and the DEMO label', async () => {
      await page.context().grantPermissions(['clipboard-write']);
      await page.goto('/clusters/demo/timeline?range=all');
      const summary = page.getByRole('list', { name: 'Summary of events' });
      await expect(summary.first()).toContainText('Quorum');
      const menu = await openExportMenu(page);
      await menu.getByRole('button', { name: 'Copy summary as Markdown' }).click();
      await expect(page.getByRole('status').filter({ hasText: 'Copied' })).toBeVisible();
      expect(await readClipboard(page)).toMatch(/^\*\*demo \(DEMO\), /);
      await page.keyboard.press('Escape');
      await page.emulateMedia({ media: 'print' });
      await expect(page.getByRole('article')).toContainText('This cluster is simulated.');
      await page.emulateMedia({ media: 'screen' });

      await openExportMenu(page);
      const [file] = await Promise.all([
        page.waitForEvent('download'),
        menu.getByRole('link', { name: 'Download Markdown' }).click(),
      ]);
      const text = await readFile(await file.path(), 'utf8');
      expect(text).toContain('This cluster is simulated');
      expect(text).toContain('Quorum');
    });

    await checkedStep(page, 'the latest incident has its outcome and its notifications', async () => {
      await page.goto('/incidents');
      await page.getByRole('link', { name: 'rowan failed', exact: true }).first().click();
      await expect(page.locator('main > header')).toContainText('The host rebooted. Acknowledged by ana');
      await expect(page.getByRole('region', { name: 'Impact' })).toContainText(/13\smin\s\d+\ss, restarted/);
      const log = page.getByRole('region', { name: 'Log' }).getByRole('listitem');
      await expect(log).toContainText([/rowan is unreachable · Slack notified at/]);
      await expectAccessible(page, 'a resolved incident');
    });

    await checkedStep(page, 'the wall shows the DEMO label on a small screen', async () => {
      await page.setViewportSize({ width: 390, height: 844 });
      for (const address of ['/wall', '/wall?scale=2']) {
        await page.goto(address);
        await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^DEMO: /);
      }
    });
  },
);
