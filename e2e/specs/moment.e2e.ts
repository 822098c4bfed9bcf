import {
  checkedStep,
  type Dashboard,
  awaitKeyboard,
  expect,
  expectAccessible,
  expectNoHorizontalScroll,
  readClipboard,
  pressAll,
  test,
} from '../fixtures.ts';
import { WITH_PROBES } from '../fixtures/dashboard.ts';
import { HEALTHY, waitUntilHealthy } from '../fixtures/healthy.ts';

test.use({ plans: { prod: { members: 3, speed: 10 } } });

const TABS = ['', '/hardware', '/instances', '/storage', '/events', '/raw'] as const;

const WITH_DESCRIPTIONS = '/clusters/prod?columns=name,status,description';

const rfc = (atMs: number): string => new Date(atMs).toISOString();
const timeBanner = ({ page }: Dashboard) => page.getByRole('region', { name: 'Selected time' });
const steps = (board: Dashboard) => timeBanner(board).getByRole('navigation', { name: 'Time navigation' });
/** An open dialog hides the rest of the page from role queries. */
const behindDialog = ({ page }: Dashboard) => page.locator('tr', { hasText: 'node-2' });

/** Runs `die` and waits until LXD reports node-3 as offline. */
async function loseMember(board: Dashboard, die: () => Promise<void>): Promise<void> {
  await die();
  await expect(board.statusCell('node-3')).toContainText('Offline');
}

test(
  'a link to a past time shows everyone the same view as live data changes',
  { tag: '@slow' },
  async ({ board, page, newVisitor, rollcall, sim }) => {
    await page.context().grantPermissions(['clipboard-write']);
    await board.open(WITH_DESCRIPTIONS);
    const wellMs = await waitUntilHealthy(rollcall);
    await expect(board.title).toHaveText(HEALTHY);
    await board.header.getByRole('button', { name: 'Go to time' }).click();
    const copyLink = page.getByRole('button', { name: 'Copy permalink' });
    await expect(copyLink).toBeVisible();
    await sim.control.setDescription('node-2', 'first');
    await expect(behindDialog(board)).toContainText('first');
    await copyLink.click();
    await expect(page.getByRole('status').filter({ hasText: 'Copied' })).toBeVisible();
    await page.keyboard.press('Escape');
    const linkToThen = await readClipboard(page);
    expect(linkToThen).toMatch(/\/clusters\/prod\?(?:.*&)?at=/);
    await loseMember(board, () => sim.control.freeze('node-3'));

    await test.step('a shared link shows the state at that time, without later changes', async () => {
      const other = await newVisitor();
      await other.page.goto(linkToThen);
      await expect(timeBanner(other)).toContainText(/Viewing \d+ \w+ \d{4}/);
      await expect(other.title).toHaveText(HEALTHY);
      await expect(other.cell('node-2', 'Description')).toHaveText('first');
      await expect(other.statusCell('node-3')).toContainText('Online');
    });

    await page.goto(`${WITH_PROBES}&at=${rfc(wellMs)}`);
    await expect(board.probeCell('node-3')).toContainText(/\d\sm?s|responding/);
    await page.goto(`/clusters/prod?at=${rfc(wellMs)}`);
    await expect(board.title).toHaveText(HEALTHY);
    await expect(board.statusCell('node-3')).toContainText('Online');
    await expect(timeBanner(board)).toContainText(/Viewing \d+ \w+ \d{4}, \d\d:\d\d:\d\d UTC/);
    await expect(timeBanner(board)).toContainText(/ago · data was \d s old/);
    await expect(page).toHaveTitle(/^\d+ \w+ \d{4}, \d\d:\d\d:\d\d UTC · ● OK · prod · Rollcall$/);
    await expect(board.header).toContainText(/history · .+ ago/);
    await expect(board.header).not.toContainText('live');
    await expect(board.header).toContainText(/now\s*(Degraded|Critical)/);
    await expectAccessible(page, 'the overview of a moment');

    await test.step('links step to the next and previous change', async () => {
      const step = (name: RegExp) => steps(board).getByRole('link', { name });
      await step(/^Next change: node-2 description none → first, /).click();
      await expect(page.getByRole('region', { name: /^Activity/ })).toContainText('1 edit');
      await expect(board.title).toHaveText(HEALTHY);
      await step(/^Next change: node-3 /).click();
      await expect(board.title).not.toHaveText(HEALTHY);
      await step(/^Previous change: node-2 /).click();
      await expect(board.title).toHaveText(HEALTHY);
    });

    await test.step('durations are fixed at the selected time', async () => {
      const { snapshot } = await rollcall.cluster('prod');
      const lost = snapshot.members.find(({ server_name }) => server_name === 'node-3');
      // The duration starts at `statusSince`, which is slightly earlier than the change event.
      await page.goto(`/clusters/prod?at=${rfc((lost?.statusSince.atMs ?? 0) + 900)}`);
      await expect(board.statusCell('node-3')).toHaveText(/Offline\s*0 s/);
      await expect(board.header).toContainText(/history · ([5-9]|\d\d) s ago|history · \d+ min ago/);
      await expect(board.statusCell('node-3')).toHaveText(/Offline\s*0 s/);
    });

    await test.step('"Return to live" shows the current state', async () => {
      await timeBanner(board).getByRole('link', { name: 'Return to live' }).click();
      await expect(page).toHaveURL('/clusters/prod');
      await expect(timeBanner(board)).toBeHidden();
      await expect(board.statusCell('node-3')).toContainText('Offline');
      await expect(board.header).toContainText(/live · \d s ago/);
    });

    await test.step('a report links to the state at its start and end', async () => {
      await expect(board.verdict).toContainText('The host may be down');
      const observed = async () => (await rollcall.cluster('prod')).snapshot.observedAtMs;
      const lostMs = await observed();
      await expect.poll(observed).toBeGreaterThan(lostMs);
      const range = `from=${rfc(wellMs)}&to=${rfc(lostMs)}`;
      const report = await (await fetch(`${rollcall.url}/api/clusters/prod/export?${range}`)).text();
      expect(report).toMatch(/The whole incident: \*\*node-3 is (?:offline|unreachable)/);
      const links = [...report.matchAll(/\]\(<([^>]+\?at=([^>]+))>\)/g)];
      expect(links.map(([, , at = '']) => Date.parse(at))).toEqual([wellMs, lostMs]);
      expect(report).toMatch(/\| degraded \| node-3 has been offline/);
      for (const [[, url = ''] = [], status, title] of [
        [links[0], 'Online', HEALTHY],
        [links[1], 'Offline', /^node-3 is (?:offline|unreachable)/],
      ] as const) {
        await page.goto(url);
        await expect(board.statusCell('node-3')).toContainText(status);
        await expect(board.title).toHaveText(title);
      }
    });
  },
);

