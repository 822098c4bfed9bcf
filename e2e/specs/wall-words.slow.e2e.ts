import type { Locator } from '@playwright/test';
import { expect, expectInside } from '../fixtures.ts';
import { fakeClustersTest as test, memberRow, offline, online } from '../fixtures/fake-clusters.ts';
import {
  SCREENS,
  cutOff,
  expectNoOverflow,
  expectValidLayout,
  resizeWall,
  wallOf,
} from '../fixtures/wall.ts';

const PHONE = { width: 390, height: 844 };
const UPRIGHT = { width: 1080, height: 1920 };
const DAY_MS = 86_400_000;

const HEBREW = ['שרת-ייצור-2', 'שרת-ייצור-7'];
const rtlMembers = (broken: number) =>
  memberRow(12, (each, number) => {
    const name = HEBREW[number - 1] ?? each;
    return number <= broken ? offline(name) : online(name);
  });
const brokenRow = (count: number, broken: readonly number[], prefix = 'node-', forMs?: number) =>
  memberRow(count, (_name, number) => {
    const name = `${prefix}${number}`;
    return broken.includes(number) ? offline(name, forMs) : online(name);
  });

/** Returns the x coordinate of the text's left edge. */
const textLeft = (text: Locator): Promise<number> =>
  text.evaluate(
    (element: {
      ownerDocument: {
        createRange(): {
          selectNodeContents(of: unknown): void;
          getBoundingClientRect(): { left: number };
        };
      };
    }) => {
      const range = element.ownerDocument.createRange();
      range.selectNodeContents(element);
      return range.getBoundingClientRect().left;
    },
  );

/** Parses the count from "and N more" or "+N". */
const restIn = (words: string): number => Number(/(?:and |\+)(\d+)( more|$)/.exec(words)?.[1] ?? 0);

test('right-to-left names do not reverse sentences or lists', async ({ page, serve }) => {
  const boards = await serve([
    { key: 'alpha', members: rtlMembers(2) },
    { key: 'beta', members: rtlMembers(2) },
  ]);
  const { title, problems } = wallOf(page);
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.goto(`${boards.url}/wall?shift=off`);
  const panel = page.getByRole('complementary').locator('p');
  for (const sentence of [title, panel]) {
    await expect(sentence).toContainText(`${HEBREW.join(' and ')} have been offline for 4 min.`);
    await expect(sentence.locator('bdi')).toHaveText(HEBREW);
    // Retry, because the layout can shift between the two measurements.
    await expect(async () => {
      expect(await textLeft(sentence.locator('bdi').first())).toBeCloseTo(await textLeft(sentence), 0);
    }).toPass();
  }
  // Both names are on one line, in left-to-right order.
  const [first, second] = [title.locator('bdi').first(), title.locator('bdi').last()];
  expect(await textLeft(first)).toBeLessThan(await textLeft(second));

  boards.show([{ key: 'alpha', members: rtlMembers(1) }]);
  await page.goto(`${boards.url}/wall/alpha?shift=off&scale=1.5`);
  await resizeWall(page, UPRIGHT, 1.5);
  await expect(problems).toHaveText(/Offline 4 min$/);
  const [name, words] = [problems.locator('bdi').first(), problems.locator('bdi').last()];
  expect(await textLeft(name)).toBeCloseTo(await textLeft(words), 0);
});

test('every unhealthy member is named or counted at any font size', async ({ page, serve }) => {
  const broken = [2, 3, 7, 10, 12, 17, 22, 24, 27];
  const long = brokenRow(30, broken, 'hypervisor-rack-production-frankfurt-', 4 * DAY_MS);
  const boards = await serve([{ key: 'prod', members: long }]);
  const { title, verdict, problems } = wallOf(page);
  for (const scale of [1, 1.5, 2, 3]) {
    await page.goto(`${boards.url}/wall?shift=off&scale=${scale}`);
    await expect(title).toContainText('7 others have been offline for 4 d');
    for (const screen of [UPRIGHT, PHONE]) {
      const state = `${screen.width} wide, scale ${scale}`;
      await resizeWall(page, screen, scale);
      await expectValidLayout(page, screen, state);
      await expectInside(verdict.locator('time'), verdict);
      const listed = await problems.getByRole('listitem').allInnerTexts();
      const names = listed.filter((words) => words.includes('…'));
      expect(names.length, state).toBeGreaterThan(0);
      expect(names.length + restIn(listed.at(-1) ?? ''), `${state}: ${listed.join(' | ')}`).toBe(9);
    }
  }
});

const LONG = 'kubernetes-production-frankfurt-';
const ENDS = ['alpha', 'beta', 'gamma', 'delta'];

/** Checks that every cluster is either counted in `rest` or shown with the distinct end of its name. */
async function expectDistinctNames(names: readonly string[], rest: number, state: string): Promise<void> {
  expect(names.length + rest, `${state}: ${names.join(' | ')}`).toBe(ENDS.length);
  for (const name of names) {
    expect(
      ENDS.some((end) => name.endsWith(end.slice(-2))),
      `${state}: ${name}`,
    ).toBe(true);
  }
}

test('long cluster names stay distinct, and clusters that do not fit are counted', async ({
  page,
  serve,
}) => {
  const boards = await serve(
    ENDS.map((end, index) => ({ key: `${LONG}${end}`, members: brokenRow(60, index < 2 ? [2, 7, 9] : []) })),
  );
  const others = page.getByRole('complementary', { name: 'Other clusters' });
  const strip = page.getByRole('list', { name: 'Clusters' });
  for (const scale of [1, 3]) {
    // Skip the phone at scale 3, which is meant for a viewing distance of 15 meters.
    const screens = scale === 1 ? [...SCREENS, PHONE] : SCREENS;
    await page.goto(`${boards.url}/wall?shift=off&scale=${scale}`);
    await expect(others).toBeVisible();
    for (const screen of screens) {
      const state = `${screen.width} wide, scale ${scale}`;
      await resizeWall(page, screen, scale);
      await expectValidLayout(page, screen, state);
      await expect.poll(() => cutOff(others.locator('h2, p, li, header')), state).toEqual([]);
      await expectNoOverflow(others.getByRole('list'), state);
      const names = await others.getByRole('heading').allInnerTexts();
      expect(names.length, state).toBeGreaterThan(0);
      // A card has its own count of the members that do not fit.
      const counts = others.getByRole('listitem').filter({ hasNot: page.getByRole('region') });
      const last = (await counts.allInnerTexts()).at(-1) ?? '';
      // The cluster with the worst status is in the main area.
      await expectDistinctNames([`${LONG}alpha`, ...names], restIn(last), state);
    }
    await page.goto(`${boards.url}/wall?shift=off&rotate=5m&scale=${scale}`);
    await expect(strip).toBeVisible();
    for (const screen of screens) {
      const state = `in turns, ${screen.width} wide, scale ${scale}`;
      await resizeWall(page, screen, scale);
      await expectValidLayout(page, screen, state);
      await expectInside(strip.getByRole('listitem'), strip);
      await expectNoOverflow(strip, state);
      await expectDistinctNames(
        await strip.locator('bdi').allInnerTexts(),
        restIn(await strip.getByRole('listitem').last().innerText()),
        state,
      );
    }
  }
});
