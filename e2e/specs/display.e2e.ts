/** Creating, opening and revoking display links. */

import { type Page, chromium } from '@playwright/test';
import {
  accessSettings,
  awaitKeyboard,
  expect,
  expectAccessible,
  expectNoHorizontalScroll,
  openAs,
  test,
} from '../fixtures.ts';
import { startKiosk } from '../fixtures/kiosk.ts';
import { SITE_HEALTHY, siteWallOf } from '../fixtures/site-wall.ts';
import { wallOf } from '../fixtures/wall.ts';

test.use({
  plans: { prod: { members: 3, speed: 10 }, lab: { members: 2, speed: 10 } },
  settings: accessSettings,
  // API requests made before authentication are rejected.
  failedRequestsExpected: true,
});

const HEALTHY = /^(Both|All \d) members are online$/;

const displaysOf = (page: Page) => {
  const section = page.getByRole('region', { name: 'Display links' });
  const made = section.getByRole('group', { name: 'New display link' });
  return {
    section,
    name: section.getByLabel('Display name'),
    make: section.getByRole('button', { name: 'Create display link' }),
    made,
    link: made.locator('output'),
    rows: section.getByRole('table', { name: 'Display links', exact: true }).locator('tbody tr'),
    dialog: page.getByRole('dialog', { name: /^Revoke/ }),
  };
};

/** Logs in as ana, creates a display link and leaves the page open. */
async function makeLink(page: Page, path = '/help/wall', name = 'Hall, left'): Promise<string> {
  await openAs(page, 'ana', path);
  const displays = displaysOf(page);
  await displays.name.fill(name);
  await displays.make.click();
  await expect(displays.link).toContainText('#display=');
  return displays.link.innerText();
}

async function revoke(page: Page): Promise<void> {
  const { rows, dialog } = displaysOf(page);
  await rows
    .first()
    .getByRole('button', { name: /^Revoke/ })
    .click();
  await dialog.getByRole('button', { name: 'Revoke' }).click();
  await expect(dialog).toBeHidden();
}

test(
  'a display link opens a live wall until revoked, without leaking its token',
  { tag: '@slow' },
  async ({ page, rollcall, newVisitor }) => {
    const link = await makeLink(page);
    const [address = '', token = ''] = link.split('#display=');
    expect(address).toBe(`${rollcall.url}/wall`);
    expect(token).toMatch(/^[\w-]{43}$/);

    const { page: screen } = await newVisitor({ viewport: { width: 1280, height: 720 } });
    const urls: string[] = [];
    const requests: string[] = [];
    screen.on('request', (request) => {
      urls.push(request.url(), ...Object.values(request.headers()));
      requests.push(`${request.method()} ${new URL(request.url()).pathname}`);
    });
    screen.on('console', (message) => urls.push(message.text(), message.location().url));
    await screen.goto(`${address}?rotate=5s#display=${token}&theme=light`);
    await expect(wallOf(screen).title).toHaveText(HEALTHY);
    await expect(screen).toHaveURL(`${address}?rotate=5s&theme=light`);
    await expect(screen.locator('html')).toHaveAttribute('data-theme', 'light');
    expect(await screen.evaluate('location.hash + document.referrer + history.length')).toBe('2');
    expect(await screen.evaluate('JSON.stringify({ ...sessionStorage, ...localStorage })')).toBe('{}');
    expect(await screen.evaluate('document.cookie')).toBe('');
    // The display authenticates before it requests any cluster data.
    const data = requests.filter((each) => each.includes(' /api/'));
    expect(data.slice(0, 2)).toEqual(['POST /api/displays/session', 'GET /api/clusters']);
    expect(urls.join('\n')).not.toContain(token);

    // The session survives a page reload and a proxy restart.
    await screen.reload();
    await expect(wallOf(screen).title).toHaveText(HEALTHY);
    // Wait for lazy-loaded scripts before stopping the proxy.
    await awaitKeyboard(screen);
    await rollcall.kill();
    await expect(wallOf(screen).title).not.toHaveText(HEALTHY);
    await rollcall.start();
    await expect(wallOf(screen).title).toHaveText(HEALTHY);
    // The wall shows no links, because a display cannot open other pages.
    await expect(screen.getByRole('main')).toHaveCSS('cursor', 'none');
    await screen.mouse.move(200, 200);
    await expect(screen.getByRole('main')).not.toHaveCSS('cursor', 'none');
    await expect(screen.getByRole('link')).toHaveCount(0);
    for (const path of ['/wall/prod', '/wall/lab']) {
      await screen.goto(path);
      await expect(wallOf(screen).tiles.first()).toBeVisible();
    }
    await screen.goto('/wall?theme=light');
    await expect(wallOf(screen).title).toHaveText(SITE_HEALTHY);

    const { rows } = displaysOf(page);
    await expect(rows).toHaveText([/Hall, left.*all clusters.*by ana.*last seen just now/]);
    await revoke(page);
    const refusal = screen.getByRole('heading', { name: 'This display link was revoked' });
    await expect(refusal).toBeVisible();
    await expect(screen.getByText('/help/wall')).toBeVisible();
    await expect(siteWallOf(screen).map).toHaveCount(0);
    await expectAccessible(screen, 'a wall that was revoked');
    await screen.goto(`${address}#display=${token}`);
    await expect(refusal).toBeVisible();
    await expect(screen).toHaveURL(address);
    expect(urls.join('\n')).not.toContain(token);
  },
);

