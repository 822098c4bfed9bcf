import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { type Result, err, ok } from '#core/util/result.ts';
import type { Failure, LxdMember } from '#core/wire/snapshot.ts';
import { type RemovalDeps, awaitRemoval, trackRemoval } from './removal.ts';

const member = (server_name: string): LxdMember => ({
  server_name,
  url: '',
  database: true,
  status: 'Online',
  message: '',
  architecture: 'x86_64',
  roles: [],
  failure_domain: 'default',
  description: '',
  config: {},
  groups: [],
});
const LISTED = ok([member('node-1'), member('node-3')]);
const GONE = ok([member('node-1')]);
const TIMEOUT = err<Failure>({ kind: 'timeout', message: 'no response' });

/** Each read of the member list takes 10 s and gives the next of `lists`. The last one repeats. */
function depsWith(...lists: Result<LxdMember[], Failure>[]): RemovalDeps {
  let reads = 0;
  const members = async () => lists[Math.min(reads++, lists.length - 1)] ?? TIMEOUT;
  return {
    acting: () => ({ members }),
    now: () => reads * 10_000,
    pollIntervalMs: 0,
    signal: new AbortController().signal,
  };
}

it.each([
  ['done', 'gone', [GONE]],
  ['done', 'gone shortly afterwards', [TIMEOUT, LISTED, GONE]],
  ['failed', 'still listed', [LISTED]],
  ['unknown', 'in a list that is unavailable', [TIMEOUT]],
])('a removal is %s after a restart if the member is %s', async (state, _situation, lists) => {
  expect(await awaitRemoval(randomUUID(), 'node-3', depsWith(...lists))).toMatchObject({ state });
});

it('uses the member list when the connection is lost', async () => {
  const id = randomUUID();
  trackRemoval(id, Promise.resolve(err({ kind: 'reset', message: 'other side closed' })));
  expect(await awaitRemoval(id, 'node-3', depsWith(GONE))).toEqual({ state: 'done', message: null });
});
