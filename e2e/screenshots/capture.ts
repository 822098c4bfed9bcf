/** Saves screenshots to docs/screenshots. */

import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';

const OUTPUT_DIR = join(import.meta.dirname, '../../docs/screenshots');

export type ScreenshotVariant = { colorScheme: 'dark' | 'light'; width: number; height: number };
export const WIDE_DARK: ScreenshotVariant = { colorScheme: 'dark', width: 1440, height: 900 };
export const WALL_DARK: ScreenshotVariant = { colorScheme: 'dark', width: 1920, height: 1080 };
export const WIDE_LIGHT: ScreenshotVariant = { ...WIDE_DARK, colorScheme: 'light' };
export const PHONE_DARK: ScreenshotVariant = { colorScheme: 'dark', width: 390, height: 844 };

/** Captures the full page in each variant, as `SUBJECT-dark-1440.png` and so on. */
export async function captureVariants(
  page: Page,
  subject: string,
  variants: readonly ScreenshotVariant[],
): Promise<void> {
  await mkdir(OUTPUT_DIR, { recursive: true });
  for (const variant of variants) {
    await applyVariant(page, variant);
    await capture(page, `${subject}-${variant.colorScheme}-${variant.width}.png`, true);
  }
}

export async function applyVariant(
  page: Page,
  { colorScheme, width, height }: ScreenshotVariant,
): Promise<void> {
  await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
  await page.setViewportSize({ width, height });
}

export async function capture(page: Page, file: string, fullPage: boolean): Promise<void> {
  const path = join(OUTPUT_DIR, file);
  const size = page.viewportSize();
  if (fullPage && size !== null) {
    // Resize the viewport so that fixed elements, such as the mobile menu, appear at the edge of the image.
    const height = await page.evaluate<number>('document.documentElement.scrollHeight');
    await page.setViewportSize({ ...size, height });
  }
  await page.screenshot({ path, animations: 'disabled' });
  if (size !== null) await page.setViewportSize(size);
  process.stdout.write(`${path}\n`);
}

/** Captures without finishing animations, whose end state would be misleading for the wall's data age bar. */
export async function captureAnimated(page: Page, file: string): Promise<void> {
  const path = join(OUTPUT_DIR, file);
  await page.screenshot({ path });
  process.stdout.write(`${path}\n`);
}

export async function captureElement(element: Locator, file: string): Promise<void> {
  const path = join(OUTPUT_DIR, file);
  await element.screenshot({ path, animations: 'disabled' });
  process.stdout.write(`${path}\n`);
}

/** Time for the queries and lazy chunks that follow hydration. */
const QUERIES_MS = 4000;

/** The scripts load after the first frame, so the network is briefly idle before hydration. */
export async function visit(page: Page, url: string): Promise<void> {
  await page.goto(url);
  await page.locator('html[data-started]').waitFor({ state: 'attached' });
  await page.waitForTimeout(QUERIES_MS);
}
