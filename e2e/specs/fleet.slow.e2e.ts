import { expect, expectAccessible } from '../fixtures.ts';
import { fakeClustersTest as test } from '../fixtures/fake-clusters.ts';
import { fakeFleet } from '../fixtures/fake-fleet.ts';
import { SCREENS, cutOff, expectNoOverflow, expectReadableLayout, resizeWall } from '../fixtures/wall.ts';

test('a wall of a hundred clusters names the worst, counts the others and fits', async ({ page, serve }) => {
  const boards = await serve(fakeFleet(100, 30));
  const others = page.getByRole('complementary', { name: 'Other clusters' });
  await page.goto(`${boards.url}/wall?shift=off`);
  for (const screen of SCREENS) {
    await resizeWall(page, screen);
    await expectReadableLayout(page, screen, `${screen.width} wide`);
    await expect.poll(() => cutOff(others.locator('h2, p, li')), `${screen.width} wide`).toEqual([]);
    await expectNoOverflow(others.getByRole('list'), `${screen.width} wide`);
    const shown = await others.getByRole('heading').count();
    const rest = /and (\d+) more/.exec(await others.innerText())?.[1];
    expect(shown + Number(rest)).toBe(99);
    const counts = await others
      .getByRole('list', { name: 'All clusters' })
      .getByRole('listitem')
      .allInnerTexts();
    expect(counts.reduce((sum, text) => sum + Number.parseInt(text, 10), 0)).toBe(100);
  }
  await expectAccessible(page, 'a wall of a hundred clusters');
});

for (const count of [2, 5, 13]) {
  test(`the list of ${count} clusters is complete and accessible at three widths`, async ({
    page,
    serve,
  }) => {
    const boards = await serve(fakeFleet(count, 1));
    await page.goto(`${boards.url}/?group=site`);
    const main = page.getByRole('main');
    // Up to 12 clusters each get a card.
    await expect(main.getByRole('article')).toHaveCount(count > 12 ? 1 : count);
    await expect(main.getByRole('listitem')).toHaveCount(count);
    for (const [width, colorScheme] of [
      [390, 'dark'],
      [768, 'light'],
      [1440, 'dark'],
    ] as const) {
      await page.setViewportSize({ width, height: 900 });
      await page.emulateMedia({ colorScheme });
      await expectAccessible(page, `${count} clusters, ${width} wide, ${colorScheme}`);
    }
  });
}
