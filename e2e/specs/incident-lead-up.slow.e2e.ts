/** The lanes and charts of a resolved incident. */

import { expect, expectNoHorizontalScroll, test } from '../fixtures.ts';
import { expectAccessibleInBothThemes } from '../fixtures/accessibility.ts';
import { waitForIncident } from '../fixtures/incident-review.ts';

const HOSTS = ['node-4', 'node-5'];
const API = /\/api\/(?:incidents\/|clusters\/prod\/(?:review|lead-up|trails))/;

test.use({
  certificate: 'viewer',
  failedRequestsExpected: true,
  viewport: { width: 1440, height: 900 },
  settings: { alerts: { after: '1s' } },
  plans: { prod: { members: 5, speed: 2, instances: 40 } },
});

test('shows the lead-up to the failure of two hosts', async ({ board, page, rollcall, sim }) => {
  test.slow();
  // A chart that stays low and flat would be omitted.
  await Promise.all(HOSTS.map((name) => sim.control.setMemoryUse(name, 0.85)));
  await board.open();
  await expect(board.cell('node-5', 'Instances')).toContainText('Running');
  await Promise.all(HOSTS.map((name) => sim.control.cutPower(name)));
  const path = `/incidents/${await waitForIncident(rollcall)}`;
  await page.goto(path);
  const panel = page.getByRole('region', { name: 'Impact and lead-up' });
  const lanes = panel.getByRole('list', { name: 'Impact' }).getByRole('listitem');
  const link = (name: string) => panel.getByRole('link', { name, exact: true });
  const charts = panel.getByRole('img', { name: /^Memory of 2 members/ });
  await expect(charts).toHaveCount(1);
  await Promise.all(HOSTS.map((name) => sim.control.start(name)));
  await link('After').waitFor({ timeout: 60_000 });

  await test.step('each link opens its moment', async () => {
    const headings = { Before: /online/, During: /unreachable|offline/, After: /online/ };
    for (const [name, heading] of Object.entries(headings)) {
      await link(name).click();
      await expect(page).toHaveURL(/\/clusters\/prod\?at=/);
      await expect(board.verdict).toContainText(heading);
      await page.goBack();
    }
    await link('node-4').click();
    await expect(page).toHaveURL(/\/members\/node-4\?at=/);
    await expect(page.getByRole('main')).toContainText(/(?:is|are) (?:unreachable|offline)/);
    await page.goBack();
  });

  await test.step('Back keeps the scroll position, and the timeline keeps the time', async () => {
    const size = page.viewportSize() ?? { width: 1440, height: 900 };
    await page.setViewportSize({ width: size.width, height: 400 });
    const line = page.getByRole('link', { name: /^Dashboard at/ }).last();
    await line.click();
    await expect(page).toHaveURL(/\/clusters\/.*at=/);
    await expect(line).toBeHidden();
    await page.goBack();
    await expect(line).toBeInViewport();
    await page.setViewportSize(size);
    await expect(page.getByRole('main').getByRole('link', { name: 'Timeline' })).toHaveAttribute(
      'href',
      /&at=/,
    );
  });

  await test.step('the keys and the pointer move one cursor', async () => {
    await expect(charts).toHaveCount(1);
    await expect(lanes.first()).toBeVisible();
    const box = await panel.boundingBox();
    const slider = panel.getByRole('slider');
    await page.mouse.move(0, 0);
    await slider.focus();
    await expect(slider).toHaveAttribute('aria-valuetext', /node-\d: Down/);
    await slider.press('Home');
    await expect(slider).toHaveAttribute('aria-valuetext', /Memory of 2 members \(node-4\): No data/);
    await expect(slider).not.toHaveAttribute('aria-valuetext', /Down|Online|Running/);
    await slider.blur();
    await lanes.first().locator('.tone-offline').hover();
    await expect(lanes.first().getByText('Down', { exact: true })).toBeVisible();
    expect(await panel.boundingBox()).toEqual(box);
    await page.mouse.move(0, 0);
  });

  await test.step('the range is part of the URL', async () => {
    await panel.getByRole('button', { name: '24 h' }).click();
    await expect(page).toHaveURL(/range=24h/);
    await page.reload();
    await expect(panel.getByRole('button', { pressed: true })).toHaveText('24 h');
  });

  await test.step('long names fit on one screen, and on a phone', async () => {
    await page.route(API, async (route) => {
      const response = await route.fetch();
      const body = (await response.text()).replaceAll(/node-(\d)/g, 'fra1-lxd-prod-0$1.dc.example.org');
      await route.fulfill({ contentType: 'application/json', body });
    });
    await page.goto(path);
    await expect(lanes.first()).toContainText('example.org');
    await expect(charts).toHaveCount(1);
    await expect(page.getByRole('region', { name: 'Log' }).getByRole('listitem').nth(1)).toBeInViewport({
      ratio: 1,
    });
    await expectAccessibleInBothThemes(page, 'a resolved incident');
    await page.setViewportSize({ width: 390, height: 844 });
    await expectNoHorizontalScroll(page, 'long names');
    await page.unrouteAll({ behavior: 'wait' });
  });

  await test.step("a print has every lane, and neither buttons nor today's status", async () => {
    const all = await panel.getByRole('button', { name: /^Show all/ }).innerText();
    await page.emulateMedia({ media: 'print' });
    await page.evaluate("dispatchEvent(new Event('beforeprint'))");
    await expect(lanes).toHaveCount(Number(all.split(' ').at(-1)));
    await expect(charts.first()).toBeVisible();
    await expect(page.getByRole('button').or(page.getByRole('banner'))).toHaveCount(0);
    await page.emulateMedia({ media: 'screen' });
  });

  await test.step('the bars need neither the charts nor the states around them', async () => {
    await page.route(/\/(?:lead-up|trails|instance-spans)\?/, (route) => route.abort());
    await page.reload();
    await expect(panel).toContainText('Could not be loaded');
    await expect(lanes.first().locator('.tone-offline')).toBeVisible();
    await expect(lanes.locator('.tone-online')).toHaveCount(0);
  });
});
