import { beforeEach, describe, expect, it, vi } from 'vitest';
import { REQUEST_ID_HEADER } from '~domain/request-id.ts';
import type { ClustersResponse } from '~wire/api.ts';
import { send } from './actions.ts';
import { get } from './client.ts';
import { hasOverdueRequest } from './overdue.ts';
import { reportHeartbeat } from './patient-fetch.ts';

const signal = new AbortController().signal;
const ask = () => get<ClustersResponse>('/api/clusters', signal);
const answer = (body: string, status = 200) =>
  vi.stubGlobal('fetch', () => Promise.resolve(new Response(body, { status })));

describe('an API request', () => {
  it('returns a response as JSON', async () => {
    answer('{"nowMs":1,"clusters":[]}');
    await expect(ask()).resolves.toEqual({ nowMs: 1, clusters: [] });
  });

  it.each([
    ['an empty body', ''],
    ['invalid JSON', '<html>'],
  ])('fails as garbled for %s', async (_what, body) => {
    answer(body);
    await expect(ask()).rejects.toMatchObject({ kind: 'garbled' });
  });

  it("fails with the proxy's error code, message and remedy", async () => {
    answer('{"code":"unknown-cluster","message":"There is no cluster.","remedy":"Ask for another."}', 404);
    await expect(ask()).rejects.toMatchObject({
      kind: 'refused',
      code: 'unknown-cluster',
      message: 'There is no cluster.',
      remedy: 'Ask for another.',
    });
  });

  it("tells a reverse proxy's demand for a login from Rollcall's own", async () => {
    answer('Unauthorized', 401);
    await expect(ask()).rejects.toMatchObject({ kind: 'login' });
    answer('{"code":"not-logged-in","message":"Not logged in.","remedy":"Log in."}', 401);
    await expect(ask()).rejects.toMatchObject({ kind: 'refused', code: 'not-logged-in' });
  });

  it.each([
    ['HTML', '<html>Bad Gateway</html>'],
    ['JSON', '{"code":"upstream","message":"Bad Gateway"}'],
  ])('reports the HTTP status of a gateway error in %s', async (_format, body) => {
    answer(body, 502);
    await expect(ask()).rejects.toMatchObject({
      kind: 'refused',
      code: null,
      message: expect.stringMatching(/502/),
    });
  });

  it('fails as unreachable on a network error', async () => {
    vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Failed to fetch')));
    await expect(ask()).rejects.toMatchObject({ kind: 'unreachable' });
  });

  it('fails as unreachable if the body is cut off', async () => {
    const body = new ReadableStream({
      pull: (controller) => controller.error(new TypeError('network error')),
    });
    vi.stubGlobal('fetch', () => Promise.resolve(new Response(body)));
    await expect(ask()).rejects.toMatchObject({ kind: 'unreachable' });
  });

  it('rejects with the abort reason when aborted', async () => {
    const reason = new Error('went elsewhere');
    vi.stubGlobal('fetch', () => Promise.reject(reason));
    await expect(get<ClustersResponse>('/api/clusters', AbortSignal.abort(reason))).rejects.toBe(reason);
  });
});

