import { expect, it } from 'vitest';
import { ok } from '#core/util/result.ts';
import { readInstances } from './run-result.ts';

const db = { project: 'default', name: 'db', location: 'node-2' };

it.each([
  ['reads again if its member responds', true, 'Stopped'],
  ['does not wait for a member that is down', false, 'Error'],
])('with an instance that is listed as Error, %s', async (_, isResponding, status) => {
  const statuses = ['Error', 'Stopped'];
  const list = async () => ok([{ ...db, status: statuses.shift() ?? '' }]);
  const listed = await readInstances(list, [{ ...db, status: 'Running' }], () => isResponding);
  expect(listed).toEqual(ok([{ ...db, status }]));
});
