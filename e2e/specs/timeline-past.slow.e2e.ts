import {
  checkedStep,
  expect,
  expectAccessible,
  expectNoOverlap,
  expectNoHorizontalScroll,
  openTimeline,
  historyTest as test,
  rangeQuery,
} from '../fixtures.ts';
import { storeUnreadableEvent } from '../fixtures/history.ts';
import { goToLane } from '../fixtures/timeline.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

const VIEWPORTS = [
  { width: 1440, height: 900 },

  { width: 390, height: 844 },
];

test.describe('30 days of history for 60 members', () => {
  test.use({ past: { members: 60, days: 30 }, plans: { prod: { members: 60, speed: 10 } }, beatMs: 2000 });

  test('is virtualized, navigable by keyboard and fits every screen', async ({ page }) => {
    test.slow();
    await checkedStep(page, 'loads the history and virtualizes the lanes', async () => {
      const { lanes, cursorDetails, ranges } = await openTimeline(page, '?range=30d');
      await expect(ranges.getByRole('link', { name: '30 d' })).toHaveAttribute('aria-current', 'true');
      await expect(page.getByText('Loading history…')).toBeHidden();
      await expect(lanes.getByRole('link').first()).toHaveText('node-1');
      expect(await lanes.getByRole('link').count()).toBeLessThan(50);
      await lanes.focus();
      for (let pages = 0; pages < 7; pages += 1) await page.keyboard.press('PageDown');
      await expect(cursorDetails).toContainText('node-60');
      await expect(lanes.getByRole('link', { name: 'node-60' })).toBeInViewport();
      await page.keyboard.press('Home');
      await page.keyboard.press('ArrowRight');
      await expect(cursorDetails).toContainText(/^\d+ \w+ \d{4}, \d\d:\d\d:\d\d UTC\s*node-60/);
    });

    await checkedStep(page, 'fits every viewport', async () => {
      await openTimeline(page, '?range=7d');
      for (const form of ['Lanes', 'Table']) {
        // The first pass ends at the phone's size.
        if (form === 'Table') await page.getByRole('button', { name: 'Options' }).click();
        await page.getByRole('button', { name: form, exact: true }).click();
        for (const viewport of VIEWPORTS) {
          await page.setViewportSize(viewport);
          const seen = `${form}, ${viewport.width} wide`;
          await expectNoHorizontalScroll(page, seen);
          await expectNoOverlap(page.getByRole('region', { name: 'Members' }).getByRole('button'), seen);
        }
        await expectAccessible(page, form);
      }
    });
  });
});

