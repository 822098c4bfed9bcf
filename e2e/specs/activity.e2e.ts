import { randomUUID } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import {
  type Dashboard,
  checkedStep,
  expect,
  expectAccessible,
  expectAccessibleInBothThemes,
  expectNoHorizontalScroll,
  test,
} from '../fixtures.ts';

test.use({ plans: { prod: { members: 3, speed: 10 } }, certificate: 'admin' });

const ACTIVITY = '/clusters/prod/activity';
const rowsOf = ({ activity }: Dashboard) =>
  activity.getByRole('list', { name: /^Activity on/ }).locator('> li');

test('lists operations, events and changes', { tag: '@slow' }, async ({ board, page, sim }) => {
  await checkedStep(page, 'shows a running operation and its result', async () => {
    await board.open();

    const panel = page.getByRole('region', { name: 'Operations' });
    await expect(panel).toHaveCount(0);
    await sim.control.startOperation({
      member: 'node-2',
      description: 'Copying instance',
      seconds: 600,
      stage: 'create_instance_from_image_unpack',
      instances: ['web-1'],
      mayCancel: true,
    });
    await sim.control.startOperation({
      member: 'node-3',
      description: 'Creating snapshot',
      seconds: 10,
      error: 'no space left on device',
    });
    const operation = panel.getByRole('listitem').filter({ hasText: 'Copying instance' });
    await expect(operation).toContainText('web-1');
    await expect(operation).toContainText(/\d+%/);
    await expect(operation).toContainText(/(?<!not )cancelable/);
    await expect(operation).toContainText(/since \d\d:\d\d:\d\d UTC/);
    await expect(page.getByRole('region', { name: /^Activity/ })).toContainText(
      '“Creating snapshot” failed: “no space left on device”',
    );
    await expect(panel).toContainText('1 running');
    await expect(panel).not.toContainText('Creating snapshot');
    for (const width of [390, 1440]) {
      await page.setViewportSize({ width, height: 900 });
      await expectNoHorizontalScroll(page, `operations and warnings, ${width} wide`);
    }
    await expectAccessible(page, 'operations');
    await operation.getByRole('link', { name: 'node-2' }).click();
    await expect(board.title).toHaveText('node-2');
  });

  await checkedStep(page, 'lists events and changes, and filters them', async () => {
    const { control } = sim;
    await control.setDescription('node-2', 'seen by us');
    for (const name of ['a', 'b', 'c']) await control.createInstance({ name, member: 'node-1' });
    await control.startInstance({ name: 'b' });
    await control.sendLifecycle({ action: 'gizmo-turned', source: '/1.0/gizmos/wheel', member: 'node-3' });
    await board.expectEntry('seen by us');
    await board.expectEntry('wheel');
    await page.goto(ACTIVITY);

    const created = rowsOf(board).filter({ hasText: 'a and c were created' });
    await created.getByRole('button', { name: 'Entries' }).click();
    await expect(created.getByRole('listitem').first()).toContainText('c was created');
    await expect(board.activity).toContainText('b was launched');
    await expect(board.activity).toContainText('the gizmo wheel');
    await expect(board.activity).toContainText('description none → seen by us');
    await expectAccessibleInBothThemes(page, 'activity');
    await page.setViewportSize({ width: 390, height: 844 });
    await expectNoHorizontalScroll(page, 'activity on a phone');

    await board.activity.getByRole('button', { name: 'Edits 1' }).click();
    await expect(page).toHaveURL(/[?&]kind=edit\b/);
    await expect(rowsOf(board)).toHaveText([/seen by us/]);
    await board.activity.getByRole('searchbox').fill('gizmo');
    await board.activity.getByRole('button', { name: 'Clear filters' }).click();
    await board.activity.getByRole('searchbox').fill('gizmo');
    await expect(rowsOf(board)).toHaveText([/wheel/]);

    await page.getByRole('button', { name: 'Export' }).click();
    const download = page.waitForEvent('download');
    await page.getByRole('link', { name: 'Download CSV' }).click();
    const lines = (await readFile(await (await download).path(), 'utf8')).trim().split('\n');
    expect(lines.slice(1)).toEqual([expect.stringContaining('gizmo-turned')]);
  });

  await checkedStep(page, 'a count in the digest opens exactly that many rows', async () => {
    await board.open();
    const count = page.getByRole('link', { name: /^\d+ other events$/ });
    const text = await count.innerText();
    await count.click();
    await expect(rowsOf(board)).toHaveCount(parseInt(text));
  });

  await checkedStep(page, 'shows an evacuation that was started outside Rollcall as one entry', async () => {
    await page.goto(`${ACTIVITY}?kind=host`);
    await sim.control.evacuate('node-3');
    await expect(rowsOf(board).filter({ hasText: 'node-3' })).toHaveText([
      /Evacuated node-3|node-3 was evacuated/,
    ]);
  });
});

