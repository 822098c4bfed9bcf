import type { Locator, Page } from '@playwright/test';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { LAPTOP, LONG_NAMES, longName } from '../fixtures/long-names.ts';
import { pauseClock } from '../fixtures/page-clock.ts';

test.use({ ...LONG_NAMES, acting: true });

const [ONE, TWO, THREE, FOUR] = [longName(1), longName(2), longName(3), longName(4)];
const ALL = [ONE, TWO, THREE, FOUR];
const PHONE = { width: 390, height: 844 };

const overflowOf = (box: Locator): Promise<number> =>
  box.evaluate((each: { scrollWidth: number; clientWidth: number }) => each.scrollWidth - each.clientWidth);

/** Records every change in the size of a row, a column or the panel's header, however brief. */
async function recordResizes(page: Page): Promise<() => Promise<string[]>> {
  await page.evaluate(`document.fonts.ready.then(() => {
    window.resizes = [];
    const seen = new Set();
    const observer = new ResizeObserver((entries) => {
      for (const { target } of entries) seen.has(target) ? resizes.push(target.innerText) : seen.add(target);
    });
    const parts = 'header, tbody tr' + (innerWidth > ${PHONE.width} ? ', thead th' : '');
    for (const part of document.querySelector('section[aria-label=Members]').querySelectorAll(parts))
      observer.observe(part);
  })`);
  return () => page.evaluate('resizes');
}

for (const viewport of [LAPTOP, { width: 1280, height: 720 }, PHONE]) {
  test.describe(`at ${viewport.width} px`, () => {
    test.use({ viewport });

    test('keeps its sizes through an evacuation, an outage and a lost quorum', async ({
      board,
      page,
      sim,
    }) => {
      await board.open();
      await expect(board.cell(ONE, 'Instances').getByRole('link').first()).toBeVisible();
      const resizes = await recordResizes(page);
      expect(await board.row(TWO).boundingBox()).toMatchObject({ height: viewport === PHONE ? 77 : 35 });
      await sim.control.evacuate(FOUR);
      await expect(board.statusCell(FOUR)).toContainText('Evacuated');
      await sim.control.garbage(THREE, 'not-json');
      await expect(board.statusCell(THREE)).toContainText('Unexpected response');
      await sim.control.kill(FOUR);
      await expect(board.statusCell(FOUR)).toContainText(/Down|Unreachable|Offline/);
      await sim.control.cutPower(THREE);
      await expect(board.statusCell(THREE)).toContainText('Offline');
      await sim.control.kill(ONE);
      await expect(board.statusCell(TWO)).toContainText('Unknown');
      expect(await resizes()).toEqual([]);
      for (const box of [board.scroller, ...(await board.names.all())]) expect(await overflowOf(box)).toBe(0);
      await expectAccessible(page, 'a lost quorum');
    });

    test('keeps its sizes through an upgrade', async ({ board, page, sim }) => {
      await board.open();
      await expect(board.cell(ONE, 'Instances').getByRole('link').first()).toBeVisible();
      const resizes = await recordResizes(page);
      await sim.control.upgrade(FOUR);
      await expect(board.statusCell(FOUR).getByText('version newer')).toBeVisible();
      await expect(board.statusCell(ONE).getByText(/version \d/)).toBeVisible();
      for (const name of [THREE, TWO, ONE]) await sim.control.upgrade(name);
      await expect(board.table).not.toContainText('version');
      expect(await resizes()).toEqual([]);
    });

    test('keeps its sizes when a blocked member becomes unreachable', async ({ board, page, sim }) => {
      await board.open();
      await expect(board.cell(ONE, 'Instances').getByRole('link').first()).toBeVisible();
      const resizes = await recordResizes(page);
      await sim.control.upgrade(FOUR);
      await sim.control.block(THREE);
      await expect(board.statusCell(THREE)).toContainText(/Blocked.*version \d/);
      await sim.control.blockPath(THREE, true);
      await expect(board.statusCell(THREE)).toContainText(/version \d.*reports Blocked/);
      expect(await resizes()).toEqual([]);
    });
  });
}

test('a narrow phone shows the version as well as a long note', async ({ board, page, sim }) => {
  await page.setViewportSize({ ...PHONE, width: 360 });
  await board.open();
  await sim.control.upgrade(FOUR);
  await sim.control.block(THREE);
  await sim.control.blockPath(THREE, true);
  await expect(board.statusCell(THREE)).toContainText(/version \d.*reports Blocked/);
  const version = board.statusCell(THREE).getByText(/^\d+\.\d+/);
  await board.row(THREE).scrollIntoViewIfNeeded();
  await expect(version).toBeInViewport({ ratio: 0.9 });
});

test('a narrow phone shows the versions during an upgrade', async ({ board, page, sim }) => {
  await page.setViewportSize({ ...PHONE, width: 360 });
  await board.open();
  await sim.control.upgrade(FOUR);
  await expect(board.statusCell(FOUR)).toContainText('for the upgrade');
  const version = board.statusCell(FOUR).getByText('version newer');
  // Scrolling to the version itself would also scroll a cell that clips it.
  await board.row(FOUR).scrollIntoViewIfNeeded();
  await expect(version).toBeInViewport({ ratio: 0.9 });
});

