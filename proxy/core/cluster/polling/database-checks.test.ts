import { expect, it } from 'vitest';
import {
  NOW_MS,
  SECOND,
  evacuated,
  ok,
  online,
  operation,
  snapshotOf,
} from '#core/domain/testing/snapshots.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import type { Operation } from '#core/wire/operation.ts';
import { checkDatabaseAccess } from './database-checks.ts';

const LIST = { type: 'sync', status_code: 200, metadata: [] };
const ERROR = { type: 'error', error_code: 500, error: 'Failed to begin transaction' };

/** Returns the states of an evacuated member of LXD 6, whose requests fail for the first `failingMs`. */
async function statesOf(failingMs: number, operations: Operation[] = []) {
  let passedMs = 0;
  const get: LxdClient['get'] = async () => {
    const [status, body] = passedMs < failingMs ? [500, ERROR] : [200, LIST];
    return {
      ok: true,
      value: {
        status,
        contentType: 'application/json',
        etag: null,
        date: null,
        body: Buffer.from(JSON.stringify(body)),
        ms: 1,
      },
    };
  };
  const check = checkDatabaseAccess({
    client: { get },
    endpoints: { originFor: ({ url }) => url },
    onChange() {},
    clock: { nowMs: () => NOW_MS + passedMs, setTimeout: () => () => {} },
    signal: new AbortController().signal,
  });
  const members = [online('node-1', ['database-voter']), evacuated('node-2')];
  const states = new Set<string | undefined>();
  for (; passedMs <= 20 * SECOND; passedMs += SECOND) {
    const scene = { members, operations, observedAtMs: NOW_MS + passedMs, parts: { members: ok(-passedMs) } };
    states.add(check(snapshotOf(scene)).members[1]?.probe.database?.state);
    await new Promise(setImmediate);
  }
  return [...states];
}

const evacuation = operation('1', { description: 'Evacuating cluster member', location: 'node-2' });

it('does not report a partition after one error', async () => {
  expect(await statesOf(SECOND)).toEqual(['unknown', 'served']);
});

it('does not report a partition while an evacuation takes the vote away', async () => {
  expect(await statesOf(8 * SECOND, [evacuation])).toEqual(['unknown', 'served']);
  expect(await statesOf(8 * SECOND)).toEqual(['unknown', 'failed', 'served']);
});

it('reports a partition if the errors continue, also during an evacuation', async () => {
  expect(await statesOf(Infinity, [evacuation])).toEqual(['unknown', 'failed']);
});
