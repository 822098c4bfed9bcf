import { LOOKS, WALL_DARK, WIDE_DARK, dress, exposeInMotion, photograph } from './camera.ts';
import type { Scenery } from './scenery.ts';

/** Takes screenshots while members fail and recover. Leaves the cluster without quorum. */
export async function takeBoard({ cluster, page, url, watch }: Scenery): Promise<void> {
  const says = (sentence: RegExp) =>
    page.getByRole('heading', { level: 1 }).filter({ hasText: sentence }).waitFor();
  const row = (name: string) => page.getByRole('row').filter({ has: page.getByRole('rowheader', { name }) });

  await page.goto(url);
  await says(/^All 3 members are online and reachable\.$/);
  await row(cluster.memberNames[0] ?? '')
    .filter({ hasText: /Online.*1\d\ss/ })
    .waitFor();
  await photograph(page, 'healthy', LOOKS);
  await page.goto(`${url}/settings`);
  await page.getByRole('heading', { level: 1, name: 'Settings' }).waitFor();
  await photograph(page, 'settings', [WIDE_DARK]);
  await page.goBack();

  const leader = await cluster.leader();
  const [follower = '', other = ''] = cluster.memberNames.filter((name) => name !== leader).toReversed();
  await cluster.freeze(follower);
  await says(new RegExp(`^${follower} has been offline for [5-9]\\ss`));
  await row(follower).filter({ hasText: 'no response' }).waitFor();
  await photograph(page, 'offline', LOOKS);
  await row(follower).click();
  await says(new RegExp(`^${follower}$`));
  // Charts are lazy-loaded.
  await page.locator('canvas').nth(2).waitFor();
  await photograph(page, 'member', [WIDE_DARK]);
  await page.goBack();
  await photographWall({ cluster, page, url, watch });

  await cluster.thaw(follower);
  await says(/^All 3 members are online and reachable\.$/);
  await cluster.kill(other);
  await cluster.kill(leader);
  await says(/^Quorum is lost: 1 of 3 voters reachable/);
  // Wait until the status reported by LXD is stale and only the probe result remains.
  await row(leader).filter({ hasText: 'Unknown' }).waitFor();
  await photograph(page, 'quorum-lost', LOOKS);
}

/** Captures the wall with one member offline, and again with the proxy frozen. */
async function photographWall({ page, url, watch }: Scenery): Promise<void> {
  const before = page.url();
  const says = (sentence: RegExp) => page.getByRole('heading', { level: 1 }).filter({ hasText: sentence });
  await dress(page, WALL_DARK);
  await page.goto(`${url}/wall`);
  await says(/has been offline for/).waitFor();
  await exposeInMotion(page, 'wall-dark-1920.png');
  watch.freeze();
  await says(/^No data for/).waitFor();
  await exposeInMotion(page, 'wall-old-dark-1920.png');
  watch.thaw();
  await says(/has been offline for/).waitFor();
  await page.goto(before);
}
