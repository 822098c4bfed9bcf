/**
 * Complements hostile-pages: hostile text is shown in full, stays inside its container and remains
 * accessible.
 */

import {
  awaitKeyboard,
  type Dashboard,
  expect,
  expectAccessible,
  expectNoOverlap,
  expectInside,
  expectNoInjectedMarkup,
  expectNoHorizontalScroll,
  expectNoLeakedValues,
  openTimeline,
  test as base,
} from '../fixtures.ts';
import { goToLane } from '../fixtures/timeline.ts';
import { resizeWall, SCREENS, wallOf } from '../fixtures/wall.ts';

const MARKUP = '<img src=x onerror=alert(1)><script>alert(2)</script>';
const BACKWARDS = 'node\u202Eenilffo\u202C-rtl';
const LONG_NAME = `n-${'x'.repeat(250)}`;
const EMOJI = '👩‍👩‍👧‍👦 ٣ 文字 🏴󠁧󠁢󠁳󠁣󠁴󠁿';
/** Every object inherits a property with this name. */
const INHERITED = 'constructor';
const NAMES = [MARKUP, BACKWARDS, LONG_NAME, EMOJI, INHERITED];
const LONG = 'endless'.repeat(1500);
const LINES = 'first line\r\n\n\n\tthird\u2028line\u0000\u001b[31mred';

const WIDE = { width: 1440, height: 900 };
const PHONE = { width: 390, height: 844 };

const test = base.extend({
  // Warnings, groups and instances are polled infrequently, so create them before the proxy starts.
  async clusters({ clusters }, use) {
    for (const { control } of clusters.values()) {
      for (const [member, text] of [
        [MARKUP, LONG],
        [BACKWARDS, MARKUP],
        [LONG_NAME, LINES],
        [EMOJI, `${BACKWARDS}\u2067${LONG}`],
      ] as const) {
        await control.setDescription(member, text);
        await control.setFailureDomain(member, text);
        await control.setGroups(member, [text]);
        await control.setGroupDescription(text, text);
        await control.createInstance({ name: member.slice(0, 60), member, project: MARKUP });
        await control.raiseWarning({
          member,
          type: MARKUP,
          message: 'endless'.repeat(500),
          severity: 'high',
        });
        await control.startOperation({ member, description: MARKUP, seconds: 6000, instances: [LONG_NAME] });
      }
    }
    await use(clusters);
  },
});

test.use({ certificate: 'admin', plans: { prod: { speed: 10, memberNames: NAMES } } });

/** Asserts that text from the cluster is not parsed as markup and does not overflow the page. */
async function expectOnlyText({ page }: Dashboard, state: string): Promise<void> {
  await expectNoInjectedMarkup(page);
  for (const size of [WIDE, PHONE]) {
    await page.setViewportSize(size);
    await expectNoHorizontalScroll(page, `${state}, ${size.width} wide`);
  }
  await expectNoLeakedValues(page);
}

async function checkTable(board: Dashboard): Promise<void> {
  await board.open(
    '/clusters/prod?columns=name,status,seen,database,roles,failure-domain,groups,version,architecture,description,url,message',
  );
  for (const name of [MARKUP, BACKWARDS, EMOJI]) await expect(board.row(name)).toContainText(name);
  await expect(board.row(BACKWARDS).getByRole('cell').nth(8)).toHaveText(MARKUP);
  for (const row of await board.rows.all()) {
    const box = await row.boundingBox();
    expect(box?.height, 'a row keeps to its one line').toBeLessThan(60);
    await expectInside(row.getByRole('cell'), row);
  }
  await expectInside(board.totals.getByRole('definition'), board.totals);
  await expectAccessible(board.page, 'hostile text');
  await expectOnlyText(board, 'all columns');
}

async function checkPalette(board: Dashboard): Promise<void> {
  const { page } = board;
  const palette = page.getByRole('dialog', { name: 'Find' });
  await awaitKeyboard(page);
  await page.keyboard.press('Control+k');
  await expect(palette.getByRole('combobox')).toBeFocused();
  await page.keyboard.type('img');
  const first = palette.getByRole('option').first();
  await expect(first).toHaveText(`${MARKUP}prod`);
  await expectOnlyText(board, 'the palette');
  expect((await first.boundingBox())?.height).toBeLessThan(50);
  await expectAccessible(page, 'the palette with a hostile name');
  await page.keyboard.press('Enter');
  await expect(board.title).toHaveText(MARKUP);
}

