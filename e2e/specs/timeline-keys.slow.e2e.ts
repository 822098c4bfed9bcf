import {
  awaitKeyboard,
  checkedStep,
  expect,
  timeInUrl,
  openTimeline,
  historyTest as test,
  visibleRange,
  rangeInUrl,
  rangeQuery,
} from '../fixtures.ts';
import { goToLane } from '../fixtures/timeline.ts';

const HOUR_MS = 3_600_000;
test.use({ past: { members: 3, days: 4 }, beatMs: 2000 });

const DAY_MS = 24 * HOUR_MS;

/** Opens a two-day range in the past and focuses the lanes. */
async function openByKeys(
  page: Parameters<typeof openTimeline>[0],
  rollcall: { cluster(name: string): Promise<{ snapshot: { observedAtMs: number } }> },
) {
  const { observedAtMs } = (await rollcall.cluster('prod')).snapshot;
  const before = { fromMs: observedAtMs - 3 * DAY_MS, toMs: observedAtMs - DAY_MS };
  const timeline = await openTimeline(page, rangeQuery(before));
  await expect(page.getByText('Loading history…')).toBeHidden();
  await page.getByRole('button', { name: 'Table', exact: true }).focus();
  await timeline.lanes.focus();
  await page.keyboard.press('End');
  return { ...timeline, before };
}

const TIME = /\d\d:\d\d:\d\d UTC/;

test('the lanes respond to the keyboard', async ({ page, rollcall }) => {
  await checkedStep(page, 'keys step through changes in one lane and across lanes', async () => {
    const { cursorDetails } = await openByKeys(page, rollcall);
    await expect(cursorDetails).toContainText(/Cluster status/);
    const read = async (): Promise<string> => (await cursorDetails.innerText()).match(TIME)?.[0] ?? '';
    const last = await read();
    await goToLane(page, 'node-3');
    await expect(cursorDetails).toContainText('node-3');
    await page.keyboard.press('ArrowLeft');
    await expect.poll(read).not.toBe(last);
    await page.keyboard.press('End');
    await expect.poll(read).toBe(last);
    const stops = new Set<string>();
    for (let step = 0; step < 6; step += 1) {
      await page.keyboard.press('p');
      stops.add(await read());
    }
    expect(stops.size).toBe(6);
    await expect(cursorDetails).toContainText('node-3');
    const there = await read();
    await page.keyboard.press('p');
    await page.keyboard.press('n');
    await expect.poll(read).toBe(there);
  });

  await checkedStep(page, 'keys zoom and pan', async () => {
    const { before } = await openByKeys(page, rollcall);
    await page.keyboard.press('Home');
    const length = async (): Promise<number> => {
      const { fromMs, toMs } = await visibleRange(page);
      return toMs - fromMs;
    };
    await page.keyboard.press('+');
    await expect.poll(length).toBe(DAY_MS);
    await page.keyboard.press('-');
    await expect.poll(length).toBe(2 * DAY_MS);
    await page.goto(`/clusters/prod/timeline${rangeQuery(before)}`);
    await page.getByRole('application').focus();
    for (const [key, days] of [
      ['[', -1],
      [']', 0],
      ['Shift+ArrowRight', 1],
      ['Shift+ArrowLeft', 0],
    ] as const) {
      await page.keyboard.press(key);
      const expected = before.fromMs + days * DAY_MS;
      // Allow a tolerance, because the range is clamped to the recorded history.
      await expect
        .poll(async () => Math.abs((await visibleRange(page)).fromMs - expected), key)
        .toBeLessThan(HOUR_MS);
    }
  });

  await checkedStep(
    page,
    'keys select a time and a range, zoom to the range and clear each in turn',
    async () => {
      const { selectedTime, selection, cursorDetails } = await openByKeys(page, rollcall);
      await page.keyboard.press('ArrowLeft');
      await page.keyboard.press('Enter');
      await expect(selectedTime).toBeVisible();
      await page.keyboard.press('s');
      await expect(cursorDetails).toContainText('selecting');
      await page.keyboard.press('Home');
      await page.keyboard.press('s');
      await expect(selection).toBeVisible();
      await expect(cursorDetails).not.toContainText('selecting');
      await page.keyboard.press('z');
      const [from = '', to = ''] = (new URL(page.url()).searchParams.get('sel') ?? '').split('..');
      await expect.poll(() => rangeInUrl(page)).toEqual({ fromMs: Date.parse(from), toMs: Date.parse(to) });

      await page.keyboard.press('Escape');
      await expect(selection).toBeHidden();
      await expect(selectedTime).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(selectedTime).toBeHidden();
      expect(timeInUrl(page)).toBeNaN();
      await page.keyboard.press('Escape');
      await expect(cursorDetails).toContainText('Hover for details');
    },
  );

  await checkedStep(page, 'the help lists the keys, and a key opens the member', async () => {
    const { cursorDetails } = await openByKeys(page, rollcall);
    await awaitKeyboard(page);
    await page.keyboard.press('?');
    const help = page.getByRole('dialog', { name: 'Keyboard shortcuts' });
    const keys = help.getByRole('region', { name: 'Timeline lanes' });
    for (const words of [
      'Select this time',
      'Start or end a selection',
      'Pan left',
      'Zoom in',
      'in any lane',
    ])
      await expect(keys).toContainText(words);
    await page.keyboard.press('Escape');
    await page.getByRole('application').focus();
    await goToLane(page, 'node-2');
    await expect(cursorDetails).toContainText('node-2');
    await page.keyboard.press('m');
    await expect(page).toHaveURL(/\/clusters\/prod\/members\/node-2$/);
  });
});
