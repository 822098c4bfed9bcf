/** Cluster actions in the UI: previews, progress and the audit log. */

import { randomUUID } from 'node:crypto';
import {
  type Dashboard,
  awaitKeyboard,
  expect,
  expectAccessible,
  expectNoHorizontalScroll,
  holdableClock,
  openAs,
  accessSettings,
  test,
} from '../fixtures.ts';
import { actionDialog } from '../fixtures/action-dialog.ts';

test.use({ acting: true, certificate: 'viewer' });

test('evacuates by mouse, restores by keyboard and shows who acted', async ({
  board,
  page,
  newVisitor,
  sim,
}) => {
  await sim.control.createInstance({ name: 'db-1', member: 'node-2' });
  await sim.control.startInstance({ name: 'db-1' });
  await board.open('/clusters/prod');
  const wall = await newVisitor();
  await wall.page.goto('/wall/prod');

  const topOfTitle = async (): Promise<number | undefined> => (await board.title.boundingBox())?.y;
  const before = await topOfTitle();
  await board.row('node-2').getByRole('button', { name: 'Actions on node-2' }).click();
  await page
    .getByRole('group', { name: 'Actions on node-2' })
    .getByRole('button', { name: /^Evacuate/ })
    .click();
  const evacuation = actionDialog(page, 'Evacuate node-2');
  await expect(evacuation.preview).toContainText('db-1');
  await expect(evacuation.preview).toContainText(/As of \d\d:\d\d:\d\d/);
  await expect(evacuation.dialog).toContainText('lxc cluster evacuate node-2');
  await expectAccessible(page, 'what an evacuation will do');
  if (await evacuation.typed.isVisible()) {
    await expect(evacuation.submit).toBeDisabled();
    await evacuation.typed.fill('node-2');
  }
  await evacuation.submit.click();
  await expect(evacuation.dialog).toBeHidden();
  const progress = /An operator (?:is evacuating|evacuated) node-2/;
  await expect(page.getByRole('region', { name: 'Actions' })).toContainText(progress);
  expect(await topOfTitle(), 'nothing moves below the pointer').toBe(before);
  await expect(wall.page.getByRole('region', { name: 'Actions' })).toContainText(progress);
  await expect(board.statusCell('node-2')).toContainText('Evacuated');

  await awaitKeyboard(page);
  await board.textFilter.focus();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('restore node-2');
  await expect(page.locator('[role=option][data-highlighted]')).toHaveText('Restore node-2');
  await page.keyboard.press('Enter');
  const restoring = actionDialog(page, 'Restore node-2');
  await expect(restoring.preview).toBeVisible();
  if (await restoring.typed.isVisible()) {
    await restoring.typed.focus();
    await page.keyboard.type('node-2');
  } else {
    await restoring.submit.focus();
  }
  await page.keyboard.press('Enter');
  await expect(restoring.dialog).toBeHidden();
  await expect(board.textFilter).toBeFocused();
  await expect(board.statusCell('node-2')).toContainText('Online');

  await board.row('node-2').getByRole('button', { name: 'Actions on node-2' }).click();
  await expect(page.getByRole('group', { name: 'Actions on node-2' })).toContainText(
    'An operator restored node-2',
  );

  await page.goto('/clusters/prod/timeline?as=table');
  const timeline = page.getByRole('table', { name: 'Timeline' });
  for (const action of [/Evacuated node-2/, /Restored node-2/])
    await expect(timeline.getByRole('row', { name: action })).toContainText('by a Rollcall operator');
});

test.describe('a slow evacuation', () => {
  const clock = holdableClock();
  const HALF_MS = 150;
  test.use({ plans: { prod: { members: 3, speed: 10, instances: 0, clock } } });

  test(
    'shows progress on the member page and the wall, then the result',
    { tag: '@slow' },
    async ({ page, newVisitor, sim }) => {
      for (const name of ['web-1', 'web-2', 'web-3', 'web-4', 'web-5'])
        await sim.control.createInstance({ name, member: 'node-2' });
      await page.goto('/clusters/prod/members/node-2');
      const wall = await newVisitor();
      await wall.page.goto('/wall/prod');
      const evacuate = { kind: 'evacuate', member: 'node-2', mode: 'migrate' };
      clock.hold();
      const started = await page.request.post('/api/clusters/prod/actions', {
        headers: { 'x-rollcall': '1' },
        data: { id: randomUUID(), action: evacuate },
      });
      expect(started.status()).toBe(202);
      clock.pass(HALF_MS);
      const progress = /^An operator is evacuating node-2, \d of 5; web-\d moves to node-[13]/;
      const here = page.getByRole('region', { name: 'Actions' });
      const onWall = wall.page.getByRole('region', { name: 'Actions' });
      await Promise.all([
        expect(here.getByRole('listitem')).toHaveText(progress),
        expect(onWall).toHaveText(progress),
      ]);
      await page.getByRole('button', { name: 'Actions on node-2' }).click();
      const menu = page.getByRole('group', { name: 'Actions on node-2' });
      await expect(menu).toContainText('An operator is evacuating node-2');
      clock.go();
      await expect(here).toContainText('An operator evacuated node-2: 5 instances moved');
      await expect(menu).toContainText('An operator evacuated node-2: 5 instances moved');
      await page.goto('/clusters/prod/timeline?as=table');
      await expect(page.getByRole('table', { name: 'Timeline' })).toContainText(
        'Evacuated node-2: 5 instances moved',
      );
    },
  );
});

