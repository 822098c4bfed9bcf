import {
  expectAccessibleInBothThemes,
  diskTest as test,
  expect,
  expectNoHorizontalScroll,
  whyNoSmallDisk,
} from '../fixtures.ts';

const missing = await whyNoSmallDisk();
test.skip(missing !== undefined, missing);

test('a full disk is reported on the overview, which stays live', async ({ board, page, disk, sim }) => {
  const note = page.getByRole('region', { name: 'Recording' });
  let revision = 0;
  /** Makes a change that the proxy must record. */
  const change = async (): Promise<void> => {
    revision += 1;
    await sim.control.setDescription('node-1', `v${revision}`);
  };
  await board.open('/clusters/prod?columns=name,status,description');
  await expect(page.getByRole('region', { name: /^Activity/ })).toContainText('The history covers only');
  await expect(note).toBeHidden();

  await disk.fill();
  await expect(async () => {
    await change();
    await expect(note).toBeVisible({ timeout: 2000 });
  }).toPass();
  await expect(note).toContainText(/History is not being recorded since \d\d:\d\d:\d\d UTC: .*\bfull\b/);
  await expect(note).toContainText('Recording resumes automatically.');
  await expect(board.header).toContainText(/live · \d s ago/);
  await change();
  await expect(board.cell('node-1', 'Description')).toHaveText(`v${revision}`);
  await expectAccessibleInBothThemes(page, 'not recording');
  await page.setViewportSize({ width: 390, height: 844 });
  await expectNoHorizontalScroll(page, 'not recording');
  await page.goto('/clusters/prod/members/node-1');
  await expect(note).toBeVisible();

  await disk.free();
  await expect(note).toBeHidden();
});
