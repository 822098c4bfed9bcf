/** Checks every page with hostile text in all names and messages from the cluster. */

import type { Page } from '@playwright/test';
import {
  awaitKeyboard,
  expect,
  expectNoInjectedMarkup,
  expectNoHorizontalScroll,
  test,
} from '../fixtures.ts';

const MARKUP = '<img src=x onerror=alert(1)><script>alert(2)</script>';
/** An unterminated right-to-left override, which would also reverse the text that follows it. */
const BACKWARDS = 'node\u202Eenilffo';
const LONG = 'endless'.repeat(1500);
const LINES = 'first line\r\n\n\n\tthird\u2028line\u0000\u001b[31mred\u200B';
const SHEET = '=HYPERLINK("http://evil.example","here")';
const MARKDOWN = '](http://evil.example) **bold** ![x](http://evil.example/x.png) `';
const TEXTS = [MARKUP, BACKWARDS, LONG, LINES, SHEET, MARKDOWN];

test.use({
  plans: { prod: { speed: 10, memberNames: [MARKUP, BACKWARDS, `n-${'x'.repeat(250)}`] } },
  certificate: 'admin',
});

/** Finds text with bidirectional control characters that is not isolated from adjacent text. */
const notIsolated = (page: Page): Promise<string[]> =>
  page.evaluate(`(() => {
    const found = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let text = walker.nextNode(); text !== null; text = walker.nextNode()) {
      if (!/[\\u202a-\\u202e\\u2066-\\u2069]/.test(text.data)) continue;
      if (/\\u202e\\S*\\s+\\S/.test(text.data) && !text.parentElement.closest('pre, code, script')) found.push(text.data.slice(0, 120));
      let element = text.parentElement;
      let apart = false;
      for (;;) {
        const { display, unicodeBidi } = getComputedStyle(element);
        if (unicodeBidi !== 'normal' && unicodeBidi !== 'embed') apart = true;
        if (apart || !display.startsWith('inline') && display !== 'contents') break;
        element = element.parentElement;
      }
      // Text in its own block cannot affect other text.
      if (!apart && element.textContent.trim() !== text.data.trim()) found.push(element.tagName + ': ' + element.textContent.slice(0, 120));
    }
    return found;
  })()`);

test('hostile cluster text stays in its container on every page', async ({ board, sim, page }) => {
  test.slow();
  const dialogs: string[] = [];
  page.on('dialog', (dialog) => {
    dialogs.push(dialog.message());
    void dialog.dismiss();
  });
  const { control } = sim;
  for (const [index, text] of TEXTS.entries()) {
    const member = [MARKUP, BACKWARDS][index % 2] ?? MARKUP;
    await control.setDescription(member, text);
    await control.setFailureDomain(member, text);
    await control.setGroups(member, [text]);
    await control.setGroupDescription(text, text);
    await control.setConfig(member, { [`user.${index}`]: text, 'scheduler.instance': text });
    await control.raiseWarning({ member, type: text, message: text, severity: 'moderate' });
    await control.startOperation({ member, description: text, seconds: 3600 });
    await control.sendLifecycle({ member, action: text, source: text });
    await control.createInstance({ member, name: text, project: text });
  }
  const part = (name: string): string => `/clusters/prod/members/${encodeURIComponent(BACKWARDS)}${name}`;
  const pages = [
    '/clusters/prod',
    '/clusters/prod?columns=name,status,failure-domain,groups,description,url',
    part(''),
    part('/hardware'),
    part('/instances'),
    part('/storage'),
    part('/events'),
    part('/raw'),
    `/clusters/prod/members/${encodeURIComponent(MARKUP)}`,
    '/clusters/prod/activity',
    '/clusters/prod/timeline',
    '/clusters/prod/compare?from=now&to=now',
    '/wall',

    '/help/wall',
    '/settings',
    '/settings/storage',
  ];
  await board.open('/clusters/prod');
  // Check the last values only, because earlier ones may be overwritten within one poll.
  await board.expectEntry('HYPERLINK');
  await board.expectEntry('**bold**');
  for (const path of pages) {
    await page.goto(path);
    await expect(board.title).toBeVisible();
    // Verify that the hostile text is on the page.
    if (path === '/clusters/prod' || path === part(''))
      await expect(page.getByRole('main')).toContainText(BACKWARDS);
    await expect(page).toHaveTitle(/Rollcall|prod/);
    for (const size of [
      { width: 1440, height: 900 },
      { width: 390, height: 844 },
    ]) {
      await page.setViewportSize(size);
      await expectNoInjectedMarkup(page);
      await expectNoHorizontalScroll(page, path);
      expect([path, await notIsolated(page)]).toEqual([path, []]);
    }
    // The browser shows the title on one line next to its own text, so it must have no control characters.
    expect([path, await page.title()]).toEqual([
      path,
      expect.not.stringMatching(/[\p{Cc}\u2028\u202a-\u202e\u2066-\u2069]/u),
    ]);
  }
  await page.setViewportSize({ width: 1440, height: 900 });
  await board.open('/clusters/prod');
  await awaitKeyboard(page);
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('dialog', { name: 'Find' }).getByRole('combobox')).toBeFocused();
  await page.keyboard.type('node');
  await expect(page.getByRole('option').filter({ hasText: 'enilffo' }).first()).toBeVisible();
  await expectNoInjectedMarkup(page);
  expect(await notIsolated(page)).toEqual([]);
  expect(dialogs).toEqual([]);
});
