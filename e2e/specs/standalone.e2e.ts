import type { Page } from '@playwright/test';
import { expect, expectAccessibleInBothThemes, expectNoHorizontalScroll, test } from '../fixtures.ts';

const HOME = '/clusters/prod';
const SERVER = `${HOME}/members/node-1`;
const CLUSTER_WORDS = /\b(?:members?|voters?|database|clusters?)\b/i;

const tabsOf = (page: Page) => page.getByRole('navigation', { name: 'About this server' });
const panelOf = (page: Page, name: string) => page.getByRole('region', { name, exact: true });

/** Includes the names for screen readers, but not the URLs, which are the same as for a cluster. */
async function wordsOf(page: Page): Promise<string> {
  const tree = await page.getByRole('main').ariaSnapshot();
  return tree.replaceAll(/\S*\/(?:clusters|incidents)\S*/g, '');
}

test.use({ certificate: 'admin', plans: { prod: { members: 1, standalone: true } } });

test('the overview is the page of the server', async ({ board, page }) => {
  await page.goto(HOME);
  await board.started();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('prod is online');
  for (const name of [
    'Trends',
    'Worth a look',
    'Instances',
    'Activity in the last 7 days',
    'Outages',
    'Details',
  ])
    await expect(panelOf(page, name)).toBeVisible();
  await expect(panelOf(page, 'Members')).toHaveCount(0);
  await expect(panelOf(page, 'Details')).toContainText('CertificateExpires');
  await expectAccessibleInBothThemes(page, 'the server page');
});

test('the Storage tab shows a pool that will soon be full', async ({ page }) => {
  const finding = {
    code: 'pool-filling',
    members: [],
    text: 'Pool local will be full.',
    fix: 'Enlarge it.',
    command: null,
  };
  // A forecast needs days of history.
  await page.route('**/api/clusters/prod/resilience', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, json: { ...(await response.json()), findings: [finding] } });
  });
  await page.goto(`${SERVER}/storage`);
  await expect(page.getByRole('region', { name: /^Findings/ })).toContainText(finding.text);
});

test('the tabs keep their place and the focus', async ({ board, page }) => {
  await page.goto(HOME);
  await board.started();
  await expect(board.header).toContainText('live');
  await expect(page.getByRole('button', { name: 'Silence' })).toBeVisible();
  const before = await tabsOf(page).boundingBox();
  for (const name of ['Usage', 'Overview']) {
    const tab = tabsOf(page).getByRole('link', { name });
    await tab.press('Enter');
    await expect(tab).toHaveAttribute('aria-current', 'page');
    await expect(tab).toBeFocused();
    expect(await tabsOf(page).boundingBox()).toEqual(before);
  }
  await expect(panelOf(page, 'Activity in the last 7 days')).toBeVisible();
});

test('the tabs stay on one row on a phone, with the current one in view', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await page.goto(`${SERVER}/raw`);
  const [first, last] = [tabsOf(page).getByRole('link').first(), tabsOf(page).getByRole('link').last()];
  await expect(last).toBeInViewport({ ratio: 0.95 });
  expect((await last.boundingBox())?.y).toBe((await first.boundingBox())?.y);
  await expectNoHorizontalScroll(page, 'the Raw tab');
});

test('the details open from their URL', async ({ page }) => {
  await page.goto(`${HOME}?details=cluster`);
  const dialog = page.getByRole('dialog', { name: 'Server details' });
  await expect(dialog).toContainText('Standalone server');
  await expect(dialog).not.toContainText(CLUSTER_WORDS);
});

test('Resilience and Maintenance explain why they do not apply', async ({ page }) => {
  for (const path of ['resilience', 'maintenance']) {
    await page.goto(`${HOME}/${path}`);
    await expect(page.getByRole('main')).toContainText('does not apply to a standalone server');
  }
});

test('the pages do not use the words of a cluster', { tag: '@slow' }, async ({ board, page, sim }) => {
  const tabs = ['usage', 'instances', 'storage', 'hardware', 'events'].map((tab) => `${SERVER}/${tab}`);
  async function expectServerWords(): Promise<void> {
    for (const path of [
      HOME,
      ...tabs,
      `${HOME}/instances`,
      `${HOME}/timeline`,
      `${HOME}/timeline?as=table`,
    ]) {
      await page.goto(path);
      await expect(page.getByRole('main')).toBeVisible();
      await expect(page.getByRole('main')).not.toContainText('Loading');
      expect(await wordsOf(page), path).not.toMatch(CLUSTER_WORDS);
    }
  }
  await expectServerWords();
  await page.goto(HOME);
  await board.started();
  await sim.control.cutPower('node-1');
  await expect(board.verdict).toContainText('unreachable');
  await expectServerWords();
});

test('a server that forms a cluster gets its pages, and keeps its past', async ({ board, page, sim }) => {
  await page.goto(HOME);
  await board.started();
  await expect(tabsOf(page)).toBeVisible();
  await expect(board.header).toContainText('live');
  const before = new Date().toISOString();
  await sim.control.enableClustering({ name: 'node-1', keepCertificate: true });
  await expect(panelOf(page, 'Members')).toBeVisible();
  await expect(tabsOf(page)).toHaveCount(0);
  await page.goto(`${HOME}?at=${before}`);
  await expect(tabsOf(page)).toBeVisible();
});