test.describe('recorded history', () => {
  test.use({ past: { members: 3, days: 12 }, beatMs: 2000 });

  test('marks data gaps, removed members and unreadable records', async ({
    page,
    rollcall,
    sim,
    dataDir,
  }) => {
    await checkedStep(page, 'shows data gaps with their cause, and periods without history', async () => {
      const { snapshot } = await rollcall.cluster('prod');
      const firstMs = snapshot.recording.firstMs ?? NaN;
      const { lanes, cursorDetails } = await openTimeline(page);
      await expect(page.getByText('Loading history…')).toBeHidden();
      // The proxy has just started, so the history ends with a data gap.
      await lanes.focus();
      await page.keyboard.press('End');
      // A slow first poll adds status changes after the gap.
      await expect(async () => {
        await page.keyboard.press('ArrowLeft');
        expect(await cursorDetails.innerText()).toContain('Rollcall was stopped');
      }).toPass();
      await expect(cursorDetails).toContainText(
        /Rollcall was stopped.*\d\d:\d\d:\d\d to .*\d\d:\d\d:\d\d, 10 min/,
      );
      await expect(lanes).toContainText('Rollcall was stopped');

      // The generated history has a two-hour gap five days after its start.
      const fromMs = firstMs + 5 * DAY_MS;
      await page.goto(`/clusters/prod/timeline${rangeQuery({ fromMs, toMs: fromMs + 8 * HOUR_MS })}`);
      await expect(lanes).toContainText('Rollcall was stopped');
      await page.goto(
        `/clusters/prod/timeline${rangeQuery({ fromMs: firstMs - DAY_MS, toMs: firstMs + DAY_MS })}`,
      );
      await expect(lanes).toContainText('before the first record');
      await lanes.focus();
      await page.keyboard.press('Home');
      await expect(cursorDetails).toContainText('before the first record');
      await expectAccessible(page, 'before the first record');
    });

    await checkedStep(page, 'keeps the lane of a member that left, and marks it', async () => {
      const { lanes, cursorDetails } = await openTimeline(page);
      await sim.control.remove('node-3');
      const label = lanes.getByRole('link', { name: 'node-3' }).locator('../..');
      await expect(label).toContainText('left');
      await expect(label).toContainText('not a member');
      await goToLane(page, 'node-3');
      await expect(cursorDetails).toContainText(/node-3\s*not a member/);
      await page.keyboard.press('ArrowLeft');
      await page.keyboard.press('ArrowLeft');
      await expect(cursorDetails).toContainText(/node-3/);
    });

    await checkedStep(page, 'reports the number of unreadable records', async () => {
      storeUnreadableEvent(dataDir);
      // The browser keeps the lists of past ranges, and the earlier steps may have loaded this event.
      await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
      await openTimeline(page, '?range=7d');
      await expect(
        page.getByText('cannot read 1 record in this time range, so the timeline is incomplete'),
      ).toBeVisible();
      const at = new Date(Date.now() - 1000).toISOString();
      await page.goto(`/clusters/prod?at=${at}`);
      const moment = page.getByRole('region', { name: 'Selected time' });
      await expect(moment).toContainText('This version of Rollcall cannot read 1 record from this time');
      await expectAccessible(page, 'a moment that cannot be read in full');
    });
  });

  test('can be filtered', async ({ page, newVisitor }) => {
    await checkedStep(page, 'keeps both options when two are selected within one frame', async () => {
      const { members } = await openTimeline(page, '?range=7d');
      await page.getByRole('button', { name: /^Options/ }).click();
      await expect(members.getByRole('button', { name: 'With problems' })).toBeVisible();
      await members.evaluate(async (panel) => {
        for (const name of ['Table', 'With problems']) {
          [...panel.querySelectorAll('button')].find(({ textContent }) => textContent === name)?.click();
          // Flush microtasks so that the router updates without the browser painting.
          for (let turn = 0; turn < 1000; turn += 1) await Promise.resolve();
        }
      });
      for (const name of ['With problems', 'Table'])
        await expect(members.getByRole('button', { name, exact: true })).toHaveAttribute(
          'aria-pressed',
          'true',
        );
    });

    await checkedStep(
      page,
      'filters the lanes and the table, and stores the filters in the URL',
      async () => {
        const { lanes, entries, filter, members } = await openTimeline(page, '?range=7d');
        await filter.getByRole('searchbox', { name: 'Filter by member' }).fill('node-2');
        await expect(lanes.getByRole('link')).toHaveText(['node-2']);
        await expect(members).toContainText('1 of 3');
        await page.getByRole('button', { name: /^Options/ }).click();
        await filter.getByRole('button', { name: 'All types' }).click();
        for (const kind of ['Cluster status', 'Events', 'Warnings']) {
          const box = page.getByRole('checkbox', { name: kind, exact: true });
          await box.click();
          await expect(box).not.toBeChecked();
        }
        await page.keyboard.press('Escape');
        await expect(filter.getByRole('button', { name: '8 of 11 types' })).toBeVisible();
        await expect(lanes).not.toContainText('Cluster status');
        await expect(lanes).toContainText('Events');
        await expectAccessible(page, 'filtered');

        await page.getByRole('button', { name: 'Table', exact: true }).click();
        await filter.getByRole('searchbox', { name: 'Search events' }).fill('creat');
        await expect(entries.first()).toContainText(/Created web-\d+|The creation of web-\d+/);
        await expect(entries.filter({ hasNotText: 'node-2' })).toHaveCount(0);
        await expect(page).toHaveURL(/[?&]member=node-2&/);
        await expect(page).toHaveURL(/[?&]q=creat\b/);
        const count = await page.getByRole('table', { name: 'Timeline' }).getAttribute('aria-rowcount');
        const other = await newVisitor();
        await other.page.goto(page.url());
        await expect(other.page.getByRole('table', { name: 'Timeline' })).toHaveAttribute(
          'aria-rowcount',
          count ?? '',
        );
      },
    );

    await checkedStep(page, 'shows operations and warnings with their duration', async () => {
      const { entries } = await openTimeline(page, '?range=7d&as=table&kind=operations,warnings');
      const failed = entries.filter({ hasText: 'No space left on device' });
      await expect(failed.first()).toContainText(/The creation of web-\d+ failed/);
      await page.goto(page.url().replace('operations,warnings', 'warnings'));
      await expect(entries.filter({ hasText: 'Offline cluster member' }).first()).toContainText('6 h');
    });
  });
});