test.describe('with access to instances', () => {
  test.use({ certificate: 'restrictedWithProjects' });

  test('each member tab shows its past state', { tag: '@slow' }, async ({ board, page, rollcall, sim }) => {
    await board.open('/clusters/prod');
    await expect(board.cell('node-3', 'Memory')).toContainText('%');
    await expect(board.cell('node-3', 'Instances')).not.toHaveText('–');
    const wellMs = await waitUntilHealthy(rollcall);
    await loseMember(board, () => sim.control.freeze('node-3'));

    for (const tab of TABS) {
      await page.goto(`/clusters/prod/members/node-3${tab}?at=${rfc(wellMs)}`);
      await expect(board.verdict, tab).toContainText('node-3 is online');
      await expect(timeBanner(board)).toContainText('Viewing');
      await expect(page.getByRole('main'), tab).not.toContainText(
        /could not be loaded|Failed to load|Loading…/,
      );

      await page.setViewportSize({ width: 390, height: 844 });
      await expectNoHorizontalScroll(page, tab);
      await page.setViewportSize({ width: 1280, height: 720 });
    }
    await expect(page.getByRole('main')).toContainText('Raw cluster responses are not stored');
    await expectAccessible(page, 'a member at a past time');

    await page
      .getByRole('navigation', { name: 'About this member' })
      .getByRole('link', { name: 'Overview' })
      .click();
    // Links omit the fraction of a whole second.
    await expect(page).toHaveURL(
      ({ pathname, searchParams }) =>
        pathname.endsWith('/node-3') && Date.parse(searchParams.get('at') ?? '') === wellMs,
    );
    await page
      .getByRole('link', { name: 'Next member' })
      .or(page.getByRole('link', { name: 'Previous member' }))
      .first()
      .click();
    await expect(page).toHaveURL(/at=/);
    await expect(timeBanner(board)).toContainText('Viewing');
  });
});

