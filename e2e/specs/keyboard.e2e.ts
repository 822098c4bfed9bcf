import type { Page } from '@playwright/test';
import { checkedStep, expect, hasOutline, holdableClock, test } from '../fixtures.ts';
import { startChat } from '../fixtures/receivers.ts';

/**
 * Presses Tab until focus leaves the page and returns the name of each stop. Asserts that focus is visible at
 * each one.
 */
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

/** A string must match the whole accessible name. A regular expression can match part of it. */
function expectStops(stops: readonly string[], expected: readonly (string | RegExp)[]): void {
  const due = expected.map((name) => expect.stringMatching(typeof name === 'string' ? `"${name}"` : name));
  expect(stops).toEqual(due);
}

test.describe('with access to operations', () => {
  const clock = holdableClock();
  test.use({
    certificate: 'admin',
    plans: { prod: { members: 3, speed: 10, clock } },
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads fixture dependencies from this pattern
    async settings({}, use) {
      const chat = await startChat();
      // An incident that opens during the test would add tab stops.
      await use({ alerts: { after: '1h', channels: [{ type: 'slack', url: chat.url }] } });
      chat.close();
    },
  });

  test(
    "the overview's tab order follows its reading order",
    { tag: '@slow' },
    async ({ board, page, sim }) => {
      await board.open();
      await sim.control.setDescription('node-1', 'spare parts');
      await sim.control.stop('node-3');
      await expect(board.statusCell('node-3')).toContainText('Offline');
      // Hold the clock so that the operation stays visible during the test.
      clock.hold();
      const evacuated = sim.control.evacuate('node-2');
      await expect(page.getByRole('region', { name: 'Operations' })).toContainText('1 running');
      await page.reload();
      await board.started();
      await expect(board.names).toHaveCount(3);
      const header = [
        'Skip to content',
        'Rollcall',
        /Cluster: prod/,
        'Go to time',
        'Find',
        'User menu',
        ...[
          'Overview',
          'Instances',
          'Usage',
          'Activity',
          'Incidents',
          'Timeline',
          'Resilience',
          'Wall',
          'Settings',
          'Help',
        ],
      ];
      const tools = [/Cluster details/, /Filter members/, /Options/, /Columns/];
      const heads = [/Name/, /Status/, /Database/, /Load/, /Memory/, /Storage/, /Instances/];
      const below = [...tools, ...heads, 'node-3'];
      const lists = ['All activity', 'All incidents', 'Report'];
      const stops = await tabThrough(page);
      expectStops(stops.slice(0, header.length), header);
      // The number of links in the verdict and the activity list varies with member state and events.
      const first = stops.findIndex((stop) => stop.includes('Cluster details'));
      const named = stops.slice(header.length, first);
      expect(named).toEqual(expect.arrayContaining([expect.stringContaining('link "node-3"')]));
      expect(
        named.filter((stop) => !/^link|Copy command|Evidence|What to do|Acknowledge|notice/.test(stop)),
      ).toEqual([]);
      expectStops(stops.slice(first, first + below.length), below);
      // The links to the instances come in between.
      expectStops(
        stops
          .slice(first)
          .filter((stop) => /^link "node-\d"/.test(stop))
          .slice(0, 3),
        ['node-3', 'node-2', 'node-1'],
      );
      const activity = stops.findLastIndex((stop) => stop.includes('"All activity"'));
      expectStops(stops.slice(activity, activity + lists.length), lists);
      expect(stops).toContainEqual(expect.stringContaining('group "Operations"'));
      clock.go();
      await evacuated;
    },
  );
});

test('the member page and the member table work by keyboard', { tag: '@slow' }, async ({ board, page }) => {
  await checkedStep(page, 'the member page is navigable by keyboard', async () => {
    await page.goto('/clusters/prod/members/node-2');
    await expect(board.title).toHaveText('node-2');
    await expect(page.getByRole('link', { name: 'Timeline' }).last()).toBeVisible();
    const stops = await tabThrough(page);
    const head = [/Previous member: node-1/, /Next member: node-3/, 'Silence', /Evidence/];
    const tabs = [/Overview/, /Usage/, /Instances/, /Storage/, /Hardware/, /Events/, /Raw/];
    const trends = [
      'Load chart',
      'Load by instance',
      'Memory chart',
      'Memory by instance',
      'Fullest pool chart',
      'Storage by instance',
      'Response time chart',
    ];
    const own = [...head, ...tabs, '1 h', '24 h', '7 d', '30 d', ...trends];
    const first = stops.findIndex((stop) => stop.includes('Previous member'));
    expectStops(stops.slice(first, first + own.length), own);

    // A trend opens its chart, which has a table.
    await page.getByRole('link', { name: 'Response time chart' }).focus();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('button', { name: 'Show as table: Response time' })).toBeVisible();

    // Collapsed lists can also be expanded with the keyboard.
    await page.getByRole('link', { name: /Hardware/ }).press('Enter');
    await page.getByText(/\d+ API extensions/).focus();
    await page.keyboard.press('Enter');
    const filter = page.getByRole('searchbox', { name: 'Filter API extensions' });
    await expect(filter).toBeVisible();
    await page.keyboard.press('Tab');
    await expect(filter).toBeFocused();
  });

  await checkedStep(page, 'the keyboard sorts the table, hides columns and opens members', async () => {
    await board.open();
    await board.columnHeader('Name').focus();
    await page.keyboard.press('Enter');
    await page.keyboard.press('Enter');
    await expect(board.names).toHaveText(['node-3', 'node-2', 'node-1']);
    await expect(board.columnHeader('Name')).toBeFocused();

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
});
