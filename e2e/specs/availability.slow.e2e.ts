import type { Page } from '@playwright/test';
import { expect, expectAccessible, historyTest, test } from '../fixtures.ts';
import { WITH_PROBES } from '../fixtures/dashboard.ts';

const availabilityOf = (page: Page) => {
  const panel = page.getByRole('region', { name: 'Availability', exact: true });
  const table = panel.getByRole('table', { name: 'Availability' });
  return {
    panel,
    names: table.getByRole('rowheader'),
    row: (member: string) =>
      table.getByRole('row').filter({ has: page.getByRole('rowheader', { name: member, exact: true }) }),
    head: (name: string) => table.getByRole('columnheader').getByRole('button', { name }),
    days: panel.getByRole('application', { name: /^Days/ }),
    day: panel.getByRole('status', { name: 'Day' }),
  };
};

test('shows member availability from both sources, and per day by keyboard', async ({ board, page, sim }) => {
  await board.open(WITH_PROBES);
  await sim.control.freeze('node-3');
  await expect(board.statusCell('node-3')).toContainText('Offline');
  await expect(board.probeCell('node-3')).toContainText('no response');
  await sim.control.thaw('node-3');
  await expect(board.title).toHaveText('All 3 members are online');
  await page.goto('/clusters/prod/timeline?range=all');
  const { panel, names, row, head, days, day } = availabilityOf(page);
  await expect(panel).toContainText(
    /The database was available \d+(\.\d\d)?% of the time with a known status/,
  );
  await expect(row('node-3')).toContainText(/\d\d?\.\d\d%/);
  // By default, the least available member comes first.
  await expect(names.first()).toHaveText('node-3');
  await head('Member').click();
  await expect(page).toHaveURL(/[?&]by=name\b/);
  await expect(names).toHaveText(['node-1', 'node-2', 'node-3']);
  await head('Member').click();
  await expect(page).toHaveURL(/[?&]by=-name\b/);
  await expect(names).toHaveText(['node-3', 'node-2', 'node-1']);
  await expectAccessible(page, 'availability');

  await page.goto('/clusters/prod/timeline?range=all');
  await panel.getByRole('button', { name: 'By day' }).click();
  await expect(page).toHaveURL(/[?&]availability=calendar\b/);
  await days.focus();
  await page.keyboard.press('ArrowDown');
  await expect(day).toContainText('Cluster');
  for (let down = 0; down < 3; down += 1) await page.keyboard.press('ArrowDown');
  await expect(day).toContainText('node-3');
  await expect(day).toContainText(/reachable .+ · unreachable .*\d+ (?:s|min)/);
  await page.keyboard.press('ArrowLeft');
  await expect(day).toContainText('no data');
  await expectAccessible(page, 'days');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/[?&]from=.*&to=/);
});

historyTest.describe('availability over a partly recorded range', () => {
  historyTest.use({ past: { members: 3, days: 0.5 } });

  historyTest('shows the percentage without data', async ({ page }) => {
    await page.goto('/clusters/prod/timeline?range=24h');
    const { panel, row } = availabilityOf(page);
    // Rollcall was stopped for 10 minutes out of 12 hours.
    await expect(panel).toContainText(
      /available [\d.]+% of the time with a known status\s*no data for 1\.\d\d%/,
    );
    await expect(row('node-1')).toContainText(/1\d min( \d+ s)? \(1\.\d\d%\)/);
  });
});

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 844 } });

  test('tapping a day shows its details and a link to its time range', async ({ page }) => {
    await page.goto('/clusters/prod/timeline?range=all&availability=calendar');
    const { days, day } = availabilityOf(page);
    await days.scrollIntoViewIfNeeded();
    const box = await days.boundingBox();
    if (box === null) throw new Error('no days');
    await page.touchscreen.tap(box.x + box.width - 26, box.y + 8 + 18 + 26 + 13);
    await expect(day).toContainText('node-1');
    await day.getByRole('link', { name: 'Show this day' }).tap();
    await expect(page).toHaveURL(/[?&]from=.*&to=/);
  });
});
