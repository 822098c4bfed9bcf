import { utimesSync } from 'node:fs';
import { readFile, stat, writeFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import {
  accessSettings,
  type Dashboard,
  expect,
  expectAccessible,
  expectNoHorizontalScroll,
  loginPageOf,
  startUnenrolledCluster,
  test as base,
} from '../fixtures.ts';

type NewCluster = Awaited<ReturnType<typeof startUnenrolledCluster>>;

// oxlint-disable-next-line no-empty-pattern -- Playwright reads fixture dependencies from this pattern
async function newCluster({}, use: (cluster: NewCluster) => Promise<void>): Promise<void> {
  const cluster = await startUnenrolledCluster();
  await use(cluster);
  await cluster.close();
}

const test = base.extend<{ strange: NewCluster; second: NewCluster }>({
  strange: newCluster,
  second: newCluster,
});

const tokenField = (page: Page) => page.getByRole('textbox', { name: 'Trust token' });
const enrollButton = (page: Page) => page.getByRole('button', { name: 'Add cluster' });
const outcomeOn = (page: Page) => page.getByRole('region', { name: 'Result' });

const openClusterMenu = (page: Page) => page.getByRole('button', { name: /^Cluster: / }).click();

async function openEnrollment(page: Page): Promise<void> {
  await openClusterMenu(page);
  await page.getByRole('navigation', { name: 'Clusters' }).getByRole('link', { name: 'Add cluster' }).click();
}

async function enroll(page: Page, token: string, name = 'prod-eu'): Promise<void> {
  await tokenField(page).fill(token);
  await page.getByRole('textbox', { name: 'Cluster name' }).fill(name);
  await enrollButton(page).click();
}

/** Merges keys into the running proxy's configuration file and returns its path. */
async function changeConfig(page: Page, more: object): Promise<string> {
  const path = await page
    .getByRole('main')
    .getByText(/rollcall\.yaml$/)
    .innerText();
  const before: unknown = JSON.parse(await readFile(path, 'utf8'));
  await writeFile(path, JSON.stringify(Object.assign({}, before, more)));
  return path;
}

async function expectLiveDashboard({ page, rows, verdict }: Dashboard, key = 'prod-eu'): Promise<void> {
  await expect(page).toHaveURL(new RegExp(`/clusters/${key}$`));
  await expect(rows).toHaveCount(3);
  await expect(verdict.getByText('OK', { exact: true })).toBeVisible();
  await expect(page.getByText('DEMO')).toHaveCount(0);
}

test.describe('with no cluster configured', () => {
  // The browser logs rejected requests as console errors.
  test.use({ plans: {}, failedRequestsExpected: true });

  test(
    'tokens replace the demo with two live clusters without a restart',
    { tag: '@slow' },
    async ({ board, newVisitor, strange, second }) => {
      const { page } = board;
      await board.open();
      const [other, wall] = [await newVisitor(), await newVisitor()];
      // The URL changes from / only after hydration.
      await expect(page).toHaveURL(/\/clusters\/demo$/);
      const demo = page.url();
      await other.open(demo);
      await wall.page.goto(demo.replace('/clusters/', '/wall/'));
      await expect(wall.page.getByText('DEMO').first()).toBeVisible();

      await page.getByRole('link', { name: 'Add your own' }).click();
      await expect(page.getByRole('heading', { level: 1, name: 'Add a cluster' })).toBeVisible();
      await expect(page).toHaveTitle(/Add a cluster/);
      const commands = page
        .getByRole('main')
        .locator('code')
        .filter({ hasText: /auth identity create|trust add/ });
      await expect(commands.first(), 'an identity that may only view').toContainText(
        'lxc auth identity create tls/rollcall --group viewers',
      );
      await expect(commands.filter({ hasText: '--restricted' }).first()).toBeVisible();
      await expect(enrollButton(page)).toBeDisabled();

      await tokenField(page).fill('bm90IGEgdG9rZW4=');
      await enrollButton(page).click();
      await expect(page.getByRole('alert')).toContainText('This is not a trust token.');
      await expect(tokenField(page)).toBeFocused();
      await expectAccessible(page, 'a refusal');

      // The name is not URL-safe, so the cluster key is derived from it.
      await enroll(page, await strange.token([]), 'Büro Süd');
      await expectLiveDashboard(board, 'buro-sud');
      await expect(board.header).toContainText('Büro Süd');
      // Open demo pages switch to the new cluster automatically.
      await expectLiveDashboard(other, 'buro-sud');
      await expect(wall.page).toHaveURL(/\/wall$/);
      await expect(wall.page.getByText('DEMO')).toHaveCount(0);

      await openEnrollment(page);
      await enroll(page, await strange.token([]), 'Prod EU');
      await expect(page.getByRole('alert')).toContainText('already configured as "Büro Süd"');
      await enroll(page, await second.token([]), 'Prod EU');
      await expectLiveDashboard(board);
      await page.getByRole('button', { name: /Prod EU/ }).click();
      const clusters = page.getByRole('navigation', { name: 'Clusters' });
      await clusters.getByRole('link', { name: /^Büro Süd / }).click();
      await expectLiveDashboard(board, 'buro-sud');
    },
  );

  test(
    'a certificate with write access is flagged before the overview opens',
    { tag: '@slow' },
    async ({ board, strange }) => {
      const { page } = board;
      await page.goto('/enrol');
      const secret = await strange.token(null);
      await enroll(page, secret);
      const outcome = outcomeOn(page);
      await expect(outcome).toContainText('prod-eu added: LXD 5.0.2, 3 members');
      await expect(outcome).toContainText('protect its key');
      await expect(outcome).toContainText('Rollcall is connected');
      await expect(page.getByText(secret)).toHaveCount(0);
      expect(page.url()).not.toContain(secret.slice(0, 20));
      await expectNoHorizontalScroll(page, 'enrolled');
      await expectAccessible(page, 'enrolled');
      const [config = '', , key = ''] = await outcome.getByRole('listitem').allInnerTexts();
      expect(JSON.parse(await readFile(config, 'utf8'))).toMatchObject({ clusters: [{ name: 'prod-eu' }] });
      expect((await stat(key)).mode & 0o777).toBe(0o600);
      await outcome.getByRole('link', { name: 'Open the overview' }).click();
      await expectLiveDashboard(board);
    },
  );

  test(
    'enrollment redirects to the login if accounts were added in the meantime',
    { tag: '@slow' },
    async ({ board, strange }) => {
      const { page } = board;
      await page.goto('/enrol');
      await page.route('**/api/enrolment', async (route) => {
        if (route.request().method() !== 'POST') return route.continue();
        const path = await changeConfig(page, accessSettings);
        // After a reload, enrollment would need a login. The proxy waits while the file keeps being touched.
        const touching = setInterval(() => utimesSync(path, new Date(), new Date()), 25);
        const response = await route.fetch().finally(() => clearInterval(touching));
        return route.fulfill({ response });
      });
      await enroll(page, await strange.token([]));
      await expect(page).toHaveURL(/\/login\?next=%2Fclusters%2Fprod-eu$/);
      await loginPageOf(page).fill('ana', 'correct horse');
      await expectLiveDashboard(board);
    },
  );

  test(
    'the page reports a failed reconnection and keeps retrying',
    { tag: '@slow' },
    async ({ board, strange }) => {
      const { page } = board;
      await page.clock.install();
      await page.goto('/enrol');
      await expect(tokenField(page)).toBeVisible();
      await page.route('**/api/clusters', (route) => route.abort());
      await enroll(page, await strange.token([]));
      const outcome = outcomeOn(page);
      await expect(outcome).toContainText('Rollcall is connecting');
      await expect(outcome.getByRole('link')).toHaveCount(0);
      await page.clock.fastForward(21_000);
      await expect(outcome).toContainText('The cluster is not available yet');
      await expectAccessible(page, 'does not come back');
      await page.unroute('**/api/clusters');
      await expectLiveDashboard(board);
    },
  );

  test(
    'an invalid configuration keeps the demo running and prompts for a restart',
    { tag: '@slow' },
    async ({ board, strange, rollcall }) => {
      const { page } = board;
      await page.goto('/enrol');
      await changeConfig(page, { tls: { cert: 'nowhere.crt', key: 'nowhere.key' } });
      await enroll(page, await strange.token([]));
      const outcome = outcomeOn(page);
      await expect(outcome).toContainText('Restart Rollcall');
      await expect(outcome).toContainText('The configuration is invalid: rollcall.yaml');
      await expect(outcome).toContainText('nowhere.crt');
      await expectNoHorizontalScroll(page, 'start again');
      await expectAccessible(page, 'start again');
      expect((await rollcall.cluster('demo')).snapshot.cluster.demo).toBe(true);
    },
  );
});

test('adds a cluster alongside an already configured one', async ({ board, strange }) => {
  const { page } = board;
  await board.open();
  await openEnrollment(page);
  await enroll(page, await strange.token([]));
  await expectLiveDashboard(board);
  await page.getByRole('button', { name: /prod-eu/ }).click();
  const first = page.getByRole('navigation', { name: 'Clusters' }).getByRole('link', { name: /^prod / });
  await first.click();
  await expect(page).toHaveURL(/\/clusters\/prod$/);
  await expect(board.verdict).toContainText('OK');
});

test.describe('with a login', () => {
  const [ana, ben] = accessSettings.access.accounts;
  const limited = { ...ana, name: 'cleo', clusters: ['prod'] };
  test.use({ failedRequestsExpected: true, settings: { access: { accounts: [ana, ben, limited] } } });
  const menuOf = (page: Page) => page.getByRole('navigation', { name: 'Menu' });

  test(
    'an operator adds a cluster, and the audit log records it',
    { tag: '@slow' },
    async ({ board, strange }) => {
      const { page } = board;
      await page.goto('/clusters/prod');
      await loginPageOf(page).fill('ana', 'correct horse');
      await openEnrollment(page);
      await enroll(page, await strange.token([]));
      await expectLiveDashboard(board);
      await page.goto('/settings/audit');
      await expect(page.getByRole('row').filter({ hasText: 'added a cluster' })).toContainText(
        /ana.*prod-eu/,
      );
    },
  );

  test(
    'an operator limited to some clusters is not offered Add cluster',
    { tag: '@slow' },
    async ({ board }) => {
      const { page } = board;
      await page.goto('/clusters/prod');
      await loginPageOf(page).fill('cleo', 'correct horse');
      await expect(menuOf(page).getByRole('link', { name: 'Settings' })).toBeVisible();
      await openClusterMenu(page);
      await expect(page.getByRole('link', { name: 'Add cluster' })).toHaveCount(0);
      await page.goto('/enrol');
      await expect(
        page.getByRole('heading', { level: 1, name: 'Add clusters on the command line' }),
      ).toBeVisible();
      await expect(page.getByText('rollcall enroll TOKEN')).toBeVisible();
      await expectAccessible(page, 'not offered');
    },
  );
});