describe('a request without a response', () => {
  type Attempt = PromiseWithResolvers<Response> & { id: string; signal: AbortSignal };
  let attempts: Attempt[] = [];
  beforeEach(() => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    attempts = [];
    vi.stubGlobal(
      'fetch',
      (_path: string, init: { headers: Record<string, string>; signal: AbortSignal }) => {
        const id = init.headers[REQUEST_ID_HEADER] ?? '';
        const attempt = { ...Promise.withResolvers<Response>(), id, signal: init.signal };
        init.signal.addEventListener('abort', () => attempt.reject(init.signal.reason));
        attempts.push(attempt);
        return attempt.promise;
      },
    );
  });

  /** Lets time pass with a heartbeat every second, unless Rollcall is `silent`. */
  async function pass(seconds: number, rollcall: 'working' | 'idle' | 'silent'): Promise<void> {
    for (let second = 0; second < seconds; second += 1) {
      await vi.advanceTimersByTimeAsync(1000);
      if (rollcall !== 'silent') reportHeartbeat(rollcall === 'working' ? attempts.map(({ id }) => id) : []);
    }
  }
  function watch(request: Promise<unknown>): { outcome?: unknown } {
    const state: { outcome?: unknown } = {};
    request.then(
      (value) => (state.outcome = value),
      (error: unknown) => (state.outcome = error),
    );
    return state;
  }
  const write = () => send('POST', '/api/silences', {});
  const aborted = (): boolean[] => attempts.map((each) => each.signal.aborted);

  it.each([
    ['read', ask],
    ['write', write],
  ])('waits for a %s while Rollcall works on it, and sends it once', async (_kind, start) => {
    const request = start();
    await pass(4, 'working');
    expect(hasOverdueRequest()).toBe(false);
    await pass(600, 'working');
    expect([hasOverdueRequest(), aborted()]).toEqual([true, [false]]);
    attempts[0]?.resolve(Response.json('done'));
    expect(await request).toBe('done');
    expect([hasOverdueRequest(), vi.getTimerCount()]).toEqual([false, 0]);
  });

  it.each([
    ['read', ask, 0],
    ['read', ask, 30],
    ['write', write, 30],
  ])('fails a %s 10 s after the last heartbeat (%#)', async (_kind, start, workingS) => {
    const state = watch(start());
    await pass(workingS, 'working');
    await pass(9, 'silent');
    expect(state).toEqual({});
    await pass(1, 'silent');
    expect(state.outcome).toMatchObject({ kind: 'unreachable' });
    expect([hasOverdueRequest(), vi.getTimerCount(), aborted()]).toEqual([false, 0, [true]]);
  });

  it.each([0, 1])('repeats a read that Rollcall does not list, and accepts attempt %i', async (winner) => {
    const request = ask();
    await pass(10, 'idle');
    expect(aborted()).toEqual([false, false]);
    attempts[winner]?.resolve(Response.json('done'));
    expect(await request).toBe('done');
    expect(aborted()).toEqual([winner !== 0, winner !== 1]);
  });

  it('waits for the repetition of a read whose first connection is reset', async () => {
    const request = ask();
    await pass(10, 'idle');
    attempts[0]?.reject(new TypeError('Failed to fetch'));
    await pass(60, 'working');
    attempts[1]?.resolve(Response.json('done'));
    expect([await request, attempts.length]).toEqual(['done', 2]);
  });

  it('keeps at most two attempts open, and ends them when the page leaves', async () => {
    const leave = new AbortController();
    const state = watch(get('/api/clusters', leave.signal));
    await pass(150, 'idle');
    expect(aborted()).toEqual([true, true, true, false, false]);
    leave.abort('left');
    await pass(1, 'idle');
    expect([state.outcome, aborted().includes(false), vi.getTimerCount()]).toEqual(['left', false, 0]);
  });

  it('fails a write that Rollcall does not list, without repeating it', async () => {
    const state = watch(write());
    await pass(10, 'idle');
    expect(state.outcome).toMatchObject({ kind: 'unreachable' });
    expect(aborted()).toEqual([true]);
  });

  it('reads a body while it keeps arriving, and fails once it stalls', async () => {
    const state = watch(ask());
    const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>();
    const writer = writable.getWriter();
    attempts[0]?.signal.addEventListener('abort', () => void writer.abort(new Error('aborted')));
    attempts[0]?.resolve(new Response(readable));
    for (let part = 0; part < 5; part += 1) {
      await pass(9, 'idle');
      await writer.write(new TextEncoder().encode(' '));
    }
    expect([state, aborted()]).toEqual([{}, [false]]);
    await pass(11, 'idle');
    expect(state.outcome).toMatchObject({ kind: 'unreachable' });
  });

  const unavailable = (code: string) => Response.json({ code, message: '', remedy: null }, { status: 503 });

  it('repeats a read that Rollcall is too busy for', async () => {
    const request = ask();
    attempts[0]?.resolve(unavailable('busy'));
    await pass(6, 'working');
    expect(hasOverdueRequest()).toBe(true);
    attempts[1]?.resolve(Response.json('done'));
    expect(await request).toBe('done');
  });

  it.each([
    ['a write that Rollcall is too busy for', write, 'busy'],
    ['a read of an unavailable history', ask, 'history-unavailable'],
  ])('does not repeat %s', async (_what, start, code) => {
    const request = start();
    attempts[0]?.resolve(unavailable(code));
    await expect(request).rejects.toMatchObject({ code });
  });
});
