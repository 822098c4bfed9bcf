import { expect, expectAccessible, test } from '../fixtures.ts';
import { expectReadableLayout, resizeWall, wallOf } from '../fixtures/wall.ts';

test('shows changes, fault tolerance, the time and the data age', async ({ page, sim }) => {
  const { title, tiles, changes, database, clock, age } = wallOf(page);
  await page.goto('/wall/prod');
  await expect(title).toHaveText('All 3 members are online and reachable. Instances are not monitored.');
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
  await expect(page.getByRole('banner')).toHaveCount(0);
  await expect(page.locator('a, button, input, select, [tabindex]')).toHaveCount(0);
  await expect(changes).toContainText('No changes yet.');
  await expect(database).toContainText('can lose 1 more');
  await expect(clock).toContainText(/^\d\d:\d\d:\d\d.*\d{4} · UTC$/);
  await expect(age).toContainText(/live · \d s old/);

  await sim.control.evacuate('node-3');
  await expect(tiles.filter({ hasText: 'node-3' })).toContainText('Evacuated');
  await expect(changes.getByRole('listitem').first()).toHaveText(
    /^\d\d:\d\d:\d\d node-3 Online → Evacuated$/,
  );
  await sim.control.kill('node-2');
  await expect(title).toContainText('node-2 has');
  await expect(database).toContainText('none to spare');
  expect(await changes.getByRole('listitem').count()).toBe(3);
});

test('shows a back link on mouse movement', { tag: '@slow' }, async ({ board, page }) => {
  await page.goto('/wall/prod');
  await expect(wallOf(page).age).toContainText('live');
  const back = page.getByRole('link', { name: 'Exit wall' });
  await page.mouse.move(100, 100);
  await expect(back).toBeVisible();
  await expectAccessible(page, 'with a way back');
  await expect(back).toBeHidden();
  // Retry, because on a busy machine the link can disappear before the click.
  await expect(async () => {
    await page.mouse.move(200, 200);
    await page.mouse.move(300, 300);
    await back.click({ timeout: 2000 });
  }).toPass();
  await expect(page).toHaveURL(/\/clusters\/prod$/);
  await expect(board.rows).toHaveCount(3);
});

test('applies the light theme and time zone from the URL', { tag: '@slow' }, async ({ page }) => {
  await page.goto('/wall?theme=light&zone=local');
  await expect(wallOf(page).title).toBeVisible();
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'light');
  await expectAccessible(page, 'light');
});

test.describe('with access to instances', () => {
  test.use({ certificate: 'admin', plans: { prod: { members: 3, instances: 0, speed: 10 } } });

  test(
    'names the instances of a dead host on its tile, or else in the banner',
    { tag: '@slow' },
    async ({ page, sim }) => {
      const { tiles, verdict } = wallOf(page);
      const db = { project: 'default', name: 'db-1', status: 'Running' } as const;
      const screen = { width: 1920, height: 1080 };
      await sim.control.createInstance({ ...db, member: 'node-2' });
      await page.goto('/wall/prod?shift=off');
      await resizeWall(page, screen);
      await expect(tiles.nth(1)).toContainText(/1 running.*db-1/);
      // Display links can read this response, so it must have no other fields.
      const response = await page.request.get('/api/clusters/prod/instance-states');
      expect(await response.json()).toHaveProperty('value', [{ ...db, location: 'node-2' }]);

      await sim.control.cutPower('node-2');
      await expect(verdict).toContainText('1 instance affected');
      await expect(tiles.nth(1)).toContainText(/1 was running.*db-1/);
      await expect(verdict.getByText('db-1')).toBeHidden();
      await expectReadableLayout(page, screen, 'a dead host');
      await page.goto('/wall/prod?show=none');
      await expect(verdict.getByText('db-1')).toBeVisible();
    },
  );

  test('counts an ephemeral instance as affected', { tag: '@slow' }, async ({ board, page, sim }) => {
    const { tiles, verdict } = wallOf(page);
    const running = { project: 'default', member: 'node-2', status: 'Running' } as const;
    await sim.control.createInstance({ ...running, name: 'db-1' });
    await sim.control.createInstance({ ...running, name: 'job', ephemeral: true });
    await page.goto('/wall/prod?shift=off');
    await expect(tiles.nth(1)).toContainText('2 running');
    await sim.control.cutPower('node-2');
    await expect(verdict).toContainText('2 instances affected');
    await expect(tiles.nth(1)).toContainText('2 were running');

    await board.open();
    await expect(board.problems).toContainText('Affects db-1 and 1 other.');
    await expect(board.problems.getByRole('link', { name: 'db-1' })).toHaveAttribute('href', /db-1/);
  });
});