const healedTest = test.extend({
  async clusters({ clusters }, use) {
    for (const { control } of clusters.values()) {
      for (const name of ['gitlab', 'wiki']) {
        await control.createInstance({ name, member: 'node-3', status: 'Running', pool: 'remote' });
        await control.configureInstance({ name, config: { 'boot.autostart': 'true' } });
      }
    }
    await use(clusters);
  },
});

for (const version of ['incus-6', 'incus-7'] as const) {
  healedTest.describe(version, () => {
    healedTest.use({ plans: { prod: { members: 3, speed: 10, instances: 0, version } } });

    healedTest(
      'lists the healing after a power cut once, and not as maintenance',
      { tag: '@slow' },
      async ({ board, sim }) => {
        await board.open();
        await expect(board.verdict).toContainText('2 instances are running');
        await sim.control.cutPower('node-3');
        await expect(board.title).toContainText(/node-3 is (?:offline|unreachable)/);
        await expect(board.verdict.getByRole('definition')).toContainText('gitlab');
        await sim.control.heal('node-3');
        const healing = await board.expectEntry('Healing restarted the instances of node-3: gitlab, wiki');
        expect(healing.by).toBeNull();
        await sim.control.start('node-3');
        await board.expectEntry('node-3 rebooted');
        await board.page.goto(ACTIVITY);
        await expect(rowsOf(board).filter({ hasText: 'Healing restarted' })).toHaveCount(1);
        await expect(board.activity).not.toContainText(/maintenance|evacuation|GET/);
      },
    );
  });
}

const warnedTest = test.extend({
  // Warnings are polled infrequently, so raise them before the proxy's first poll.
  async clusters({ clusters }, use) {
    for (const { control, endpoints } of clusters.values()) {
      await control.raiseWarning({
        member: 'node-1',
        type: 'Offline cluster member',
        message: `Failed to send heartbeat request: Put "${endpoints[2]}/internal/database"`,
      });
      await control.raiseWarning({
        member: 'node-2',
        type: 'Unable to connect to network',
        message: 'no carrier on enp5s0',
        severity: 'high',
      });
    }
    await use(clusters);
  },
});

warnedTest('lists cluster warnings by severity, with details', { tag: '@slow' }, async ({ board }) => {
  await board.open();
  const panel = board.page.getByRole('region', { name: 'Warnings' });
  const warning = panel.getByRole('listitem').filter({ hasText: 'Unable to connect to network' });
  await expect(warning).toContainText('high');
  await expect(warning).toContainText('no carrier on enp5s0');
  await warning.getByRole('button', { name: 'Details' }).click();
  await expect(warning).toContainText('once');
  await expect(panel.getByRole('listitem').first()).toContainText('high');
  const offline = board.page
    .getByRole('list', { name: 'Warnings' })
    .getByRole('listitem')
    .filter({ hasText: 'Offline cluster member' });
  await expect(offline).toBeHidden();
  await board.page.getByText('Low-severity warnings').click();
  await expect(offline.getByRole('paragraph').first()).toContainText('Offline cluster membernode-3');
  await offline.getByRole('button', { name: 'Details' }).click();
  await expect(offline).toContainText('reported by node-1');
  await expectAccessible(board.page, 'warnings');
  await warning.getByRole('link', { name: 'node-2' }).click();
  await expect(board.title).toHaveText('node-2');
});

const DB = { project: 'default', name: 'db-1' };

const preparedTest = test.extend({
  async clusters({ clusters }, use) {
    for (const { control } of clusters.values()) {
      await control.createInstance({ ...DB, member: 'node-2', status: 'Running' });
      await control.configureInstance({ ...DB, config: { 'boot.autostart': 'true' } });
      for (const { name } of await control.members())
        await control.raiseWarning({
          member: name,
          type: 'Missing swap accounting',
          message: 'swap limits are ignored',
        });
    }
    await use(clusters);
  },
});

preparedTest.describe('with actions', () => {
  preparedTest.use({ acting: true, certificate: 'viewer' });

  preparedTest(
    'shows a shared warning, a stop and a start as one row each',
    { tag: '@slow' },
    async ({ board, page, sim }) => {
      await board.open();
      await board.started();
      await page.getByText('Low-severity warnings').click();
      const warnings = page.getByRole('list', { name: 'Warnings' }).getByRole('listitem');
      await expect(warnings.filter({ hasText: 'Missing swap' })).toHaveText([/all members/]);
      await page.goto(`${ACTIVITY}?kind=start-stop`);
      const rows = rowsOf(board).filter({ hasText: 'db-1' });
      await sim.control.exitInstance(DB);
      await board.expectEntry('db-1 stopped without a request');
      await page.request.post('/api/clusters/prod/actions', {
        headers: { 'X-Rollcall': '1' },
        data: {
          id: randomUUID(),
          action: { kind: 'change-instances', change: 'start', instances: [DB], force: false },
        },
      });
      await expect(page).toHaveTitle(/OK/);
      await expect(rows.filter({ hasText: 'Started' })).toHaveText([/a Rollcall operator\s*Started db-1/]);
      await expect
        .poll(async () => (await page.request.get('/api/clusters/prod/export')).text())
        .toContain('db-1 is running again');
    },
  );
});
