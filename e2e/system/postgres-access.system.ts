// Checks that logins, display links, tokens, silences, notes and the audit log are shared by three proxies.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { AlertsResponse, Silence } from '../../proxy/wire/alerts.ts';
import { AuditResponse } from '../../proxy/wire/audit.ts';
import { CreateDisplayResponse } from '../../proxy/wire/display.ts';
import { NotesResponse } from '../../proxy/wire/history.ts';
import { CreateTokenResponse } from '../../proxy/wire/token.ts';
import { accessSettings } from '../fixtures/login.ts';
import { whyNoPostgres } from './postgres-server.ts';
import { KEY, type Proxy, type SharedProxies, startSharedProxies } from './shared-proxies.ts';

const POLL_OPTIONS = { timeout: 240_000, interval: 50 };
const HOUR_MS = 3_600_000;
const whyNot = whyNoPostgres();

describe.skipIf(whyNot !== undefined)(
  `access across three proxies${whyNot === undefined ? '' : ` (${whyNot})`}`,
  () => {
    let all: SharedProxies;
    let one: Proxy;
    let another: Proxy;
    let third: Proxy;
    /** The session of ana, who logged in at the first proxy. */
    let cookie = '';
    beforeAll(async () => {
      all = await startSharedProxies({ beatMs: 500, more: accessSettings });
      const [first, second, last] = all.proxies;
      if (first === undefined || second === undefined || last === undefined)
        throw new Error('expected three proxies');
      [one, another, third] = [first, second, last];
      const response = await send(one, 'POST', '/api/session', { name: 'ana', password: 'correct horse' });
      cookie = cookieOf(response);
    });
    afterAll(() => all?.close());

    const send = (
      { watch }: Proxy,
      method: string,
      path: string,
      body?: unknown,
      headers: Record<string, string> = { cookie },
    ): Promise<Response> =>
      fetch(watch.url + path, {
        method,
        headers: {
          ...headers,
          'x-rollcall': '1',
          ...(body !== undefined && { 'content-type': 'application/json' }),
        },
        ...(body !== undefined && { body: JSON.stringify(body) }),
      });
    const cookieOf = ({ headers }: Response): string =>
      headers
        .getSetCookie()
        .map((each) => each.split(';', 1)[0])
        .join('; ');
    const made = async <T>(schema: z.ZodMiniType<T>, sent: Promise<Response>): Promise<T> => {
      const response = await sent;
      const body: unknown = await response.json();
      expect([200, 201], JSON.stringify(body)).toContain(response.status);
      return z.parse(schema, body);
    };
    /** Sends a request with these headers to every proxy and returns the HTTP statuses. */
    const reads = (headers: Record<string, string>) => async (): Promise<number[]> =>
      Promise.all(
        all.proxies.map(
          async (proxy) => (await send(proxy, 'GET', '/api/clusters', undefined, headers)).status,
        ),
      );
    const everywhere = [200, 200, 200];
    const nowhere = [401, 401, 401];

    it('a login on one proxy is valid on all', () =>
      expect.poll(reads({ cookie }), POLL_OPTIONS).toEqual(everywhere));

    it('a token works on all proxies until another revokes it', async () => {
      const draft = { name: 'curl', clusters: 'all', role: 'viewer', forMs: null };
      const { secret, token } = await made(CreateTokenResponse, send(one, 'POST', '/api/tokens', draft));
      const asProgram = reads({ authorization: `Bearer ${secret}` });
      await expect.poll(asProgram, POLL_OPTIONS).toEqual(everywhere);
      expect((await send(another, 'DELETE', `/api/tokens/${token.id}`)).ok).toBe(true);
      await expect.poll(asProgram, POLL_OPTIONS).toEqual(nowhere);
    });

    it('a display link works on a second proxy until a third revokes it', async () => {
      const draft = { name: 'control room', clusters: [KEY] };
      const { token, display } = await made(CreateDisplayResponse, send(one, 'POST', '/api/displays', draft));
      let wall = '';
      await expect
        .poll(async () => {
          const response = await send(another, 'POST', '/api/displays/session', { token }, {});
          wall = cookieOf(response);
          return response.ok;
        }, POLL_OPTIONS)
        .toBe(true);
      await expect.poll(reads({ cookie: wall }), POLL_OPTIONS).toEqual(everywhere);
      expect((await send(third, 'DELETE', `/api/displays/${display.id}`)).ok).toBe(true);
      await expect.poll(reads({ cookie: wall }), POLL_OPTIONS).toEqual(nowhere);
    });

    it('silences and notes are visible on all proxies', async () => {
      const nowMs = Date.now();
      const draft = { cluster: KEY, member: null, fromMs: nowMs, toMs: nowMs + HOUR_MS, why: 'new switches' };
      const { id } = await made(Silence, send(another, 'POST', '/api/alerts/silences', draft));
      const note = { fromMs: nowMs, toMs: null, text: 'the switches are new' };
      expect((await send(third, 'POST', `/api/clusters/${KEY}/notes`, note)).status).toBe(201);
      for (const proxy of all.proxies) {
        await expect
          .poll(
            async () => (await made(AlertsResponse, send(proxy, 'GET', '/api/alerts'))).silences,
            POLL_OPTIONS,
          )
          .toMatchObject([{ id }]);
        const range = `from=${new Date(nowMs - 1).toISOString()}&to=${new Date(nowMs + 1).toISOString()}`;
        const { notes } = await made(
          NotesResponse,
          send(proxy, 'GET', `/api/clusters/${KEY}/notes?${range}`),
        );
        expect(notes).toMatchObject([{ text: note.text, author: 'ana' }]);
      }
    });

    it("every proxy's audit log has all entries", async () => {
      const kinds = await Promise.all(
        all.proxies.map(async (proxy) => {
          const { entries } = await made(AuditResponse, send(proxy, 'GET', '/api/audit'));
          return entries.map(({ kind }) => kind).toSorted();
        }),
      );
      expect(kinds[0]?.length).toBeGreaterThan(6);
      expect(kinds).toEqual([kinds[0], kinds[0], kinds[0]]);
    });
  },
);
