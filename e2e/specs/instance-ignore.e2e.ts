/** `user.rollcall.ignore` on the page of an instance. */

import { expect, expectAccessible, test } from '../fixtures.ts';

test.use({ certificate: 'viewer', plans: { prod: { members: 3, speed: 10, instances: 0 } } });

test('shows the ignored checks, and warns of an unknown code', async ({ board, sim: { control } }) => {
  const { page } = board;
  const setKey = (value: string) =>
    control.configureInstance({ name: 'db', config: { 'user.rollcall.ignore': value } });
  await control.createInstance({ name: 'db', member: 'node-3' });
  await control.startInstance({ name: 'db' });
  await setKey('instance-memory-full');
  await board.open();
  await expect(board.verdict).toContainText('1 instance is running');
  await page.goto('/clusters/prod/instances/default/db');
  const fact = page.getByRole('definition').filter({ hasText: 'Set by user.rollcall.ignore' });
  const warning = fact.getByRole('note', { name: 'Warning' });
  await expect(fact).toContainText('instance-memory-full');
  await expect(warning).toHaveCount(0);

  await setKey('instance-memory-full,<b>oom</b>');
  await expect(warning).toContainText('"<b>oom</b>" is not a known code');
  await expectAccessible(page, 'an unknown code');

  await setKey('');
  await expect(fact).toHaveCount(0);
});
