/** Saves screenshots to docs/screenshots. */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from '@playwright/test';

const PICTURES = join(import.meta.dirname, '../../docs/screenshots');

export type Look = { colorScheme: 'dark' | 'light'; width: number; height: number };
export const WIDE_DARK: Look = { colorScheme: 'dark', width: 1440, height: 900 };
export const WALL_DARK: Look = { colorScheme: 'dark', width: 1920, height: 1080 };
export const LOOKS: readonly Look[] = [
  WIDE_DARK,
  { colorScheme: 'light', width: 1440, height: 900 },
  { colorScheme: 'dark', width: 390, height: 844 },
];

/** Captures the full page in each variant, as `SUBJECT-dark-1440.png` and so on. */
export async function photograph(page: Page, subject: string, looks: readonly Look[]): Promise<void> {
  await mkdir(PICTURES, { recursive: true });
  for (const look of looks) {
    await dress(page, look);
    await expose(page, `${subject}-${look.colorScheme}-${look.width}.png`, true);
  }
}

export async function dress(page: Page, { colorScheme, width, height }: Look): Promise<void> {
  await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
  await page.setViewportSize({ width, height });
}

export async function expose(page: Page, file: string, fullPage: boolean): Promise<void> {
  const path = join(PICTURES, file);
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
export async function exposeInMotion(page: Page, file: string): Promise<void> {
  const path = join(PICTURES, file);
  await page.screenshot({ path });
  process.stdout.write(`${path}\n`);
}
