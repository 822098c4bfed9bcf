import {
  checkedStep,
  expect,
  expectAccessible,
  simulateOutage,
  openTimeline,
  historyTest,
  laneCoordinates,
  rangeInUrl,
  test,
} from '../fixtures.ts';
import { goToLane } from '../fixtures/timeline.ts';
import { presetDisplay } from '../fixtures/user-menu.ts';

test('shows which member was down and when, by keyboard', { tag: '@slow' }, async ({ board, page, sim }) => {
  await simulateOutage(board, sim.control);
  const { cursorDetails } = await openTimeline(page);
  await expect(page.getByRole('main')).toContainText('Recorded since');
  await expectAccessible(page, 'lanes');

  await goToLane(page, 'node-3');
  await expect(cursorDetails).toContainText(/node-3\s*Online\s*since \d\d:\d\d:\d\d, \d+ s/);
  await expect(cursorDetails).toHaveAttribute('aria-live', 'polite');
  const readings: string[] = [];
  for (let step = 0; step < 8; step += 1) {
    await page.keyboard.press('ArrowLeft');
    readings.push(await cursorDetails.innerText());
  }
  expect(
    readings.some((text) => /Offline\s*\d\d:\d\d:\d\d to \d\d:\d\d:\d\d, \d+ s/.test(text)),
    readings.join('\n'),
  ).toBe(true);
  expect(readings.at(-1)).toContain('at least');

  await page.keyboard.press('e');
  await expect(page.getByRole('button', { name: 'Evidence for node-3', expanded: true })).toBeVisible();
  for (const key of ['ArrowDown', 'ArrowDown', 'End', 'ArrowLeft', 'ArrowLeft'])
    await page.keyboard.press(key);
  await expect(cursorDetails).toContainText(/node-3\s*Probe\s*unreachable/);

  await page.keyboard.press('m');
  await expect(page).toHaveURL(/\/clusters\/prod\/members\/node-3$/);
});

test.describe(() => {
  // At the default interval, a busy machine misses polls, and each data gap splits the rows.
  test.use({ beatMs: 4000 });

  test('shows the timeline data as a table', { tag: '@slow' }, async ({ board, page, sim }) => {
    await simulateOutage(board, sim.control);
    const { entries, table } = await openTimeline(page, '?as=table');
    await expect(entries.filter({ hasText: 'node-3' }).filter({ hasText: 'Offline' })).toHaveCount(1);
    await expect(entries.filter({ hasText: 'unreachable' }).first()).toContainText('node-3');
    await expect(entries.filter({ hasText: 'status Degraded' }).first()).toContainText('Cluster');
    await expect(entries.filter({ hasText: 'database leader' })).toHaveCount(1);
    await expect(entries.first()).toContainText('so far');
    await expectAccessible(page, 'table');

    await page.getByRole('button', { name: 'Options' }).click();
    await page.getByRole('button', { name: 'With problems' }).click();
    await expect(page).toHaveURL(/[?&]lanes=changed\b/);
    await expect(entries.filter({ hasText: 'node-1' }).filter({ hasText: 'Online' })).toHaveCount(0);
    await page.getByRole('button', { name: 'Lanes', exact: true }).click();
    await expect(table).toBeHidden();
    await expect(page.getByRole('region', { name: 'Members' })).toContainText('1 of 3');
  });
});

