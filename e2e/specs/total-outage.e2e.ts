/** A cluster of which no member responds. */

import { expect, expectAccessible, test } from '../fixtures.ts';

test.use({ settings: { alerts: { after: '1s' } }, failedRequestsExpected: true, certificate: 'viewer' });

test('a cluster without power looks like a fault once its incident is open', async ({ board, page, sim }) => {
  const icon = page.locator('link[rel=icon]');
  await board.open();
  await expect(page.getByRole('region', { name: 'Totals and trends' })).toContainText(/running.*\d+ of \d+/);
  for (const { name } of await sim.control.members()) await sim.control.cutPower(name);

  await expect(page).toHaveTitle('✕ Unreachable · prod · Rollcall', { timeout: 60_000 });
  await expect(icon).toHaveAttribute('href', /critical/);
  await expect(board.header).toContainText('Unreachable');
  await expect(board.verdict).toContainText(/It last had \d+ running instances/);
  await expect(board.staleBanner).toBeHidden();
  await expectAccessible(page, 'the cluster has no power');
  const atMs = Date.now();

  await board.verdict.getByRole('link', { name: /running instances/ }).click();
  const outage = page.getByRole('region', { name: 'Outage', exact: true });
  await expect(outage).toContainText('The cluster is unreachable');
  await expect(page.getByRole('row').filter({ hasText: 'Unknown' }).first()).toBeVisible();

  await outage.getByRole('link', { name: 'View incident' }).click();
  await expect(page.getByText('Open, unreachable')).toBeVisible();
  await expect(icon).toHaveAttribute('href', /critical/);

  await page.goto('/incidents');
  await expect(page.getByRole('row').filter({ hasText: '· Unreachable' })).toHaveCount(1);

  await page.goto(`/clusters/prod?at=${new Date(atMs).toISOString()}`);
  await expect(board.verdict).toContainText('Unreachable ·');
});

test.describe('on the home page', () => {
  test.use({ plans: { prod: { members: 3, speed: 10 }, lab: { members: 1, speed: 10 } } });

  test('a dead cluster has a next step, and looks the same at a past time', async ({ board, page, sim }) => {
    const step = page.getByRole('note', { name: 'Next step' });
    const unreachable = page.getByRole('row', { name: /^node-\d Unreachable/ });
    await page.goto('/');
    await expect(board.verdict).toContainText('All servers are up.');
    for (const { name } of await sim.control.members()) await sim.control.cutPower(name);
    await expect(board.verdict).toContainText('Unreachable · prod', { timeout: 60_000 });
    await expect(step).toContainText('Check');
    await expect(unreachable).toHaveCount(3);

    await page.goto(`/?at=${new Date().toISOString()}`);
    await expect(board.verdict).toContainText('Unreachable · prod');
    await expect(unreachable).toHaveCount(3);
    await expect(step).toBeHidden();

    await page.goto(`/?at=${new Date(Date.now() - 3_600_000).toISOString()}`);
    await expect(board.title).toHaveText('No data for this time');
  });
});
