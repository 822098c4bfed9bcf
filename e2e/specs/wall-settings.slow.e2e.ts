/** The wall's settings, their effect on the screen, and the page that builds a link with them. */

import type { Page } from '@playwright/test';
import jsQR from 'jsqr';
import { checkedStep, expect, expectAccessible, test, awaitKeyboard } from '../fixtures.ts';
import { HEALTHY_MEMBERS, NOW_MS, evacuated, fakeClustersTest } from '../fixtures/fake-clusters.ts';
import { fullBrowserTest } from '../fixtures/full-browser.ts';
import { pauseClock } from '../fixtures/page-clock.ts';
import { readPng } from '../fixtures/png.ts';
import {
  PHONE,
  SCREENS,
  cutOff,
  expectReadableLayout,
  expectValidLayout,
  fontPx,
  resizeWall,
  wallOf,
} from '../fixtures/wall.ts';

const pictureOf = (page: Page) => page.locator('[data-shifted]');
const dimOf = (page: Page) => page.locator('[data-dimmed]');

fullBrowserTest('the wall can fill the screen, and keeps it awake', async ({ page }) => {
  await checkedStep(page, 'f toggles full screen only on the wall', async () => {
    const full = () => page.evaluate<boolean>('document.fullscreenElement !== null');
    await page.goto('/wall');
    await expect(wallOf(page).age).toContainText(/^live/);
    await awaitKeyboard(page);
    await page.keyboard.press('f');
    await expect.poll(full).toBe(true);
    await page.keyboard.press('f');
    await expect.poll(full).toBe(false);
    await page.keyboard.press('?');
    await expect(page.getByRole('dialog')).toContainText('Toggle full screen');
    await page.goto('/');
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    await awaitKeyboard(page);
    await page.keyboard.press('f');
    await page.keyboard.press('?');
    await expect(page.getByRole('dialog')).toBeVisible();
    expect(await full()).toBe(false);
  });

  await checkedStep(page, 'reacquires the wake lock after the browser releases it', async () => {
    // Record the wake locks that the browser grants.
    await page.addInitScript(`{
      const request = navigator.wakeLock.request.bind(navigator.wakeLock);
      window.wakeLocks = [];
      navigator.wakeLock.request = async (type) => {
        const lock = await request(type);
        window.wakeLocks.push(lock);
        return lock;
      };
    }`);
    const held = () => page.evaluate<boolean[]>('wakeLocks.map(({ released }) => !released)');
    await page.goto('/wall');
    await expect.poll(held).toEqual([true]);
    await page.evaluate('wakeLocks[0].release()');
    await expect.poll(held).toEqual([false, true]);
    // Other pages do not request a wake lock.
    await page.goto('/');
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    await expect.poll(held).toEqual([]);
  });

  await checkedStep(page, 'retries a denied wake lock request', async () => {
    await page.addInitScript(`{
      window.asked = 0;
      navigator.wakeLock.request = () => { window.asked += 1; return Promise.reject(new DOMException('low battery', 'NotAllowedError')); };
    }`);
    await page.clock.install();
    await page.goto('/wall');
    await expect.poll(() => page.evaluate('asked')).toBe(1);
    await page.clock.fastForward(61_000);
    await expect.poll(() => page.evaluate('asked')).toBe(2);
  });

  await checkedStep(page, 'renders without the Wake Lock API', async () => {
    await page.addInitScript('delete Navigator.prototype.wakeLock');
    await page.goto('/wall');
    await expect(wallOf(page).title).toHaveText(/members are online/);
  });
});

/** How long the pointer must rest before the wall hides it. */
const IDLE_MS = 3000;

test.describe(() => {
  // The watchdog would cover the page three intervals after its clock is paused.
  test.use({ beatMs: 30_000 });

  test('the cursor and the exit link show only while the pointer moves', async ({ board, page }) => {
    const main = page.getByRole('main');
    const exit = page.getByRole('link', { name: 'Exit wall' });
    await page.clock.install();
    await page.goto('/wall/prod?theme=light&zone=local');
    await expect(wallOf(page).age).toContainText(/^live/);
    await expect(page.locator('html')).toHaveCSS('color-scheme', 'light');
    await expect(main).toHaveCSS('cursor', 'none');
    await page.mouse.move(100, 100);
    await expectAccessible(page, 'light, with an exit link');

    await pauseClock(page);
    await page.mouse.move(200, 200);
    await expect(exit).toBeVisible();
    await expect(main).not.toHaveCSS('cursor', 'none');
    await page.clock.runFor(IDLE_MS);
    await expect(exit).toBeHidden();
    await expect(main).toHaveCSS('cursor', 'none');
    await page.mouse.move(300, 300);
    await exit.click();
    await page.clock.resume();
    await expect(page).toHaveURL(/\/clusters\/prod$/);
    await expect(board.rows).toHaveCount(3);
  });
});