test(
  'a link opens only its cluster, and an open tab accepts a replacement',
  { tag: '@slow' },
  async ({ page, newVisitor }) => {
    const link = await makeLink(page, '/help/wall?link=/wall/lab');
    expect(link).toContain('/wall/lab#display=');
    await expect(displaysOf(page).rows).toHaveText([/Hall, left.*lab/]);
    const { page: screen } = await newVisitor();
    // Simulate a truncated link.
    await screen.goto(link.slice(0, -3));
    await expect(screen.getByRole('heading', { name: 'This display link is not valid' })).toBeVisible();
    await expectAccessible(screen, 'a wall without a right to be one');
    await screen.reload();
    await expect(screen.getByRole('heading', { name: 'This display link is not valid' })).toBeVisible();
    // Only the fragment changes, so the browser does not reload the page.
    await screen.goto(link);
    await expect(wallOf(screen).tiles).toHaveCount(2);
    await expect(screen).toHaveURL(/\/wall\/lab$/);
    await screen.goto(`${link}?theme=light`);
    await expect(screen.locator('html')).toHaveAttribute('data-theme', 'light');
    await expect(wallOf(screen).tiles).toHaveCount(2);
    await expect(screen).toHaveURL(/\/wall\/lab\?theme=light$/);
    await screen.goto('/wall/prod');
    await expect(screen.getByText('Cluster not found')).toBeVisible();
    await expect(screen.getByText('prod', { exact: true })).toHaveCount(0);
  },
);

test('other pages lead a display to the wall, until a user logs in', async ({ page, rollcall }) => {
  await page.goto(await makeLink(page));
  await expect(wallOf(page).title).toHaveText(SITE_HEALTHY);
  await page.goto('/clusters/prod/members/node-1');
  await expect(page).toHaveURL(`${rollcall.url}/wall`);

  await page.goto('/wall/prod?theme=light');
  await awaitKeyboard(page);
  await page.keyboard.type('go');
  await expect(page).toHaveURL(`${rollcall.url}/wall`);
  await expect(wallOf(page).title).toHaveText(SITE_HEALTHY);

  await openAs(page, 'ben', '/login?next=/clusters/prod');
  await expect(page).toHaveURL(`${rollcall.url}/clusters/prod`);
});

