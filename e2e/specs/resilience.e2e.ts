import { expect, expectAccessible, expectNoHorizontalScroll, test } from '../fixtures.ts';

test.use({ plans: { prod: { members: 3, speed: 10, instances: 18 } }, certificate: 'viewer' });

test('predicts single and joint failures, and follows the cluster', async ({ board, page, sim }) => {
  const failures = page.getByRole('region', { name: 'Member failures' });
  const lineOf = (member: string) => failures.getByRole('button', { name: `If ${member} fails:` });
  await board.open();
  await page.getByRole('link', { name: 'What if a member fails?' }).click();
  await expect(page).toHaveTitle(/Resilience · prod/);
  await expect(page.getByRole('main')).toContainText(/Prediction from data of \d\d:\d\d:\d\d UTC/);
  await expect(failures.getByText('cannot tell whether healing is on')).toHaveCount(1);
  for (const title of ['Assumptions', 'Memory per member'])
    await page.locator('summary', { hasText: title }).click();
  await expect(page.getByRole('heading', { name: 'Healing is unknown' })).toBeVisible();
  await expect(lineOf('node-2')).toContainText('quorum holds');
  await expect(page.getByRole('region', { name: 'Memory capacity' }).getByRole('listitem')).toHaveCount(3);

  await lineOf('node-1').click();
  const running = (await sim.control.instances())
    .filter(({ member, status }) => member === 'node-1' && status === 'Running')
    .map(({ name }) => name);
  expect(running).not.toHaveLength(0);
  for (const healing of ['on', 'off']) {
    const table = failures.getByRole('table', { name: `Instances of node-1, if healing is ${healing}` });
    for (const name of running) await expect(table.getByRole('link', { name, exact: true })).toBeVisible();
  }

  await failures.getByRole('checkbox', { name: 'Select node-1' }).check();
  await failures.getByRole('checkbox', { name: 'Select node-3' }).check();
  const joint = failures.getByRole('group', { name: 'Selected members' });
  await expect(joint.getByRole('button')).toContainText(/quorum is lost/);
  await expectAccessible(page, 'with an expanded line and a selection');

  await page.setViewportSize({ width: 390, height: 844 });
  expect((await page.reload())?.status()).toBe(200);
  await joint.getByRole('button').click();
  await expect(joint).toContainText('Voters left: 1 of 3.');
  await expectNoHorizontalScroll(page, 'with a joint failure');

  await sim.control.kill('node-3');
  await expect(lineOf('node-3')).toBeHidden();
  await expect(lineOf('node-2')).toContainText('quorum is lost');
  await expect(failures).toContainText('down or not in the cluster: node-3');
});
