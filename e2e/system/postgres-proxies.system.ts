// Tests what three proxies on one database share: access, live state, alerts and the load on a cluster.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import {
  afterAll,
  afterEach,
  beforeAll,
  beforeEach,
  describe,
  expect,
  it,
  onTestFailed,
  onTestFinished,
} from 'vitest';
import * as z from 'zod/mini';
import { makePair } from '#core/config/testing/certificates.ts';
import { WRITE_LOCK } from '#core/history/sql/postgres/format.ts';
import { AlertMessage, AlertsResponse, Silence } from '#core/wire/alerts.ts';
import { AuditResponse } from '#core/wire/audit.ts';
import { CreateDisplayResponse } from '#core/wire/display.ts';
import { ChangesResponse, NotesResponse } from '#core/wire/history.ts';
import { IncidentResponse, IncidentsResponse } from '#core/wire/incident.ts';
import { InstanceHistory } from '#core/wire/instance-history.ts';
import { InstanceMatches } from '#core/wire/instance-matches.ts';
import { SettingsResponse } from '#core/wire/settings.ts';
import { CreateTokenResponse } from '#core/wire/token.ts';
import { eventually } from '../contract/eventually.ts';
import { type Dashboard, dashboardOf } from '../fixtures/dashboard.ts';
import { accessSettings, openAs } from '../fixtures/login.ts';
import { type Receiver, startChat } from '../fixtures/receivers.ts';
import { HOST, clientOf } from '../reverse-proxy/client.ts';
import { DOCS, startFront, whyNot as whyNoFront } from '../reverse-proxy/front.ts';
import { KINDS } from '../reverse-proxy/kinds.ts';
import { launchChromium } from './chromium.ts';
import { type PostgresServer, startPostgres, whyNoPostgres } from './postgres-server.ts';
import { KEY, type Proxy, type SharedProxies, startSharedProxies } from './shared-proxies.ts';

/** Allows for a skipped upstream server and the page's reconnection delay, which take up to 10 s each. */
const POLL_OPTIONS = { timeout: 60_000, interval: 50 };
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const MEMBER = 'node-2';
/** The upstream addresses in `docs/scale.md`. */
const DOCUMENTED = ['10.0.0.11:8484', '10.0.0.12:8484', '10.0.0.13:8484'];

type Viewer = { title: string; page: Page; board: Dashboard };

const kinds = KINDS.filter(({ need }) => need !== 'caddy');
const missing = kinds.map(whyNoFront).find((why) => why !== undefined);
const whyNot = whyNoPostgres();

