/** The frame around all pages: the header, the navigation, toasts and the focus after a dialog. */

import { randomUUID } from 'node:crypto';
import type { Page } from '@playwright/test';
import {
  checkedStep,
  awaitKeyboard,
  expect,
  expectAccessible,
  expectNoOverlap,
  expectInside,
  holdableClock,
  test,
} from '../fixtures.ts';
import { chooseDisplay, presetDisplay } from '../fixtures/user-menu.ts';

const PHONE = { width: 390, height: 844 };
const LONG_NAME = 'production-frankfurt-availability-zone-2';

const menuOf = (page: Page) => page.getByRole('navigation', { name: 'Menu' });

test.describe('on a phone, with a long cluster name', () => {
  test.use({
    viewport: PHONE,
    plans: { [LONG_NAME]: { members: 3, speed: 10 } },
    failedRequestsExpected: true,
  });

  test('the header is one row and shows whether the data is live', async ({ board, page, rollcall }) => {
    const { header } = board;
    const expectOneRow = async (state: string): Promise<void> => {
      const note = header.getByText(new RegExp(`^${state}`));
      await expect(note).toBeInViewport({ ratio: 1 });
      const parts = header.getByRole('button').or(header.getByRole('link')).or(note);
      await expectInside(parts, header);
      await expectNoOverlap(parts, state);
      expect((await header.boundingBox())?.height).toBe(48);
    };
    await page.goto(`/clusters/${LONG_NAME}?at=2026-01-01T12:00:00Z`);
    await expectOneRow('history');
    await board.open(`/clusters/${LONG_NAME}`);
    await expectOneRow('live');
    rollcall.freeze();
    await expectOneRow('disconnected');
    rollcall.thaw();
  });

  test('More opens the time dialog, whose calendar uses the selected zone', async ({ board, page }) => {
    await presetDisplay(board.page, 'zone=Europe/Berlin');
    await board.open(`/clusters/${LONG_NAME}`);
    await menuOf(page).getByRole('button', { name: 'More' }).click();
    await expectAccessible(page, 'the More menu');
    await menuOf(page).getByRole('button', { name: 'Go to time' }).click();
    await page.getByLabel('Or pick from the calendar (Berlin)').fill('2026-07-01T14:00');
    await page.getByRole('dialog').getByRole('button', { name: 'Go', exact: true }).click();
    await expect(page).toHaveURL(/at=2026-07-01T12%3A00%3A00Z/);
  });
});

test('the frame keeps the focus and marks the current page', async ({ board, page }) => {
  await checkedStep(
    page,
    'closing a dialog from the palette returns the focus to the opener, or else to the content',
    async () => {
      await board.open();
      await awaitKeyboard(page);
      for (const target of [page.getByRole('main'), board.textFilter]) {
        if (target === board.textFilter) await target.focus();
        for (const name of ['Keyboard shortcuts', 'Go to time', 'Choose time zone']) {
          await page.keyboard.press('Control+k');
          await page.getByRole('dialog', { name: 'Find' }).getByRole('combobox').fill(name);
          await page.keyboard.press('Enter');
          const dialog = page.getByRole('dialog', { name });
          await expect(dialog.locator(':focus')).toHaveCount(1);
          await page.keyboard.press('Escape');
          await expect(dialog).toBeHidden();
          await expect(target, name).toBeFocused();
        }
      }
    },
  );

  await checkedStep(page, 'a navigation item is current on its sub-pages', async () => {
    for (const [path, label] of [
      ['/clusters/prod/compare', 'Timeline'],
      ['/docs/dashboard', 'Help'],
    ] as const) {
      await page.goto(path);
      await expect(menuOf(page).locator('[aria-current]:visible'), path).toHaveText(label);
    }
  });
});

test.describe('with two clusters', () => {
  test.use({ plans: { lab: { members: 1, speed: 10 }, prod: { members: 3, speed: 10 } } });

  test('the header of an incident page names the cluster of the incident', async ({
    board,
    page,
    clusters,
  }) => {
    await board.open('/clusters/lab');
    await board.started();
    await clusters.get('prod')?.control.kill('node-3');
    await menuOf(page).getByRole('link', { name: 'Incidents' }).click();
    await expect(board.header.getByRole('button', { name: 'Cluster: lab' })).toBeVisible();
    await page
      .getByRole('main')
      .getByRole('link', { name: /node-3/ })
      .first()
      .click();
    await expect(page).toHaveURL(/\/incidents\/./);
    await expect(board.header.getByRole('button', { name: 'Cluster: prod' })).toBeVisible();
    await expect(menuOf(page).getByRole('link', { name: 'Incidents' })).toHaveAttribute(
      'aria-current',
      'page',
    );
  });
});

test.describe('with a running action', () => {
  const clock = holdableClock();
  test.use({
    acting: true,
    viewport: PHONE,
    plans: { prod: { members: 3, speed: 10, instances: 0, clock } },
    certificate: 'viewer',
  });

  test('the panel collapses and leaves the bottom bar and the end of the page visible', async ({
    board,
    page,
    sim,
  }) => {
    await sim.control.createInstance({ name: 'web-1', member: 'node-2' });
    await board.open();
    await chooseDisplay(page, 'Dark');
    clock.hold();
    await page.request.post('/api/clusters/prod/actions', {
      headers: { 'x-rollcall': '1' },
      data: { id: randomUUID(), action: { kind: 'evacuate', member: 'node-2', mode: 'migrate' } },
    });
    const panel = page.getByRole('region', { name: 'Actions' });
    await expect(panel.getByRole('listitem')).toContainText('is evacuating node-2');
    await expectAccessible(page, 'a running action');
    await expect(async () => {
      await page.evaluate('scrollTo(0, document.body.scrollHeight)');
      await expectNoOverlap(panel.or(menuOf(page)).or(page.getByRole('main')), 'at the end of the page');
    }).toPass();

    await panel.getByRole('button', { name: 'Collapse' }).click();
    await expect(panel.getByRole('listitem')).toHaveCount(0);
    await expect(panel).toContainText('1 running');
    await panel.getByRole('button', { name: 'Expand' }).click();
    await expect(panel.getByRole('listitem')).toHaveCount(1);
    clock.go();
  });
});
