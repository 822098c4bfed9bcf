import { expect, expectAccessible, expectInside, recordRequests, test } from '../fixtures.ts';
import { LONG_NAMES } from '../fixtures/long-names.ts';

test.describe('on LXD 5.0', () => {
  test.use({ plans: { prod: { members: 3, speed: 10, version: 'lxd-5.0' } } });

  test('hides empty columns with a reason, unless the URL selects them', async ({ board, page }) => {
    await board.open();
    await expect(board.columnHeader('Memory')).toBeVisible();
    await expect(board.cell('node-1', 'Memory')).toHaveText(/^\d+%$/);
    await expect(board.totals).toContainText(/Load.*– not reported/);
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

test('adds the URL where there is room, unless the user chose the columns', async ({ board, page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await board.open();
  await expect(board.cell('node-1', 'URL')).toHaveText(/^https:/);
  await page.setViewportSize({ width: 1000, height: 900 });
  await expect(board.columnHeader('URL')).toHaveCount(0);
  await page.getByRole('button', { name: 'Columns' }).click();
  await page.getByRole('button', { name: 'Match lxc cluster list' }).click();
  const headers = board.table.getByRole('columnheader');
  await expect(headers).toHaveText([
    'Name',
    'Status',
    'Database',
    'Other roles',
    'Failure domain',
    'Architecture',
    'Description',
    'URL',
    'Message',
  ]);
  await expect(board.cell('node-1', 'Message')).toHaveText('Fully operational');
  await expect(board.table).toContainText('leader');
  await page.setViewportSize({ width: 1440, height: 900 });
  await board.open('/clusters/prod?columns=name,status');
  await expect(headers).toHaveText(['Name', 'Status']);
});

test(
  'shows an unusual message once, with or without its column',
  { tag: '@slow' },
  async ({ board, page, sim }) => {
    await sim.control.block('node-3');
    await board.open();
    await expect(board.statusCell('node-3')).toContainText(/version/);
    await expect(board.table).not.toContainText('Fully operational');
    await expectAccessible(page, 'an unusual message');
    await board.open('/clusters/prod?columns=name,status,message');
    await expect(board.cell('node-3', 'Message')).toContainText(/version/);
    await expect(board.statusCell('node-3')).not.toContainText(/version/);
  },
);

test('shows both sources only while they disagree', { tag: '@slow' }, async ({ board, sim }) => {
  await board.open();
  await sim.control.garbage('node-3', 'not-json');
  await expect(board.statusCell('node-3')).toHaveText('Unexpected responseLXD reports Online');
  await sim.control.kill('node-3');
  await expect(board.statusCell('node-3')).toHaveText(/^Offline\d+ s$/);
});

test.describe('with access to instances', () => {
  test.use({ certificate: 'viewer', plans: { prod: { members: 3, speed: 10, instances: 0 } } });

  test(
    'names the instances that fit: problems, then the largest',
    { tag: '@slow' },
    async ({ board, page, sim }) => {
      for (const name of [...Array.from({ length: 14 }, (_, index) => `app-${index + 1}`), 'web']) {
        await sim.control.createInstance({ name, member: 'node-2' });
        await sim.control.configureInstance({ name, config: { 'user.rollcall.watch': 'true' } });
        await sim.control.startInstance({ name });
      }
      await sim.control.configureInstance({ name: 'app-9', config: { 'limits.memory': '64GiB' } });
      await board.open();
      await expect(board.verdict).toContainText('15 instances are running');
      const cell = board.cell('node-2', 'Instances');
      const links = cell.getByRole('link');
      await expect(links.first()).toHaveText('app-9');
      await expect(board.cell('node-1', 'Instances')).toHaveText('No instances');
      await sim.control.exitInstance({ name: 'web' });
      await expect(links.first()).toHaveText('web');
      await expect(links.last()).toHaveText(`+${16 - (await links.count())}`);
      await expectInside(links, cell);
      await expectAccessible(page, 'named instances');
      await links.first().click();
      await expect(page).toHaveURL(/\/instances\/default\/web$/);
    },
  );

  test(
    'lists an instance that healing left down before one that is idle',
    { tag: '@slow' },
    async ({ board, sim }) => {
      for (const name of ['archive', 'db']) await sim.control.createInstance({ name, member: 'node-3' });
      await sim.control.configureInstance({ name: 'db', config: { 'user.rollcall.watch': 'true' } });
      await sim.control.startInstance({ name: 'db' });
      await board.open();
      await expect(board.verdict).toContainText('1 instance is running');
      await sim.control.cutPower('node-3');
      await expect(board.statusCell('node-3')).toContainText('Offline');
      await sim.control.heal('node-3');
      await sim.control.start('node-3');
      await expect(board.statusCell('node-3')).toHaveText('Evacuatedafter its failure');
      await expect(board.cell('node-3', 'Instances')).toHaveText('dbDownarchiveStopped');
    },
  );
});

test.describe('with more than 500 instances', () => {
  test.use({ certificate: 'viewer', plans: { prod: { members: 3, speed: 10, instances: 501 } } });

  test('counts them instead of loading their names', { tag: '@slow' }, async ({ board, page }) => {
    const requests = recordRequests(page);
    await board.open();
    await expect(board.totals.getByRole('img')).toHaveCount(4);
    await expect(board.cell('node-2', 'Instances')).toHaveText(/^\d+ of \d+ running/);
    expect(requests.filter((url) => url.endsWith('/instances'))).toEqual([]);
  });
});

test.describe('with long names', () => {
  const memberNames = [1, 2, 3].map((number) => `lxd-compute-node-00${number}.dc2.example.net`);
  test.use({ plans: { prod: { memberNames, speed: 10 } } });

  test('shows them whole if they fit, and otherwise the parts that differ', async ({ board, page }) => {
    await board.open();
    const shown = (): Promise<string[]> =>
      page.evaluate(`[...document.querySelectorAll('tbody th')].map((cell) =>
        cell.scrollWidth > cell.clientWidth ? 'cut' : [...cell.querySelector('bdi').childNodes]
          .map((part) => (part.className === 'elided' ? '…' : part.textContent)).join(''))`);
    await expect.poll(shown).toEqual(memberNames);
    await page.setViewportSize({ width: 390, height: 844 });
    await expect.poll(shown).toEqual(['lxd-compute…-001…', 'lxd-compute…-002…', 'lxd-compute…-003…']);
    for (const name of memberNames) await expect(board.row(name)).toBeVisible();
    await board.names.first().selectText();
    expect(await page.evaluate('getSelection().toString().trim()')).toBe(memberNames[0]);
  });
});

test.describe('with long names and visible instances', { tag: '@slow' }, () => {
  test.use({ ...LONG_NAMES, viewport: { width: 1920, height: 1080 } });

  test('gives the space to the instances before the URL', async ({ board, page }) => {
    await board.open();
    await expect(board.columnHeader('Instances')).toBeVisible();
    await expect(board.columnHeader('URL')).toBeVisible();
    await page.setViewportSize({ width: 1440, height: 900 });
    await expect(board.columnHeader('URL')).toHaveCount(0);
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
      const strip = board.row('node-2').getByRole('img', { name: /^Online for/ });
      await strip.locator('..').click();
      await expect(page).toHaveURL(/\/timeline\?.*member=node-2/);
    },
  );
});

test('explains the database roles on a phone and by keyboard', async ({ board, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await board.open();
  await page.getByRole('button', { name: /voter, stand-by and spare/ }).press('Enter');
  const help = page.getByRole('group', { name: 'Database roles' });
  await expect(help.getByRole('term')).toHaveText(['voter', 'leader', 'stand-by', 'spare']);
  await expectAccessible(page, 'the database roles');
  await page.keyboard.press('Escape');
  await expect(help).toBeHidden();
});

test("keeps a failed member's figures on the line of its name", async ({ board, sim }) => {
  await board.open();
  await expect(board.cell('node-3', 'Storage')).toContainText('%');
  await sim.control.kill('node-3');
  await expect(board.cell('node-3', 'Storage')).toContainText('ago');
  // The band can grow between two measurements.
  await expect(async () => {
    const name = await board.table.getByRole('link', { name: 'node-3', exact: true }).boundingBox();
    for (const column of ['Memory', 'Storage']) {
      const figure = await board
        .cell('node-3', column)
        .getByText(/^\d+%$/)
        .boundingBox();
      expect(Math.abs(Number(figure?.y) - Number(name?.y))).toBeLessThan(2);
    }
  }).toPass({ timeout: 10_000 });
});
