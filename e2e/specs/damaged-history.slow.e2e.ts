import { expect, historyTest } from '../fixtures.ts';
import { damageHistory } from '../fixtures/history.ts';

const test = historyTest.extend({
  async dataDir({ dataDir }, use) {
    damageHistory(dataDir);
    await use(dataDir);
  },
});
test.use({ past: { members: 3, days: 1 } });

test('a damaged database is reported with a link to the restore steps', async ({ board, page }) => {
  await board.open('/clusters/prod');
  const note = page.getByRole('region', { name: 'Recording' });
  await expect(note).toContainText('database is damaged');
  await expect(note).not.toContainText('resumes');
  await note.getByRole('link', { name: 'restore a backup' }).click();
  await expect(page.getByRole('heading', { name: 'Restore' })).toBeInViewport();
});
