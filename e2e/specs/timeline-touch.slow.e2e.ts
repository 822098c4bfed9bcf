import {
  type TimelineRange,
  checkedStep,
  expect,
  fingersOn,
  timeInUrl,
  openTimeline,
  historyTest as test,
  laneCoordinates,
  scrollTopOf,
  rangeInUrl,
  rangeQuery,
  timelineOf,
} from '../fixtures.ts';

const HOUR_MS = 3_600_000;
test.use({
  past: { members: 30, days: 4 },
  plans: { prod: { members: 30, speed: 10 } },
  beatMs: 2000,
  hasTouch: true,
  viewport: { width: 390, height: 844 },
});

const lengthOf = ({ fromMs, toMs }: TimelineRange): number => toMs - fromMs;

/** Opens a 12-hour range that starts 40 hours ago and scrolls the lanes into view. */
async function openHalfADay(
  page: Parameters<typeof openTimeline>[0],
  rollcall: { cluster(name: string): Promise<{ snapshot: { observedAtMs: number } }> },
) {
  const { observedAtMs } = (await rollcall.cluster('prod')).snapshot;
  const before = { fromMs: observedAtMs - 40 * HOUR_MS, toMs: observedAtMs - 28 * HOUR_MS };
  const { lanes } = await openTimeline(page, rangeQuery(before));
  await lanes.getByRole('link', { name: 'node-3', exact: true }).scrollIntoViewIfNeeded();
  return { before, lanes, place: await laneCoordinates(page, lanes), fingers: await fingersOn(page) };
}

test('the lanes respond to touch', async ({ page, rollcall }) => {
  await checkedStep(page, 'a tap selects a time', async () => {
    const { before, place } = await openHalfADay(page, rollcall);
    const { x, y } = place(0.5, 1);
    await page.touchscreen.tap(x, y);
    await expect
      .poll(() => Math.abs(timeInUrl(page) - (before.fromMs + 6 * HOUR_MS)))
      .toBeLessThan(HOUR_MS / 4);
  });

  await checkedStep(page, 'a one-finger drag pans', async () => {
    const { before, place, fingers } = await openHalfADay(page, rollcall);
    await fingers.down(place(0.6, 1));
    await fingers.move(place(0.2, 1));
    await fingers.up();
    const expected = before.fromMs + 0.4 * lengthOf(before);
    await expect
      .poll(() => Math.abs(rangeInUrl(page).fromMs - expected))
      .toBeLessThan(0.05 * lengthOf(before));
    expect(Math.abs(lengthOf(rangeInUrl(page)) - lengthOf(before))).toBeLessThan(2);
  });

  await checkedStep(page, 'spreading two fingers zooms in', async () => {
    const { before, place, fingers } = await openHalfADay(page, rollcall);
    await fingers.down(place(0.4, 1), place(0.6, 1));
    await fingers.move(place(0.2, 1), place(0.8, 1));
    await fingers.up();
    await expect.poll(() => lengthOf(rangeInUrl(page))).toBeLessThan(0.5 * lengthOf(before));
    const closer = rangeInUrl(page);
    const middle = ({ fromMs, toMs }: TimelineRange): number => (fromMs + toMs) / 2;
    expect(Math.abs(middle(closer) - middle(before))).toBeLessThan(0.05 * lengthOf(before));
  });

  await checkedStep(page, 'a long press and drag selects a range', async () => {
    const { before, place, fingers } = await openHalfADay(page, rollcall);
    const { selection } = timelineOf(page);
    await expect(async () => {
      await fingers.down(place(0.25, 1));
      // A long press has no visible effect to wait for, so wait on the browser's timer.
      await page.evaluate('new Promise((resolve) => setTimeout(resolve, 600))');
      await fingers.move(place(0.75, 1));
      await fingers.up();
      await expect(selection).toContainText('6 h', { timeout: 1000 });
    }).toPass();
    expect(rangeInUrl(page)).toEqual(before);
  });

  await checkedStep(page, 'a vertical swipe scrolls the lanes', async () => {
    const { before, lanes, place, fingers } = await openHalfADay(page, rollcall);
    const was = await scrollTopOf(lanes);
    const { x, y } = place(0.5, 3);
    await fingers.down({ x, y });
    await fingers.move({ x, y: y - 150 });
    await fingers.up();
    await expect.poll(() => scrollTopOf(lanes)).toBeGreaterThan(was);
    expect(rangeInUrl(page)).toEqual(before);
    expect(timeInUrl(page)).toBeNaN();
  });
});
