import type { Page } from '@playwright/test';
import { expect, expectAccessible, expectNoHorizontalScroll, fingersOn, test } from '../fixtures.ts';

const TAB = '/clusters/prod/members/node-2/usage';
const STEP_MS = 600_000;
const STEPS = 12;
const BURST = 4;
const GAP = 8;

const column = (usual: number, burst = usual): (number | null)[] =>
  Array.from({ length: STEPS }, (_, step) => (step === GAP ? null : step === BURST ? burst : usual));

/** A test's proxy has no history, so this supplies two hours of it. Returns the time of the burst. */
async function serveHistory(page: Page, changes: object = {}): Promise<string> {
  const nowMs = Math.floor(Date.now() / STEP_MS) * STEP_MS;
  const fromMs = nowMs - STEPS * STEP_MS;
  const db = { project: 'shop', name: 'db' };
  const json = {
    nowMs,
    fromMs,
    stepMs: STEP_MS,
    recorded: column(1).map((value) => value !== null),
    instances: [
      {
        ...db,
        isOnZfs: true,
        cpuLimitCores: 4,
        usage: { cpuCores: column(1), memoryBytes: column(2 ** 30) },
        means: { cpuCores: 1, memoryBytes: 2 ** 30 },
      },
      {
        project: 'default',
        name: 'backup',
        usage: {
          cpuCores: column(0, 3.3),
          sentBytesPerSecond: column(0, 2 ** 26),
          readBytesPerSecond: column(0, 2 ** 27),
        },
        means: { cpuCores: 0.3, sentBytesPerSecond: 2 ** 26 / 11, readBytesPerSecond: 2 ** 27 / 11 },
      },
    ],
    others: { count: 198, usage: { cpuCores: column(0.5) }, means: { cpuCores: 0.5 } },
    unaccountedMemoryBytes: column(2 ** 29),
    unmeasured: [{ chart: 'disk', count: 1, onZfs: 1, instances: [db] }],
    load: { values: [], members: [] },
    unnamedLeaders: [],
    unread: [],
    atLimit: { count: 0, instances: [] },
    withProxy: { count: 0, instances: [] },
    ...changes,
  };
  await page.route(/\/api\/clusters\/prod(?:\/members\/node-2)?\/usage\?/, (route) =>
    route.fulfill({ json }),
  );
  return new Date(fromMs + BURST * STEP_MS).toISOString().replace('.000', '');
}

const paramOf = (page: Page, name: string): string | null => new URL(page.url()).searchParams.get(name);

function rangeOf(page: Page): { fromMs: number; lengthMs: number } {
  const [fromMs = Number.NaN, toMs = Number.NaN] = (paramOf(page, 'range') ?? '').split('..').map(Date.parse);
  return { fromMs, lengthMs: toMs - fromMs };
}

test('a tile leads to the table, which names the cause of a past burst', async ({ page }) => {
  await serveHistory(page);
  await page.goto('/clusters/prod/members/node-2');
  await page.getByRole('link', { name: 'Load by instance' }).click();
  const backup = page.getByRole('row', { name: /^backup/ });
  await expect(backup.getByRole('cell').first()).toContainText(/^30%peak 330%/);
  await expect(backup.getByRole('strong').first()).toHaveText('330%');
  await expect(page.getByRole('row', { name: /^shop\/db/ })).toContainText(
    /100% of 400%.*not measured on ZFS/,
  );
  await expect(page.getByRole('figure', { name: 'Disk I/O' })).toContainText('Not measured on ZFS: shop/db.');
  await expect(page.getByRole('row', { name: /^Host and other/ })).toContainText(/512\sMiB/);
  await expectAccessible(page, 'the usage of a member');
});

test('a selected time is in the URL, and the links open it', async ({ page }) => {
  const time = await serveHistory(page);
  await page.goto(TAB);
  await page.getByRole('button', { name: /^peak 330%/ }).click();
  await expect.poll(() => paramOf(page, 'time')).toBe(time);
  await page.reload();
  await expect(page.getByRole('row', { name: /^backup/ })).toContainText(/^backup330%/);
  await expect(page.locator('.u-cursor-x:not(.u-off)')).toHaveCount(4);
  for (const [name, param] of [
    ['backup', 'time'],
    ['Dashboard at this time', 'at'],
  ] as const) {
    const href = await page.getByRole('link', { name, exact: true }).getAttribute('href');
    expect(decodeURIComponent(href ?? '')).toContain(`?${param}=${time}`);
  }
  await page.getByRole('button', { name: 'Show the whole range' }).click();
  await expect(page.getByRole('heading', { name: /^Means since/ })).toBeVisible();
});

