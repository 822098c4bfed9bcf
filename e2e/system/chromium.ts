import { type Browser, chromium } from '@playwright/test';
import playwrightConfig from '../../playwright.config.ts';

/**
 * Launches Playwright's browser with optional host resolver rules (`MAP name address`), or returns the reason
 * to skip the test.
 */
export async function launchChromium({ resolve }: { resolve?: string } = {}): Promise<
  { browser: Browser } | { missing: string }
> {
  const options = playwrightConfig.use?.launchOptions;
  const args = [
    ...(options?.args ?? []),
    ...(resolve === undefined ? [] : [`--host-resolver-rules=${resolve}`]),
  ];
  try {
    return { browser: await chromium.launch({ ...options, args }) };
  } catch (error) {
    return { missing: `Chromium does not start: ${error instanceof Error ? error.message : String(error)}` };
  }
}