test(
  "a dead member's unavailable actions show the reason",
  { tag: '@slow' },
  async ({ board, page, rollcall, sim }) => {
    await sim.control.kill('node-3');
    await page.goto('/clusters/prod/members/node-3');
    // Force removal is preselected only after LXD reports the member offline.
    await expect(board.verdict).toContainText('The daemon of node-3 is not running');
    await expect
      .poll(async () => (await rollcall.cluster('prod')).snapshot.members[2]?.status)
      .toBe('Offline');
    await page.getByRole('button', { name: 'Actions on node-3' }).click();
    const menu = page.getByRole('group', { name: 'Actions on node-3' });
    await expect(menu).toContainText('This action runs on that server');
    await expect(menu.getByRole('button', { name: /^Evacuate/ })).toHaveCount(0);
    await expect(menu.getByRole('button', { name: /^Remove/ })).toBeVisible();
    await expectAccessible(page, 'the menu of a dead member');

    await menu.getByRole('button', { name: /^Remove/ }).press('Enter');
    const { dialog, typed, submit } = actionDialog(page, 'Remove node-3');
    await expect(dialog.getByRole('checkbox', { name: /^Force removal/ })).toBeChecked();
    await typed.fill('node-2');
    await expect(submit).toBeDisabled();
    await page.keyboard.press('Escape');
    await expect(dialog).toBeHidden();
    await expect(page.getByRole('button', { name: 'Actions on node-3' })).toBeFocused();
  },
);

const warnedTest = test.extend({
  // Warnings are polled infrequently, so raise this one before the proxy's first poll.
  async clusters({ clusters }, use) {
    for (const { control } of clusters.values())
      await control.raiseWarning({ member: 'node-1', type: 'No network', message: 'no carrier' });
    await use(clusters);
  },
});

warnedTest(
  'one dialog runs actions on operations, warnings, instances and members',
  { tag: '@slow' },
  async ({ board, page, sim }) => {
    const { control } = sim;
    await control.createInstance({ name: 'db-1', member: 'node-2' });
    await control.startInstance({ name: 'db-1' });
    await control.startOperation({
      member: 'node-2',
      description: 'Copying it',
      seconds: 600,
      mayCancel: true,
    });
    await board.open('/clusters/prod');
    const confirmAction = async (name: string): Promise<void> => {
      const { dialog, preview, submit } = actionDialog(page, name);
      await expect(preview).toBeVisible();
      await submit.click();
      await expect(dialog).toBeHidden();
    };
    const progress = page.getByRole('region', { name: 'Actions' });

    const operation = page.getByRole('region', { name: 'Operations' }).getByRole('listitem');
    await operation.filter({ hasText: 'Copying it' }).getByRole('button', { name: 'Cancel' }).click();
    await confirmAction('Cancel Copying it');
    await expect(progress).toContainText('An operator canceled an operation');

    await page.getByRole('button', { name: 'Actions on the cluster' }).click();
    await expect(page.getByRole('link', { name: /^Open the LXD UI/ })).toHaveAttribute(
      'href',
      /^https:.*\/ui\/$/,
    );
    await page.getByRole('button', { name: 'Add a member …' }).click();
    const adding = actionDialog(page, 'Add a member');
    await adding.dialog.getByRole('textbox', { name: 'Name' }).fill('node-4');
    await adding.submit.click();
    await expect(adding.dialog).toContainText('It is shown only once.');
    await expect(adding.dialog).toContainText('sudo lxd init');
    await page.keyboard.press('Escape');
    await expect(operation.getByRole('button', { name: 'Revoke' })).toBeVisible();
    await page.getByRole('button', { name: 'Actions on the cluster' }).click();
    await page.getByRole('button', { name: 'Add a member …' }).click();
    await adding.dialog.getByRole('button', { name: 'Revoke the token of node-4' }).click();
    await expect(adding.dialog.getByRole('region', { name: 'Unused join tokens' })).toHaveCount(0);
    await page.keyboard.press('Escape');
    await expect(operation.getByRole('button', { name: 'Revoke' })).toHaveCount(0);

    await page.getByText('Low-severity warnings').click();
    const warning = page.getByRole('list', { name: 'Warnings' }).getByRole('listitem');
    await warning.filter({ hasText: 'No network' }).getByRole('button', { name: 'Details' }).click();
    await warning.filter({ hasText: 'No network' }).getByRole('button', { name: 'Acknowledge' }).click();
    await confirmAction('Acknowledge No network');
    await expect(progress).toContainText('An operator acknowledged a warning');

    await page.goto('/clusters/prod/instances?q=db-1+node-2');
    await page.getByRole('checkbox', { name: 'Select db-1' }).click();
    await page.getByRole('button', { name: 'Actions on selected instances' }).click();
    await page.getByRole('button', { name: 'Stop …' }).click();
    await actionDialog(page, 'Stop default/db-1').typed.fill('default/db-1');
    await confirmAction('Stop default/db-1');
    await expect(page.getByRole('row').filter({ hasText: 'db-1' })).toContainText('Stopped');

    await awaitKeyboard(page);
    await page.keyboard.press('Control+k');
    await page.keyboard.type('start db-1');
    await expect(page.locator('[role=option][data-highlighted]')).toHaveText('Start default/db-1node-2');
    await page.keyboard.press('Enter');
    await confirmAction('Start default/db-1');
    await expect(page.getByRole('row').filter({ hasText: 'db-1' })).toContainText('Running');

    await page.goto('/clusters/prod/members/node-3');
    await page.getByRole('button', { name: 'Actions on node-3' }).click();
    await page.getByRole('button', { name: /^Edit/ }).click();
    const edit = page.getByRole('dialog', { name: 'Edit node-3' });
    await expect(edit.getByRole('button', { name: 'Save' })).toBeDisabled();
    await edit.getByRole('textbox', { name: 'Description' }).fill('Rack 7');
    await edit.getByRole('button', { name: 'Save' }).click();
    await expect(edit).toBeHidden();
    await expect(page.getByRole('region', { name: 'Details' })).toContainText('Rack 7');
  },
);