test.describe('with access to instances', () => {
  test.use({ certificate: 'admin', plans: { prod: { members: 3, instances: 0, speed: 10 } } });

  test(
    'a display shows an outage without its events',
    { tag: '@slow' },
    async ({ page, newVisitor, rollcall, sim }) => {
      const db = { project: 'default', name: 'db-1', status: 'Running' } as const;
      await sim.control.createInstance({ ...db, member: 'node-2' });
      const { page: screen } = await newVisitor();
      const { tiles, title, verdict, acknowledgment } = wallOf(screen);
      const read = (path: string): Promise<unknown> =>
        screen.evaluate(`fetch('/api/clusters/prod${path}').then((response) => response.json())`);
      await screen.goto(await makeLink(page));
      await expect(tiles.nth(1)).toContainText('1 running');
      // A display can read this response, so it must have no other fields.
      expect(await read('/instance-states')).toHaveProperty('value', [{ ...db, location: 'node-2' }]);

      await sim.control.cutPower('node-2');
      await expect(title).toContainText(/node-2 is (?:offline|unreachable)/);
      await expect(verdict).toContainText('db-1');
      await page.goto(`${rollcall.url}/clusters/prod`);
      await awaitKeyboard(page);
      await page.getByRole('button', { name: 'Acknowledge' }).click();
      await page.getByRole('dialog').getByRole('textbox').fill('On my way');
      await page.getByRole('dialog').getByRole('button', { name: 'Acknowledge' }).click();
      await expect(acknowledgment).toHaveText(/^Acknowledged by ana at \d\d:\d\d: “On my way”$/);

      expect(await read('')).toMatchObject({ events: [], snapshot: { operations: [], warnings: [] } });
    },
  );
});

test(
  'a display link is shown once, fits a phone and is revoked after confirmation',
  { tag: '@slow' },
  async ({ page, newVisitor }) => {
    await makeLink(page);
    const { made, link, rows, dialog, section, make } = displaysOf(page);
    await expect(made.getByRole('alert')).toContainText('Shown only once.');
    await expect(made.getByRole('img', { name: 'QR code for Hall, left' })).toBeVisible();
    await expectAccessible(page, 'a display link');
    // The link includes the wall settings.
    await page.getByRole('region', { name: 'Settings' }).getByLabel('Theme').selectOption('Light');
    await expect(link).toHaveText(/\/wall\?theme=light#display=/);
    await page.setViewportSize({ width: 390, height: 844 });
    await expectNoHorizontalScroll(page, 'a display link');
    await made.getByRole('button', { name: 'Hide link' }).click();
    await expect(made).toBeHidden();
    await expect(page.getByText('#display=')).toHaveCount(0);
    await expect(make).toBeDisabled();
    await expect(rows).toHaveText([/Hall, left.*never opened/]);

    await rows.getByRole('button', { name: 'Revoke Hall, left' }).click();
    await expectAccessible(page, 'asking before it is revoked');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await expect(rows).toHaveCount(1);
    await revoke(page);
    await expect(rows).toHaveCount(0);
    await section.getByText('Revoked: 1').click();
    await expect(section.getByRole('table', { name: 'Revoked display links' })).toContainText('Hall, left');

    const { page: bens } = await newVisitor();
    await openAs(bens, 'ben', '/help/wall');
    await expect(bens.getByRole('region', { name: 'Link' })).toBeVisible();
    await expect(displaysOf(bens).section).toHaveCount(0);
  },
);

test(
  'a kiosk started as documented receives the full link',
  { tag: '@slow' },
  async ({ page, rollcall, launchOptions }) => {
    const link = await makeLink(page);
    const kiosk = await startKiosk(launchOptions.executablePath ?? chromium.executablePath(), link);
    const screen = await kiosk.attach();
    await expect(wallOf(screen).title).toHaveText(SITE_HEALTHY);
    expect(screen.url()).toBe(`${rollcall.url}/wall`);
    await kiosk.close();
  },
);

test(
  'a wall sends periodic keepalives to renew its session',
  { tag: '@slow' },
  async ({ page, newVisitor }) => {
    const link = await makeLink(page);
    const { page: screen } = await newVisitor();
    await screen.clock.install();
    await screen.goto(link);
    await expect(wallOf(screen).title).toHaveText(SITE_HEALTHY);
    const shown = screen.waitForResponse(
      (response) => response.request().method() === 'HEAD' && response.url().endsWith('/api/clusters'),
    );
    await screen.clock.fastForward('15:00');
    expect((await shown).status()).toBe(200);
  },
);
