import {
  expect,
  expectAccessible,
  expectNoHorizontalScroll,
  expectVirtualized,
  qualifiedName,
  test,
} from '../fixtures.ts';

const INSTANCES = 10_000;

test.use({
  plans: { prod: { members: 5, speed: 4, instances: INSTANCES } },
  beatMs: 4000,
  certificate: 'admin',
});

test('the list of 10,000 instances scrolls, sorts, filters and shows past state', async ({
  board,
  page,
  rollcall,
  sim,
}) => {
  test.slow();
  const panel = page.getByRole('region', { name: 'On all members' });
  const table = page.getByRole('table', { name: 'Instances' });
  const rows = table.getByRole('row').filter({ has: page.getByRole('rowheader') });
  const names = rows.getByRole('rowheader');
  const filter = page.getByRole('searchbox', { name: 'Filter instances' });
  const state = page.getByRole('group', { name: 'Filter by status' });
  const all = await sim.control.instances();
  expect(all).toHaveLength(INSTANCES);

  await test.step('the table counts all instances and is virtualized', async () => {
    await page.goto('/clusters/prod/instances');
    await expect(panel).toContainText('10,000');
    await expect(table).toHaveAttribute('aria-rowcount', String(INSTANCES + 1));
    await expect(rows.first()).toBeVisible();
    await expectVirtualized(table);
    await expectAccessible(page, 'ten thousand instances');
  });

  await test.step('clicking a column header sorts the rows', async () => {
    await table.getByRole('button', { name: 'Member' }).click();
    await expect(rows.first()).toContainText('node-1');
    await table.getByRole('button', { name: 'Member' }).click();
    await expect(rows.first()).toContainText('node-5');
  });

  await test.step('a row shows the project, type and address', async () => {
    await panel.getByRole('button', { name: 'Columns' }).click();
    await page.getByRole('checkbox', { name: 'Project' }).click();
    await page.getByRole('checkbox', { name: 'Type' }).click();
    await expect(table.getByRole('button', { name: 'Type' })).toBeVisible();
    await page.keyboard.press('Escape');
    const head = table.getByRole('button', { name: 'Address' });
    await head.click();
    await head.click();
    const first = rows.first();
    const [, , project, type, address] = await first.getByRole('cell').all();
    await expect(address ?? first).toHaveText(/^10\.42\.\d+\.\d+$/, { useInnerText: true });
    await expect(address ?? first).toBeInViewport({ ratio: 1 });
    const name = await first.getByRole('rowheader').innerText();
    const matches = all.filter((each) => each.name === name.split('/').at(-1));
    expect(matches.map((each) => each.project)).toContain(await project?.innerText());
    expect(matches.map((each) => each.type.replace('-', ' '))).toContain(await type?.innerText());
  });

  await test.step('the table scrolls to the last instance', async () => {
    // Instances in Error soon become problems. Their rows then grow, which moves the end of the list.
    // If the busy simulator has missed a probe, that takes 40 s: 30 s to start, and 10 s in Error.
    const timeout = 80_000;
    await expect(state.getByRole('button', { name: /^With a problem/ })).toContainText('100', { timeout });
    await rows.first().hover();
    await page.mouse.wheel(0, 10_000_000);
    await expect(rows.last()).toHaveAttribute('aria-rowindex', String(INSTANCES + 1));
    await expect(rows.last()).toBeInViewport();
  });

  const one = all.find(({ member, status }) => member === 'node-5' && status === 'Running');
  if (one === undefined) throw new Error('nothing runs on node-5');
  // Listing this many instances can make the simulator miss a probe, after which they are Unknown for a moment.
  let healthyMs = 0;
  await expect
    .poll(async () => {
      const { members, observedAtMs } = (await rollcall.cluster('prod')).snapshot;
      healthyMs = observedAtMs;
      return members.every(
        ({ vitals }) => vitals.instances !== null && vitals.instances.unknown === undefined,
      );
    })
    .toBe(true);

  await test.step('filters match by name, member and status', async () => {
    await filter.fill(one.name);
    await expect(names.filter({ hasText: one.name }).first()).toBeVisible();
    await expect(panel).toContainText(/\d+ of 10,000/);
    await filter.fill('node-5');
    await state.getByRole('button', { name: /^Running/ }).click();
    const running = all.filter(({ member, status }) => member === 'node-5' && status === 'Running').length;
    await expect(panel).toContainText(`${running.toLocaleString('en')} of 10,000`);
  });

  await test.step('a past time shows the instances at that time', async () => {
    await sim.control.evacuate('node-5');
    await page.goto(`/clusters/prod/instances?q=${one.name}`);
    const found = rows
      .filter({ has: page.getByRole('link', { name: qualifiedName(one), exact: true }) })
      .first();
    await expect(found).not.toContainText(/Running.*node-5/);
    await page.goto(
      `/clusters/prod/instances?q=${one.name}&status=Running&at=${new Date(healthyMs).toISOString()}`,
    );
    await expect(found).toContainText(/Running.*node-5/);
    await expect(board.header).toContainText(/history · .+ ago/);
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(rows.first()).toBeVisible();
    await expectNoHorizontalScroll(page, 'the instances of then');
  });
});
