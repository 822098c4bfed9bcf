import { expect, it, vi } from 'vitest';
import { err, ok } from '#core/util/result.ts';
import type { LxdClient } from '../client.ts';
import { errorEnvelope } from '../envelope.ts';
import { fetchServerWithLiveness } from './liveness.ts';

const responseOf = (status: number, body: object) =>
  ok({
    status,
    contentType: 'application/json',
    etag: null,
    date: null,
    body: Buffer.from(JSON.stringify(body)),
    ms: 1,
  });
const CLOSED = responseOf(500, errorEnvelope(500, 'Failed to begin transaction: sql: database is closed'));
const ALIVE = responseOf(200, { type: 'sync', status_code: 200, metadata: { auth: 'untrusted' } });
const clock = {
  nowMs: () => 0,
  setTimeout(run: () => void) {
    const timer = setImmediate(run);
    return () => clearImmediate(timer);
  },
};

it.each([
  ['a daemon that has exited', err({ kind: 'refused' as const, message: '' }), 0, 'refused', 0],
  ['a new daemon that takes over a second to start', ALIVE, 1500, 'lxd-error', 1],
  ['a daemon that keeps failing', CLOSED, 0, 'lxd-error', 0],
  ['a daemon that hangs', ALIVE, 5000, 'lxd-error', 0],
])(
  'after an error, the anonymous request recognizes %s',
  async (_title, later, afterMs, kind, aliveCalls) => {
    const get: LxdClient['get'] = async (_origin, _path, { anonymous, deadlineMs }) => {
      if (anonymous !== true) return CLOSED;
      return afterMs < deadlineMs ? later : err({ kind: 'timeout', message: '' });
    };
    const onAlive = vi.fn<() => void>();
    const result = await fetchServerWithLiveness({ get }, 'https://node-2:8443', {
      deadlineMs: 2000,
      clock,
      onAlive,
    });
    expect(result).toMatchObject({ error: { kind } });
    expect(onAlive).toHaveBeenCalledTimes(aliveCalls);
  },
);