test.describe('two operators', () => {
  const clock = holdableClock();
  const accounts = accessSettings.access.accounts.map((account) => ({ ...account, role: 'operator' }));
  test.use({
    settings: { access: { accounts } },
    plans: { prod: { members: 4, speed: 10, instances: 48, clock } },
    failedRequestsExpected: true,
  });

  test(
    'cannot act on the same member at once, and see who holds the lock',
    { tag: '@slow' },
    async ({ board, newVisitor }) => {
      const boards = { ana: board, ben: await newVisitor() };
      await openAs(boards.ana.page, 'ana');
      await openAs(boards.ben.page, 'ben');
      const menuOf = async ({ page, row }: Dashboard, member: string) => {
        await row(member)
          .getByRole('button', { name: `Actions on ${member}` })
          .click();
        return page.getByRole('group', { name: `Actions on ${member}` });
      };
      const prepareEvacuation = async (who: Dashboard, member: string) => {
        await (await menuOf(who, member)).getByRole('button', { name: /^Evacuate/ }).click();
        const evacuation = actionDialog(who.page, `Evacuate ${member}`);
        await evacuation.typed.fill(member);
        await expect(evacuation.submit).toBeEnabled();
        return evacuation;
      };
      const evacuation = {
        ana: await prepareEvacuation(boards.ana, 'node-2'),
        ben: await prepareEvacuation(boards.ben, 'node-2'),
      };
      clock.hold();
      await Promise.all([evacuation.ana.submit.click(), evacuation.ben.submit.click()]);

      const actionsPanel = ({ page }: Dashboard) => page.getByRole('region', { name: 'Actions' });
      // The dialog closes for the operator whose request is accepted.
      const dialogsClosed = async (): Promise<boolean[]> =>
        Promise.all([evacuation.ana.dialog.isHidden(), evacuation.ben.dialog.isHidden()]);
      await expect.poll(async () => (await dialogsClosed()).filter(Boolean)).toHaveLength(1);
      const [isAna] = await dialogsClosed();
      const [first, second] = isAna ? (['ana', 'ben'] as const) : (['ben', 'ana'] as const);
      await expect(actionsPanel(boards[first])).toContainText(`${first} is evacuating node-2`);
      await expect(evacuation[second].dialog).toContainText(`${first} is evacuating node-2.`);
      await boards[second].page.keyboard.press('Escape');

      // After a reload, the menu shows the running action instead of buttons.
      await boards[second].page.reload();
      const menu = await menuOf(boards[second], 'node-2');
      await expect(menu).toContainText(`${first} is evacuating node-2.`);
      await expect(menu.getByRole('button')).toHaveCount(0);
      await boards[second].page.keyboard.press('Escape');

      clock.go();
      await (await prepareEvacuation(boards[second], 'node-3')).submit.click();
      for (const each of Object.values(boards))
        await expect(actionsPanel(each)).toContainText(`${second} evacuated node-3`);
      await board.page.goto('/clusters/prod/timeline?as=table');
      const timeline = board.page.getByRole('table', { name: 'Timeline' });
      await expect(timeline.getByRole('row', { name: /Evacuated node-2/ })).toContainText(`by ${first}`);
      await expect(timeline.getByRole('row', { name: /Evacuated node-3/ })).toContainText(`by ${second}`);
    },
  );
});

