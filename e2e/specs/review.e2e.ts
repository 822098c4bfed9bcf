import type { Page } from '@playwright/test';
import { expect, simulateOutage, readClipboard, test } from '../fixtures.ts';
import { openExportMenu } from '../fixtures/timeline.ts';

const reviewOf = (page: Page) => ({
  summary: page.getByRole('region', { name: 'Summary' }),
  lines: page.getByRole('list', { name: 'Summary of events' }),
});

test(
  'summarizes only the selected range, and exports it as Markdown and a link',
  { tag: '@slow' },
  async ({ board, context, page, rollcall, sim, newVisitor }) => {
    await context.grantPermissions(['clipboard-write']);
    await board.open();
    const { observedAtMs } = (await rollcall.cluster('prod')).snapshot;
    const quiet = `${new Date(observedAtMs - 2000).toISOString()}..${new Date(observedAtMs).toISOString()}`;
    await simulateOutage(board, sim.control);
    await page.goto(`/clusters/prod/timeline?range=all&sel=${quiet}`);
    const { summary, lines } = reviewOf(page);
    await expect(summary).toContainText('of the selection');
    await expect(summary).not.toContainText('node-3');
    await page.getByRole('button', { name: 'Clear selection' }).click();
    await expect(summary).toContainText('of the visible range');
    await expect(lines).toContainText(/node-3 was (?:offline|unreachable) for/);

    const clipboard = (): Promise<string> => readClipboard(page);
    const menu = await openExportMenu(page);
    await menu.getByRole('button', { name: 'Copy summary as Markdown' }).click();
    await expect(menu).toContainText('Copied');
    const text = await clipboard();
    expect(text).toMatch(/^\*\*prod, .* UTC to .* UTC\*\*\n\n/);
    expect(text).toMatch(/\n- node-3 was (?:offline|unreachable) for .* s(?:, ongoing at the end)?\n/);
    await menu.getByRole('button', { name: 'Copy link to this view' }).click();
    await expect(async () => expect(await clipboard()).toMatch(/^http/)).toPass();
    const link = await clipboard();
    expect(link).toMatch(/[?&]from=.*&to=/);

    const other = await newVisitor();
    await other.page.goto(link);
    await expect(reviewOf(other.page).lines).toContainText(/node-3 was (?:offline|unreachable) for/);
  },
);
