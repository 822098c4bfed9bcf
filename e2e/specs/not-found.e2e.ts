import { expect, expectAccessible, expectNoLeakedValues, test } from '../fixtures.ts';

// The browser logs 404 responses as errors.
test.use({ failedRequestsExpected: true });

/** `linkName` is the link that leads back to the overview. */
const NOT_FOUND_CASES = [
  {
    what: 'an unknown path',
    path: '/nowhere/at/all',
    status: 404,
    title: 'Page not found',
    shown: '/nowhere/at/all',
    linkName: 'prod',
  },
  {
    what: 'an unknown path of a cluster',
    path: '/clusters/prod/nonsense',
    status: 404,
    title: 'Page not found',
    shown: '/clusters/prod/nonsense',
    linkName: 'prod',
  },
  {
    what: 'an unknown cluster',
    path: '/clusters/nosuch',
    status: 200,
    title: 'Cluster not found',
    shown: 'nosuch',
    linkName: 'prod',
  },
  {
    what: 'an unknown member',
    path: '/clusters/prod/members/nosuch',
    status: 200,
    title: 'Member not found',
    shown: 'nosuch',
    linkName: 'All members',
  },
];

test('unknown URLs show a not-found page with links', async ({ board, page, sim }) => {
  for (const { what, path, status, title, shown, linkName } of NOT_FOUND_CASES) {
    await test.step(what, async () => {
      const response = await page.goto(path);
      expect(response?.status()).toBe(status);
      await expect(board.title).toHaveText(title);
      await expect(page).toHaveTitle(/.+ · Rollcall$/);
      const main = page.getByRole('main');
      await expect(main).toContainText(shown);
      // The other cases use the same components.
      if (shown === 'nosuch') await expectAccessible(page, title);
      await expectNoLeakedValues(page);

      await main.getByRole('link', { name: linkName, exact: true }).click();
      await expect(board.rows).toHaveCount(3);
    });
  }

  await test.step('an open member page reports that the member has left', async () => {
    await board.row('node-3').getByRole('link').click();
    await expect(board.title).toHaveText('node-3');
    await sim.control.remove('node-3');
    await expect(board.title).toHaveText('This member has left the cluster');
    await expect(board.activity).toContainText('left the cluster');
    await expectAccessible(page, 'the member has left');
  });
});
