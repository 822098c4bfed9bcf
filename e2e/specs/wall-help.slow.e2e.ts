import type { Page } from '@playwright/test';
import jsQR from 'jsqr';
import { awaitKeyboard, checkedStep, expect, expectAccessible, test } from '../fixtures.ts';
import { readPng } from '../fixtures/png.ts';
import { fontPx } from '../fixtures/wall.ts';

test.use({ plans: { prod: { members: 3, speed: 10 }, lab: { members: 5, speed: 10 } } });

const helpOf = (page: Page) => {
  const preview = page.locator('[data-preview]');
  return {
    title: page.getByRole('heading', { level: 1, name: 'Set up a wall display' }),
    form: page.getByRole('region', { name: 'Settings' }),
    preview,
    // The preview is hidden from the accessibility tree, so role queries do not work.
    tiles: preview.locator('ul[aria-label=Members] > li'),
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

test('builds the link with a preview and a QR code', async ({ page, rollcall }) => {
  const { title, form, preview, tiles, board, link, qr } = helpOf(page);
  await page.goto('/');
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  await awaitKeyboard(page);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog', { name: 'Find' }).getByRole('combobox').fill('set up a wall');
  await page.keyboard.press('Enter');
  await expect(title).toBeVisible();
  await expect(link).toHaveText(`${rollcall.url}/wall`);
  // By default, the preview shows one cluster in the main area and the other beside it.
  await expect(tiles).toHaveCount(5);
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
  await form.getByLabel('Recent changes').uncheck();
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
    const { title, preview, tiles } = helpOf(page);
    await page.addInitScript(`{
    window.locks = 0;
    const request = navigator.wakeLock.request.bind(navigator.wakeLock);
    navigator.wakeLock.request = (type) => { window.locks += 1; return request(type); };
  }`);
    await page.goto('/help/wall');
    await expect(title).toBeVisible();
    await expect(tiles).toHaveCount(5);
    await expect(page).toHaveTitle('Set up a wall display · Rollcall');
    await expect(preview).toHaveAttribute('inert');
    await expect(
      page.getByRole('region', { name: 'Preview' }).getByText(/\boutline\b.*\bbar\b/s),
    ).toBeVisible();
    expect(await page.evaluate('locks')).toBe(0);
    await expect(page.locator('[data-watchdog]')).toHaveCount(0);
  });

  await checkedStep(page, 'the form shows the rotation and marks invalid values', async () => {
    const { form, preview, link } = helpOf(page);
    await page.goto('/help/wall?link=%2Fwall%3Frotate%3D45s%26scale%3D9%26night%3Dx');
    await expect(preview.locator('ul[aria-label=Clusters] > li')).toHaveText([/lab/, /prod/]);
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
});

test('the setup page is accessible, works by keyboard and fits every width', async ({ page }) => {
  const { form, title, preview, link } = helpOf(page);
  for (const theme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme: theme });
    await page.goto(`/help/wall?theme=${theme}`);
    await expect(title).toBeVisible();
    await form.getByLabel('Dim the screen').check();
    await expectAccessible(page, theme);
  }
  for (const width of [390, 1440, 1920]) {
    await page.setViewportSize({ width, height: 900 });
    const over = await page
      .locator('html')
      .evaluate((html: { scrollWidth: number; clientWidth: number }) => html.scrollWidth - html.clientWidth);
    expect(over, `${width} wide`).toBe(0);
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
