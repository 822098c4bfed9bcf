/** Covers a full maintenance cycle: preview, evacuation, progress, restore and export. */

import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import {
  type Dashboard,
  type InputDevice,
  accessSettings,
  expect,
  expectNoHorizontalScroll,
  holdableClock,
  keysOn,
  mouseOn,
  openAs,
  test,
} from '../fixtures.ts';

/** The simulated cluster's clock. The test pauses it because an evacuation takes only 300 ms. */
const clock = holdableClock();
const EVACUATION_MS = 300;

test.use({
  acting: true,
  // At the default interval, a busy machine misses enough polls for the report to show an outage.
  beatMs: 4000,
  settings: accessSettings,
  failedRequestsExpected: true,
  plans: { prod: { members: 3, speed: 10, instances: 36, clock } },
});

/** A restore can start and end within the same second. */
const TIME = String.raw`(?:From|At) \d\d:\d\d:\d\d[^,]*,`;

async function selectAction({ page, row }: Dashboard, { press }: InputDevice, word: string): Promise<void> {
  await press(row('node-2').getByRole('button', { name: 'Actions on node-2' }));
  await press(page.getByRole('group', { name: 'Actions on node-2' }).getByRole('button', { name: word }));
}

const actionsRegion = (page: Page) => page.getByRole('region', { name: 'Actions' });

type EvacuationCounts = { moved: string; stopped: string };

/** Evacuates node-2 and checks the progress halfway through. */
async function evacuate(board: Dashboard, hand: InputDevice): Promise<EvacuationCounts> {
  const { page, statusCell } = board;
  const actions = actionsRegion(page);
  await selectAction(board, hand, 'Evacuate');
  const evacuation = page.getByRole('dialog', { name: 'Evacuate node-2' });
  const outcomes = evacuation.getByRole('group', { name: 'Filter by outcome' });
  await expect(outcomes).toContainText(/Stops \d+/);
  await expect(outcomes).toContainText(/Restarts \d+/);
  await expect(evacuation).toContainText('Quorum without node-2: 2 of 3 voters, none may fail.');
  await expectNoHorizontalScroll(page, 'with the dialog');
  await hand.write(evacuation.getByRole('textbox', { name: /to confirm$/ }), 'node-2');
  clock.hold();
  await hand.press(evacuation.getByRole('button', { name: 'Evacuate' }));
  await expect(actions).toContainText('ana is evacuating node-2');
  clock.pass(EVACUATION_MS / 2);
  await expect(actions).toContainText(/ana is evacuating node-2, [1-9]\d* of \d+/);
  await expectNoHorizontalScroll(page, 'while it goes on');
  clock.pass(EVACUATION_MS);
  const sentence = /ana evacuated node-2: (\d+) instances moved, (\d+) stopped/;
  await expect(actions).toContainText(sentence);
  clock.go();
  const [, moved = '', stopped = ''] = sentence.exec(await actions.innerText()) ?? [];
  await expect(statusCell('node-2')).toContainText('Evacuated');
  return { moved, stopped };
}

async function restore(
  board: Dashboard,
  hand: InputDevice,
  { moved, stopped }: EvacuationCounts,
): Promise<void> {
  const { page, statusCell } = board;
  await selectAction(board, hand, 'Restore');
  const restoring = page.getByRole('dialog', { name: 'Restore node-2' });
  const targets = restoring
    .getByRole('table', { name: 'Instances' })
    .getByRole('cell', { name: 'node-2', exact: true });
  await expect(targets).toHaveCount(Number(moved));
  await hand.press(restoring.getByRole('button', { name: 'Restore' }));
  await expect(actionsRegion(page)).toContainText(
    `ana restored node-2: ${moved} instances moved back, ${stopped} started`,
  );
  await expect(statusCell('node-2')).toContainText('Online');
}

/** Exports the last hour and returns the paragraph about operator actions. */
async function exportedActionsParagraph(page: Page, { press }: InputDevice): Promise<string | undefined> {
  await press(page.getByRole('navigation', { name: 'Menu' }).getByRole('link', { name: 'Timeline' }));
  await press(
    page.getByRole('navigation', { name: 'Time range' }).getByRole('link', { name: '1 h', exact: true }),
  );
  await press(page.getByRole('button', { name: 'Export', exact: true }));
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    press(page.getByRole('link', { name: 'Download Markdown' })),
  ]);
  const paragraphs = (await readFile(await file.path(), 'utf8')).split('\n\n');
  return paragraphs.find((each) => each.includes('ana evacuated'));
}

const WIDE = { width: 1440, height: 900 };
const NARROW = { width: 390, height: 844 };

for (const { by, size, handOn } of [
  { by: 'by keyboard alone', size: WIDE, handOn: keysOn },

  { by: 'by mouse alone, on a phone', size: NARROW, handOn: mouseOn },
]) {
  test(`the export summarizes maintenance in one paragraph: ${by}`, async ({ board, page }) => {
    await page.setViewportSize(size);
    await openAs(page, 'ana');
    const hand = handOn(page);
    const left = await evacuate(board, hand);
    await restore(board, hand, left);
    const { moved, stopped } = left;
    const paragraph = new RegExp(
      `^No outage was recorded.*${TIME} ana evacuated node-2: ${moved} instances moved, ${stopped} stopped.*` +
        `${TIME} ana restored node-2: ${moved} instances moved back, ${stopped} started`,
    );
    // Retry, because the exported range ends slightly before the current time.
    await expect(async () => expect(await exportedActionsParagraph(page, hand)).toMatch(paragraph)).toPass();
  });
}
