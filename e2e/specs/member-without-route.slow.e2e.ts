import { expect, test } from '../fixtures.ts';

const MEMBER = '/clusters/prod/members/node-4';

test.use({ plans: { prod: { members: 4, speed: 10, unreachable: ['node-4'] } } });

test('a member without a route has a known state, and only its reachability is unknown', async ({ page }) => {
  await page.goto(MEMBER);
  const outages = page.getByRole('region', { name: 'Outages' });
  await expect(outages).toContainText(/No outages\..*Reachability was unknown/);
  await expect(outages).not.toContainText('state was unknown');
});

test('its software is read through another member, until it is offline', async ({ page, sim }) => {
  await page.goto(`${MEMBER}/hardware`);
  const main = page.getByRole('main');
  await expect(main).toContainText('Read through another member');

  await sim.control.cutPower('node-4');
  await expect(main).toContainText('This is the last known state.');
  await expect(main).not.toContainText('Read through another member');
});
