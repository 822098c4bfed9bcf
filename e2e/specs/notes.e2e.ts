import type { Locator, Page } from '@playwright/test';
import { checkedStep, expect, expectAccessible, expectNoHorizontalScroll, test } from '../fixtures.ts';

const notesOf = (page: Page) => {
  const panel = page.getByRole('region', { name: 'Notes', exact: true });
  return {
    panel,
    items: panel.getByRole('list', { name: 'Notes in chronological order' }).locator('> li'),
    write: panel.getByRole('button', { name: 'Add note' }),
    text: panel.getByRole('textbox', { name: 'Note text (Markdown)' }),
    save: panel.getByRole('button', { name: 'Save' }),
  };
};

async function open(page: Page, query = '?range=all'): Promise<ReturnType<typeof notesOf>> {
  await page.goto(`/clusters/prod/timeline${query}`);
  const notes = notesOf(page);
  await expect(notes.write).toBeVisible();
  return notes;
}

async function write(notes: ReturnType<typeof notesOf>, text: string): Promise<void> {
  await notes.write.click();
  await notes.text.fill(text);
  await notes.save.click();
  await expect(notes.text).toBeHidden();
  await expect(notes.write).toBeFocused();
}

const POLL_INTERVAL_MS = 5000;

const act = (item: Locator, name: string): Promise<void> => item.getByRole('button', { name }).click();

test.describe('with two concurrent users', () => {
  test.use({ failedRequestsExpected: true });

  test(
    'a note written by keyboard is shared, and conflicting edits are detected',
    { tag: '@slow' },
    async ({ page, newVisitor }) => {
      const written = '**Power** failed in `rack B2`';
      await page.clock.install();
      const notes = await open(page);
      const other = await newVisitor();
      await other.page.clock.install();
      const others = await open(other.page);
      await expect(notes.panel).toContainText('No notes in this time range');
      await notes.write.focus();
      await page.keyboard.press('Enter');
      await expect(notes.text).toBeFocused();
      await page.keyboard.type(written);
      await page.keyboard.press('Control+Enter');
      await expect(notes.write).toBeFocused();
      await expect(notes.items).toHaveCount(1);
      await expect(notes.items.locator('strong')).toHaveText('Power');
      await expect(notes.items.locator('code')).toHaveText('rack B2');
      await other.page.clock.fastForward(POLL_INTERVAL_MS);
      await expect(others.items.locator('strong')).toHaveText('Power');

      await act(others.items, 'Edit');
      await act(notes.items, 'Edit');
      await expect(notes.text).toHaveValue(written);
      // Changing the query refetches the notes, as happens every full hour. The draft must survive.
      const refetched = page.waitForResponse(/\/notes\?.*deleted/);
      await act(notes.panel, 'Show deleted');
      await refetched;
      await expect(notes.text).toHaveValue(written);

      await others.text.fill('what they say');
      await others.save.click();
      await expect(others.items).toContainText('what they say');
      await notes.text.fill('what I say');
      await page.clock.fastForward(POLL_INTERVAL_MS);
      await expect(notes.panel.getByRole('alert').filter({ hasText: 'changed this note' })).toContainText(
        'what they say',
      );
      await expectAccessible(page, 'a conflict');
      await act(notes.items, 'Keep mine');
      await notes.save.click();
      await expect(notes.items).toContainText('what I say');
      await expect(notes.items.getByRole('button', { name: 'Edit' })).toBeFocused();
      await act(notes.items, 'Earlier versions (2)');
      const earlier = notes.panel.getByRole('list', { name: 'Earlier versions' });
      await expect(earlier).toContainText('what they say');
      await expect(earlier).toContainText('Power');
      await expectAccessible(page, 'what a note said before');
    },
  );
});

