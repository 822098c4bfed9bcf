import {
  PHONE_DARK,
  WALL_DARK,
  WIDE_DARK,
  WIDE_LIGHT,
  applyVariant,
  captureAnimated,
  captureVariants,
} from './capture.ts';
import { CLUSTER, type ScreenshotEnvironment } from './environment.ts';

/** Takes screenshots while members fail and recover. Leaves the cluster without quorum. */
export async function captureDashboard({ cluster, page, url, watch }: ScreenshotEnvironment): Promise<void> {
  const headline = (sentence: RegExp) =>
    page.getByRole('heading', { level: 1 }).filter({ hasText: sentence }).waitFor();
  const row = (name: string) => page.getByRole('row').filter({ has: page.getByRole('rowheader', { name }) });

  await page.goto(url);
  await headline(/^All 3 members are online/);
  await row(cluster.memberNames[0] ?? '')
    .filter({ hasText: /Online.*1\d\ss/ })
    .waitFor();
  await captureVariants(page, 'healthy', [WIDE_LIGHT]);
  await page.goto(`${url}/clusters/${CLUSTER}/resilience`);
  await page.getByRole('table', { name: 'If a member fails' }).waitFor();
  await captureVariants(page, 'resilience', [WIDE_DARK]);
  await page.goto(`${url}/settings`);
  await page.getByRole('heading', { level: 1, name: 'Settings' }).waitFor();
  await captureVariants(page, 'settings', [WIDE_DARK]);
  await page.goto(url);

  const leader = await cluster.leader();
  const [follower = '', other = ''] = cluster.memberNames.filter((name) => name !== leader).toReversed();
  await cluster.freeze(follower);
  await headline(new RegExp(`^${follower} is unreachable`));
  await page.getByRole('link', { name: 'View incident' }).waitFor();
  await captureVariants(page, 'offline', [WIDE_LIGHT]);
  await captureWall({ cluster, page, url, watch });

  await cluster.thaw(follower);
  await headline(/^All 3 members are online/);
  await cluster.kill(other);
  await cluster.kill(leader);
  await headline(/^Quorum is lost/);
  // Wait until the status reported by LXD is stale and only the probe result remains.
  await row(leader).filter({ hasNotText: 'reports Online' }).waitFor();
  await captureVariants(page, 'quorum-lost', [WIDE_DARK, PHONE_DARK]);
}

/** Captures the wall with one member offline, and again with the proxy frozen. */
async function captureWall({ page, url, watch }: ScreenshotEnvironment): Promise<void> {
  const before = page.url();
  const headline = (sentence: RegExp) =>
    page.getByRole('heading', { level: 1 }).filter({ hasText: sentence });
  await applyVariant(page, WALL_DARK);
  await page.goto(`${url}/wall`);
  await headline(/is unreachable/).waitFor();
  await page.getByText(/^live · /).waitFor();
  await captureAnimated(page, 'wall-dark-1920.png');
  watch.freeze();
  await headline(/^No data for/).waitFor();
  await captureAnimated(page, 'wall-old-dark-1920.png');
  watch.thaw();
  await headline(/is unreachable/).waitFor();
  await page.goto(before);
}
