import { expect, test } from '../fixtures.ts';

test.describe('on LXD 5.0', () => {
  test.use({ plans: { prod: { members: 3, speed: 10, version: 'lxd-5.0' } } });

  test('hides empty columns with a reason, unless the URL selects them', async ({ board, page }) => {
    await board.open();
    await expect(board.columnHeader('Memory')).toBeVisible();
    await expect(board.cell('node-1', 'Memory')).toHaveText(/^\d+%$/);
    await expect(board.totals).toContainText(/CPU\s*\d+ threads/);
    await expect(board.columnHeader('Load')).toHaveCount(0);
    await page.getByRole('button', { name: 'Columns' }).click();
    const menu = page.getByRole('group', { name: 'Columns' });
    await expect(menu).toContainText('requires the API extension cluster_member_state');
    await menu.getByRole('checkbox', { name: 'Load' }).click();
    await expect(page).toHaveURL(/columns=.*load/);
    await page.reload();
    await expect(board.columnHeader('Load')).toBeVisible();
  });
});

test.describe('with 40 members', () => {
  test.use({ plans: { prod: { members: 40, speed: 4 } } });

  test(
    'ends at a whole row, and links each status strip to the timeline',
    { tag: '@slow' },
    async ({ board, page }) => {
      await board.open();
      const cutRows = (): Promise<number> =>
        page.evaluate<number>(`{
        const list = document.querySelector('table[aria-label="Members"]').parentElement;
        const cover = list.hasAttribute('data-more') ? parseFloat(getComputedStyle(list, '::after').height) : 0;
        const edge = list.getBoundingClientRect().top + list.clientHeight - cover;
        [...list.querySelectorAll('tbody > tr')]
          .map((row) => row.getBoundingClientRect())
          .filter(({ top, bottom }) => top < edge - 1 && bottom > edge + 1).length;
      }`);
      for (const height of [900, 883]) {
        await page.setViewportSize({ width: 1440, height });
        await expect.poll(cutRows).toBe(0);
      }
      const strip = board.row('node-2').getByRole('img', { name: /no data for/ });
      await strip.locator('..').click();
      await expect(page).toHaveURL(/\/timeline\?.*member=node-2/);
    },
  );
});
