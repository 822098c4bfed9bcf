import type { Page } from '@playwright/test';
import {
  expect,
  expectAccessibleInBothThemes,
  expectNoHorizontalScroll,
  recordRequests,
  test,
} from '../fixtures.ts';
import { waitUntilHealthy } from '../fixtures/healthy.ts';

const DETAILS = '/clusters/prod?details=cluster';
const MEMBER_CONFIG = '**/api/clusters/prod/member-config';

const dialogOf = (page: Page) => page.getByRole('dialog', { name: 'Cluster details' });
const keysOf = (page: Page) => page.getByRole('region', { name: 'What a new member must provide' });

test.use({ certificate: 'admin', plans: { prod: { members: 3, version: 'lxd-6' } } });

test('the details open from the members, and only then read the keys', async ({ board, page }) => {
  const requests = recordRequests(page);
  await board.open('/clusters/prod');
  await expect(board.header).toContainText('live');
  expect(requests.filter((url) => url.endsWith('/member-config'))).toEqual([]);
  const link = page.getByRole('link', { name: 'Cluster details' });
  await link.click();
  await expect(page).toHaveURL(DETAILS);
  await expect(dialogOf(page)).toContainText(
    /VersionLXD 6\.9ClusteringEnabledReported bynode-\dLeadernode-\dCluster certificateExpires .*Offline threshold20 sHealingOff/,
  );
  await expect(keysOf(page).getByRole('row').last()).toHaveText(
    /^storage-poollocalsource\/.*\/local"source" property/,
  );
  await expect(keysOf(page)).toContainText('lxc cluster add NAME');
  await expect(keysOf(page)).toContainText('sudo microcloud add');
  await expectAccessibleInBothThemes(page, 'cluster details');
  await page.keyboard.press('Escape');
  await expect(page).toHaveURL('/clusters/prod');
  await expect(link).toBeFocused();
});

test('the details fit on a phone', { tag: '@slow' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(DETAILS);
  await expect(keysOf(page).getByRole('table')).toBeVisible();
  await expectNoHorizontalScroll(page, 'cluster details');
  await expectAccessibleInBothThemes(page, 'cluster details on a phone');
});

test(
  'on the narrowest phones, the details open from the options',
  { tag: '@slow' },
  async ({ board, page }) => {
    await board.open('/clusters/prod');
    await expect(board.header).toContainText('live');
    await page.setViewportSize({ width: 320, height: 640 });
    await page.getByRole('button', { name: 'Options' }).click();
    await page.getByRole('link', { name: 'Cluster details' }).click();
    await expect(dialogOf(page)).toBeVisible();
    await expect(page.getByRole('group', { name: 'Member options' })).toBeHidden();
  },
);

test('a missing permission differs from an empty list', { tag: '@slow' }, async ({ page }) => {
  const failure = { kind: 'forbidden', message: 'GET /1.0/cluster: 403 Forbidden' };
  await page.route(MEMBER_CONFIG, (route) => route.fulfill({ json: { state: 'refused', failure } }));
  await page.goto(DETAILS);
  await expect(keysOf(page)).toContainText(/not permitted.*403 Forbidden/);
  const empty = { state: 'ok', observedAtMs: 0, server_name: 'node-1', enabled: true, member_config: [] };
  await page.route(MEMBER_CONFIG, (route) => route.fulfill({ json: empty }));
  await keysOf(page).getByRole('button', { name: 'Try again' }).click();
  await expect(keysOf(page)).toContainText('no storage pool or network has member-specific keys');
});

test('a past time has the recorded facts and no keys', { tag: '@slow' }, async ({ page, rollcall }) => {
  await waitUntilHealthy(rollcall);
  let at = '';
  await expect
    .poll(async () => {
      at = new Date().toISOString();
      return (await page.request.get(`/api/clusters/prod/thresholds?at=${at}`)).json();
    })
    .toMatchObject({ offlineThresholdMs: expect.any(Number) });
  const requests = recordRequests(page);
  await page.goto(`${DETAILS}&at=${at}`);
  await expect(dialogOf(page)).toContainText(/As of.*Offline threshold20 s/);
  await expect(keysOf(page)).toContainText('does not store this list');
  expect(requests.filter((url) => url.endsWith('/member-config'))).toEqual([]);
});

test.describe('with a read-only certificate', () => {
  test.use({ certificate: 'viewer' });

  test('the assumed settings link to their options', { tag: '@slow' }, async ({ page }) => {
    await page.goto(DETAILS);
    await expect(dialogOf(page)).toContainText(/20 s \(assumed\).*HealingOff \(assumed\)/);
    await dialogOf(page).getByRole('link', { name: 'offlineThreshold option' }).click();
    await expect(page.getByRole('heading', { name: 'Clusters', exact: true })).toBeInViewport();
  });
});
