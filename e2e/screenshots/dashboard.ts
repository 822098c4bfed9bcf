import { WIDE_DARK, captureVariants, visit } from './capture.ts';
import { CLUSTER, type ScreenshotEnvironment } from './environment.ts';

/** Captures the pages that need no history. */
export async function captureDashboard({ page, url }: ScreenshotEnvironment): Promise<void> {
  await page.goto(url);
  // By then, Rollcall has read the usage of the members.
  await page
    .getByRole('row')
    .filter({ hasText: /Online.*1\d\ss/ })
    .first()
    .waitFor();
  await visit(page, `${url}/clusters/${CLUSTER}/resilience`);
  await page.getByRole('table', { name: 'If a member fails' }).waitFor();
  await captureVariants(page, 'resilience', [WIDE_DARK]);
  await visit(page, `${url}/settings`);
  await captureVariants(page, 'settings', [WIDE_DARK]);
}