test('a drag zooms in, and Back zooms out', async ({ page }) => {
  await serveHistory(page);
  await page.goto(TAB);
  const chart = page.locator('.u-over').first();
  const request = page.waitForRequest(/usage\?range=\d+m&at=/);
  await chart.hover({ position: { x: 20, y: 40 } });
  await page.mouse.down();
  await chart.hover({ position: { x: 160, y: 40 } });
  await page.mouse.up();
  await request;
  expect([paramOf(page, 'range'), paramOf(page, 'time')]).toEqual([expect.stringMatching(/Z\.\..*Z$/), null]);
  await expect(page.getByRole('link', { name: /\d:\d\d to .*\d:\d\d$/ })).toHaveAttribute('aria-current');
  await page.mouse.move(0, 0);
  await expect(page.getByRole('heading', { name: /^Means from .* to / })).toBeVisible();
  await page.goBack();
  await expect.poll(() => paramOf(page, 'range')).toBeNull();
});

test('the focus stays when the range changes', async ({ page }) => {
  await serveHistory(page);
  await page.goto(TAB);
  const slider = page.getByRole('slider', { name: 'Memory over time' });
  await slider.press('Home');
  await expect.poll(() => paramOf(page, 'time')).not.toBeNull();
  await page.getByRole('link', { name: '1 h' }).press('Enter');
  await expect(page.getByRole('link', { name: /\d:\d\d to / })).toBeFocused();

  await slider.focus();
  await page.goBack();
  await expect(page.getByRole('link', { name: '24 h' })).toHaveAttribute('aria-current');
  await expect(page.locator('main [aria-busy=true]')).toHaveCount(0);
  await expect(slider).toBeFocused();
});

test('selecting the first step of a preset keeps the range', async ({ page }) => {
  await serveHistory(page);
  await page.goto(`${TAB}?range=1h`);
  const slider = page.getByRole('slider', { name: 'CPU over time' });
  await slider.press('Home');
  await expect.poll(() => paramOf(page, 'time')).not.toBeNull();
  expect(rangeOf(page).fromMs).toBe(Date.parse(paramOf(page, 'time') ?? ''));
  await page.keyboard.press('ArrowRight');
  await expect(slider).toHaveValue('1');
  await expect(slider).toBeFocused();
  await page.keyboard.press('Escape');
  await expect.poll(() => paramOf(page, 'range')).toBe('1h');
});

test("the cluster's usage lists all instances with their members", async ({ page }) => {
  const figures = { processes: { mean: 12, peak: 39 } };
  const php = {
    project: 'default',
    name: 'php',
    member: 'node-1',
    processLimit: 40,
    figures,
    atLimit: ['processes'],
  };
  await serveHistory(page, { all: [php] });
  await page.goto('/clusters/prod');
  await page.getByRole('link', { name: 'Memory: usage by instance' }).click();
  await page.getByText('All instances').click();
  await expect(page.getByRole('table', { name: 'Usage of all instances' })).toContainText(
    /php on node-1Reached its process limit.*39 of 40/,
  );
  await expectAccessible(page, 'the usage of a cluster');
});

test('the instances that reached a limit are named, and the rest are in the list', async ({ page }) => {
  const lastAtMs = Math.floor(Date.now() / STEP_MS) * STEP_MS - STEP_MS;
  const db = { project: 'shop', name: 'db', figures: ['cpu', 'memory'], lastAtMs };
  await serveHistory(page, { atLimit: { count: 3, instances: [db] }, all: [] });
  await page.goto(TAB);
  const line = page.getByRole('paragraph').filter({ hasText: 'Reached a limit:' });
  await expect(line).toHaveText('Reached a limit: shop/db (CPU and memory) and 2 more');
  const href = await line.getByRole('link').getAttribute('href');
  expect(Date.parse(new URL(href ?? '', page.url()).searchParams.get('time') ?? '')).toBe(lastAtMs);
  await expectAccessible(page, 'the limits that were reached');
  await line.getByRole('button', { name: '2 more' }).click();
  await expect.poll(() => paramOf(page, 'list')).toBe('all');
  await expect(line).toHaveCount(1);
});

test("a moved instance's load belongs to the member that it was on", async ({ page }) => {
  const members = [
    { name: 'node-1', fromMs: 0 },
    { name: 'node-2', fromMs: Date.now() - 3 * STEP_MS },
  ];
  const usage = { usage: { cpuCores: column(0, 3.3) }, means: { cpuCores: 0.3 } };
  await serveHistory(page, {
    instances: [{ project: 'default', name: 'job', member: 'node-2', members, ...usage }],
  });
  await page.goto('/clusters/prod/usage');
  const name = page.getByRole('rowheader', { name: /^job/ });
  await expect(name).toHaveText('job on node-1, then node-2');
  const { height } = (await name.boundingBox()) ?? {};
  await page.getByRole('button', { name: /^peak 330% .* on node-1$/ }).click();
  await expect(name).toHaveText('job on node-1');
  expect(await name.boundingBox()).toMatchObject({ height });
  await page.getByRole('slider', { name: 'CPU over time' }).press('End');
  await expect(name).toHaveText('job on node-2');
});

