import type { Page } from '@playwright/test';
import { accessSettings, expect, expectAccessible, openAs, test } from '../fixtures.ts';
import { expectNoHorizontalScroll } from '../fixtures/layout.ts';

test.use({
  acting: true,
  certificate: 'viewer',
  settings: accessSettings,
  failedRequestsExpected: true,
  plans: { prod: { members: 3, speed: 10, instances: 12 } },
});

/** A step can wait for several polls and for a member's vote. */
const STEP = { timeout: 45_000 };

const statusOf = (page: Page) => page.getByRole('region', { name: 'Run status' });
const press = (page: Page, name: string) => statusOf(page).getByRole('button', { name }).click();

/** Completes a double click at the pointer, after the page has reacted to the first click. */
async function secondClick(page: Page): Promise<void> {
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
}

async function startRun(page: Page): Promise<string[]> {
  const order = page.getByRole('list', { name: 'Order' }).getByRole('button', { name: /^\d node-\d/ });
  await expect(order.first()).toBeVisible();
  const names = (await order.allInnerTexts()).map((text) => /node-\d/.exec(text)?.[0] ?? '');
  await page.getByRole('button', { name: 'Start maintenance' }).click();
  const dialog = page.getByRole('dialog', { name: 'Start maintenance' });
  await dialog.getByRole('textbox', { name: 'Type prod to confirm' }).fill('prod');
  await expectAccessible(page, 'start dialog');
  await dialog.getByRole('button', { name: 'Start' }).click();
  await expect(page).toHaveURL(/\/maintenance\/[\da-f-]{36}$/);
  return names;
}

test('takes a cluster through a run and reports the downtime', async ({ page, sim }) => {
  test.setTimeout(180_000);
  // The generated instances include one in Error, which fails a gate until it is stopped.
  for (const instance of await sim.control.instances())
    if (instance.status === 'Error')
      await sim.control.stopInstance({ name: instance.name, project: instance.project });
  const status = statusOf(page);
  await openAs(page, 'ana', '/clusters/prod/maintenance');
  await page.getByRole('button', { name: 'Select all' }).click();
  await page.getByRole('button', { name: /^3 node-\d leader All gates pass/ }).click(STEP);
  await expect(page.getByRole('table', { name: 'Instances' })).toBeVisible();
  await expectAccessible(page, 'plan');
  const [first = '', second = '', leader = ''] = await startRun(page);

  await expect(status).toContainText(`${first} is ready for maintenance.`, STEP);
  await expect(page.getByRole('region', { name: 'Actions' })).toBeHidden();
  await expectAccessible(page, 'ready');

  await test.step('other pages link to the run', async () => {
    await page.getByRole('navigation', { name: 'Menu' }).getByRole('link', { name: 'Overview' }).click();
    const line = page.getByRole('region', { name: 'Maintenance run' });
    await expect(line).toContainText(`Maintenance: ${first}, 1 of 3.`);
    await line.getByRole('link', { name: 'View run' }).click();
  });

  await test.step('a run that cannot be refreshed is not shown as live', async () => {
    await expect(status).toContainText('Action needed');
    await page.route('**/api/clusters/prod/maintenance/*', (route) => route.abort());
    await expect(status.getByRole('heading')).toHaveText('The state of this run is unknown.');
    await expect(status.getByRole('button', { name: 'Continue' })).toBeDisabled();
    await page.unrouteAll();
    await expect(status).toContainText('Action needed');
  });

  await test.step('a host that is down is not asked to reboot', async () => {
    await sim.control.cutPower(first);
    await expect(status.getByRole('heading')).toHaveText(`${first} is down, as planned.`, STEP);
    await expect(status).not.toContainText(/Action needed|reboot the host now/);
  });

  await sim.control.reboot({ member: first, kernel: '6.8.0-99-generic' });
  await expect(status).toContainText(`${second} is ready for maintenance.`, STEP);
  await expect(page.getByRole('region', { name: 'Progress' })).toContainText('6.8.0-99-generic');

  await test.step('a double click pauses or resumes once, and no button moves', async () => {
    const commands: unknown[] = [];
    page.on(
      'request',
      (request) => request.url().endsWith('/commands') && commands.push(request.postDataJSON()),
    );
    const buttons = status.getByRole('group', { name: 'Commands' }).getByRole('button');
    const places = async () => Promise.all((await buttons.all()).map((each) => each.boundingBox()));
    const before = await places();
    for (const [name, result] of [
      ['Pause', `The run is paused at ${second}.`],
      ['Resume', `${second} is ready for maintenance.`],
    ] as const) {
      await press(page, name);
      await expect(status).toContainText(result, STEP);
      await secondClick(page);
      expect(await places()).toEqual(before);
    }
    expect(commands).toEqual([{ command: 'pause' }, { command: 'resume' }]);
  });
  await press(page, 'Continue without reboot');
  await expect(page.getByRole('dialog')).toContainText('The next member is then evacuated.');
  await secondClick(page);
  await page.getByRole('dialog').getByRole('button', { name: 'Continue without reboot' }).click();
  await expect(status).toContainText(`${leader} is ready for maintenance.`, STEP);
  await press(page, 'Skip member');
  await expect(page.getByRole('dialog')).toContainText('Rollcall restores it first');
  await page.getByRole('dialog').getByRole('button', { name: 'Skip member' }).click();

  await expect(status).toContainText('Maintenance is complete: 2 of 3 members done, 1 skipped.', STEP);
  await page.setViewportSize({ width: 390, height: 844 });
  expect((await page.reload())?.status()).toBe(200);
  await expect(page.getByRole('region', { name: 'Downtime' })).toContainText(
    /([1-9]\d*) of \1 ended up running/,
  );
  await expectNoHorizontalScroll(page, 'with the report');
  await expectAccessible(page, 'report');
  await page.getByRole('button', { name: 'More' }).click();
  await page.getByRole('link', { name: 'Maintenance', exact: true }).click();
  await expect(page.getByRole('table', { name: 'Runs' })).toContainText('Completed');
});

