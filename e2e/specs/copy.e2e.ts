import {
  argumentsIn,
  awaitKeyboard,
  checkedStep,
  expect,
  expectAccessible,
  readClipboard,
  test,
} from '../fixtures.ts';

/** Simulates plain HTTP on a remote host, where the Clipboard API is unavailable. */
const NO_CLIPBOARD = `Object.defineProperty(navigator, 'clipboard', { value: undefined })`;
const NO_COPYING = `${NO_CLIPBOARD}; document.execCommand = () => false;`;

test.describe('names with shell metacharacters', () => {
  const NAMES = ["it's $(reboot) `id`", '-force', 'a:b "c" !!', 'new\nline'];
  test.use({ plans: { prod: { speed: 10, memberNames: NAMES } } });

  test('reach the client unchanged', { tag: '@slow' }, async ({ board, page, context }) => {
    await context.grantPermissions(['clipboard-write']);
    const expected = [
      ["it's $(reboot) `id`", ["it's $(reboot) `id`"]],
      ['-force', ['--', '-force']],
      ['a:b "c" !!', ['local:a:b "c" !!']],
    ] as const;
    for (const [name, rest] of expected) {
      await page.goto(`/clusters/prod/members/${encodeURIComponent(name)}`);
      await expect(board.title).toHaveText(name);
      await board.openCommands();
      await page.getByRole('button', { name: 'Copy command: Show member details', exact: true }).click();
      await expect(page.getByRole('status').filter({ hasText: 'Copied' })).toBeVisible();
      const command = await readClipboard(page);
      expect(await argumentsIn(command), command).toEqual(['cluster', 'show', ...rest]);
    }
    await page.goto(`/clusters/prod/members/${encodeURIComponent('new\nline')}`);
    await expect(await board.openCommands()).toContainText('control characters');
    await expect(
      page.getByRole('button', { name: 'Copy command: Show member details', exact: true }),
    ).toHaveCount(0);
  });
});

test(
  'a copy button confirms, works without the Clipboard API and reports failure',
  { tag: '@slow' },
  async ({ board, page, context }) => {
    const copyButton = async () =>
      (await board.openCommands()).getByRole('button', { name: 'Copy command: Show member details' });
    await checkedStep(page, 'copies and shows a temporary confirmation', async () => {
      await context.grantPermissions(['clipboard-write']);
      await page.goto('/clusters/prod/members/node-2');
      await expect(board.title).toHaveText('node-2');
      const copied = page.getByRole('status').filter({ hasText: 'Copied' });
      await board.started();
      await (await copyButton()).press('Enter');
      await expect(copied).toHaveCount(1);
      expect(await readClipboard(page)).toBe('lxc cluster show node-2');
      await expectAccessible(page, 'something was copied');
      await expect(copied).toHaveCount(0);
    });

    await checkedStep(page, 'copies without the Clipboard API', async () => {
      await page.addInitScript(NO_CLIPBOARD);
      // Use a name that is not already in the clipboard.
      await page.goto('/clusters/prod/members/node-3');
      await expect(board.title).toHaveText('node-3');
      await awaitKeyboard(page);
      await (await copyButton()).click();
      await expect(page.getByRole('status').filter({ hasText: 'Copied' })).toBeVisible();
      await page.keyboard.press('Control+k');
      const field = page.getByRole('combobox', { name: /^Find/ });
      await expect(field).toBeFocused();
      await page.keyboard.press('Control+v');
      await expect(field).toHaveValue('lxc cluster show node-3');
    });

    await checkedStep(page, 'reports blocked clipboard access', async () => {
      await page.addInitScript(NO_COPYING);
      await page.goto('/clusters/prod/members/node-2');
      await expect(board.title).toHaveText('node-2');
      await (await copyButton()).click();
      const refusal = page.getByRole('status').filter({ hasText: 'The browser blocked clipboard access' });
      await expect(refusal).toBeVisible();
    });
  },
);

test.describe('a relative time', () => {
  test.use({ certificate: 'viewer', plans: { prod: { members: 1, speed: 10, instances: 0 } } });

  test('shows the exact time on hover and focus', { tag: '@slow' }, async ({ page, sim }) => {
    await sim.control.createInstance({ name: 'db-1', member: 'node-1', status: 'Running' });
    await page.goto('/clusters/prod/instances/default/db-1');
    await awaitKeyboard(page);
    const time = page
      .getByRole('main')
      .getByText(/^Read /)
      .getByRole('time')
      .first();
    const hint = page.locator('[popover].hint');
    await time.hover();
    await expect(hint).toHaveText(/^\d\d:\d\d:\d\d UTC$/);
    await expect(hint).toBeInViewport({ ratio: 1 });
    await expectAccessible(page, 'an exact time is shown');
    await page.mouse.move(0, 0);
    await expect(hint).toBeHidden();

    await time.focus();
    await page.keyboard.press('Shift+Tab');
    await expect(hint).toBeHidden();
    await page.keyboard.press('Tab');
    await expect(time).toBeFocused();
    await expect(hint).toHaveText(/^\d\d:\d\d:\d\d UTC$/);
    await page.keyboard.press('Escape');
    await expect(hint).toBeHidden();
    await page.keyboard.press('Tab');
    await expect(time).not.toBeFocused();
  });
});