async function checkDetails(board: Dashboard): Promise<void> {
  const { page } = board;
  for (const [member, text] of [
    [MARKUP, LONG],
    [BACKWARDS, MARKUP],
  ] as const) {
    await page.goto(`/clusters/prod/members/${encodeURIComponent(member)}`);
    await expect(board.title).toHaveText(member);
    const facts = page.getByRole('region', { name: 'Details' });
    await expect(facts).toContainText(text);
    await expectInside(facts.getByRole('definition'), facts);
    await expectOnlyText(board, `the page of ${member}`);
  }
  await expectAccessible(page, 'the page of a member with hostile text');
}

async function checkTabs(board: Dashboard, member: string): Promise<void> {
  const { page } = board;
  const tabs = page.getByRole('navigation', { name: 'About this member' });
  const openTab = async (name: string): Promise<void> => {
    await tabs.getByRole('link', { name }).click();
    await expect(tabs.locator('[aria-current=page]')).toContainText(name);
    await expect(board.title).toHaveText(member);
  };
  await page.goto(`/clusters/prod/members/${encodeURIComponent(member)}/instances`);
  await expect(page.getByRole('table', { name: 'Instances' })).toContainText(MARKUP);
  await expectOnlyText(board, 'Instances');
  for (const name of ['Overview', 'Hardware', 'Storage', 'Raw']) {
    await openTab(name);
    await expectOnlyText(board, name);
  }
  await openTab('Events');
  await expect(page.getByRole('region', { name: 'Warnings' })).toContainText(MARKUP);
  await expect(page.getByRole('region', { name: 'Operations' })).toContainText(MARKUP);
  await expectOnlyText(board, 'Events');
  await expectInside(page.getByRole('listitem'), page.getByRole('main'));
}

async function checkTimeline(board: Dashboard): Promise<void> {
  const { page } = board;
  await page.setViewportSize(WIDE);
  const { lanes, cursorDetails, entries } = await openTimeline(page);
  for (const name of NAMES) await expect(lanes.getByRole('link', { name, exact: true })).toBeVisible();
  await goToLane(page, INHERITED);
  await expect(cursorDetails).toContainText(/constructor\s*Online/);
  await expectOnlyText(board, 'lanes');
  await page.getByRole('button', { name: 'Options' }).click();
  await page.getByRole('button', { name: 'Table', exact: true }).click();
  await expect(entries.filter({ hasText: MARKUP }).first()).toBeVisible();
  await expectOnlyText(board, 'the table of the timeline');
  await expectAccessible(page, 'the timeline with hostile names');
}

/** Checks the overview and the wall while the member with the longest name is down. */
async function checkVerdicts(board: Dashboard): Promise<void> {
  const { page } = board;
  await page.setViewportSize(WIDE);
  await board.open();
  await expect(board.title).toContainText('xxx');
  await expectInside(board.title, board.verdict);
  await expectOnlyText(board, 'a name without end in the verdict');

  await board.expectEntry('stopped responding');
  await page.goto('/clusters/prod/activity');
  await expect(board.activity).toContainText('xxx');
  await expectOnlyText(board, 'a name without end in the activity');

  const { tiles, title } = wallOf(page);
  await page.goto('/wall');
  // The member that the title names has no tile.
  await expect(tiles).toHaveCount(NAMES.length - 1);
  await expect(title).toContainText('xxx');
  await expectNoInjectedMarkup(page);
  for (const screen of SCREENS) {
    await resizeWall(page, screen);
    await expectNoOverlap(tiles.or(title), `${screen.width} wide`);
  }
  await expectAccessible(page, 'the wall with hostile names');
}

test('cluster-supplied names and strings render as plain text', async ({ board, page, sim }) => {
  test.slow();
  const dialogs: string[] = [];
  page.on('dialog', (dialog) => {
    dialogs.push(dialog.message());
    void dialog.dismiss();
  });
  await checkTable(board);
  await checkPalette(board);
  await checkDetails(board);
  await checkTabs(board, LONG_NAME);
  await expectAccessible(page, 'the events of a member with hostile text');
  await checkTimeline(board);
  await sim.control.kill(LONG_NAME);
  await checkVerdicts(board);
  expect(dialogs).toEqual([]);
});
