import {
  checkedStep,
  type TimelineRange,
  countDomChanges,
  expect,
  timeInUrl,
  openTimeline,
  historyTest as test,
  laneCoordinates,
  recordRequests,
  rangeInUrl,
  rangeQuery,
} from '../fixtures.ts';

const HOUR_MS = 3_600_000;
test.use({ past: { members: 3, days: 4 }, beatMs: 2000 });

/** Returns a 12-hour range that starts 40 hours ago. */
async function halfADay(rollcall: {
  cluster(name: string): Promise<{ snapshot: { observedAtMs: number } }>;
}): Promise<TimelineRange> {
  const { observedAtMs } = (await rollcall.cluster('prod')).snapshot;
  const fromMs = Math.round(observedAtMs - 40 * HOUR_MS);
  return { fromMs, toMs: fromMs + 12 * HOUR_MS };
}

const lengthOf = ({ fromMs, toMs }: TimelineRange): number => toMs - fromMs;

test('the lanes respond to wheel, drag and click', async ({ page, rollcall }) => {
  await checkedStep(page, 'the wheel zooms around the pointer', async () => {
    const before = await halfADay(rollcall);
    const { lanes } = await openTimeline(page, rangeQuery(before));
    const place = await laneCoordinates(page, lanes);
    const { x, y } = place(0.25);
    await page.mouse.move(x, y);
    await page.mouse.wheel(0, -300);
    await expect.poll(() => lengthOf(rangeInUrl(page))).toBeLessThan(lengthOf(before) / 2);
    const closer = rangeInUrl(page);
    const under = (stretch: TimelineRange): number => stretch.fromMs + 0.25 * lengthOf(stretch);
    expect(Math.abs(under(closer) - under(before))).toBeLessThan(0.01 * lengthOf(before));
    await page.mouse.wheel(0, 300);
    await expect.poll(() => lengthOf(rangeInUrl(page))).toBeGreaterThan(0.95 * lengthOf(before));

    // Outside the plot area, the wheel scrolls the page and does not zoom.
    const url = page.url();
    await page.mouse.move(place(0).x - 60, y);
    await page.mouse.wheel(0, -300);
    await page.mouse.move(x, y);
    await expect(page).toHaveURL(url);
  });

  await checkedStep(page, 'horizontal scrolling and Shift+wheel pan', async () => {
    const before = await halfADay(rollcall);
    const { lanes } = await openTimeline(page, rangeQuery(before));
    const { x, y } = (await laneCoordinates(page, lanes))(0.5);
    await page.mouse.move(x, y);
    await page.mouse.wheel(200, 0);
    await expect.poll(() => rangeInUrl(page).fromMs).toBeGreaterThan(before.fromMs);
    const later = rangeInUrl(page);
    expect(Math.abs(lengthOf(later) - lengthOf(before))).toBeLessThan(2);
    await page.keyboard.down('Shift');
    await page.mouse.wheel(0, -400);
    await page.keyboard.up('Shift');
    await expect.poll(() => rangeInUrl(page).fromMs).toBeLessThan(before.fromMs);
  });

  await checkedStep(page, 'dragging selects a range that can be zoomed to and cleared', async () => {
    const before = await halfADay(rollcall);
    const { lanes, selection } = await openTimeline(page, rangeQuery(before));
    const place = await laneCoordinates(page, lanes);
    const [from, to] = [place(0.75), place(0.5)];
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 4 });
    await page.mouse.up();
    await expect(selection).toContainText('3 h');
    const sel = new URL(page.url()).searchParams.get('sel') ?? '';
    const [fromMs = NaN, toMs = NaN] = sel.split('..').map(Date.parse);
    expect(Math.abs(fromMs - (before.fromMs + 6 * HOUR_MS))).toBeLessThan(0.01 * lengthOf(before));
    expect(Math.abs(toMs - (before.fromMs + 9 * HOUR_MS))).toBeLessThan(0.01 * lengthOf(before));

    await selection.getByRole('button', { name: 'Zoom to selection' }).click();
    await expect.poll(() => rangeInUrl(page)).toEqual({ fromMs, toMs });
    await selection.getByRole('button', { name: 'Clear selection' }).click();
    await expect(selection).toBeHidden();
    expect(new URL(page.url()).searchParams.has('sel')).toBe(false);
  });

  await checkedStep(page, 'a click selects a time that carries over to other pages', async () => {
    const before = await halfADay(rollcall);
    const { lanes, selectedTime } = await openTimeline(page, rangeQuery(before));
    const { x, y } = (await laneCoordinates(page, lanes))(0.5);
    await page.mouse.click(x, y);
    await expect
      .poll(() => Math.abs(timeInUrl(page) - (before.fromMs + 6 * HOUR_MS)))
      .toBeLessThan(10 * 60_000);
    const atMs = timeInUrl(page);
    await expect(lanes.getByRole('link', { name: 'node-1' })).toHaveAttribute(
      'href',
      /\/members\/node-1\?at=2/,
    );
    await selectedTime.getByRole('button', { name: 'Clear' }).click();
    await expect(selectedTime).toBeHidden();
    await page.mouse.click(x, y);
    await selectedTime.getByRole('link', { name: 'View cluster at this time' }).click();
    await expect(page).toHaveURL(/\/clusters\/prod\?at=/);
    expect(timeInUrl(page)).toBe(atMs);
  });

  await checkedStep(
    page,
    'Shift-drag pans without rerendering; middle-drag and Pan mode also pan',
    async () => {
      const before = await halfADay(rollcall);
      const { lanes, members } = await openTimeline(page, rangeQuery(before));
      const place = await laneCoordinates(page, lanes);
      const pull = async (button: 'left' | 'middle'): Promise<void> => {
        const [from, to] = [place(0.5), place(0.6)];
        await page.mouse.move(from.x, from.y);
        await page.mouse.down({ button });
        await page.mouse.move(to.x, to.y, { steps: 8 });
      };
      const shift = 0.1 * lengthOf(before);
      const expectMoved = async (times: number): Promise<void> => {
        await expect
          .poll(() => Math.abs(rangeInUrl(page).fromMs - (before.fromMs - times * shift)))
          .toBeLessThan(0.01 * lengthOf(before));
      };

      await page.keyboard.down('Shift');
      const [start, further] = [place(0.5), place(0.51)];
      await page.mouse.move(start.x, start.y);
      await page.mouse.down();
      await page.mouse.move(further.x, further.y, { steps: 2 });
      const requests = recordRequests(page);
      const drawn = await countDomChanges(lanes);
      const to = place(0.6);
      await page.mouse.move(to.x, to.y, { steps: 20 });
      expect(await drawn()).toBe(0);
      expect(requests.filter((path) => /trails|changes|events\?/.test(path))).toEqual([]);
      expect(rangeInUrl(page)).toEqual(before);
      await page.mouse.up();
      await page.keyboard.up('Shift');
      await expectMoved(1);

      await pull('middle');
      await page.mouse.up({ button: 'middle' });
      await expectMoved(2);

      await page.getByRole('button', { name: 'Options' }).click();
      await members.getByRole('button', { name: 'Pan' }).click();
      await pull('left');
      await page.mouse.up();
      await expectMoved(3);
    },
  );
});