test("a down member's readings and their ages fit 360 px", async ({ board, page, sim }) => {
  await page.setViewportSize({ ...PHONE, width: 360 });
  await board.open();
  const cells = board.row(FOUR).getByRole('cell');
  await expect(cells.filter({ hasText: '%' })).toHaveCount(3);
  await sim.control.kill(FOUR);
  await expect(board.statusCell(FOUR)).toContainText('Offline');
  const dated = cells.filter({ hasText: /%.*ago/ });
  await expect(dated).toHaveCount(2);
  await expect(cells.filter({ hasText: '–' })).toHaveCount(0);
  for (const cell of await dated.all()) expect(await overflowOf(cell)).toBe(0);
});

test('a group has two members per line at 1280 px', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('/clusters/prod?view=groups');
  const chips = page.getByRole('group', { name: 'Cluster groups' }).getByRole('link');
  await expect(chips).toHaveCount(4);
  const topOf = async (index: number) => (await chips.nth(index).boundingBox())?.y ?? NaN;
  await expect.poll(async () => (await topOf(1)) - (await topOf(0))).toBe(0);
});

test.describe('on a member', () => {
  test.use({ runsOn: TWO });

  test('"runs Rollcall" takes the second line of the row', async ({ board }) => {
    await board.open();
    const row = board.row(`${TWO} runs Rollcall`);
    const label = await row.getByText('runs Rollcall').boundingBox();
    expect(await row.getByRole('rowheader').boundingBox()).toMatchObject({ x: label?.x });
    expect(await row.boundingBox()).toMatchObject({ height: 35 });
  });
});

test.describe('the order', () => {
  test.beforeEach(async ({ board, page }) => {
    await page.clock.install();
    await board.open();
    await expect(board.names).toHaveText(ALL);
  });

  test('is held under the pointer, except for a sort or a removed member', async ({ board, page, sim }) => {
    await board.row(ONE).hover();
    await sim.control.kill(FOUR);
    await expect(board.statusCell(FOUR)).toContainText('Offline');
    expect(await board.names.allTextContents()).toEqual(ALL);
    await page.mouse.move(0, 0);
    await expect(board.names).toHaveText([FOUR, ONE, TWO, THREE], { timeout: 10_000 });
    await board.columnHeader('Name').click();
    await expect(board.names).toHaveText(ALL, { timeout: 10_000 });
    await sim.control.remove(FOUR);
    await expect(board.names).toHaveText([ONE, TWO, THREE], { timeout: 10_000 });
  });

  test('is held while a menu is open', async ({ board, page, sim }) => {
    await page.getByRole('button', { name: `Actions on ${TWO}` }).press('Enter');
    await sim.control.kill(FOUR);
    await expect(board.statusCell(FOUR)).toContainText('Offline');
    expect(await board.names.allTextContents()).toEqual(ALL);
    await page.keyboard.press('Escape');
    await expect(board.names.first()).toHaveText(FOUR, { timeout: 10_000 });
  });

  test('is held for 30 s by a forgotten pointer, also in groups', async ({ board, page, sim }) => {
    await page.goto('/clusters/prod?view=groups');
    await board.started();
    const chips = page.getByRole('group', { name: 'Cluster groups' }).getByRole('link');
    await chips.last().hover();
    await sim.control.kill(FOUR);
    await expect(chips.last()).toContainText(`Offline:${FOUR}`);
    await page.clock.fastForward(30_000);
    await expect(chips.first()).toContainText(FOUR, { timeout: 10_000 });
  });

  test('is held until shortly after a touch', async ({ board, page, sim }) => {
    const input = await page.context().newCDPSession(page);
    const { x = 0, y = 0 } = (await board.row(FOUR).boundingBox()) ?? {};
    await input.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: x + 300, y }] });
    await sim.control.kill(FOUR);
    await expect(board.statusCell(FOUR)).toContainText('Offline');
    await pauseClock(page);
    await input.send('Input.dispatchTouchEvent', { type: 'touchCancel', touchPoints: [] });
    await page.clock.runFor(500);
    expect(await board.names.allTextContents()).toEqual(ALL);
    await page.clock.resume();
    await expect(board.names.first()).toHaveText(FOUR, { timeout: 10_000 });
  });
});

test('the filter finds an instance, also from a link', async ({ board, page, sim }) => {
  await sim.control.createInstance({ name: 'keycloak', member: THREE });
  await board.open();
  await board.textFilter.click();
  await board.textFilter.fill('keycloak');
  await expect(board.names).toHaveText([THREE]);
  await expect(page).toHaveURL(/keycloak/);
  await page.reload();
  await expect(board.names).toHaveText([THREE]);
});

test('four members have no scrollbar of their own at 200% zoom', async ({ board, page }) => {
  await page.setViewportSize({ width: LAPTOP.width / 2, height: LAPTOP.height / 2 });
  await board.open();
  expect(await board.scroller.boundingBox()).toEqual(await board.table.boundingBox());
});