test.describe('before the first record', () => {
  // Requests for a member fail at a time before it was recorded.
  test.use({ failedRequestsExpected: true });

  test('pages show no data and link to the first record', async ({ board, page, rollcall }) => {
    await board.open('/clusters/prod');
    await waitUntilHealthy(rollcall);
    await page.goto('/clusters/prod?at=2020-01-01T00:00:00Z');
    await expect(board.title).toHaveText('No data for this time');
    await expect(timeBanner(board)).toContainText('no data before');
    await expectAccessible(page, 'before the first record');
    await page.goto('/clusters/prod/members/node-1/storage?at=2020-01-01T00:00:00Z');
    await expect(board.title).toHaveText('No data for this time');
    await page.getByRole('main').getByRole('link', { name: 'Go to the first record' }).click();
    await expect(board.title).not.toHaveText('No data for this time');
    await expect(timeBanner(board)).toContainText('Viewing');
  });
});

test.describe('after proxy downtime', () => {
  test.use({ failedRequestsExpected: true });

  test(
    'the unobserved period is shown as a data gap',
    { tag: '@slow' },
    async ({ board, page, rollcall, sim }) => {
      await board.open('/clusters/prod');
      await waitUntilHealthy(rollcall);
      await awaitKeyboard(page);
      await rollcall.kill();
      const stoppedAtMs = Date.now();
      await sim.control.freeze('node-3');
      await expect.poll(() => Date.now() - stoppedAtMs).toBeGreaterThan(4000);
      const backMs = Date.now();
      await rollcall.start();
      await expect(board.statusCell('node-3')).toContainText('Offline');
      const { sinceMs } = await board.expectEntry(/node-3 (?:stopped responding|became Offline)/);
      expect(sinceMs).toBeLessThanOrEqual(stoppedAtMs);

      await page.goto(`/clusters/prod?at=${rfc(backMs)}`);
      await expect(timeBanner(board)).toContainText(
        /Rollcall was stopped from .* to .*: showing the last known state/,
      );
      await expect(board.title).toHaveText(/^No data for \d+\ss$/);
      await expect(board.names).toHaveText(['node-1', 'node-2', 'node-3']);
      await expect(board.rows.filter({ hasText: /Offline|Online/ })).toHaveCount(0);
      await expectAccessible(page, 'a moment at which nobody looked');
    },
  );
});

test.describe('choosing a time', () => {
  test.use({ failedRequestsExpected: true });

  test('works by URL, keyboard and permalink', { tag: '@slow' }, async ({ board, page, rollcall, sim }) => {
    await checkedStep(page, 'an invalid time shows the live view or links to it', async () => {
      await board.open('/clusters/prod?at=yesterday');
      await expect(timeBanner(board)).toContainText('Showing live data.');
      await expect(timeBanner(board)).toContainText('“yesterday”');
      await expect(board.header).toContainText(/live · \d s ago/);
      await expectAccessible(page, 'a moment that makes no sense');
      await timeBanner(board).getByRole('link', { name: 'Stay live' }).click();
      await expect(page).toHaveURL('/clusters/prod');

      await page.goto('/clusters/prod?at=2199-01-01T00:00:00Z');
      await expect(timeBanner(board)).toContainText('This time is in the future.');
      await expect(board.title).toHaveText('This page could not be loaded');
      await expect(page.getByRole('main')).toContainText('no data for a time in the future');
      await expect(page.getByRole('main')).not.toContainText('Omit');
      await timeBanner(board).getByRole('link', { name: 'Return to live' }).click();
      await expect(board.title).toHaveText(HEALTHY);
    });

    await checkedStep(page, 'the keyboard opens a past time and returns', async () => {
      await board.open('/clusters/prod');
      await waitUntilHealthy(rollcall);
      await awaitKeyboard(page);

      await pressAll(page, 'g m');
      const dialog = page.getByRole('dialog', { name: 'Go to time' });
      await expect(dialog.getByRole('textbox', { name: 'Go to time' })).toBeFocused();
      await expectAccessible(page, 'a moment to choose');
      await page.keyboard.type('2020-01-01 03:12:07');
      await page.keyboard.press('Enter');
      await expect(dialog).toBeHidden();
      await expect(page).toHaveURL('/clusters/prod?at=2020-01-01T03%3A12%3A07Z');
      await expect(timeBanner(board)).toContainText('1 Jan 2020, 03:12:07 UTC');

      await pressAll(page, 'g m');
      await expect(timeBanner(board).getByRole('textbox')).toBeFocused();
      await page.keyboard.type('2020-01-02');
      await page.keyboard.press('Enter');
      await expect(timeBanner(board)).toContainText('2 Jan 2020, 00:00:00 UTC');

      await board.header.getByRole('link', { name: 'Rollcall' }).focus();
      await pressAll(page, 'g l');
      await expect(page).toHaveURL('/clusters/prod');
      await expect(board.title).toHaveText(HEALTHY);

      await page.keyboard.press('Control+k');
      await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused();
      await page.keyboard.type('go to ti');
      await page.keyboard.press('Enter');
      await dialog.getByRole('button', { name: '7 days ago' }).click();
      await expect(timeBanner(board)).toContainText(/ago · no data before/);
      await page.keyboard.press('Control+k');
      await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused();
      await page.keyboard.type('return to live');
      await page.keyboard.press('Enter');
      await expect(page).toHaveURL('/clusters/prod');
    });

    await checkedStep(page, 'a permalink copied from the palette includes the latest change', async () => {
      await page.context().grantPermissions(['clipboard-write']);
      await board.open(WITH_DESCRIPTIONS);
      await awaitKeyboard(page);
      await page.keyboard.press('Control+k');
      await page.getByRole('dialog').getByRole('combobox').fill('permalink');
      await expect(page.getByRole('option').first()).toContainText('Copy permalink');
      await sim.control.setDescription('node-2', 'first');
      await expect(behindDialog(board)).toContainText('first');
      await page.keyboard.press('Enter');
      await expect(page.getByRole('dialog')).toContainText('Copied');
      await pressAll(page, 'Escape');
      await expect(page.getByRole('dialog')).toBeHidden();

      await page.goto(await readClipboard(page));
      await expect(timeBanner(board)).toContainText('Viewing');
      await expect(board.cell('node-2', 'Description')).toHaveText('first');
    });
  });
});