test('explains a failed gate and confirms an override and an abort', async ({ page, sim }) => {
  test.setTimeout(120_000);
  const status = statusOf(page);
  await openAs(page, 'ana', '/clusters/prod/maintenance');
  await sim.control.kill('node-3');
  await expect(page.getByRole('checkbox', { name: 'node-3 Offline' })).toBeVisible(STEP);
  await page.getByRole('checkbox', { name: 'node-2' }).check();
  await expect(page.getByRole('list', { name: 'Order' })).toContainText('Would pause at');
  await startRun(page);

  await expect(status).toContainText('The run is paused before evacuating node-2.', STEP);
  await expect(status.getByRole('list', { name: 'Gates' })).toContainText(/Failed\s*Quorum/);
  await expectAccessible(page, 'paused at a gate');
  await press(page, 'Override');
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('list', { name: 'Gates' })).toContainText(/Failed\s*Quorum/);
  await dialog.getByRole('button', { name: 'Override and evacuate' }).click();
  await expect(status).toContainText('node-2 is ready for maintenance.', STEP);

  await press(page, 'Abort');
  await expect(dialog).toContainText('node-2 stays evacuated');
  await dialog.getByRole('button', { name: 'Abort run' }).click();
  await expect(status).toContainText(/Maintenance was aborted.*node-2/);
  await expect(status.getByRole('button')).toHaveCount(0);
});

test.describe('with Rollcall on a member', () => {
  test.use({ runsOn: 'node-2', plans: { prod: { members: 3, speed: 10, instances: 0 } } });

  test("says that the page returns while Rollcall's host is down", async ({ board, page, rollcall }) => {
    const status = statusOf(page);
    await openAs(page, 'ana', '/clusters/prod/maintenance');
    await page.getByRole('checkbox', { name: 'node-2' }).check();
    await expect(page.getByRole('list', { name: 'Order' })).toContainText('node-2');
    await page.getByRole('button', { name: 'Start maintenance' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Start' }).click();
    await expect(status).toContainText('node-2 is ready for maintenance.', STEP);

    await rollcall.kill();
    await expect(board.staleBanner).toContainText(/Stale data.*This is expected.*node-2.*returns by itself/);
    await expect(status.getByRole('heading')).toHaveText('The state of this run is unknown.');
    await rollcall.start();
    await expect(board.staleBanner).toBeHidden(STEP);
  });
});

test('loads older runs on request', async ({ page, sim }) => {
  // A page size of one makes two runs enough.
  await page.route('**/api/clusters/prod/maintenance?*', (route) =>
    route.continue({
      url: route
        .request()
        .url()
        .replace(/limit=\d+/, 'limit=1'),
    }),
  );
  await openAs(page, 'ana', '/clusters/prod/maintenance');
  await sim.control.kill('node-3');
  for (const name of ['node-1', 'node-2']) {
    await expect(page.getByRole('checkbox', { name: 'node-3 Offline' })).toBeVisible(STEP);
    await page.getByRole('checkbox', { name }).check();
    await startRun(page);
    await press(page, 'Abort');
    await page.getByRole('dialog').getByRole('button', { name: 'Abort run' }).click();
    await expect(statusOf(page)).toContainText('Maintenance was aborted');
    await page.goto('/clusters/prod/maintenance');
  }
  const rows = page.getByRole('table', { name: 'Runs' }).getByRole('row', { name: /Aborted/ });
  const showOlder = page.getByRole('button', { name: 'Show older runs' });
  await expect(rows).toHaveText([/node-2/]);
  await showOlder.click();
  await expect(rows).toHaveText([/node-2/, /node-1/]);
  await expect(showOlder).toBeHidden();
});

test('shows a viewer why a run cannot be started', async ({ page }) => {
  await openAs(page, 'ben', '/clusters/prod/maintenance');
  await expect(page.getByRole('region', { name: 'Plan' })).toContainText(/You cannot start a run.*operator/i);
  await expect(page.getByRole('checkbox', { name: 'node-1' })).toBeDisabled();
  await page.goto('/clusters/prod/maintenance/0b0e2b0c-7a55-4f0e-9d0b-3f1d6a1c2e44');
  await expect(page.getByText('Run not found')).toBeVisible();
});