/** Returns the UTC time `minutes` after the start of the server's clock, as `HH:MM`. */
const clockIn = (minutes: number): string => new Date(NOW_MS + minutes * 60_000).toISOString().slice(11, 16);

fakeClustersTest(
  'night mode dims the screen only at night, until something changes',
  async ({ page, serve }) => {
    const boards = await serve([{ key: 'prod', members: HEALTHY_MEMBERS }]);
    await page.goto(`${boards.url}/wall?night=${clockIn(60)}-${clockIn(120)}`);
    await expect(wallOf(page).age).toContainText(/^live/);
    await expect(dimOf(page)).toHaveCount(0);

    await page.goto(`${boards.url}/wall?night=${clockIn(-60)}-${clockIn(60)}`);
    await expect(wallOf(page).age).toContainText(/^live/);
    await expect(dimOf(page)).toBeVisible();
    const { width, height } = page.viewportSize() ?? { width: 0, height: 0 };
    const box = await dimOf(page).boundingBox();
    expect((box?.x ?? 1) <= 0 && (box?.y ?? 1) <= 0).toBe(true);
    expect((box?.width ?? 0) >= width && (box?.height ?? 0) >= height).toBe(true);
    // All wall text is large, so it needs a 3:1 contrast ratio (WCAG 1.4.3).
    expect(await contrastUnder(page, '--color-soft')).toBeGreaterThan(3);
    boards.show([
      { key: 'prod', members: HEALTHY_MEMBERS.with(2, evacuated('node-3', 0, { roles: ['database'] })) },
    ]);
    await expect(wallOf(page).members).toContainText('Evacuated');
    await expect(dimOf(page)).toHaveCount(0);
  },
);

fakeClustersTest('pixel shifting keeps all text on screen', async ({ page, serve }) => {
  const boards = await serve([{ key: 'prod', members: HEALTHY_MEMBERS }]);
  await page.goto(`${boards.url}/wall`);
  await expect(wallOf(page).age).toContainText(/^live/);
  await expect(pictureOf(page)).toHaveAttribute('data-shifted', /^-?[0-4] -?[0-4]$/);
  const [x, y] = (await pictureOf(page).getAttribute('data-shifted'))?.split(' ') ?? [];
  await expect(pictureOf(page)).toHaveCSS('transform', `matrix(1, 0, 0, 1, ${x}, ${y})`);
  for (const screen of SCREENS) {
    await resizeWall(page, screen);
    // These two offsets cover all four edges.
    for (const corner of ['-4px, -4px', '4px, 4px']) {
      await pictureOf(page).evaluate((picture: { style: { transform: string } }, to) => {
        picture.style.transform = `translate(${to})`;
      }, corner);
      await expectReadableLayout(page, screen, `moved by ${corner}`);
      const outside = await textsOutside(page);
      expect(outside, `${screen.width} wide, moved by ${corner}`).toEqual([]);
    }
  }
  await page.goto(`${boards.url}/wall?shift=off`);
  await expect(pictureOf(page)).toHaveAttribute('data-shifted', '0 0');
});

/** Returns the texts that extend beyond the viewport. */
const textsOutside = (page: Page): Promise<string[]> =>
  page.evaluate(`(() => {
    const walker = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT);
    const outside = [];
    while (walker.nextNode()) {
      const text = walker.currentNode;
      const range = document.createRange();
      range.selectNodeContents(text);
      if (text.parentElement.closest('[aria-hidden], .sr-only') !== null) continue;
      for (const { left, top, right, bottom, width } of range.getClientRects()) {
        if (width > 0 && (left < 0 || top < 0 || right > innerWidth || bottom > innerHeight)) outside.push(text.data);
      }
    }
    return outside;
  })()`);

/** Returns the contrast ratio between a text color and the page background under the dimming overlay. */
const contrastUnder = (page: Page, colour: string): Promise<number> =>
  page.evaluate(`(() => {
    const canvas = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });
    const dim = getComputedStyle(document.querySelector('[data-dimmed]')).backgroundColor;
    const luminance = (name) => {
      const probe = document.body.appendChild(document.createElement('i'));
      probe.style.color = 'var(' + name + ')';
      canvas.fillStyle = getComputedStyle(probe).color;
      probe.remove();
      canvas.fillRect(0, 0, 1, 1);
      canvas.fillStyle = dim;
      canvas.fillRect(0, 0, 1, 1);
      const [r, g, b] = [...canvas.getImageData(0, 0, 1, 1).data].map((v) => (v / 255 <= 0.04045 ? v / 3294.6 : ((v / 255 + 0.055) / 1.055) ** 2.4));
      return 0.2126 * r + 0.7152 * g + 0.0722 * b;
    };
    return (luminance('${colour}') + 0.05) / (luminance('--color-page') + 0.05);
  })()`);

