import { expect, it } from 'vitest';
import { instance } from '../domain/testing/snapshots.ts';
import { err, ok } from '../util/result.ts';
import { withCompleteLists } from './complete-lists.ts';
import { createMemberDetails } from './state/member-details.ts';

const LIST = '/1.0/instances?recursion=1&all-projects=true';

it.each([
  ['rejects a slow list that lacks an existing instance', [], 200, false],
  ['rejects a slow list that lacks an unreadable instance', [], 500, false],
  ['accepts a slow list that lacks a deleted instance', [], 404, true],
  ['accepts a slow list that has every instance', [{ name: 'db' }], 200, true],
])('%s', async (_title, listed, instanceStatus, isAccepted) => {
  const polled = createMemberDetails();
  polled.instances.replace([instance('db', 'node-1')]);
  const get = async (path: string) => {
    const status = path === LIST ? 200 : instanceStatus;
    const envelope =
      status === 200
        ? { type: 'sync', metadata: listed }
        : { type: 'error', error: 'failed', error_code: status };
    const body = Buffer.from(JSON.stringify(envelope));
    return ok({ status, body, contentType: 'application/json', etag: null, date: null, ms: 3100 });
  };
  const calls = withCompleteLists(
    { get, withoutLogIn: false, send: async () => err({ kind: 'refused', message: '' }) },
    polled,
  );
  expect((await calls.get(LIST)).ok).toBe(isAccepted);
});
