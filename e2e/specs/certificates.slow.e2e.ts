import { expect, expectAccessible, expectNoSidewaysScroll, test } from '../fixtures.ts';

test('the overview shows certificate access, missing rights and both expiry dates', async ({
  board,
  sim,
}) => {
  await board.open();
  const notice = board.page.getByRole('note', { name: 'Limited access' });
  await expect(notice).toHaveCount(1);
  await expect(notice).toContainText('lxc auth identity create tls/rollcall --group viewers');
  await expect(board.page.getByRole('region', { name: 'Warnings' })).toHaveCount(0);

  const button = board.totals.getByRole('button', { name: 'restricted' });
  await expect(button).toBeVisible();
  await expect(button.locator('svg')).toHaveCount(0);
  await button.click();
  const dialog = board.page.getByRole('dialog', { name: 'Certificates' });
  await expect(dialog).toContainText('read-only access to the cluster');
  await expect(dialog).toContainText(sim.serverFingerprint);
  await expect(dialog).toContainText('rollcall enroll --renew prod');
  await expect(dialog.getByText(/^Valid until \d/)).toHaveCount(2);
  await expectAccessible(board.page, 'the certificates');
  await board.page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  await expect(button).toBeFocused();
});

test.describe('with an unrestricted certificate', () => {
  test.use({ certificate: 'admin' });

  test('the overview warns about its write access', async ({ board }) => {
    await board.open();
    const button = board.totals.getByRole('button', { name: 'unrestricted' });
    await expect(button.locator('svg')).toHaveCount(1);
    await button.click();
    await expect(board.page.getByRole('dialog', { name: 'Certificates' })).toContainText(
      'anyone with its key can change anything in the cluster.',
    );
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
    await expect(board.page.getByText('presents a different certificate:').first()).toBeVisible();
    await expectNoSidewaysScroll(board.page, 'a changed certificate');
  }
  await expectAccessible(board.page, 'a changed certificate');
});
