import { expect, expectAccessible, expectNoHorizontalScroll } from '../fixtures.ts';
import { fakeClustersTest as test } from '../fixtures/fake-clusters.ts';
import { fakeFleet } from '../fixtures/fake-fleet.ts';

for (const count of [5, 13]) {
  test(`the list of ${count} clusters is complete and accessible on a phone and a desktop`, async ({
    page,
    serve,
  }) => {
    const boards = await serve(fakeFleet(count, 1));
    await page.goto(`${boards.url}/?group=site`);
    const main = page.getByRole('main');
    await expect(main.getByRole('table')).toHaveCount(4);
    await expect(main.getByRole('rowheader')).toHaveCount(count);
    for (const [width, colorScheme] of [
      [390, 'dark'],
      [1440, 'light'],
    ] as const) {
      await page.setViewportSize({ width, height: 900 });
      await page.emulateMedia({ colorScheme });
      await expectNoHorizontalScroll(page, `${count} clusters, ${width} wide`);
      await expectAccessible(page, `${count} clusters, ${width} wide, ${colorScheme}`);
    }
  });
}
