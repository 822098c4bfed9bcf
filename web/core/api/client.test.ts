import { describe, expect, it, vi } from 'vitest';
import type { ClustersResponse } from '~wire/api.ts';
import { get } from './client.ts';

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
