import { pino } from 'pino';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Enroller } from '#core/http/enroller.ts';
import { err, ok } from '#core/util/result.ts';
import type { Enrollment, EnrollmentDraft } from '#core/wire/enrollment.ts';
import { makeApp } from '#testing/app.ts';

const TOKEN = 'c2VjcmV0LXRva2Vu'.repeat(20);
const DONE: Enrollment = {
  name: 'prod',
  key: 'prod',
  product: 'lxd',
  version: '5.0.2',
  members: 3,
  grant: { kind: 'restricted', projects: [], groups: [] },
  mayRead: ['members'],
  mayNotRead: ['warnings'],
  mayChange: [],
  warning: null,
  better: null,
  files: ['/etc/rollcall/rollcall.yaml'],
  restart: null,
};
const LATER: Enrollment = { ...DONE, restart: 'It listens elsewhere by now.' };

async function begin(enroll: Enroller['enroll'] | null, endsDemo = true) {
  const drafts: EnrollmentDraft[] = [];
  const takenUp = vi.fn<() => void>();
  const lines: string[] = [];
  const enroller: Enroller | null =
    enroll === null
      ? null
      : {
          configFile: '/etc/rollcall/rollcall.yaml',
          endsDemo,
          enroll(draft) {
            drafts.push(draft);
            return enroll(draft);
          },
          apply: takenUp,
        };
  const log = pino({ level: 'trace' }, { write: (line: string) => void lines.push(line) });
  const app = await makeApp({ enroller, log });
  onTestFinished(() => app.close());
  const post = (payload: unknown, headers: Record<string, string> = { 'x-rollcall': '1' }) =>
    app.inject({
      method: 'POST',
      url: '/api/enrolment',
      headers: { host: '127.0.0.1:8484', 'content-type': 'application/json', ...headers },
      payload: typeof payload === 'string' ? payload : JSON.stringify(payload),
    });
  const offer = () => app.inject({ url: '/api/enrolment', headers: { host: '127.0.0.1:8484' } });
  return { drafts, lines, post, offer, takenUp };
}

const DRAFT = { token: TOKEN, name: null };

describe('browser enrollment', () => {
  it('states the limit for a name that is too long', async () => {
    const { post } = await begin(async () => ok(DONE));
    const answer = await post({ ...DRAFT, name: 'a'.repeat(64) });
    expect([answer.statusCode, answer.json().message]).toEqual([
      400,
      '"name" is too long. The limit is 63 characters.',
    ]);
    expect((await post({ ...DRAFT, name: 'a'.repeat(63) })).statusCode).toBe(201);
  });

  it('returns the result without exposing the token', async () => {
    const { post, offer, drafts, lines } = await begin(async () => ok(DONE));
    expect((await offer()).json()).toEqual({
      configFile: '/etc/rollcall/rollcall.yaml',
      endsDemo: true,
    });
    const answer = await post(DRAFT);
    expect([answer.statusCode, answer.json()]).toEqual([201, DONE]);
    expect(answer.headers['cache-control']).toBe('no-store');
    expect(drafts).toEqual([DRAFT]);
    expect(answer.body + lines.join('')).not.toContain(TOKEN);
  });

  it.each([
    ['settings', 400],
    ['server', 502],
  ] as const)('returns the message and remedy of a %s error', async (kind, status) => {
    const { post } = await begin(async () => err({ kind, what: 'it was spent', remedy: 'make another' }));
    const answer = await post(DRAFT);
    expect([answer.statusCode, answer.json()]).toEqual([
      status,
      expect.objectContaining({ code: 'not-enrolled', message: 'It was spent.', remedy: 'Make another.' }),
    ]);
  });

  it.each([
    ['a cross-site request', DRAFT, { origin: 'https://evil.example' }, 403],
    ['a request without X-Rollcall', DRAFT, {}, 403],
    ['a body that is not JSON', `token=${TOKEN}`, { 'x-rollcall': '1', 'content-type': 'text/plain' }, 415],
    ['no token', { name: null }, { 'x-rollcall': '1' }, 400],
    ['a token that is far too long', { token: 'A'.repeat(10_001), name: null }, { 'x-rollcall': '1' }, 400],
    ['an oversized body', { token: 'A'.repeat(20_000), name: null }, { 'x-rollcall': '1' }, 413],
  ])('rejects %s', async (_, payload, headers, status) => {
    const { post, drafts, lines } = await begin(async () => ok(DONE));
    const answer = await post(payload, headers);
    expect(answer.statusCode).toBe(status);
    expect(drafts).toEqual([]);
    expect(answer.body + lines.join('')).not.toContain(TOKEN);
  });

  it('returns 409 for a concurrent request', async () => {
    const first = Promise.withResolvers<void>();
    const { post } = await begin(async () => {
      await first.promise;
      return ok(LATER);
    });
    // The request is not sent until `then` is called.
    const under = post(DRAFT).then((answer) => answer);
    await expect.poll(async () => (await post(DRAFT)).statusCode).toBe(409);
    first.resolve();
    expect((await under).statusCode).toBe(201);
    expect((await post(DRAFT)).statusCode).toBe(201);
  });

  it('activates the cluster and rejects further tokens while leaving the demo', async () => {
    const { post, takenUp } = await begin(async () => ok(DONE));
    expect((await post(DRAFT)).statusCode).toBe(201);
    await expect.poll(() => takenUp.mock.calls.length).toBe(1);
    expect((await post(DRAFT)).statusCode).toBe(409);
  });

  it('accepts further tokens outside the demo', async () => {
    const { post } = await begin(async () => ok(DONE), false);
    expect((await post(DRAFT)).statusCode).toBe(201);
    expect((await post(DRAFT)).statusCode).toBe(201);
  });

  it('activates nothing after a failure', async () => {
    const { post, takenUp } = await begin(async () => err({ kind: 'server', what: 'no', remedy: 'ask' }));
    expect((await post(DRAFT)).statusCode).toBe(502);
    expect((await post(DRAFT)).statusCode).toBe(502);
    expect(takenUp).not.toHaveBeenCalled();
  });

  it('returns 404 if it is disabled', async () => {
    const { post, offer } = await begin(null);
    expect((await offer()).statusCode).toBe(404);
    const answer = await post(DRAFT);
    expect([answer.statusCode, answer.json()]).toEqual([
      404,
      expect.objectContaining({ code: 'not-offered' }),
    ]);
    expect(answer.body).not.toContain(TOKEN);
  });
});