test('invalid settings are listed on the wall and ignored', async ({ page }) => {
  const problems = page.getByRole('alert', { name: 'Invalid settings' });
  await page.goto(`/wall?rotate=30x&scale=9&theme=${encodeURIComponent('<b>'.repeat(50))}`);
  await expect(wallOf(page).title).toHaveText(/members are online/);
  await expect(problems.getByRole('listitem')).toHaveCount(3);
  await expect(problems).toContainText('rotate=30x is not valid: use a duration from 5s to 1h, such as 30s.');
  await expect(problems).toContainText('scale=9 is not valid: use a number from 0.5 to 3, such as 1.2.');
  await page.setViewportSize({ width: 1920, height: 1080 });
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
  const html = page.locator('html');
  const over = await html.evaluate(
    (e: { scrollHeight: number; clientHeight: number }) => e.scrollHeight - e.clientHeight,
  );
  expect(over).toBe(0);
  // The warnings take space from the wall, but must not shrink its text or be truncated.
  await page.goto('/wall/prod?shift=off&rotate=3&zone=Mars/Phobos&night=7&scal=2&foo=bar&at=live');
  await expect(problems.getByRole('listitem')).toHaveCount(5);
  await expect(problems).toContainText('scal=2 is not valid: unknown setting, try scale.');
  await expect(problems).toContainText('and 1 more');
  for (const screen of [...SCREENS, PHONE]) {
    await resizeWall(page, screen);
    await expectValidLayout(page, screen, `below notes, ${screen.width} wide`);
    expect(await cutOff(problems.getByRole('listitem'))).toEqual([]);
  }
  await page.setViewportSize({ width: 1920, height: 1080 });
  // A single cluster fills the screen, whatever the rotation setting.
  await page.goto('/wall?scale=1.2&rotate=5s');
  await expect(wallOf(page).title).toHaveText(/members are online/);
  await expect(page.getByRole('list', { name: 'Clusters' })).toHaveCount(0);
  await expect(problems).toHaveCount(0);
  await expect(page.getByRole('main')).toHaveCSS('font-size', `${Math.ceil((1080 / 45) * 1.2)}px`);
});

const helpOf = (page: Page) => {
  const preview = page.locator('[data-preview]');
  return {
    title: page.getByRole('heading', { level: 1, name: 'Set up a wall display' }),
    form: page.getByRole('region', { name: 'Settings' }),
    preview,
    // The preview is hidden from the accessibility tree, so role queries do not work.
    tiles: preview.locator('ul[aria-label=Members] > li'),
    servers: preview.locator('ul[aria-label=Servers] > li'),
    board: preview.locator('main'),
    link: page.getByRole('region', { name: 'Link' }).locator('output'),
    qr: page.getByRole('img', { name: /QR code/ }),
  };
};

/** Decodes the QR code from a screenshot. */
async function scanned(page: Page): Promise<string | undefined> {
  const { widthPx, heightPx, at } = readPng(await helpOf(page).qr.screenshot());
  const pixels = Uint8ClampedArray.from({ length: widthPx * heightPx * 4 }, (_, index) => {
    const pixel = Math.floor(index / 4);
    return at(pixel % widthPx, Math.floor(pixel / widthPx))[index % 4] ?? 255;
  });
  return jsQR(pixels, widthPx, heightPx)?.data;
}

