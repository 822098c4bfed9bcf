/** What lasts across pages and visits: the chosen columns, and a member's range across its tabs. */

import type { Page } from '@playwright/test';
import { awaitKeyboard, expect, test } from '../fixtures.ts';
import { LONG_NAMES, longName } from '../fixtures/long-names.ts';

test.use(LONG_NAMES);

const OVERVIEW = '/clusters/prod';
const MEMBER = `${OVERVIEW}/members/${longName(1)}`;

const header = (page: Page, name: string) => page.getByRole('columnheader', { name });

async function pick(page: Page, text: string): Promise<void> {
  await page.getByRole('button', { name: 'Columns', exact: true }).click();
  await page.getByRole('group', { name: 'Columns' }).getByText(text).click();
  await page.keyboard.press('Escape');
}

for (const [table, path, column] of [
  ['members', OVERVIEW, 'Uptime'],
  ['instances', `${OVERVIEW}/instances`, 'Type'],
] as const) {
  test(`the ${table}' columns last until they are reset, unlike a filter or a link's columns`, async ({
    page,
    newVisitor,
  }) => {
    const filter = page.getByRole('searchbox', { name: `Filter ${table}` });
    await page.goto(path);
    await pick(page, column);
    await filter.fill('nothing');

    await page.goto(`${path}?columns=name,status`);
    await expect(filter).toBeEnabled();
    await expect(header(page, 'Status')).toBeVisible();
    await expect(header(page, column)).toHaveCount(0);

    await page.goto(path);
    await expect(header(page, column)).toBeVisible();
    await expect(filter).toHaveValue('');
    await expect(page).toHaveURL(/columns=/);
    const other = await newVisitor({});
    await other.page.goto(page.url());
    await expect(header(other.page, column)).toBeVisible();

    await pick(page, 'Reset columns');
    await expect(page).toHaveURL(path);
    await page.reload();
    await expect(filter).toBeEnabled();
    await expect(header(page, column)).toHaveCount(0);
    expect(await page.evaluate('document.cookie')).toBe('');
  });
}

test("an older tab keeps another tab's columns, which only this user's HTML has", async ({
  page,
  rollcall,
}) => {
  await page.goto(`${OVERVIEW}/instances`);
  await expect(header(page, 'Status')).toBeVisible();
  const second = await page.context().newPage();
  await second.goto(OVERVIEW);
  await pick(second, 'Uptime');
  await pick(page, 'Type');
  expect(await page.evaluate('document.cookie')).not.toContain('dark');

  const responses = await Promise.all([page.goto(OVERVIEW), fetch(rollcall.url + OVERVIEW)]);
  const [own, others] = await Promise.all(
    responses.map(async (response) => /<thead.*?<\/thead>/s.exec((await response?.text()) ?? '')?.[0]),
  );
  expect(own).toContain('Uptime');
  expect(others).not.toContain('Uptime');
  await expect(page).toHaveURL(/columns=.*uptime/);
  await page.goto(`${MEMBER}/instances`);
  await expect(header(page, 'Type')).toBeVisible();
});

test("a column that is chosen on a member's page leaves the cluster's list its Member column", async ({
  page,
}) => {
  await page.goto(`${MEMBER}/instances`);
  await pick(page, 'Type');
  await page.goto(`${OVERVIEW}/instances`);
  await expect(header(page, 'Type')).toBeVisible();
  await expect(header(page, 'Member')).toBeVisible();
});

test('a choice of columns keeps those whose figures are still missing', async ({ page }) => {
  let rates: object = { cpuCores: null };
  await page.route('**/instance-usage', async (route) => {
    const body = await (await route.fetch()).json();
    const value = body.value?.map((each: object) => ({
      ...each,
      receivedBytesPerSecond: undefined,
      sentBytesPerSecond: undefined,
      ...rates,
    }));
    await route.fulfill({ json: { ...body, value } });
  });
  // The server renders a page with its own data, so the list is opened by a link.
  const openList = async (): Promise<void> => {
    await page.goto('/help');
    await awaitKeyboard(page);
    await page.getByRole('navigation', { name: 'Menu' }).getByRole('link', { name: 'Instances' }).click();
    await expect(header(page, 'Memory')).toBeVisible();
  };
  await openList();
  await expect(header(page, 'Network')).toBeHidden();
  await pick(page, 'Type');
  await expect(header(page, 'Network')).toBeVisible();

  rates = { cpuCores: 1 };
  await openList();
  await expect(page.getByRole('cell', { name: /^[\d.]+%$/ }).first()).toBeVisible();
  await expect(header(page, 'Network')).toBeHidden();

  rates = { cpuCores: 1, sentBytesPerSecond: 2048 };
  await expect(page.getByRole('cell', { name: '2.00 KiB/s' }).first()).toBeVisible();
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test("a member's page keeps its range across its tabs", async ({ page }) => {
  const range = page.getByRole('navigation', { name: 'Time range' });
  const tabs = page.getByRole('navigation', { name: 'About this member' });
  await page.goto(MEMBER);
  await expect(range.locator('[aria-current]')).toHaveText('24 h');
  await range.getByRole('link', { name: '7 d' }).click();
  await expect(range.locator('[aria-current]')).toHaveText('7 d');
  await page.getByRole('region', { name: 'Instances' }).getByRole('link', { name: /^All/ }).click();
  await expect(page).toHaveURL(`${MEMBER}/instances?range=7d`);
  await tabs.getByRole('link', { name: 'Storage' }).click();
  await page.getByRole('link', { name: 'All hardware' }).click();
  await expect(page).toHaveURL(`${MEMBER}/hardware?range=7d`);
  await tabs.getByRole('link', { name: 'Overview' }).click();
  await expect(range.locator('[aria-current]')).toHaveText('7 d');
});
