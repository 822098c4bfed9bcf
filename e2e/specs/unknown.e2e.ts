import type { Dashboard } from '../fixtures.ts';
import { colorsOf, expect, expectAccessible, awaitKeyboard, recordRequests, test } from '../fixtures.ts';
import { WITH_PROBES } from '../fixtures/dashboard.ts';
import { waitUntilHealthy } from '../fixtures/healthy.ts';

const BEAT_MS = 1000;

test.use({ beatMs: BEAT_MS, failedRequestsExpected: true });

/** Checks that no text or color presents a member as healthy. */
async function expectNothingOnline({ page, rows, verdict, header }: Dashboard, well: string[]) {
  await expect(rows.filter({ hasText: 'Online' })).toHaveCount(0);
  await expect(rows.filter({ hasText: / ms\b/ })).toHaveCount(0);
  await expect(verdict).not.toContainText('survives the loss');
  await expect(verdict).not.toContainText('Online');
  await expect(header).not.toContainText(/(?<!not )live · /);
  const shapes = page.locator('svg');
  await expect.poll(async () => (await colorsOf(shapes)).filter((c) => well.includes(c))).toEqual([]);
}

/**
 * Returns the color of the Online icon. Waits for live data first, because the server-rendered data may be
 * stale.
 */
async function onlineColours({ header, statusCell }: Dashboard): Promise<string[]> {
  await expect(header).toContainText(/(?<!not )live · /);
  await expect(statusCell('node-1')).toContainText('Online');
  const colours = await colorsOf(statusCell('node-1').locator('svg'));
  expect(colours).toHaveLength(1);
  return colours;
}

test(
  'a hung proxy or unreachable cluster shows as unknown, not down, and recovers',
  { tag: '@slow' },
  async ({ board, rollcall, sim }) => {
    await board.open(WITH_PROBES);
    const well = await onlineColours(board);
    await awaitKeyboard(board.page);
    rollcall.freeze();

    await expect(board.header).toContainText('disconnected');
    await expect(board.page).toHaveTitle('? Unknown · prod · Rollcall');
    await expect(board.title).toHaveText(/^No data for \d+\ss$/);
    await expect(board.verdict).toContainText('This page cannot reach Rollcall.');
    await expect(board.page.getByText('cannot reach Rollcall')).toHaveCount(1);
    await expectNothingOnline(board, well);
    await expectAccessible(board.page, 'the proxy hangs');

    rollcall.thaw();
    await expect(board.title).toHaveText('All 3 members are online');
    await expect(board.staleBanner).toBeHidden();
    await expect(board.header).toContainText(/live · \d s ago/);

    for (const { name } of await sim.control.members()) await sim.control.freeze(name);

    await expect(board.staleBanner).toContainText('Stale data: last update');
    await expect(board.staleBanner).toContainText('Rollcall is running but cannot read the member list');
    await expect(board.header).toContainText('not live');
    await expect(board.page).toHaveTitle('? Unknown · prod · Rollcall');
    await expect(board.verdict).toContainText(/\(\d+\ss\) · No member of the cluster is responding\./);
    await expect(board.probeCell('node-2')).toContainText('no response');
    await expectNothingOnline(board, well);
    await expect(board.rows.filter({ hasText: 'Offline' })).toHaveCount(0);
    await expectAccessible(board.page, 'the cluster hangs');

    await sim.control.mend();
    await expect(board.title).toHaveText('All 3 members are online');
    await expect(board.staleBanner).toBeHidden();
  },
);

test(
  'proxy loss shows in the overview, settings and palette, and clears without a reload',
  { tag: '@slow' },
  async ({ board, context, newVisitor, rollcall }) => {
    await board.open(WITH_PROBES);
    const well = await onlineColours(board);
    const settings = await context.newPage();
    const staleWarning = settings.getByText('This page may be out of date');
    await settings.goto('/settings');
    await expect(settings.getByRole('heading', { level: 1 })).toHaveText('Settings');
    await expect(staleWarning).toBeHidden();
    // Use a separate context, because opening the settings has already cached the palette's code in this one.
    const { page: searching } = await newVisitor();
    await searching.goto('/clusters/prod');
    // Let the lazy chunks load before stopping the proxy.
    for (const page of [board.page, settings, searching]) await awaitKeyboard(page);
    const requests = recordRequests(board.page);
    await rollcall.kill();

    await expect(board.verdict).toContainText('cannot reach Rollcall');
    await expectNothingOnline(board, well);
    await expect(staleWarning).toBeVisible();
    await searching.keyboard.press('Control+k');
    await expect(searching.getByRole('alert')).toContainText('Rollcall is unreachable');
    await expectAccessible(searching, 'the palette could not be loaded');

    await rollcall.start();
    await expect(board.title).toHaveText('All 3 members are online');
    await expect(board.staleBanner).toBeHidden();
    await expect(staleWarning).toBeHidden();
    // After each stream failure, the page requests the cluster list to learn whether it has to log in.
    // The status strips, the digest and the last incident load separately from the stream.
    const isReconnect = (path: string): boolean =>
      path.startsWith('/api/stream?cluster=prod') ||
      path === '/api/clusters' ||
      path === '/api/digest?cluster=prod&days=7' ||
      path === '/api/incidents?limit=1&cluster=prod' ||
      path === '/api/clusters/prod/trails';
    expect(requests.filter((path) => !isReconnect(path))).toEqual([]);
  },
);

test.describe('a cluster that is down from the start', () => {
  const downTest = test.extend({
    async clusters({ clusters }, use) {
      for (const sim of clusters.values()) {
        for (const { name } of await sim.control.members()) await sim.control.stop(name);
      }
      await use(clusters);
    },
  });

  downTest('is retried until it becomes live', { tag: '@slow' }, async ({ board, sim }) => {
    await board.page.goto('/');
    await expect(board.verdict).toContainText('No member of the cluster is responding.');
    await expect(board.page).toHaveTitle('? Unknown · prod · Rollcall');
    await expect(board.page.getByRole('main')).toContainText('Retrying automatically');
    await expect(board.table).toBeHidden();
    await expectAccessible(board.page, 'nothing has been seen yet');

    await sim.control.mend();
    await expect(board.title).toHaveText('All 3 members are online');
    await expect(board.rows).toHaveCount(3);
  });
});

test(
  'warns that Rollcall is not responding if it hangs before the scripts load',
  { tag: '@slow' },
  async ({ page, rollcall }) => {
    const warning = page.getByText('Rollcall is not responding. This page is out of date.');
    let releaseScripts = (): void => {};
    const scriptsReleased = new Promise<void>((resolve) => (releaseScripts = resolve));
    await page.route('**/assets/*.js', async (route) => {
      await scriptsReleased;
      await route.continue();
    });
    // Without scripts the page never updates, so the cluster must be healthy before it is rendered.
    await waitUntilHealthy(rollcall);
    await page.goto('/clusters/prod', { waitUntil: 'commit' });
    await expect(
      page.getByRole('heading', {
        name: 'All 3 members are online',
      }),
    ).toBeVisible();
    // The fallback heading is hidden once the style sheet has loaded.
    await expect(page.getByRole('heading', { name: 'Rollcall has not started' })).toBeHidden();
    rollcall.freeze();
    await expect(warning).toBeVisible();
    rollcall.thaw();
    await expect(warning).toBeHidden();
    releaseScripts();
    await expect(page.getByRole('button', { name: 'User menu' })).toBeEnabled();
  },
);
