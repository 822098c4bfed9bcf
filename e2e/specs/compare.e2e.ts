import type { Page } from '@playwright/test';
import { checkedStep, expect, expectAccessible, expectNoHorizontalScroll, test } from '../fixtures.ts';
import { WITH_PROBES } from '../fixtures/dashboard.ts';

const compareOf = (page: Page) => {
  const differs = page.getByRole('region', { name: 'Differences' });
  return {
    differs,
    row: (member: string, what: string) =>
      differs
        .getByRole('rowgroup')
        .filter({ has: page.getByRole('rowheader', { name: member, exact: true }) })
        .getByRole('row')
        .filter({ has: page.getByRole('rowheader', { name: what, exact: true }) }),
    before: page.getByRole('region', { name: 'Before' }),
    after: page.getByRole('region', { name: 'After' }),
  };
};

const iso = (atMs: number): string => new Date(atMs).toISOString();

test('compares two times field by field and summarizes the interval', async ({
  board,
  page,
  rollcall,
  sim,
}) => {
  await board.open(WITH_PROBES);
  await expect(board.title).toHaveText('All 3 members are online');
  const before = (await rollcall.cluster('prod')).snapshot.observedAtMs;
  await sim.control.freeze('node-3');
  await expect(board.statusCell('node-3')).toContainText('Offline');
  await expect(board.probeCell('node-3')).toContainText('no response');
  const seen = (await rollcall.cluster('prod')).snapshot.observedAtMs;
  // Let the outage last long enough to appear in the summary.
  await expect
    .poll(async () => (await rollcall.cluster('prod')).snapshot.observedAtMs)
    .toBeGreaterThan(seen + 1000);
  const after = (await rollcall.cluster('prod')).snapshot.observedAtMs;
  await sim.control.thaw('node-3');
  await expect(board.title).toHaveText('All 3 members are online');

  await page.goto(`/clusters/prod/compare?from=${iso(before)}&to=${iso(after)}`);
  const { row, before: first, after: last } = compareOf(page);
  await expect(row('node-3', 'status')).toContainText(/Online\s*→\s*Offline/);
  await expect(row('node-3', 'reachable')).toContainText(/yes\s*→\s*no/);
  const href = await compareOf(page).differs.getByRole('link', { name: 'node-3' }).getAttribute('href');
  expect(Date.parse(new URL(href ?? '', page.url()).searchParams.get('at') ?? '')).toBe(Math.trunc(after));
  await expect(first).toContainText('OK');
  await expect(last).toContainText('Degraded');
  await expect(first).toContainText('UTC');
  await expectAccessible(page, 'two moments');
  await page.setViewportSize({ width: 390, height: 844 });
  await expectNoHorizontalScroll(page, 'two moments');

  // Swapping the two times gives the same result, with the earlier time first.
  await page.goto(`/clusters/prod/compare?from=${iso(after)}&to=${iso(before)}`);
  await expect(row('node-3', 'status')).toContainText(/Online\s*→\s*Offline/);

  await page.getByRole('link', { name: 'View timeline for this range' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Timeline');
  await expect(page.getByRole('region', { name: 'Summary' })).toContainText('of the visible range');
  const lines = page.getByRole('list', { name: 'Summary of events' });
  await expect(lines).toContainText(/node-3 was (?:offline|unreachable) for /);

  await lines.getByRole('link', { name: 'node-3' }).first().click();
  await expect(page).toHaveURL(/\/clusters\/prod\/members\/node-3\?at=/);
  await expect(page.getByRole('main')).toContainText(/node-3 is (?:offline|unreachable|not running)/);
});

test.describe('with access to instances', () => {
  test.use({ certificate: 'viewer' });

  test(
    'names the instances that changed, and links a deleted one to the earlier time',
    { tag: '@slow' },
    async ({ page, rollcall, sim }) => {
      const create = (name: string, config = {}) =>
        sim.control.createInstance({ project: 'default', name, member: 'node-2', status: 'Running', config });
      await create('legacy', { 'boot.autostart': 'true' });
      await page.goto('/clusters/prod/instances?q=legacy');
      await expect(page.getByRole('row', { name: /legacy/ })).toContainText('Running');
      const observedAtMs = async () => (await rollcall.cluster('prod')).snapshot.observedAtMs;
      // The live list shows an instance before the next snapshot records it.
      await expect.poll(observedAtMs).toBeGreaterThan(Date.now());
      const before = Date.now();
      await expect.poll(observedAtMs).toBeGreaterThan(before);
      await page.goto(`/clusters/prod/compare?from=${iso(before)}&to=now`);
      const changes = page.getByRole('region', { name: 'Instance changes' });
      await expect(changes).toContainText('No changes');

      await sim.control.deleteInstance({ project: 'default', name: 'legacy' });
      await Promise.all(Array.from({ length: 10 }, (_, index) => create(`job-${index}`)));
      await expect(changes).toContainText(/Disappeared 1legacy.*less than an hour old 10/);
      await expect(changes.getByRole('link', { name: 'job-' })).toHaveCount(0);
      await changes.getByRole('button', { name: 'Show 10' }).click();
      await expect(changes.getByRole('link', { name: 'job-' })).toHaveCount(10);
      await expectAccessible(page, 'changed instances');
      await changes.getByRole('link', { name: 'legacy' }).click();
      await expect(page.getByRole('region', { name: 'State', exact: true })).toContainText(
        'legacy is running',
      );
    },
  );
});

test(
  'handles equal, live, unrecorded, missing and timeline-selected times',
  { tag: '@slow' },
  async ({ board, page, rollcall, sim }) => {
    await board.open(WITH_PROBES);
    const atMs = (await rollcall.cluster('prod')).snapshot.observedAtMs;

    await checkedStep(page, 'comparing a time with itself shows no differences', async () => {
      await page.goto(`/clusters/prod/compare?from=${iso(atMs)}&to=${iso(atMs)}`);
      await expect(compareOf(page).differs).toContainText('No differences in the cluster or its members.');
    });

    await checkedStep(page, '"Compare with now" shows live differences', async () => {
      await sim.control.setDescription('node-2', 'rack B2');
      await page.goto(`/clusters/prod?at=${iso(atMs)}`);
      await page.getByRole('link', { name: 'Compare with now' }).click();
      const { row, after } = compareOf(page);
      await expect(after).toContainText('Now');
      await expect(row('node-2', 'description')).toContainText(/(?:empty|none)\s*→\s*rack B2/);
      await sim.control.setDescription('node-2', 'rack C4');
      await expect(row('node-2', 'description')).toContainText('rack C4');
    });

    await checkedStep(page, 'a time before the first record cannot be compared', async () => {
      await page.goto('/clusters/prod/compare?from=2020-01-01T00:00:00Z&to=now');
      await expect(page.getByRole('main')).toContainText('so they cannot be compared');
      await expect(compareOf(page).before).toContainText('No data before');
      await expect(compareOf(page).differs).toBeHidden();
    });

    await checkedStep(page, 'the page asks for a time if the URL has none', async () => {
      await page.goto('/clusters/prod/compare');
      const field = page.getByRole('textbox', { name: /^Go to time/ });
      await field.fill(iso(atMs));
      await field.press('Enter');
      await expect(page).toHaveURL(/[?&]from=/);
      await expect(compareOf(page).before).toBeVisible();
    });

    await checkedStep(page, 'the timeline links to a comparison of its start and end', async () => {
      await page.goto('/clusters/prod/timeline?range=all');
      await page.getByRole('link', { name: 'Compare start and end' }).click();
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('Compare two times');
    });
  },
);
