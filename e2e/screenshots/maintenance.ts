import { findLxd } from '../clusters/lxd.ts';
import { PASSWORD } from '../system/actions-fixture.ts';
import { startRollingFixture } from '../system/rolling-fixture.ts';
import { WIDE_DARK, captureVariants } from './capture.ts';
import { openPage, withCleanup } from './environment.ts';

const TURN_TIMEOUT_MS = 300_000;

/** Captures a maintenance run in its second turn. */
export const captureMaintenance = (): Promise<void> =>
  withCleanup(async (defer) => {
    const software = await findLxd();
    if ('missing' in software) throw new Error(software.missing);
    const { url, maintenance, restartDaemon, latestRun } = await startRollingFixture(software, defer);
    const page = await openPage(defer);
    await page.request.post(`${url}/api/session`, {
      headers: { 'x-rollcall': '1' },
      data: { name: 'ana', password: PASSWORD },
    });

    await maintenance('start');
    const run = await latestRun();
    const [first = '', second = ''] = run?.members.map(({ name }) => name) ?? [];
    await page.goto(`${url}/clusters/prod/maintenance/${run?.id}`);
    const status = page.getByRole('region', { name: 'Run status' });
    await status.getByText(`${first} is ready for maintenance.`).waitFor();
    await restartDaemon(first);
    await status.getByText(`${second} is ready for maintenance.`).waitFor({ timeout: TURN_TIMEOUT_MS });
    await captureVariants(page, 'maintenance', [WIDE_DARK]);
  });
