import { checkedStep, type Dashboard, expect, test } from '../fixtures.ts';
import { chooseDisplay } from '../fixtures/user-menu.ts';

test.use({ plans: { prod: { members: 6, speed: 10, failureDomains: 2 } } });

async function expectSelectedView(board: Dashboard): Promise<void> {
  await expect(board.names).toHaveText(['node-5', 'node-3', 'node-1']);
  await expect(board.table.getByRole('columnheader')).toHaveText(['Name', 'Status', 'URL', 'Message']);
  await expect(board.table.getByRole('columnheader', { name: 'Name' })).toHaveAttribute(
    'aria-sort',
    'descending',
  );
  await expect(board.textFilter).toHaveValue('rack-1');
  await board.page.getByRole('button', { name: 'Options filtered' }).click();
  await expect(board.statusFilter.getByRole('button', { name: 'Online', pressed: true })).toBeVisible();
  await board.page.keyboard.press('Escape');
}

async function expectDisplay(
  { page, table }: Dashboard,
  colours: 'dark' | 'light',
  zone: 'UTC' | 'GMT\\+9',
): Promise<void> {
  await expect(page.locator('html')).toHaveCSS('color-scheme', colours === 'dark' ? 'dark' : 'light dark');
  await expect(table.getByRole('time').first()).toHaveAttribute('title', new RegExp(`^since .*${zone}`));
}

test.describe('a user in Tokyo', () => {
  test.use({ timezoneId: 'Asia/Tokyo', colorScheme: 'light' });

  test(
    'shares the view by URL without theme or time zone',
    { tag: '@slow' },
    async ({ board, newVisitor }) => {
      await board.open();
      const { page, columnHeader } = board;
      await columnHeader('Name').click();
      await expect(page).toHaveURL(/[?&]sort=name$/);
      await columnHeader('Name').click();
      await expect(page).toHaveURL(/[?&]sort=-name$/);
      await board.textFilter.fill('rack-1');
      await expect(page).toHaveURL(/[?&]q=rack-1\b/);
      await page.getByRole('button', { name: 'Options' }).click();
      await board.statusFilter.getByRole('button', { name: 'Online' }).click();
      await expect(page).toHaveURL(/[?&]status=Online\b/);
      await page.getByRole('button', { name: 'Columns' }).click();
      for (const column of ['Database', 'Load', 'Memory', 'Storage', 'Last 24 h']) {
        const checkbox = page.getByRole('checkbox', { name: column, exact: true });
        // The checkbox follows the URL, so it updates asynchronously and `uncheck()` would fail.
        await checkbox.click();
        await expect(checkbox).not.toBeChecked();
      }
      await page.getByRole('checkbox', { name: 'Message' }).click();
      await expect(page.getByRole('checkbox', { name: 'Message' })).toBeChecked();
      await page.keyboard.press('Escape');
      await chooseDisplay(page, 'Dark');
      await chooseDisplay(page, 'Local');
      await expectSelectedView(board);
      await expectDisplay(board, 'dark', 'GMT\\+9');

      await page.reload();
      await expectSelectedView(board);
      await expectDisplay(board, 'dark', 'GMT\\+9');
      const another = await page.context().newPage();
      await another.goto('/clusters/prod');
      await expect(another.locator('html')).toHaveCSS('color-scheme', 'dark');

      const other = await newVisitor({ timezoneId: 'Asia/Tokyo', colorScheme: 'light' });
      await other.open(page.url());
      await expectSelectedView(other);
      await expectDisplay(other, 'light', 'UTC');
    },
  );
});

test(
  'the URL tolerates invalid parameters and keeps a useful history',
  { tag: '@slow' },
  async ({ board, page }) => {
    await checkedStep(page, 'tolerates invalid URL parameters', async () => {
      await board.open('/clusters/prod?sort=nope&q=%20&columns=__proto__,name,seen,nope');
      await expect(board.names).toHaveText(['node-1', 'node-2', 'node-3', 'node-4', 'node-5', 'node-6']);
      await expect(board.table.getByRole('columnheader')).toHaveText(['Name', 'Reachable']);
      await expect(page.getByRole('main')).toContainText('No incidents.');

      await page.goto('/clusters/prod?sort=-&columns=__proto__&status=%00&q=%E0%A4');
      await expect(page.getByRole('main')).toContainText('No matching members.');
      await page.getByRole('button', { name: 'Show all 6' }).click();
      await expect(board.names).toHaveText(['node-1', 'node-2', 'node-3', 'node-4', 'node-5', 'node-6']);
      await expect(board.table.getByRole('columnheader')).toHaveText(['Name']);
    });

    await checkedStep(
      page,
      'Back and Forward move between pages and skip sort and theme changes',
      async () => {
        await board.open();

        await board.columnHeader('Name').click();
        await board.columnHeader('Name').click();
        await chooseDisplay(page, 'Dark');
        await board.row('node-4').click();
        await expect(page).toHaveURL(/\/members\/node-4$/);
        await page.getByRole('link', { name: /^Next member/ }).click();
        await expect(board.title).toHaveText('node-5');

        await page.goBack();
        await expect(board.title).toHaveText('node-4');
        await page.goBack();
        await expect(page).toHaveURL(/sort=-name/);
        await expect(board.names.first()).toHaveText('node-6');
        await page.goForward();
        await expect(board.title).toHaveText('node-4');
      },
    );
  },
);
