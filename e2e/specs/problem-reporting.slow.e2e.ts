/** Pool and instance problems on the overview and the wall, and in alerts, the timeline and exports. */

import { expect, expectAccessible, expectNoHorizontalScroll, test as base } from '../fixtures.ts';
import { type Receiver, startChat } from '../fixtures/receivers.ts';
import { wallOf } from '../fixtures/wall.ts';

const test = base.extend<{ chat: Receiver }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads fixture dependencies from this pattern
  async chat({}, use) {
    const chat = await startChat();
    await use(chat);
    chat.close();
  },
  async settings({ chat }, use) {
    await use({ alerts: { after: '1s', channels: [{ type: 'slack', url: chat.url }] } });
  },
});

test.use({ certificate: 'viewer', plans: { prod: { members: 3, speed: 2, instances: 18 } } });

const EXPORT = '/api/clusters/prod/export';

test('reports a pool that is unavailable after a reboot', async ({ board, page, sim, chat }) => {
  await board.open();
  await expect(board.cell('node-1', 'Instances')).toContainText('Running');
  await sim.control.kill('node-3');
  const help = board.verdict;
  await expect(help.getByRole('term')).toHaveText('Probably running');
  await expect(help.getByRole('definition').getByRole('link').first()).toBeVisible();
  await expect(board.cell('node-3', 'Instances')).not.toContainText('Running');
  await expect.poll(() => chat.messages.join()).toContain('probably still running');

  await sim.control.setPoolAvailable('node-3', 'local', false);
  await sim.control.start('node-3');
  await expect(board.title).toHaveText('Storage pool local on node-3 is unavailable');
  await expect(help).toContainText('storage show --target node-3 local');
  await expect(help.getByRole('term').first()).toHaveText('Used by');
  await expect.poll(() => chat.messages.join()).toContain('Storage pool local is unavailable on node-3');
  await expectAccessible(page, 'unavailable pool');
  await expectNoHorizontalScroll(page, 'unavailable pool');

  await page.goto('/wall/prod');
  await expect(wallOf(page).title).toContainText('pool local on node-3 is unavailable');
  await page.goto('/clusters/prod/timeline?range=all');
  await expect(page.getByRole('region', { name: 'Summary' })).toContainText(
    'pool local on node-3 is unavailable',
  );
  const report = await (await page.request.get(EXPORT)).text();
  expect(report).toMatch(
    /\*\*Storage pool local on node-3 is unavailable, \d+ instances use it\*\*.* without a pool.*still open/,
  );
  expect(report).toMatch(/Storage pool local on node-3 was unavailable .*\| ongoing \| at least /);
});

test('reports a watched instance that stops without a request', async ({ board, page, sim, chat }) => {
  const running = (await sim.control.instances()).filter(({ status }) => status === 'Running');
  const { name = '', project = '' } = running[0] ?? {};
  await sim.control.configureInstance({ name, project, config: { 'user.rollcall.watch': 'true' } });
  await board.open();
  await expect(board.cell('node-1', 'Instances')).toContainText('Running');
  await sim.control.exitInstance({ name, project });
  await expect(board.title.getByRole('link', { name })).toHaveAttribute(
    'href',
    new RegExp(`/instances/${project}/${name}`),
  );
  await expect(board.verdict.getByText(`start --project ${project} ${name}`)).toBeVisible();
  await expect.poll(() => chat.messages.join()).toMatch(new RegExp(`${name} .*without a request`));
  const report = await (await page.request.get(EXPORT)).text();
  expect(report).toMatch(new RegExp(`${name} stopped on node-\\d at`));
  expect(report).not.toContain('No outage was recorded');
  await page.goto('/wall/prod');
  await expect(wallOf(page).title).toContainText(`${name} stopped`);
});
