/** The action dialog: its instance table, its guards against a changed preview, and edits. */

import type { Page } from '@playwright/test';
import { expect, expectAccessible, expectNoHorizontalScroll, sendRequest, test } from '../fixtures.ts';
import { type ActionRequest, openMemberAction } from '../fixtures/action-dialog.ts';

test.use({
  acting: true,
  certificate: 'viewer',
  failedRequestsExpected: true,
  plans: { prod: { members: 3, speed: 10, instances: 0 } },
});

const MEMBER_PAGE = '/clusters/prod/members/node-2';
const RUNNING = { member: 'node-2', status: 'Running' } as const;
const STOPS = { ...RUNNING, config: { 'cluster.evacuate': 'stop' } };

function recordStarts(page: Page): ActionRequest[] {
  const starts: ActionRequest[] = [];
  page.on('request', (request) => {
    if (request.method() === 'POST' && request.url().endsWith('/actions'))
      starts.push(request.postDataJSON());
  });
  return starts;
}

/** Serves the first preview again until the action is submitted, so that only the proxy can notice a change. */
async function freezePreview(page: Page, starts: readonly ActionRequest[]): Promise<void> {
  let first: unknown;
  await page.route('**/actions/preview', async (route) => {
    if (starts.length > 0) return route.continue();
    first ??= await (await route.fetch()).json();
    return route.fulfill({ json: first });
  });
}

test('lists each instance with its outcome, worst first, for the selected mode', async ({ page, sim }) => {
  await sim.control.createInstance({ ...RUNNING, name: 'api', project: 'shop' });
  await sim.control.createInstance({ ...STOPS, name: 'db' });
  await page.goto(MEMBER_PAGE);
  const { dialog, preview, rows, typed, submit } = await openMemberAction(page, 'node-2', 'Evacuate');

  await expect(rows).toHaveText([/^db.*default.*Stops.*–/, /^api.*shop.*Restarts.*node-[13]/]);
  await expect(preview.getByRole('listitem').filter({ hasText: /\bapi\b/ })).toHaveCount(0);
  for (const mode of ['Auto', 'Migrate', 'Live-migrate', 'Stop'])
    await expect(dialog.getByRole('radio', { name: mode, exact: true })).toHaveAccessibleDescription(
      /instance/,
    );
  await typed.fill('node-2');
  await expect(submit).toBeEnabled();
  await expectAccessible(page, 'a destructive evacuation');

  await dialog.getByRole('radio', { name: 'Stop' }).check();
  await expect(rows).toHaveText([/Stops/, /Stops/]);
  await expect(typed).toHaveValue('');
  await expect(dialog.getByRole('alert')).toHaveCount(0);
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await expect(dialog).toBeHidden();
});

test('keeps hundreds of instances usable on a phone', async ({ page, sim }) => {
  for (let index = 0; index < 300; index += 1)
    await sim.control.createInstance({ ...(index < 3 ? STOPS : RUNNING), name: `worker-${index}` });
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(MEMBER_PAGE);
  const { dialog, rows, typed, submit } = await openMemberAction(page, 'node-2', 'Evacuate');

  await expect(rows).toHaveCount(50);
  await expectAccessible(page, 'a long preview on a phone');
  await dialog.getByRole('button', { name: 'Show all 300 instances' }).click();
  await expect(rows).toHaveCount(300);
  await expect(typed).toBeInViewport({ ratio: 1 });
  await expect(submit).toBeInViewport({ ratio: 1 });
  await expectNoHorizontalScroll(page, 'a long preview on a phone');
  await dialog.getByRole('button', { name: 'Stops 3' }).click();
  await expect(rows).toHaveText([/^worker-0/, /^worker-1/, /^worker-2/]);
});

test('clears the typed confirmation when a refreshed preview is worse', async ({ page, sim }) => {
  await sim.control.createInstance({ ...STOPS, name: 'db' });
  await page.goto(MEMBER_PAGE);
  const { dialog, rows, typed, submit } = await openMemberAction(page, 'node-2', 'Evacuate');
  await typed.fill('node-2');
  await expect(submit).toBeEnabled();

  await sim.control.createInstance({ ...STOPS, name: 'mail' });
  await expect(rows).toHaveCount(2);
  await expect(dialog.getByRole('alert')).toContainText('The preview has changed');
  await expect(typed).toHaveValue('');
  await expect(submit).toBeDisabled();
  await expectAccessible(page, 'a changed preview');
  await typed.fill('node-2');
  await submit.click();
  await expect(dialog).toBeHidden();
});