test.describe('the setup page', () => {
  test.use({ plans: { prod: { members: 3, speed: 10 }, lab: { members: 5, speed: 10 } } });

  test('builds the link with a preview and a QR code', async ({ page, rollcall }) => {
    const { title, form, preview, tiles, servers, board, link, qr } = helpOf(page);
    await page.goto('/');
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    await awaitKeyboard(page);
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog', { name: 'Find' }).getByRole('combobox').fill('set up a wall');
    await page.keyboard.press('Enter');
    await expect(title).toBeVisible();
    await expect(link).toHaveText(`${rollcall.url}/wall`);
    // By default, the preview shows the servers of both clusters.
    await expect(servers).toHaveCount(8);
    await expect(preview).toContainText('prod');

    await form.getByLabel('Cluster').selectOption('prod');
    await expect(tiles).toHaveCount(3);
    await expect(form.getByLabel('Rotate')).toBeDisabled();
    await form.getByLabel('Theme').selectOption('Light');
    await expect(board).toHaveCSS('color-scheme', 'light');
    await form.getByLabel('Theme').selectOption('Dark');
    await expect(board).toHaveCSS('color-scheme', 'dark');
    // The color tokens must also resolve to the preview's theme.
    await expect(preview.locator('> div')).toHaveCSS('background-color', 'rgb(14, 18, 22)');
    await form.getByLabel('Contrast').selectOption('High');
    await expect(preview.locator('> div')).toHaveCSS('background-color', 'rgb(0, 0, 0)');
    await form.getByLabel('Contrast').selectOption('Normal');
    await form.getByLabel('Zone').selectOption('Asia/Dhaka');
    await expect(preview.locator('footer time')).toContainText('GMT+6');
    await form.getByLabel('Last incident').uncheck();
    await expect(preview.locator('ol')).toHaveCount(0);
    const [before = 0] = await fontPx(board);
    await form.getByLabel('Size').fill('1.5');
    await expect(board).toHaveCSS('font-size', `${Math.ceil(before * 1.5)}px`);
    await form.getByLabel('Dim the screen').check();
    await form.getByLabel('From').fill('21:30');

    const query = 'zone=Asia%2FDhaka&scale=1.5&show=quorum%2Cclock%2Cnumbers&night=21%3A30-07%3A00';
    const expected = `${rollcall.url}/wall/prod?${query}`;
    await expect(link).toHaveText(expected);
    expect(await scanned(page)).toBe(expected);
    const box = await qr.boundingBox();
    expect(Math.min(box?.width ?? 0, box?.height ?? 0)).toBeGreaterThanOrEqual(180);
    // The QR code and the preview are visible at the same time.
    await expect(qr).toBeInViewport({ ratio: 1 });
    await expect(preview).toBeInViewport({ ratio: 1 });
    // The form state is stored in the URL.
    await page.reload();
    await expect(link).toHaveText(expected);
    await expect(form.getByLabel('From')).toHaveValue('21:30');
    await expect(page.getByText('Only this machine can open this link')).toBeVisible();

    await page.getByRole('link', { name: 'Open wall' }).click();
    await expect(page).toHaveURL(expected);
    await expect(page.getByRole('main')).toHaveCSS('font-size', `${Math.ceil((720 / 45) * 1.5)}px`);
  });

  test('the preview is inert and follows the link, and invalid settings are flagged', async ({ page }) => {
    await checkedStep(page, 'the preview has a legend, ignores keys and keeps the page title', async () => {
      const { title, preview, servers } = helpOf(page);
      await page.addInitScript(`{
    window.locks = 0;
    const request = navigator.wakeLock.request.bind(navigator.wakeLock);
    navigator.wakeLock.request = (type) => { window.locks += 1; return request(type); };
  }`);
      await page.goto('/help/wall');
      await expect(title).toBeVisible();
      await expect(servers).toHaveCount(8);
      await expect(page).toHaveTitle('Set up a wall display · Rollcall');
      await expect(preview).toHaveAttribute('inert');
      await expect(
        page.getByRole('region', { name: 'Preview' }).getByText(/\bproblem\b.*\bbar\b/s),
      ).toBeVisible();
      expect(await page.evaluate('locks')).toBe(0);
      await expect(page.locator('[data-watchdog]')).toHaveCount(0);
    });

    await checkedStep(page, 'the form shows the rotation and marks invalid values', async () => {
      const { form, preview, link } = helpOf(page);
      await page.goto('/help/wall?link=%2Fwall%3Frotate%3D45s%26scale%3D9%26night%3Dx');
      await expect(preview.locator('ul[aria-label=Clusters] > li')).toHaveText([/prod/, /lab/]);
      await expect(form.getByLabel('Rotate')).toHaveValue('45000');
      await expect(form.getByLabel('Size')).toHaveAttribute('aria-invalid', 'true');
      await expect(form).toContainText('“9” is not valid: use a number from 0.5 to 3, such as 1.2.');
      await expect(form).toContainText(
        '“x” is not valid: use two different times of day, such as 22:00-07:00.',
      );
      await expect(link).toHaveText(/\/wall\?rotate=45s$/);
      await form.getByLabel('Rotate').selectOption('Off (all on one screen)');
      await expect(link).toHaveText(/\/wall$/);
    });

    await checkedStep(page, 'the preview keeps its shape, and the form works by keyboard', async () => {
      const { form, preview, link } = helpOf(page);
      await form.getByLabel('Dim the screen').check();
      await expectAccessible(page, 'wall settings');
      for (const width of [390, 1440]) {
        await page.setViewportSize({ width, height: 900 });
        const box = await preview.boundingBox();
        expect((box?.width ?? 0) / (box?.height ?? 1), `${width} wide`).toBeCloseTo(16 / 9, 1);
      }
      await page.getByRole('button', { name: 'Portrait' }).click();
      const box = await preview.boundingBox();
      expect((box?.width ?? 0) / (box?.height ?? 1)).toBeCloseTo(9 / 16, 1);
      await form.getByLabel('Sound').focus();
      await page.keyboard.press('Space');
      await expect(link).toHaveText(/sound=on/);
      await page.keyboard.press('Tab');
      await expect(form.getByLabel('Shift the image')).toBeFocused();
    });
  });
});
