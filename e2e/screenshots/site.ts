import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type ClusterPlans, closeClusters, startClusters, writeConfig } from '../fixtures/clusters.ts';
import { SITE_HEALTHY, siteWallOf } from '../fixtures/site-wall.ts';
import { startProxy } from '../proxy-process.ts';
import { WALL_DARK, applyVariant, captureAnimated } from './capture.ts';
import { openPage, withCleanup } from './environment.ts';

const numbered = (prefix: string, length: number): string[] =>
  Array.from({ length }, (_, index) => `${prefix}-${String(index + 1).padStart(2, '0')}`);

const PRODUCTION = numbered('compute', 24);
const PLANS: ClusterPlans = {
  production: { memberNames: PRODUCTION, failureDomains: 3, instances: 900 },
  staging: { memberNames: numbered('stage', 5), instances: 100 },
  lab: { memberNames: numbered('lab', 3), product: 'incus', instances: 36 },
  ...Object.fromEntries(
    ['basel', 'ghent', 'graz', 'lyon', 'porto', 'turin'].map((town) => [
      `store-${town}`,
      { standalone: true, memberNames: [town], instances: 5 },
    ]),
  ),
};

/** Lets Rollcall read the instances and their usage. */
const SETTLE_MS = 30_000;

/** Captures the wall of nine simulated clusters: healthy, with a rack down, and with the proxy frozen. */
export const captureSite = (): Promise<void> =>
  withCleanup(async (defer) => {
    const cwd = await mkdtemp(join(tmpdir(), 'rollcall-screenshots-'));
    defer(() => rm(cwd, { recursive: true, force: true }));
    const clusters = await startClusters(PLANS);
    defer(() => closeClusters(clusters));
    await writeConfig(cwd, cwd, { clusters, beatMs: 2000, certificate: 'viewer', runsOn: 'none' });
    const proxy = await startProxy({ cwd });
    defer(() => proxy.kill());
    const page = await openPage(defer);
    const { title } = siteWallOf(page);
    await applyVariant(page, WALL_DARK);
    await page.goto(`${proxy.url}/wall`);
    await page.waitForTimeout(SETTLE_MS);
    await title.filter({ hasText: SITE_HEALTHY }).waitFor();
    await captureAnimated(page, 'wall-healthy-dark-1920.png');

    for (const member of PRODUCTION.filter((_, index) => index % 3 === 2))
      await clusters.get('production')?.control.cutPower(member);
    await title.filter({ hasText: 'rack-3' }).waitFor();
    await page.waitForTimeout(SETTLE_MS);
    await captureAnimated(page, 'wall-dark-1920.png');

    proxy.freeze();
    await title.filter({ hasText: 'No fresh data' }).waitFor();
    await captureAnimated(page, 'wall-old-dark-1920.png');
  });