test('steps through time by touch', { tag: '@slow' }, async ({ newVisitor, rollcall }) => {
  const wellMs = await waitUntilHealthy(rollcall);
  const other = await newVisitor({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  await other.page.goto(`/clusters/prod?at=${rfc(wellMs)}`);
  await expect(other.title).toHaveText(HEALTHY);
  await steps(other).getByRole('link', { name: '−1 min' }).tap();
  await expect(other.title).toHaveText('No data for this time');
  await steps(other).getByRole('link', { name: '+1 min' }).tap();
  await expect(other.title).toHaveText(HEALTHY);
  await steps(other).getByRole('link', { name: '+1 min' }).tap();
  await expect(other.page).toHaveURL('/clusters/prod');
});

test.describe('several clusters', () => {
  test.use({ plans: { prod: { members: 3, speed: 10 }, lab: { members: 1, speed: 10 } } });

  test('are listed with their past state', { tag: '@slow' }, async ({ board, page, rollcall, sim }) => {
    await board.open('/clusters/prod');
    const wellMs = await waitUntilHealthy(rollcall);
    await loseMember(board, () => sim.control.freeze('node-3'));
    await page.goto(`/?at=${rfc(wellMs)}`);
    const row = page.getByRole('row').filter({ hasText: 'prod' });
    await expect(row).toContainText(HEALTHY);
    await expect(timeBanner(board)).toContainText('Viewing');
    await expectAccessible(page, 'clusters of a moment');
    await row.getByRole('rowheader').getByRole('link').click();
    await expect(page).toHaveURL(/\/clusters\/prod\?at=/);
    await expect(board.title).toHaveText(HEALTHY);
  });
});

test(
  'the history does not claim that metrics were read while the member was down',
  { tag: '@slow' },
  async ({ board, page, rollcall, sim }) => {
    await board.open('/clusters/prod');
    await waitUntilHealthy(rollcall);
    await expect(board.cell('node-3', 'Memory')).toContainText('%');
    await loseMember(board, () => sim.control.kill('node-3'));
    await expect(board.cell('node-3', 'Memory')).toContainText(/updated \d+ s ago/);
    const downMs = Date.now();
    await page.goto(`/clusters/prod?at=${rfc(downMs)}`);
    // The dash means that the sample has not been stored yet.
    await expect(board.cell('node-3', 'Memory')).toHaveText(/last known$|^–$/);
    await page.goto(`/clusters/prod/members/node-3/storage?at=${rfc(downMs)}`);
    await expect(page.getByText('Last known values').first()).toHaveText('Last known values');
  },
);