test(
  'follows the range in the URL, the cluster and the screen width',
  { tag: '@slow' },
  async ({ newVisitor, page, rollcall, sim }) => {
    await checkedStep(page, 'shows the time range given in the URL', async () => {
      const { watchedSinceMs } = (await rollcall.cluster('prod')).snapshot;
      const { lanes, ranges, steps } = await openTimeline(page);
      await expect(ranges.getByRole('link', { name: '1 h', exact: true })).toHaveAttribute(
        'aria-current',
        'true',
      );
      await ranges.getByRole('link', { name: 'all', exact: true }).click();
      await expect(page).toHaveURL(/\?range=all$/);

      await steps.getByRole('button', { name: 'Zoom in' }).click();
      await expect(page).toHaveURL(/[?&]from=[^&]+&to=[^&]+$/);
      const { fromMs, toMs } = rangeInUrl(page);
      expect(fromMs).toBeGreaterThanOrEqual(watchedSinceMs - 60_000);
      expect(toMs).toBeGreaterThan(fromMs);
      await expect(ranges.locator('[aria-current]')).toHaveCount(0);

      const other = await newVisitor();
      await other.page.goto(page.url());
      const shown = page.getByRole('region', { name: 'Members' }).locator('time').first();
      const theirs = other.page.getByRole('region', { name: 'Members' }).locator('time').first();
      await expect(theirs).toHaveAttribute('datetime', (await shown.getAttribute('datetime')) ?? '');

      await steps.getByRole('button', { name: 'Zoom out' }).click();
      await expect(page).not.toHaveURL(other.page.url());
      await page.goto('/clusters/prod/timeline?from=nonsense&to=2026&range=never&as=moon&lanes=none');
      await expect(ranges.getByRole('link', { name: '1 h', exact: true })).toHaveAttribute(
        'aria-current',
        'true',
      );
      await expect(lanes).toBeVisible();
    });

    await checkedStep(page, 'the legend lists only what the range contains', async () => {
      await openTimeline(page);
      const legend = page.getByRole('group', { name: 'Legend' });
      await expect(legend).toContainText('OK');
      await expect(legend).not.toContainText(/Down|Degraded|Maintenance/);
      await sim.control.kill('node-3');
      await expect(legend).toContainText('Degraded');
      await expect(legend).toContainText('Down');
    });

    await checkedStep(page, "a narrow timeline does not truncate the leader's name", async () => {
      await page.setViewportSize({ width: 640, height: 900 });
      await page.goto('/clusters/prod/timeline');
      const name = page.getByRole('application').getByRole('link', { name: 'node-1', exact: true });
      await expect(name).toBeVisible();
      expect(await name.evaluate((link) => link.scrollWidth <= link.clientWidth)).toBe(true);
    });
  },
);

test('hovering shows details', async ({ page }) => {
  const { lanes, cursorDetails } = await openTimeline(page);
  await expect(cursorDetails).toContainText('Hover for details');
  const place = await laneCoordinates(page, lanes);
  const { x, y } = place(0.99);
  await page.mouse.move(x, y);
  await expect(cursorDetails).toContainText(/\d\d:\d\d:\d\d UTC\s*node-1\s*Online\s*since/);
  await expect(cursorDetails).toContainText('database leader');
  await expect(cursorDetails).toHaveAttribute('aria-live', 'off');
  const verdict = await lanes.getByText('Cluster status', { exact: true }).boundingBox();
  await page.mouse.move(x, (verdict?.y ?? 0) + 10);
  await expect(cursorDetails).toContainText(/Cluster status\s*OK/);
  await page.mouse.move(x, 5);
  await expect(cursorDetails).toContainText('Hover for details');
});