test('rejects a submit after the preview got worse, and shows the new preview', async ({ page, sim }) => {
  const starts = recordStarts(page);
  await freezePreview(page, starts);
  await sim.control.createInstance({ name: 'archive', member: 'node-2' });
  await page.goto(MEMBER_PAGE);
  const { dialog, rows, typed, submit } = await openMemberAction(page, 'node-2', 'Evacuate');
  await expect(submit).toBeEnabled();

  await sim.control.createInstance({ ...STOPS, name: 'db' });
  await submit.click();
  await expect(rows.first()).toHaveText(/^db.*Stops/);
  await expect(dialog.getByRole('alert')).toContainText('The preview has changed');
  await expect(submit).toBeDisabled();
  await typed.fill('node-2');
  await submit.click();
  await expect(dialog).toBeHidden();
  expect(starts).toHaveLength(2);
  expect(starts[1]?.acceptedRisks).not.toEqual(starts[0]?.acceptedRisks);
});

test('a changed preview with nothing to type is confirmed with a checkbox', async ({ page, sim }) => {
  await sim.control.createInstance({ name: 'archive', member: 'node-2' });
  await page.route('**/actions/preview', async (route) => {
    const preview = await (await route.fetch()).json();
    await route.fulfill({ json: { ...preview, toType: null } });
  });
  await page.goto(MEMBER_PAGE);
  const { dialog, submit } = await openMemberAction(page, 'node-2', 'Evacuate');
  await expect(submit).toBeEnabled();

  await sim.control.createInstance({ ...STOPS, name: 'db' });
  await expect(dialog.getByRole('alert')).toContainText('The preview has changed');
  await expect(submit).toBeDisabled();
  await dialog.getByRole('checkbox', { name: 'I have reviewed the new preview' }).check();
  await expect(submit).toBeEnabled();
});

test('an evacuation that would crash the daemon is blocked, with the table and the remedy', async ({
  page,
  sim,
}) => {
  await freezePreview(page, recordStarts(page));
  await sim.control.createInstance({ name: 'archive', member: 'node-2' });
  await page.goto(MEMBER_PAGE);
  const { dialog, rows, submit } = await openMemberAction(page, 'node-2', 'Evacuate');
  await expect(submit).toBeEnabled();

  const share = { type: 'disk', source: '/srv/share', path: '/mnt' };
  await sim.control.createInstance({ ...RUNNING, name: 'files', devices: { share } });
  await submit.click();
  await expect(dialog.getByRole('alert')).toHaveText([/This action is blocked.*cluster\.evacuate=stop/]);
  await expect(rows.first()).toHaveText(/^files.*Fails/);
  await expect(submit).toBeDisabled();
  await expectAccessible(page, 'a blocked evacuation');
});

test.describe('on LXD 6', () => {
  test.use({ plans: { prod: { members: 3, speed: 10, instances: 0, version: 'lxd-6' } } });

  test('an edit conflict keeps the user’s changes and merges them after a reload', async ({ page, sim }) => {
    const starts = recordStarts(page);
    await page.goto(MEMBER_PAGE);
    const { dialog, preview, submit } = await openMemberAction(page, 'node-2', 'Edit');
    const description = dialog.getByRole('textbox', { name: 'Description' });
    const config = dialog.getByRole('textbox', { name: /^Configuration/ });
    await expect(dialog.getByRole('checkbox', { name: 'control-plane' })).not.toBeChecked();

    // The previews of the changes below are loaded after this edit, and must not replace the ETag.
    await sim.control.setConfig('node-2', { 'user.theirs': '1' });
    await description.fill('Rack 7');
    await config.fill('user.mine=2');
    await expect(preview).toBeVisible();
    await submit.click();
    await expect(dialog.getByRole('alert')).toContainText('Your changes were not saved');
    await expect(submit).toBeDisabled();
    await expectAccessible(page, 'an edit conflict');

    await dialog.getByRole('button', { name: 'Reload current values' }).click();
    await expect(config).toHaveValue('user.mine=2\nuser.theirs=[hidden]');
    await expect(description).toHaveValue('Rack 7');
    await submit.click();
    await expect(dialog).toBeHidden();
    expect(new Set(starts.map(({ etag }) => etag)).size).toBe(2);
    const path = '/1.0/cluster/members/node-2';
    expect((await sendRequest(`${sim.endpoints[0]}${path}`, { client: sim.admin })).json).toMatchObject({
      metadata: { description: 'Rack 7', config: { 'user.mine': '2', 'user.theirs': '1' } },
    });
    expect(await (await page.request.get(`/lxd/prod${path}`)).json()).toMatchObject({
      metadata: { config: { 'user.theirs': expect.stringMatching(/^\[hidden:/) } },
    });
  });
});
