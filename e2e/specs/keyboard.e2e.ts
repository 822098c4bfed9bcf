import type { Page } from '@playwright/test';
import { expect, hasOutline, holdableClock, test } from '../fixtures.ts';

/** Goes through the page by Tab until the focus leaves it; what each stop is called, with the focus seen on all of them. */
async function tabThrough(page: Page): Promise<string[]> {
  const stops: string[] = [];
  const focused = page.locator(':focus');
  for (;;) {
    await page.keyboard.press('Tab');
    if ((await focused.count()) === 0) return stops;
    const snapshot = await focused.ariaSnapshot();
    const [first = ''] = snapshot.split('\n');
    expect(await hasOutline(focused), `the focus is seen on ${first}`).toBe(true);
    stops.push(first.replace(/^- /, ''));
    expect(stops.length, stops.join('\n')).toBeLessThan(100);
  }
}

/** Names in quotes as they are, anything else by a part of it. */
function expectStops(stops: readonly string[], expected: readonly (string | RegExp)[]): void {
  const due = expected.map((name) => expect.stringMatching(typeof name === 'string' ? `"${name}"` : name));
  expect(stops).toEqual(due);
}

test.describe('with a certificate that is told of operations', () => {
  const clock = holdableClock();
  test.use({ certificate: 'admin', plans: { prod: { members: 3, speed: 10, clock } } });

  test('the overview can be walked through in the order in which it is read', async ({
    board,
    page,
    sim,
  }) => {
    await board.open();
    await sim.control.setDescription('node-1', 'spare parts');
    await sim.control.stop('node-3');
    await expect(board.activity).toContainText('Offline');
    // One that goes on is shown for as long as the walk takes.
    clock.hold();
    const evacuated = sim.control.evacuate('node-2');
    await expect(page.getByRole('region', { name: 'Operations' })).toContainText('1 running');
    await page.reload();
    await board.started();
    await expect(board.names).toHaveCount(3);
    const header = [
      'Skip to the content',
      'Rollcall',
      /Cluster: prod/,
      'Go to time',
      'Find',
      'UTC',
      'local',
      'Choose time zone',
      /System theme/,
      /Light theme/,
      /Dark theme/,
      ...['Overview', 'Instances', 'Timeline', 'Wall', 'Add cluster', 'Settings', 'Help'],
    ];
    const voters = [/Online: node-1 leader/, /Evacuated: node-2/, /Offline: node-3/];
    const totals = [/Rollcall’s certificate: /];
    const arrangements = [/Table/, /Failure domains/, /Groups/];
    const tools = [
      /Filter members/,
      /Evacuated 1/,
      /Offline 1/,
      /Online 1/,
      /unreachable 1/,
      ...arrangements,
      /Columns/,
    ];
    const numbers = [/Load/, /Memory/, /Storage/, /Instances/, /Uptime/];
    const heads = [/Name/, /Status/, /Reachable/, /Database/, ...numbers, /Version/];
    const rows = ['node-3', 'node-2', 'node-1'];
    const lists = ['Timeline', /"All"/, /"Changes"/, /"Events"/, /Activity, newest first/, /node-/];
    const below = [...voters, ...totals, ...tools, ...heads, ...rows, ...lists];
    const stops = await tabThrough(page);
    expectStops(stops.slice(0, header.length), header);
    // How many members the verdict names is up to how they are, and how many lines of the activity lead on to what LXD told of.
    const first = stops.findIndex((stop) => stop.includes('node-1 leader'));
    const named = stops.slice(header.length, first);
    expect(named).toEqual(expect.arrayContaining([expect.stringContaining('link "node-3"')]));
    expect(named.filter((stop) => !stop.startsWith('link'))).toEqual([]);
    expectStops(stops.slice(first, first + below.length), below);
    expect(stops).toContainEqual(expect.stringContaining('group "Operations"'));
    clock.go();
    await evacuated;
  });
});

test('the page of a member can be walked through', { tag: '@slow' }, async ({ board, page }) => {
  await page.goto('/clusters/prod/members/node-2');
  await expect(board.title).toHaveText('node-2');
  await expect(page.getByRole('figure').locator('canvas')).toHaveCount(4);
  const stops = await tabThrough(page);
  const head = [
    /prod, all members/,
    /Previous member: node-1/,
    /Next member: node-3/,
    /Copy name/,
    /Copy URL/,
  ];
  const tabs = [/Overview/, /Hardware/, /Instances/, /Storage/, /Events/, /Raw/];
  const past = [/Show as table: the status over time/, /Status over time/];
  const charts = ['Load', 'Memory', 'Storage used', 'Latency'].flatMap((title) => [
    new RegExp(`Show as table: ${title}`),
    new RegExp(`${title} over time`),
  ]);
  const own = [...head, ...tabs, ...past, '1h', '24h', '7d', '30d', ...charts];
  const first = stops.findIndex((stop) => stop.includes('all members'));
  expectStops(stops.slice(first, first + own.length), own);

  // The lists that are folded open by keys, too.
  await page.getByText(/\d+ API extensions/).focus();
  await page.keyboard.press('Enter');
  const filter = page.getByRole('searchbox', { name: 'Filter API extensions' });
  await expect(filter).toBeVisible();
  await page.keyboard.press('Tab');
  await expect(filter).toBeFocused();
});

test('everything that a mouse can do to the table, keys can', { tag: '@slow' }, async ({ board, page }) => {
  await board.open();
  await board.columnHead('Name').focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Enter');
  await expect(board.names).toHaveText(['node-3', 'node-2', 'node-1']);
  await expect(board.columnHead('Name')).toBeFocused();

  const columns = page.getByRole('button', { name: 'Columns' });
  const menu = page.getByRole('group', { name: 'Columns' });
  await columns.focus();
  await page.keyboard.press('Enter');
  await expect(menu).toBeVisible();
  await page.keyboard.press('Tab');
  await expect(menu.getByRole('checkbox', { name: 'Status' })).toBeFocused();
  await page.keyboard.press('Space');
  await expect(board.table.getByRole('columnheader', { name: 'Status' })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(menu).toBeHidden();
  await expect(columns).toBeFocused();

  await board.row('node-2').getByRole('link').focus();
  await page.keyboard.press('Enter');
  await expect(board.title).toHaveText('node-2');
  await page.getByRole('link', { name: /^Next member/ }).focus();
  await page.keyboard.press('Enter');
  await expect(board.title).toHaveText('node-3');
});
