import { existsSync } from 'node:fs';
import { chromium } from '@playwright/test';

/** The headless shell is faster, so it is preferred. */
const DEBIAN_CHROMIUM = ['/usr/bin/chromium-headless-shell', '/usr/bin/chromium'];

/** If undefined, Playwright uses its own browser. */
export const CHROMIUM_PATH: string | undefined =
  process.env['ROLLCALL_CHROMIUM'] ?? DEBIAN_CHROMIUM.find(existsSync);

/** The reason to skip browser tests, with the remedy, or undefined if there is a browser. */
export function whyNoChromium(): string | undefined {
  if (CHROMIUM_PATH !== undefined || existsSync(chromium.executablePath())) return undefined;
  return 'Chromium is not installed. Run `npx playwright install chromium`, or on Debian `sudo apt install chromium`, or set ROLLCALL_CHROMIUM to the path of a Chromium or Chrome.';
}
