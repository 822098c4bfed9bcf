import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DAY_MS, MINUTE_MS } from '#core/domain/time.ts';
import { NO_QUORUM } from '#features/demo/story.ts';
import { startProxy } from '../proxy-process.ts';
import {
  PHONE_DARK,
  WIDE_DARK,
  WIDE_LIGHT,
  captureVariants,
  applyVariant,
  capture,
  captureElement,
  visit,
} from './capture.ts';
import { openPage, withCleanup } from './environment.ts';
import { captureReview } from './review.ts';

/** Captures the views that need a day of history, which a new cluster does not have. */
export const captureDemo = (): Promise<void> =>
  withCleanup(async (defer) => {
    const cwd = await mkdtemp(join(tmpdir(), 'rollcall-screenshots-'));
    defer(() => rm(cwd, { recursive: true, force: true }));
    const page = await openPage(defer);
    const startedAtMs = Date.now();
    const proxy = await startProxy({ cwd });
    defer(() => proxy.stop());
    await applyVariant(page, WIDE_LIGHT);

    await visit(page, proxy.url);
    // The demo's members listen on arbitrary ports of this machine, which says nothing about a real cluster.
    await page.getByRole('button', { name: 'Columns' }).click();
    await page.getByRole('checkbox', { name: 'URL' }).click();
    await page.keyboard.press('Escape');
    await visit(page, proxy.url);
    await page.getByText('will be full').waitFor();
    await captureVariants(page, 'healthy', [WIDE_LIGHT]);
    // The demo's first outage begins after two healthy minutes.
    await page.getByRole('heading', { level: 1, name: /is unreachable/ }).waitFor({ timeout: 300_000 });
    const members = page.getByRole('region', { name: /^Members/ });
    await captureElement(members, 'members-table.png');
    await page.getByRole('link', { name: 'View incident' }).waitFor();
    await captureVariants(page, 'offline', [WIDE_DARK, WIDE_LIGHT]);
    await applyVariant(page, WIDE_LIGHT);

    await page.getByRole('heading', { level: 1, name: /^All 5 members are online/ }).waitFor();
    await page.getByRole('link', { name: 'View incident' }).waitFor({ state: 'detached' });
    await members.getByRole('link', { name: 'elm', exact: true }).click();
    await page
      .getByRole('table', { name: /^Outages/ })
      .getByRole('link')
      .first()
      .waitFor();
    await page.getByRole('table', { name: 'Instances' }).getByText('available').first().waitFor();
    await page
      .getByText(/stay down/)
      .first()
      .waitFor();
    await capture(page, 'member-page.png', false);
    await page.getByRole('main').getByRole('link', { name: 'Usage', exact: true }).click();
    await page.locator('canvas').nth(3).waitFor();
    await capture(page, 'member-usage.png', false);
    await visit(page, `${proxy.url}/clusters/demo/activity?range=30d`);
    await capture(page, 'activity.png', false);
    await captureReview(page, proxy.url);

    const withoutQuorumMs = startedAtMs - NO_QUORUM.daysAgo * DAY_MS + (NO_QUORUM.minutes * MINUTE_MS) / 2;
    await visit(page, `${proxy.url}/clusters/demo?at=${new Date(withoutQuorumMs).toISOString()}`);
    await page.getByRole('heading', { level: 1, name: /quorum/i }).waitFor();
    await captureVariants(page, 'quorum-lost', [WIDE_DARK, PHONE_DARK]);
  });
