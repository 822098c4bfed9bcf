/** Recovery from an evacuation that failed partway. */

import type { Locator, Page } from '@playwright/test';
import { type Sim, expect, expectAccessible, expectNoHorizontalScroll, test } from '../fixtures.ts';
import { type ActionDialog, actionDialog, openMemberAction } from '../fixtures/action-dialog.ts';

test.use({ acting: true, certificate: 'viewer' });

const MEMBER_PAGE = '/clusters/prod/members/node-2';

/** An evacuation moves `api`, fails at the ephemeral `job`, and does not reach `shop/web`. */
async function createInstances({ control }: Sim): Promise<void> {
  const running = { member: 'node-2', status: 'Running' } as const;
  await control.createInstance({ ...running, name: 'api' });
  await control.createInstance({ ...running, name: 'job', ephemeral: true });
  await control.createInstance({ ...running, name: 'web', project: 'shop' });
}

async function confirm({ dialog, preview, typed, submit }: ActionDialog): Promise<void> {
  await expect(preview).toBeVisible();
  if (await typed.isVisible()) await typed.fill('node-2');
  await submit.click();
  await expect(dialog).toBeHidden();
}

/** Returns the panel that shows the failure. */
async function failEvacuation(page: Page, sim: Sim): Promise<Locator> {
  await createInstances(sim);
  await page.goto(MEMBER_PAGE);
  const evacuation = await openMemberAction(page, 'node-2', 'Evacuate');
  await evacuation.dialog.getByRole('radio', { name: 'Migrate', exact: true }).check();
  await expect(evacuation.preview).toHaveAttribute('aria-busy', 'false');
  await expect(evacuation.rows.first()).toHaveText(/^job.*Deleted/);
  await confirm(evacuation);
  const panel = page.getByRole('region', { name: 'Actions' });
  await expect(panel).toContainText('Do not power off node-2');
  return panel;
}

for (const version of ['lxd-5.21', 'lxd-6'] as const) {
  test.describe(version, () => {
    test.use({ plans: { prod: { members: 3, speed: 10, instances: 0, version } } });

    test('the instances can be moved back', async ({ page, sim }) => {
      const panel = await failEvacuation(page, sim);
      await panel.getByRole('button', { name: 'Move instances back' }).click();
      const moveBack = actionDialog(page, 'Move instances back to node-2');
      await expect(moveBack.rows.first()).toHaveText(/^api.*node-2/);
      await confirm(moveBack);
      await expect(panel).toContainText(/An operator (?:restored|moved instances back to) node-2/);
      await expect(panel).not.toContainText('Do not power off');
    });

    test('the menu offers recovery after an evacuation from the CLI failed', async ({ page, sim }) => {
      await createInstances(sim);
      await page.goto(MEMBER_PAGE);
      await page.getByRole('button', { name: 'Actions on node-2' }).click();
      await Promise.allSettled([sim.control.evacuate('node-2')]);
      const menu = page.getByRole('group', { name: 'Actions on node-2' });
      await expect(menu.getByRole('button', { name: /^Retry evacuation/ })).toBeVisible();
      await expect(menu.getByRole('button', { name: /^Move instances back/ })).toBeVisible();
    });
  });
}

test.describe('when the failure leaves the member Evacuated', () => {
  test.use({ plans: { prod: { members: 3, speed: 10, instances: 0, version: 'lxd-6' } } });

  test('the panel shows where the instances are, and retries in the same mode', async ({ page, sim }) => {
    const panel = await failEvacuation(page, sim);
    const placements = panel.getByRole('group', { name: 'Instance locations afterward' });
    await expect(placements).toContainText(/Running on node-2\s*shop\/web/);
    await expect(placements).toContainText(/Running on node-[13]\s*api/);
    const error = panel.getByText(/Failed to migrate/);
    await expect(error).toBeHidden();
    await panel.getByText('Error details').click();
    await expect(error).toBeVisible();
    await expectAccessible(page, 'a failed evacuation');

    await panel.getByRole('button', { name: 'Retry evacuation' }).click();
    const retry = actionDialog(page, 'Retry evacuation of node-2');
    await expect(retry.dialog.getByRole('radio', { name: 'Migrate', exact: true })).toBeChecked();
    await expect(retry.rows).toHaveText([/^web.*shop.*Restarts/]);
    await confirm(retry);
    await expect(panel).toContainText('An operator evacuated node-2');
    await expect(panel).not.toContainText('Do not power off');
  });
});

test.describe('on a phone', () => {
  test.use({
    plans: { prod: { members: 3, speed: 10, instances: 0 } },
    viewport: { width: 390, height: 844 },
  });

  test('a dismissed failure stays hidden after a reload, and the menu still offers recovery', async ({
    page,
    sim,
  }) => {
    const panel = await failEvacuation(page, sim);
    await expectNoHorizontalScroll(page, 'a failed evacuation on a phone');
    await panel.getByRole('button', { name: 'Dismiss' }).click();
    await expect(panel).toBeHidden();
    await page.reload();
    const retry = await openMemberAction(page, 'node-2', 'Retry evacuation', 'Retry evacuation of node-2');
    await expect(retry.rows).toHaveCount(1);
    await page.keyboard.press('Escape');
    await expect(retry.dialog).toBeHidden();
    await expect(panel).toBeHidden();
  });
});
