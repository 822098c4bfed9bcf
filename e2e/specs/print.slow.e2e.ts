import { expect, test } from '../fixtures.ts';
import { presetDisplay } from '../fixtures/user-menu.ts';

test('the timeline is printed as a report', async ({ board, page, sim }) => {
  await board.open();
  await sim.control.freeze('node-3');
  await expect(board.statusCell('node-3')).toContainText('Offline');
  await presetDisplay(page, 'theme=dark&zone=Europe/Berlin');
  await page.goto('/clusters/prod/timeline?range=all');
  await page.getByRole('button', { name: 'Add note' }).click();
  await page
    .getByRole('textbox', { name: 'Note text (Markdown)' })
    .fill('Somebody pulled the **wrong** cable.');
  await page.getByRole('button', { name: 'Save' }).click();
  await expect(page.getByRole('list', { name: 'Summary of events' })).toContainText(
    /node-3 (?:is|was) (?:offline|unreachable)/,
  );
  const report = page.getByRole('article');
  await expect(report).toBeHidden();

  await page.emulateMedia({ media: 'print' });
  await expect(report).toBeVisible();
  await expect(page.getByRole('banner')).toBeHidden();
  await expect(page.getByRole('main')).toBeHidden();
  await expect(report.getByRole('button')).toHaveCount(0);
  await expect(report).toContainText('prod: ');
  await expect(report).toContainText('Time zone: UTC, and Europe/Berlin');
  await expect(report).toContainText(/node-3 was (?:offline|unreachable)/);
  await expect(report).toContainText('Somebody pulled the wrong cable.');
  await expect(report.getByRole('cell', { name: 'Online → Offline' })).toBeVisible();
  const legend = report.getByRole('group', { name: 'Legend' });
  await expect(legend).toContainText(/OK.*Down or critical.*Leader/);
  await expect(legend).not.toContainText('Maintenance');
  // Printing always uses the light theme.
  await expect(report).toHaveCSS('color', 'rgb(19, 28, 37)');
  await expect(page.locator('html')).toHaveCSS('background-color', 'rgb(255, 255, 255)');

  const paper = await page.pdf({ preferCSSPageSize: true });
  expect(paper.subarray(0, 5).toString()).toBe('%PDF-');
  await page.emulateMedia({ media: 'screen' });
  await expect(report).toBeHidden();
  await expect(page.getByRole('main')).toBeVisible();
});

test('the report is complete when the browser starts to print', async ({ board, page }) => {
  await board.open();
  await page.goto('/clusters/prod/timeline');
  await page.getByRole('region', { name: 'Summary' }).waitFor();
  await page.evaluate(`void (window.print = () => {
    dispatchEvent(new Event('beforeprint'));
    (window.printed ??= []).push(document.querySelector('article')?.textContent);
    dispatchEvent(new Event('afterprint'));
  })`);
  const complete = expect.stringMatching(/^prod: .*Lanes.*Data collection/);
  await page.keyboard.press('Control+p');
  await expect.poll(() => page.evaluate('window.printed')).toEqual([complete]);
  await page.getByRole('button', { name: 'Export' }).click();
  await page.getByRole('button', { name: 'Print report' }).click();
  await expect.poll(() => page.evaluate('window.printed')).toEqual([complete, complete]);
});

test.describe('with enough members to scroll', () => {
  test.use({ plans: { prod: { members: 12, speed: 4 } } });

  test('no overview list is cut off in print', async ({ board, page, sim }) => {
    await page.setViewportSize({ width: 700, height: 150 });
    await board.open();
    await sim.control.kill('node-3');
    await expect(board.statusCell('node-3')).toContainText('Offline');
    await sim.control.start('node-3');
    await expect(board.statusCell('node-3')).toContainText('Online');
    const countCut = () =>
      page.evaluate<number>(`
      [...document.querySelectorAll('main *')].filter(
        (each) =>
          /auto|scroll/.test(getComputedStyle(each).overflowY) && each.scrollHeight > each.clientHeight + 1,
      ).length
    `);
    await expect.poll(countCut).toBeGreaterThan(0);
    await page.emulateMedia({ media: 'print' });
    await expect.poll(countCut).toBe(0);
  });
});
