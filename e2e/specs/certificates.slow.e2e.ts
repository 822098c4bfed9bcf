import { expect, expectAccessible, expectNoHorizontalScroll, test } from '../fixtures.ts';

test('the overview and Settings show how to let a restricted certificate read instances', async ({
  board,
  page,
}) => {
  const command = 'lxc auth identity create tls/rollcall --group viewers';
  await board.open();
  await expect(page.getByRole('note', { name: 'Limited access' })).toContainText(command);
  await expect(page.getByRole('list', { name: 'Warnings', includeHidden: true })).toHaveCount(0);

  await page.goto('/settings');
  const monitoring = page.getByRole('row', { name: /^Monitoring/ });
  await expect(monitoring).toContainText(/cannot read instances.* or warnings/);
  await monitoring.getByRole('button', { name: 'Get read access' }).click();
  await expect(page.getByRole('dialog')).toContainText(command);
  await page.keyboard.press('Escape');
  await monitoring.getByRole('button', { name: 'Renew' }).click();
  await expect(page.getByRole('dialog')).toContainText('rollcall enroll --renew prod --config ');
  await expectAccessible(page, 'the renewal');
});

test.describe('with a certificate that reads instances but no warnings', () => {
  test.use({ certificate: 'restrictedWithProjects' });

  test('only Settings mentions the certificate', async ({ board, page }) => {
    await board.open();
    await expect(board.totals).toContainText(/Instances running.*\d+ of \d+/);
    await expect(
      page
        .getByRole('main')
        .getByText(/certificate/)
        .filter({ visible: true }),
    ).toHaveCount(0);
    await page.goto('/settings');
    await expect(page.getByRole('row', { name: /^Monitoring/ })).toContainText(/cannot read .*warnings/);
  });
});

test('a changed cluster certificate is shown with both fingerprints and next steps', async ({
  board,
  rollcall,
  sim,
}) => {
  const before = sim.serverFingerprint;
  // After the restart, the proxy must load the members from its history.
  const recorded = async () =>
    (await rollcall.cluster(`prod?at=${new Date().toISOString()}`)).snapshot.members.length;
  await expect.poll(recorded).toBe(3);
  // A running proxy would accept the new certificate automatically.
  await rollcall.kill();
  const after = await sim.control.updateCertificate();
  await rollcall.start();
  await board.open();
  const panel = board.page.getByRole('region', { name: 'Certificate changed' });
  await expect(panel).toContainText('presented by 3 of 3');
  await expect(panel).toContainText(after);
  await expect(panel).toContainText(before);
  await expect(panel).toContainText(`rollcall enroll --accept ${after} --name prod`);
  await expect(panel).toContainText('lxc info | grep certificate_fingerprint');
  await expect(board.verdict).toContainText(
    `a different certificate (${after.slice(0, 12)}) than the pinned one (${before.slice(0, 12)})`,
  );
  for (const viewport of [
    { width: 1440, height: 900 },
    { width: 390, height: 844 },
  ]) {
    await board.page.setViewportSize(viewport);
    await expect(panel.getByText(after, { exact: true })).toBeVisible();
    await expectNoHorizontalScroll(board.page, 'a changed certificate');
  }
  await expectAccessible(board.page, 'a changed certificate');
});
