import type { Locator } from '@playwright/test';
import { expect, expectAccessible, test } from '../fixtures.ts';

test.use({ plans: { prod: { members: 7, speed: 10 } }, certificate: 'admin' });

async function expectInView(...parts: Locator[]): Promise<void> {
  // Fractional heights can put a fraction of a pixel outside a scroll container.
  for (const part of parts) await expect(part).toBeInViewport({ ratio: 0.99 });
}

test('fits the verdict, the next step, 7 members and the digest in 1440x900', async ({
  board,
  page,
  sim,
}) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await board.open();
  await board.started();
  for (const { name } of await sim.control.members()) await sim.control.setDescription(name, 'rack 2');
  await expect(board.rows).toHaveCount(7);
  await expectInView(board.verdict, ...(await board.rows.all()), board.totals);

  await sim.control.kill('node-3');
  await expect(board.statusCell('node-3')).toContainText('Offline');
  await expect(board.verdict).toContainText('since');
  await expect(board.cell('node-3', 'Load')).toHaveText('–');
  const digest = page.getByRole('region', { name: /^(?:Worth a look|Activity in the last 7 days)$/ });
  await expect(digest).toHaveCount(2);
  await expectInView(board.verdict, ...(await board.rows.all()), ...(await digest.all()));
});

test.describe('with a restricted certificate', () => {
  test.use({ certificate: 'restricted' });

  test('fits the commands for read access on a phone', async ({ board, page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await board.open();
    await page.getByRole('button', { name: 'Get read access' }).click();
    await expectInView(page.getByRole('group', { name: 'Get read access' }));
  });
});

test('shows the first members on the first screen of a phone', async ({ board, page, sim }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const expectMembersInView = async (): Promise<void> => {
    await expectInView(board.title, board.rows.first(), board.names.nth(1));
    // A trial click fails if the bottom bar covers the name, unless it scrolls the page.
    await board.names.nth(1).getByRole('link').click({ trial: true });
    expect(await page.evaluate('scrollY')).toBe(0);
  };
  await board.open();
  await board.started();
  await expectMembersInView();
  const healthy = await board.row('node-3').boundingBox();

  await sim.control.kill('node-3');
  await expect(board.statusCell('node-3')).toContainText('Offline');
  await expectMembersInView();

  expect((await board.row('node-3').boundingBox())?.height).toBe(healthy?.height);
  await expect(board.verdict.getByText('sudo systemctl start lxd')).toBeVisible();
  await board.showEvidence();
  await expectAccessible(page, 'next steps on a phone');

  await expect(board.statusFilter).toBeHidden();
  await page.getByRole('button', { name: 'Options' }).click();
  await expectAccessible(page, 'member options on a phone');
  await board.statusFilter.getByRole('button', { name: 'Unreachable' }).click();
  await expect(board.names).toHaveText(['node-3']);
});

test.describe('with actions enabled', () => {
  test.use({ acting: true, certificate: 'viewer' });

  test('opens a cluster action from the member options on a phone', async ({ board, page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await board.open();
    await board.started();
    await page.getByRole('button', { name: 'Options' }).click();
    await page.getByRole('button', { name: 'Actions on the cluster' }).click();
    await page.getByRole('button', { name: 'Add a member …' }).click();
    await expect(page.getByRole('dialog')).toBeVisible();
  });
});