test('the keyboard selects a time in all charts, and a gap has no data', async ({ page }) => {
  await serveHistory(page);
  await page.goto(TAB);
  const slider = page.getByRole('slider', { name: 'CPU over time' });
  for (let step = STEPS - 1; step > GAP; step--) {
    await slider.press('ArrowLeft');
    await expect(page.getByRole('slider', { name: 'Memory over time' })).toHaveValue(String(step - 1));
  }
  await expect(slider).toHaveAttribute('aria-valuetext', /no data$/);
  await slider.press('Escape');
  await expect.poll(() => paramOf(page, 'time')).toBeNull();
});

test('the rows hold still while the pointer moves over a chart', async ({ page }) => {
  await serveHistory(page);
  await page.goto(TAB);
  const last = page.getByRole('row', { name: /^Host and other/ });
  const chart = page.locator('.u-over').first();
  await expect(page.locator('.u-over')).toHaveCount(4);
  const box = await last.boundingBox();
  await chart.hover();
  await expect(page.getByRole('heading', { name: /^At / })).toBeVisible();
  expect(await last.boundingBox()).toEqual(box);
  expect(paramOf(page, 'time')).toBeNull();
});

test('pointing at a row highlights its area', async ({ page }) => {
  await serveHistory(page);
  await page.goto(TAB);
  const canvas = page.getByRole('figure', { name: 'CPU' }).locator('canvas');
  const pixels = (): Promise<string> => canvas.screenshot().then((image) => image.toString('base64'));
  await canvas.waitFor();
  await page.getByRole('rowheader', { name: 'backup' }).hover();
  const before = await pixels();
  await page.getByRole('rowheader', { name: 'shop/db' }).hover();
  await expect.poll(pixels).not.toBe(before);
});

test('a member without recorded usage says why it has no charts', async ({ page }) => {
  await serveHistory(page, { instances: [], others: { count: 0, usage: {}, means: {} } });
  await page.route('**/instance-usage?*', async (route) => {
    const usage: { part: object } = await (await route.fetch()).json();
    await route.fulfill({ json: { ...usage, part: { ...usage.part, status: 'refused' } } });
  });
  await page.goto(TAB);
  await expect(page.getByRole('main')).toContainText('cannot read metrics');
  await expect(page.getByRole('link', { name: 'How to grant access' })).toBeVisible();
});

test('after a single reading, a chart of rates says that it needs another', async ({ page }) => {
  await serveHistory(page, {
    recorded: column(0, 1).map((value) => value === 1),
    instances: [
      {
        project: 'shop',
        name: 'db',
        usage: { memoryBytes: column(2 ** 30) },
        means: { memoryBytes: 2 ** 30 },
      },
    ],
  });
  await page.goto(TAB);
  await expect(page.getByRole('figure', { name: 'Network' })).toContainText('Too little history');
  await expect(page.getByRole('figure', { name: 'Memory' }).locator('canvas')).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a tap selects a time', async ({ page }) => {
    await serveHistory(page);
    await page.goto(TAB);
    await page.locator('.u-over').first().tap();
    await expect.poll(() => paramOf(page, 'time')).not.toBeNull();
    await expectNoHorizontalScroll(page, 'the usage of a member');
  });

  test('a pinch zooms in, and so does a drag after a long press', async ({ page }) => {
    await serveHistory(page);
    await page.goto(TAB);
    const chart = page.locator('.u-over').first();
    const fingers = await fingersOn(page);
    await chart.scrollIntoViewIfNeeded();
    const { x = 0, y = 0, width = 0 } = (await chart.boundingBox()) ?? {};
    const place = (share: number) => ({ x: x + share * width, y: y + 40 });
    const axisMs = (STEPS - 1) * STEP_MS;

    await fingers.down(place(0.3), place(0.7));
    await fingers.move(place(0.1), place(0.9));
    await fingers.up();
    await expect.poll(() => rangeOf(page).lengthMs / axisMs).toBeCloseTo(0.5, 1);
    await expectNoHorizontalScroll(page, 'a zoomed range');

    await fingers.down(place(0.5));
    await expect(page.locator('.chart + div')).toBeVisible();
    await fingers.move(place(0.75));
    await fingers.up();
    await expect.poll(() => rangeOf(page).lengthMs / axisMs).toBeCloseTo(0.25, 1);
  });
});
