import { expect, it } from 'vitest';
import type { Operation } from '#core/wire/operation.ts';
import { lifecycle } from '../testing/snapshots.ts';
import { createRequestorFinder } from './event-requestors.ts';
import { indexOperations } from './instance-requests.ts';

const update = (requestor: string, atMs: number, code = 200): Operation => ({
  id: `${requestor} ${atMs}`,
  class: 'task',
  description: 'Updating instance',
  status: '',
  status_code: code,
  location: 'node-1',
  may_cancel: false,
  err: '',
  createdAtMs: atMs,
  updatedAtMs: atMs,
  progress: null,
  subjects: ['/1.0/instances/web-1'],
  requestor,
});

it.each([
  ['one each', [update('ben', 0), update('ana', 1000)], ['ben', 'ana']],
  ['an operation for only its own event', [update('ben', 0)], ['ben', undefined]],
  ['no rejected edit', [update('ben', 0, 400)], [undefined, undefined]],
  ['no later operation', [update('ben', 1000)], [undefined, 'ben']],
])('two edits without a requestor take %s', (_name, operations, names) => {
  const withRequestor = createRequestorFinder();
  const events = [100, 1100].map((atMs) =>
    lifecycle(1, { atMs, action: 'instance-updated', requestor: null }),
  );
  expect(events.map((each) => withRequestor(each, indexOperations(operations)).requestor?.username)).toEqual(
    names,
  );
});