test.describe('a lost response', () => {
  test.use({ failedRequestsExpected: true });

  test('does not start the action twice on retry', { tag: '@slow' }, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto('/clusters/prod/members/node-2');
    const ids: string[] = [];
    await page.route('**/api/clusters/prod/actions', async (route) => {
      if (route.request().method() !== 'POST') return route.continue();
      ids.push(route.request().postDataJSON().id);
      // The first request reaches the proxy, but its response is dropped.
      const response = await route.fetch();
      return ids.length === 1 ? route.abort() : route.fulfill({ response });
    });
    await page.getByRole('button', { name: 'Actions on node-2' }).click();
    await page.getByRole('button', { name: /^Evacuate/ }).click();
    const { dialog, typed, submit, preview } = actionDialog(page, 'Evacuate node-2');
    await expect(preview).toBeVisible();
    await expectNoHorizontalScroll(page, 'a dialog on a phone');
    if (await typed.isVisible()) await typed.fill('node-2');
    await submit.click();
    await expect(dialog.getByRole('alert')).toContainText('It is safe to retry');
    await submit.click();
    await expect(dialog).toBeHidden();
    expect(ids[1]).toBe(ids[0]);
    await expect(page.getByRole('region', { name: 'Actions' }).getByRole('listitem')).toHaveCount(1);
  });
});

test.describe('with actions unavailable', () => {
  test.use({ acting: false });

  test('shows the reason and commands to copy', { tag: '@slow' }, async ({ board, page }) => {
    await board.open('/clusters/prod');
    await awaitKeyboard(page);
    await expect(page.getByRole('button', { name: /^Actions/ })).toHaveCount(0);
    await page.keyboard.press('Control+k');
    await page.keyboard.type('evacuate node-2');
    await expect(page.locator('[role=option][data-highlighted]')).toHaveText('node-2prod');
    await page.keyboard.press('Enter');
    const commands = await board.openCommands();
    await expect(commands).toContainText('lxc cluster evacuate node-2');
    await expect(commands).toContainText('Actions are disabled here.');
    await expect(commands.getByRole('link', { name: 'Manual: Actions' })).toHaveAttribute(
      'href',
      '/docs/actions',
    );
    await expect(page.getByRole('button', { name: /^Actions/ })).toHaveCount(0);
  });
});

test.describe('with accounts', () => {
  test.use({ settings: accessSettings, failedRequestsExpected: true });

  test('the audit log records users and actions, with filters and export', async ({ page }) => {
    await openAs(page, 'ana', '/settings');
    await page.getByRole('link', { name: 'Audit log' }).click();
    await expect(page).toHaveTitle(/^Audit log/);
    const rows = page.getByRole('region', { name: 'Events' }).getByRole('row');
    await expect(rows.filter({ hasText: 'logged in' })).toContainText('ana');
    await expectAccessible(page, 'the audit log');

    const action = { kind: 'create-group', group: 'gpu', description: '', members: [] };
    await page.request.post('/api/clusters/prod/actions', {
      headers: { 'x-rollcall': '1' },
      data: { id: randomUUID(), action },
    });
    await page.reload();
    await rows
      .filter({ hasText: 'started an action' })
      .getByRole('button', { name: 'Show only this action' })
      .click();
    await expect(rows.filter({ hasText: 'create the group gpu' })).toHaveCount(2);
    await expect(rows.filter({ hasText: 'logged in' })).toHaveCount(0);
    await expect(page.getByRole('link', { name: 'View the prod timeline for this action' })).toHaveAttribute(
      'href',
      /timeline\?from=/,
    );
    await page.getByRole('button', { name: 'Show all events' }).click();

    await page.getByRole('searchbox', { name: 'Filter by user' }).fill('ben');
    await expect(page).toHaveURL(/name=ben/);
    await expect(page.getByText('No matching events.')).toBeVisible();
    await page.getByRole('searchbox', { name: 'Filter by user' }).fill('');
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Export as CSV' }).click(),
    ]);
    expect(file.suggestedFilename()).toBe('audit.csv');
  });
});