historyTest.describe('a short outage', () => {
  const MINUTE_MS = 60_000;
  historyTest.use({ past: { members: 3, days: 0.1, lostQuorumMs: 4 * MINUTE_MS } });

  type Drawn = {
    textContent: string;
    childElementCount: number;
    matches(selector: string): boolean;
    getBoundingClientRect(): { x: number; y: number; width: number; right: number; bottom: number };
  };

  historyTest(
    'is drawn at any width, and a range can be entered around it',
    { tag: '@slow' },
    async ({ page }) => {
      await checkedStep(page, 'it is visible within an hour, with no text over it', async () => {
        for (const width of [390, 1440]) {
          await page.setViewportSize({ width, height: 900 });
          const { lanes } = await openTimeline(page, '?range=1h');
          await expect(lanes.locator('path.tone-offline').first()).toBeVisible();
          const seen = await lanes.locator('*').evaluateAll((all: Drawn[]) => {
            const boxes = all.map((each) => ({ each, box: each.getBoundingClientRect() }));
            // The cluster status lane is the topmost one.
            const [red] = boxes
              .filter(({ each }) => each.matches('path.tone-offline'))
              .toSorted((a, b) => a.box.y - b.box.y);
            if (red === undefined) return null;
            const middle = { x: (red.box.x + red.box.right) / 2, y: (red.box.y + red.box.bottom) / 2 };
            const words = boxes.flatMap(({ each: { childElementCount, textContent }, box }) => {
              const isOver =
                box.x < middle.x && box.right > middle.x && box.y < middle.y && box.bottom > middle.y;
              return childElementCount === 0 && isOver ? textContent : [];
            });
            return { widePx: red.box.width, words: words.filter((text) => text !== '') };
          });
          expect(seen).toEqual({ widePx: expect.any(Number), words: [] });
          expect(seen?.widePx).toBeGreaterThan(5);
        }
      });

      await checkedStep(page, 'a custom range is entered in the time zone of the viewer', async () => {
        await presetDisplay(page, 'zone=Asia/Tokyo');
        await openTimeline(page);
        const fromMs = Math.floor(Date.now() / 60_000) * 60_000 - 3_600_000;
        const toMs = fromMs + 600_000;
        const inTokyo = (atMs: number): string => new Date(atMs + 9 * 3_600_000).toISOString().slice(0, 16);
        await page.getByRole('button', { name: 'Custom range' }).click();
        const form = page.getByRole('group', { name: 'Custom range' });
        await form.getByLabel('From (Tokyo)').fill(inTokyo(fromMs));
        await form.getByLabel('To (Tokyo)').fill(inTokyo(toMs));
        await expectAccessible(page, 'custom range');
        await form.getByRole('button', { name: 'Apply' }).click();
        await expect(form).toBeHidden();
        await expect.poll(() => rangeInUrl(page)).toEqual({ fromMs, toMs });
      });
    },
  );
});

test.describe('a data gap', () => {
  test.use({ failedRequestsExpected: true });

  test('stays unknown', { tag: '@slow' }, async ({ page, rollcall }) => {
    const { cursorDetails } = await openTimeline(page, '?range=all&evidence=node-2');
    await goToLane(page, 'node-2');
    await expect(cursorDetails).toContainText(/node-2\s*Online/);
    rollcall.freeze();
    await expect(page.getByRole('region', { name: 'Stale data' })).toBeVisible();
    await page.keyboard.press('End');
    await expect(cursorDetails).toContainText('status unknown');
    for (const key of ['ArrowDown', 'ArrowDown']) await page.keyboard.press(key);
    await expect(cursorDetails).toContainText('not probed');
    for (const key of ['ArrowUp', 'ArrowUp']) await page.keyboard.press(key);
    await expectAccessible(page, 'old data');

    // Wait until the pause is long enough to be recorded as a data gap.
    await expect(cursorDetails).toContainText(/status unknown\s*since \d\d:\d\d:\d\d, (?:[5-9]|\d\d) s/);
    rollcall.thaw();
    await expect(page.getByRole('region', { name: 'Stale data' })).toBeHidden();
    await expect(async () => {
      await page.keyboard.press('End');
      await expect(cursorDetails).toContainText(/node-2\s*Online\s*since/, { timeout: 500 });
    }).toPass();
    await expect(async () => {
      await page.keyboard.press('End');
      // The member list and the probes can recover at different times, which adds a step.
      for (let step = 0; step < 4 && !(await cursorDetails.innerText()).includes('status unknown'); step += 1)
        await page.keyboard.press('ArrowLeft');
      await expect(cursorDetails).toContainText('status unknown', { timeout: 500 });
    }).toPass();
  });
});

test('a range in the future says so, and leads to the last day', async ({ page }) => {
  for (const path of [
    '/activity',
    '/timeline',
    ...['activity', 'report', 'timeline'].map((each) => `/clusters/prod/${each}`),
  ]) {
    await page.goto(`${path}?from=2199-01-01T00:00:00Z&to=2199-01-02T00:00:00Z`);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('This range is in the future');
  }
  await page.getByRole('button', { name: 'Show the last 24 hours' }).click();
  await expect(page).toHaveURL('/clusters/prod/timeline?range=24h');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Timeline');
});
