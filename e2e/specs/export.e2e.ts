import { readFile } from 'node:fs/promises';
import { checkedStep, expect, test } from '../fixtures.ts';
import { openExportMenu } from '../fixtures/timeline.ts';
import { presetDisplay } from '../fixtures/user-menu.ts';

test('exports the visible or the selected range', { tag: '@slow' }, async ({ board, page, sim }) => {
  await checkedStep(page, 'exports the visible range in each format', async () => {
    await board.open();
    await sim.control.setDescription('node-2', 'rack B2');
    await board.expectEntry('rack B2');
    await presetDisplay(page, 'zone=Europe/Berlin');
    await page.goto('/clusters/prod/timeline?range=all');
    const linkTo = async (format: string) =>
      (await openExportMenu(page)).getByRole('link', { name: `Download ${format}` });
    // Retry until the range, which advances with the clock, includes the change.
    await expect(async () => {
      const download = page.waitForEvent('download');
      await (await linkTo('Markdown')).click();
      const file = await download;
      expect(file.suggestedFilename()).toMatch(/^[\w.-]*prod[\w.-]*\.md$/);
      const text = await readFile(await file.path(), 'utf8');
      expect(text).toMatch(/^# prod/);
      expect(text).toContain('rack B2');
      expect(text).toContain('Europe/Berlin');
    }).toPass();
    // The other formats use the same kind of link, so fetch them directly.
    for (const format of ['CSV', 'JSON']) {
      const response = await page.request.get((await (await linkTo(format)).getAttribute('href')) ?? '');
      const kind = format.toLowerCase();
      expect(response.headers()['content-disposition']).toMatch(
        new RegExp(`^attachment; filename="[\\w.-]*prod[\\w.-]*\\.${kind}"$`),
      );
      const text = await response.text();
      expect(text).toContain('rack B2');
      if (format === 'JSON') expect(() => JSON.parse(text) as unknown).not.toThrow();
    }
  });

  await checkedStep(page, 'the Export menu shows and uses the selected range', async () => {
    const [from, to] = ['2026-01-05T03:00:00Z', '2026-01-05T03:10:00Z'];
    await page.goto(`/clusters/prod/timeline?sel=${from}..${to}`);
    const menu = await openExportMenu(page);
    await expect(menu).toContainText('Selection, 10 min');
    const href = await menu.getByRole('link', { name: 'Download CSV' }).getAttribute('href');
    const { searchParams } = new URL(href ?? '', page.url());
    expect(['from', 'to'].map((name) => Date.parse(searchParams.get(name) ?? ''))).toEqual(
      [from, to].map((time) => Date.parse(time)),
    );
  });
});
