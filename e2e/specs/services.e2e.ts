import { expect, expectAccessible, test } from '../fixtures.ts';

const DAY_MS = 86_400_000;

test.use({
  certificate: 'admin',
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads fixture dependencies from this pattern
  async plans({}, use) {
    await use({
      prod: {
        members: 3,
        speed: 10,
        version: 'lxd-6',
        services: {
          links: [{ name: 'site-b', description: 'Second site', type: 'bidirectional', isReachable: false }],
          replicators: [
            {
              name: 'nightly',
              project: 'dr',
              config: { cluster: 'site-b', schedule: '@daily' },
              last_run_at: new Date(Date.now() - 3 * DAY_MS).toISOString(),
              last_run_status: 'Completed',
            },
          ],
        },
      },
    });
  },
});

test('shows cluster links and replicators with their problems', async ({ board, page }) => {
  await board.open('/clusters/prod');
  const panel = page.getByRole('region', { name: 'Placement and replication' });
  await expect(panel).toContainText('Link to site-b: 127.0.0.191:8443 is unreachable.');
  const looks = page.getByRole('region', { name: 'Worth a look' });
  await expect(looks).toContainText(
    /Replicator nightly of project dr is overdue\. Its last good copy is 3\sd old\./,
  );
  await expect(panel).toContainText(
    'nightly replicates project dr to site-b, @daily; ran 3 d ago (completed).',
  );
  await expect(page.getByText(/^Replicator nightly/)).toHaveCount(1);
  await page.getByRole('link', { name: /things? needs? a look/ }).click();
  await expect(looks).toBeInViewport();
  await expectAccessible(page, 'links and replicators');
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the overview still has its notices', async ({ page }) => {
    await expect(async () => {
      await page.goto('/clusters/prod');
      await expect(page.getByText(/^Replicator nightly/)).toBeVisible({ timeout: 1000 });
    }).toPass();
  });
});