describe.skipIf(whyNot !== undefined)(
  `three proxies on one database${whyNot === undefined ? '' : ` (${whyNot})`}`,
  () => {
    let server: PostgresServer;
    beforeAll(async () => {
      server = await startPostgres();
    });
    // A test that fails during a database outage must not fail the next one.
    afterEach(() => server.start());
    afterAll(() => server?.close());

    describe('with login', () => {
      let all: SharedProxies;
      let one: Proxy;
      let another: Proxy;
      let third: Proxy;
      /** The session of ana, who logged in at the first proxy. */
      let cookie = '';
      beforeAll(async () => {
        all = await startSharedProxies(server, {
          beatMs: 1000,
          more: { publicUrl: `https://${HOST}`, trustedProxies: ['127.0.0.1'], ...accessSettings },
        });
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
        const { token, display } = await made(
          CreateDisplayResponse,
          send(one, 'POST', '/api/displays', draft),
        );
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
        const draft = {
          cluster: KEY,
          member: null,
          fromMs: nowMs,
          toMs: nowMs + HOUR_MS,
          why: 'new switches',
        };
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

      it("every proxy's audit log has the entries of all", async () => {
        const logAt = async (proxy: Proxy) =>
          (await made(AuditResponse, send(proxy, 'GET', '/api/audit'))).entries;
        const before = await logAt(one);
        const note = { fromMs: Date.now() - HOUR_MS, toMs: null, text: 'for the audit log' };
        for (const proxy of all.proxies)
          expect((await send(proxy, 'POST', `/api/clusters/${KEY}/notes`, note)).status).toBe(201);
        const written = all.proxies.map(() => ({ kind: 'note-written' }));
        for (const proxy of all.proxies)
          await expect.poll(() => logAt(proxy), POLL_OPTIONS).toMatchObject([...written, ...before]);
      });

      describe.skipIf(missing !== undefined)(
        `behind nginx and HAProxy${missing === undefined ? '' : ` (${missing})`}`,
        () => {
          const viewers: Viewer[] = [];
          const undo: (() => Promise<unknown>)[] = [];
          beforeAll(async () => {
            // A proxy loads its renderer for the first page. On a busy machine, nginx would take that for a hang.
            for (const proxy of all.proxies) await (await send(proxy, 'GET', `/clusters/${KEY}`)).text();
            const pair = await makePair(HOST, new Date(Date.now() - DAY_MS), new Date(Date.now() + DAY_MS), [
              HOST,
            ]);
            const launched = await launchChromium({ resolve: `MAP ${HOST} 127.0.0.1` });
            if ('missing' in launched) throw new Error(launched.missing);
            undo.push(() => launched.browser.close());
            const documented = await readFile(join(DOCS, '../scale.md'), 'utf8');
            const upstreams = all.proxies.map(({ watch }) => new URL(watch.url).host);
            for (const kind of kinds) {
              for (const line of kind.upstream.lines(DOCUMENTED).trim().split('\n'))
                expect(documented).toContain(line.trim());
              const front = await startFront(kind, { upstreams, ...pair, detectsHangs: true });
              undo.push(() => front.stop());
              const { origin } = clientOf(front.httpsPort, pair.cert);
              const context = await launched.browser.newContext({ ignoreHTTPSErrors: true, baseURL: origin });
              const page = await context.newPage();
              viewers.push({ title: kind.title, page, board: dashboardOf(page) });
            }
            for (const { page, board } of viewers) {
              await openAs(page, 'ana', `/clusters/${KEY}`);
              await board.statusCell(MEMBER).waitFor();
              await page.evaluate("document.documentElement.dataset.opened = 'once'");
            }
          });
          afterAll(async () => {
            for (const step of undo.splice(0).toReversed()) await step();
          });

          let isEvacuated = false;
          /** Changes a member's status and waits until every page shows it. */
          const untilLive = async (): Promise<void> => {
            isEvacuated = !isEvacuated;
            await all.sim.control[isEvacuated ? 'evacuate' : 'restore'](MEMBER);
            const status = isEvacuated ? 'Evacuated' : 'Online';
            for (const { title, board } of viewers) {
              await expect
                .poll(() => board.statusCell(MEMBER).textContent(), { ...POLL_OPTIONS, message: title })
                .toContain(status);
              await expect
                .poll(() => board.header.textContent(), { ...POLL_OPTIONS, message: title })
                .toContain('live ·');
            }
          };
          /**
           * Waits until both reverse proxies use every proxy. nginx skips one for 10 s after a failure, so faults in
           * quick succession would leave it with none.
           */
          const untilAllAreUsed = async (): Promise<void> => {
            const listens = all.proxies.map(({ watch }) => new URL(watch.url).host);
            for (const { page, title } of viewers) {
              const used = new Set<string>();
              const usedAfterRequest = async (): Promise<Set<string>> => {
                const settings = await page.evaluate(
                  `fetch('/api/settings').then((response) => response.json())`,
                );
                return used.add(SettingsResponse.parse(settings).access.listen);
              };
              await expect
                .poll(usedAfterRequest, { ...POLL_OPTIONS, interval: 250, message: title })
                .toEqual(new Set(listens));
            }
          };
          const areSamePages = async (): Promise<boolean> => {
            const marks = viewers.map(({ page }) => page.evaluate('document.documentElement.dataset.opened'));
            return (await Promise.all(marks)).every((mark) => mark === 'once');
          };

          it(
            'pages stay live and logged in while each proxy and the database restart',
            { timeout: 180_000 },
            async () => {
              for (const { watch } of all.proxies) {
                await watch.stop();
                await untilLive();
                await watch.start();
                await untilLive();
              }
              await server.stop();
              await server.start();
              await untilLive();
              expect(await areSamePages()).toBe(true);
            },
          );

          it('pages recover and new ones open while any proxy hangs', { timeout: 240_000 }, async () => {
            for (const { watch } of all.proxies) {
              await untilAllAreUsed();
              onTestFailed(() => watch.thaw());
              watch.freeze();
              await untilLive();
              // Sequential requests reach each proxy in turn.
              for (const { page, title } of viewers)
                for (const _ of all.proxies)
                  // Only the browser can resolve the host name.
                  expect(
                    await page.evaluate(`fetch('/clusters/${KEY}').then(({ status }) => status)`),
                    title,
                  ).toBe(200);
              watch.thaw();
              await untilLive();
            }
            expect(await areSamePages()).toBe(true);
          });

          it('a logout on one proxy applies to all', async () => {
            const [viewer] = viewers;
            if (viewer === undefined) throw new Error('expected two viewers');
            const { page, board } = viewer;
            const session = (await page.context().cookies())
              .map(({ name, value }) => `${name}=${value}`)
              .join('; ');
            const statuses = () =>
              Promise.all(
                all.proxies.map(async ({ watch }) => {
                  const headers = { cookie: session, 'x-forwarded-proto': 'https', 'x-forwarded-host': HOST };
                  return (await fetch(`${watch.url}/api/clusters`, { headers })).status;
                }),
              );
            await expect.poll(statuses, POLL_OPTIONS).toEqual(everywhere);
            await board.header.getByRole('button', { name: 'Logged in' }).click();
            await page
              .getByRole('group', { name: 'Session' })
              .getByRole('button', { name: 'Log out', exact: true })
              .click();
            await expect.poll(statuses, POLL_OPTIONS).toEqual(nowhere);
          });
        },
      );
    });

    describe('live state', () => {
      let all: SharedProxies;
      beforeAll(async () => {
        all = await startSharedProxies(server, { beatMs: 500 });
      });
      afterAll(() => all?.close());
      beforeEach(async () => {
        await eventually(() => expect(all.leader()).toBeDefined());
        await untilSeen('as it is now');
      });

      const sql = (text: string) => server.query(all.place, text);
      const described = async ({ watch }: Proxy): Promise<string | undefined> =>
        (await watch.cluster()).snapshot.members.find((each) => each.server_name === MEMBER)?.description;
      const untilShown = async (description: string): Promise<void> => {
        for (const proxy of all.proxies)
          await eventually(async () => {
            expect(await described(proxy), proxy.name).toBe(description);
          });
      };
      /** Sets the member's description and waits until every proxy shows it. */
      const untilSeen = async (description: string): Promise<void> => {
        await all.sim.control.setDescription(MEMBER, description);
        await untilShown(description);
      };
      const recorded = async (): Promise<(string | null)[]> => {
        const [first] = all.proxies;
        const answer = ChangesResponse.parse(await first?.watch.ask('/changes?kind=description&limit=1000'));
        return answer.changes.map(({ after }) => after);
      };
      const untilRecorded = (description: string) =>
        eventually(async () => {
          expect(await recorded()).toContain(description);
        });
      const countInLogs = (words: string): number[] =>
        all.proxies.map(({ watch }) => watch.output().split(words).length - 1);
      const releaseLease = async (): Promise<void> => {
        await sql(`update rollcall.leases set until = '-infinity' where holder = 'another proxy'`);
      };
      /** Gives the polling lease to a proxy that does not exist, so that all three follow. */
      const takeLease = async (): Promise<void> => {
        onTestFinished(releaseLease);
        await sql(`update rollcall.leases set holder = 'another proxy', until = now() + interval '1 hour'
        where name = 'polling'`);
        await eventually(() => expect(all.leader()).toBeUndefined());
      };

      it('only the polling proxy sends requests to the cluster', async () => {
        await takeLease();
        for (const { watch } of all.proxies) await watch.stop();
        await all.sim.control.clearRequests();
        for (const { watch } of all.proxies) await watch.start();
        await untilShown('as it is now');
        // A proxy registers every 5 s, so this covers a start and ten polling intervals.
        await sql('delete from rollcall.proxies');
        await eventually(async () => expect(await sql('select from rollcall.proxies')).toHaveLength(3));
        expect(await all.sim.control.requests()).toEqual([]);
      });

      describe('during a rolling upgrade, a proxy', () => {
        it('polls independently while the polling proxy runs another version', async () => {
          await takeLease();
          await sql(`update rollcall.live set number = nextval('rollcall.live_numbers'),
            body = jsonb_set(body::jsonb, '{version}', '"99.0.0"')::text`);
          await untilSeen('as each sees for itself');
          expect(countInLogs('has a different version')).toEqual([1, 1, 1]);

          await releaseLease();
          await eventually(() => expect(all.leader()).toBeDefined());
          await untilSeen('as one sees for all');
          await untilRecorded('as one sees for all');
        });

        it('stops writing to newer tables, logs that once, and resumes when the versions match', async () => {
          await untilRecorded('as it is now');
          // Takes the writer lock like a migration does, so a batch in progress can finish.
          await sql(
            `update rollcall.format set version = version + 1 from pg_advisory_xact_lock(${WRITE_LOCK})`,
          );
          // Count only now, because earlier changes are still recorded.
          const before = await sql('select count(*)::int as count, max(id) as last from rollcall.changes');
          await eventually(() => expect(all.leader()).toBeUndefined());
          await untilSeen('while nobody records');
          await eventually(() => expect(countInLogs('until it is upgraded')).toEqual([1, 1, 1]));
          expect(await sql('select count(*)::int as count, max(id) as last from rollcall.changes')).toEqual(
            before,
          );
          await sql('update rollcall.format set version = version - 1');
          await eventually(() => expect(all.leader()).toBeDefined());
          await untilSeen('recorded again');
          await untilRecorded('recorded again');
          expect(countInLogs('until it is upgraded')).toEqual([1, 1, 1]);
        });
      });
    });

    // These have their own proxies, because an incident that another test causes would absorb their alerts.
    it('every proxy matches user keys and applies a watch choice that a follower received', async () => {
      const all = await startSharedProxies(server, {
        count: 2,
        beatMs: 500,
        certificate: 'restrictedWithProjects',
      });
      onTestFinished(() => all.close());
      const ledger = { project: 'default', name: 'ledger' };
      const config = { 'user.token': 'hunter2' };
      await all.sim.control.createInstance({ ...ledger, member: MEMBER, config });
      for (const { watch } of all.proxies)
        await eventually(async () => {
          const { matches } = InstanceMatches.parse(
            await watch.ask('/instance-matches?filter=user.token%3Dhunter2'),
          );
          expect(matches).toEqual(['default/ledger']);
        });
      expect(JSON.stringify(await server.query(all.place, 'select body from rollcall.live'))).not.toContain(
        'hunter2',
      );

      const follower = all.proxies.find((proxy) => proxy !== all.leader());
      await fetch(`${follower?.watch.url}/api/clusters/${KEY}/instance-watch`, {
        method: 'PUT',
        headers: { 'x-rollcall': '1', 'content-type': 'application/json' },
        body: JSON.stringify({ instances: [ledger], watched: true }),
      });
      for (const { watch } of all.proxies)
        await eventually(async () => {
          const found = InstanceHistory.parse(await watch.ask('/projects/default/instances/ledger'));
          expect(found).toMatchObject({ watched: true, decidedBy: 'operator' });
        });
    });

    describe('alerts', () => {
      let all: SharedProxies;
      let hook: Receiver;
      beforeAll(async () => {
        hook = await startChat();
        all = await startSharedProxies(server, {
          beatMs: 500,
          more: { alerts: { after: '1s', channels: [{ type: 'webhook', url: hook.url }] } },
        });
      });
      afterAll(async () => {
        await all?.close();
        hook?.close();
      });
      beforeEach(() => eventually(() => expect(all.leader()).toBeDefined()));

      /** The kinds of notifications sent for a member, in order. */
      const notificationsFor = (member: string): string[] =>
        hook.messages
          .map((body) => AlertMessage.parse(JSON.parse(body)))
          .flatMap(({ kind, alert }) => (alert?.members.includes(member) === true ? kind : []));
      /**
       * Kills and restarts a member, and waits until every proxy shows both changes and both notifications
       * arrive.
       */
      const fail = async (member: string): Promise<void> => {
        const untilProbed = (state: string) =>
          Promise.all(
            all.proxies.map(({ watch }) =>
              eventually(async () => {
                const { members } = (await watch.cluster()).snapshot;
                expect(members.find(({ server_name }) => server_name === member)?.probe.state).toBe(state);
              }),
            ),
          );
        await all.sim.control.kill(member);
        await untilProbed('silent');
        await eventually(() => expect(notificationsFor(member)).toContain('began'));
        await all.sim.control.start(member);
        await untilProbed('answering');
        await eventually(() => expect(notificationsFor(member)).toContain('ended'));
      };

      it('can be acknowledged through a proxy that does not poll', async () => {
        const follower = all.proxies.find((proxy) => proxy !== all.leader());
        const incidents = `${follower?.watch.url}/api/incidents`;
        await all.sim.control.kill('node-5');
        await eventually(() => expect(notificationsFor('node-5')).toContain('began'));
        const id = await eventually(async () => {
          const [open] = IncidentsResponse.parse(await (await fetch(incidents)).json()).items;
          expect(open).toMatchObject({ endedAtMs: null });
          return open?.id;
        });
        const response = await fetch(`${incidents}/${id}/acknowledge`, {
          method: 'POST',
          headers: { 'x-rollcall': '1', 'content-type': 'application/json' },
          body: JSON.stringify({ comment: 'replacing the disk' }),
        });
        expect(response.status).toBe(200);
        for (const { watch } of all.proxies)
          await eventually(async () => {
            const incident = IncidentResponse.parse(
              await (await fetch(`${watch.url}/api/incidents/${id}`)).json(),
            );
            expect(incident.acknowledgment).toMatchObject({ comment: 'replacing the disk' });
            expect(incident.history.filter(({ kind }) => kind === 'acknowledged')).toHaveLength(1);
          });
        await all.sim.control.start('node-5');
        await eventually(() => expect(notificationsFor('node-5')).toContain('ended'));
      });

      it('are sent only once during and after a database outage', { timeout: 180_000 }, async () => {
        const others = all.proxies.filter((proxy) => proxy !== all.leader());
        expect(others).toHaveLength(2);
        await server.stop();
        for (const { watch } of others)
          await eventually(() => expect(watch.output()).toContain('polls the clusters itself'));
        await fail('node-3');
        await server.start();
        await fail('node-4');
        expect(notificationsFor('node-3')).toEqual(['began', 'ended']);
        expect(notificationsFor('node-4')).toEqual(['began', 'ended']);
      });
    });
  },
);