test(
  'notes support undoing a delete, saved drafts and pinning to a selection',
  { tag: '@slow' },
  async ({ page, rollcall }) => {
    await checkedStep(page, 'deleting a note can be undone', async () => {
      const notes = await open(page);
      await write(notes, 'not so sure');
      await act(notes.items, 'Delete');
      await expect(notes.items).toHaveCount(0);
      await act(notes.panel, 'Undo');
      await expect(notes.items).toContainText('not so sure');
      await act(notes.items, 'Delete');
      await expect(notes.items).toHaveCount(0);
      await notes.panel.getByRole('button', { name: 'Show deleted' }).click();
      await expect(notes.items).toContainText('not so sure');
      await expectAccessible(page, 'a deleted note');
    });

    await checkedStep(page, 'a draft survives a reload', async () => {
      const notes = await open(page);
      await notes.write.click();
      await notes.text.fill('half a th');
      await page.reload();
      await expect(notes.text).toHaveValue('half a th');
      await notes.panel.getByRole('button', { name: 'Cancel' }).click();
      await page.reload();
      await expect(notes.write).toBeVisible();
      await expect(notes.text).toBeHidden();
    });

    await checkedStep(page, 'a note is attached to the selection and links back to it', async () => {
      const { observedAtMs } = (await rollcall.cluster('prod')).snapshot;
      const [from, to] = [observedAtMs - 60_000, observedAtMs - 30_000].map((atMs) =>
        new Date(atMs).toISOString(),
      );
      const notes = await open(page, `?range=15m&sel=${from}..${to}`);
      await notes.write.click();
      await expect(notes.panel.getByRole('button', { name: 'Selection' })).toHaveAttribute(
        'aria-pressed',
        'true',
      );
      await notes.text.fill('in there');
      await notes.save.click();
      await page.getByRole('button', { name: 'Clear selection' }).click();
      await expect(page).not.toHaveURL(/[?&]sel=/);
      await notes.items.getByRole('link').first().click();
      await expect(page).toHaveURL(/[?&]sel=/);
      await expect(page.getByRole('region', { name: 'Summary' })).toContainText('of the selection');
    });
  },
);

const HOSTILE = [
  '<img src=x onerror=alert(1)><script>alert(2)</script>',
  '[click](javascript:alert(3)) [data](data:text/html,x)',
  '![x](https://x.example/y.png)',
  `${'x'.repeat(600)} \u202Eenod`,
  '```\n</pre><iframe>\n```',
].join('\n\n');

test("a note's Markdown cannot inject HTML, images or unsafe links", async ({ page }) => {
  const notes = await open(page);
  await write(notes, HOSTILE);
  await expect(notes.items).toContainText('onerror=alert(1)');
  await expect(notes.items.locator('img, script, iframe')).toHaveCount(0);
  await expect(notes.items.locator('a[target]')).toHaveCount(1);
  for (const width of [1440, 390]) {
    await page.setViewportSize({ width, height: 900 });
    await expectNoHorizontalScroll(page, `a hostile note, ${width} wide`);
  }
  await expectAccessible(page, 'a hostile note');
});

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 844 } });

  test('a note is written and deleted', { tag: '@slow' }, async ({ page }) => {
    const notes = await open(page);
    await notes.write.tap();
    await notes.text.fill('by thumb');
    await notes.save.tap();
    await expect(notes.items).toContainText('by thumb');
    await notes.items.getByRole('button', { name: 'Delete' }).tap();
    await expect(notes.items).toHaveCount(0);
  });
});

test.describe('after a lost response', () => {
  test.use({ failedRequestsExpected: true });

  test(
    'a retry after a reload adds no note, but a new submission does',
    { tag: '@slow' },
    async ({ page }) => {
      const notes = await open(page, '?range=15m');
      await page.route(
        (url) => url.pathname.endsWith('/notes') && url.search === '',
        async (route) => {
          await route.fetch();
          await route.abort();
        },
        { times: 1 },
      );
      await notes.write.click();
      await notes.text.fill('Power cycled');
      await notes.save.click();
      await expect(notes.panel.getByRole('alert')).not.toBeEmpty();
      await page.reload();
      await notes.save.click();
      await expect(notes.text).toBeHidden();
      await expect(notes.items).toHaveCount(1);
      await write(notes, 'Power cycled');
      await expect(notes.items).toHaveCount(2);
    },
  );
});
