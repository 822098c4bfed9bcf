import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures.ts';
import { LONG_NAMES, longName } from '../fixtures/long-names.ts';

test.use(LONG_NAMES);

const NAME = 'customer-portal-staging';
const tableOf = (page: Page) => page.getByRole('group', { name: 'Instances', exact: true });
const rowOf = (page: Page) => tableOf(page).getByRole('row', { name: NAME });
const layoutOf = (page: Page) =>
  tableOf(page).evaluate((table) => ({
    overflowPx: table.scrollWidth - table.clientWidth,
    columns: [...table.querySelectorAll('thead th')].map((each) => each.getBoundingClientRect().x),
  }));

test("without quorum, all pages show a survivor's instance as Unknown, and no column moves", async ({
  board,
  page,
  context,
  sim,
}) => {
  test.slow();
  await sim.control.createInstance({
    project: 'default',
    name: NAME,
    member: longName(4),
    status: 'Running',
  });
  const open = async (path: string): Promise<Page> => {
    const tab = await context.newPage();
    await tab.setViewportSize({ width: 1280, height: 720 });
    await tab.goto(`/clusters/prod/${path}`);
    return tab;
  };
  await board.open('/clusters/prod');
  const [list, member] = [await open('instances'), await open(`members/${longName(4)}`)];
  const tables = [list, member];
  for (const tab of tables) await expect(rowOf(tab)).toContainText(/Running.*100%/);
  await expect(tableOf(list)).toContainText('CPU');
  const before = await Promise.all(tables.map(layoutOf));

  expect(await sim.control.loseQuorum()).not.toContain(longName(4));
  await expect(board.title).toContainText('Quorum is lost');
  await expect(board.cell(longName(4), 'Instances')).not.toContainText('Running');
  for (const tab of tables) await expect(rowOf(tab)).toContainText(/Unknownseen running/);
  await expect(list.getByRole('button', { name: /^Running/ })).toBeHidden();
  expect(await Promise.all(tables.map(layoutOf))).toEqual(before);
  expect(await layoutOf(member)).toMatchObject({ overflowPx: 0 });
  await rowOf(member).getByRole('link', { name: NAME }).click();
  const state = member.getByRole('region', { name: 'State', exact: true });
  await expect(state).toContainText(/has an unknown state.*Last known state: Running/);

  await board.showEvidence();
  await expect(board.verdict).toContainText('Request failed: ', { timeout: 30_000 });
  await expect(page.getByText('could not be read').filter({ visible: true })).toHaveCount(0);

  await sim.control.mend();
  await expect(state).toContainText('is running', { timeout: 30_000 });
  await expect(rowOf(list)).toContainText('Running');
});
