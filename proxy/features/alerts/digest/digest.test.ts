import { text } from 'node:stream/consumers';
import { SMTPServer } from 'smtp-server';
import { describe, expect, it, vi } from 'vitest';
import { listParams } from '#core/domain/instances/instance-lists.ts';
import { situationOf } from '#core/domain/problems/situation.ts';
import { NOW_MS, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import { openMemory } from '#core/history/testing/memory-store.ts';
import type { Digests } from '#core/http/digests.ts';
import { err, ok } from '#core/util/result.ts';
import type { Digest } from '#core/wire/digest.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { testChannel } from '#testing/alert-channel.ts';
import { STORE_DOWN } from '#testing/alerting-harness.ts';
import { createTestClusters } from '#testing/clusters.ts';
import { listen, startReceiver } from '#testing/http-receiver.ts';
import { Scenario, channel } from '#testing/incident-scenario.ts';
import { parseMail } from '#testing/parse-mail.ts';
import { type DeliveryError, permanent, retryable } from '../delivery/errors.ts';
import { createDigestCheck } from './schedule.ts';
import { sendDigestsNow } from './send-now.ts';
import { statusLinesOf } from './status.ts';

const keyFigures = async () =>
  ok([
    { label: 'Availability', text: 'Always.' },
    { label: 'Instances', text: '3 were down.' },
  ]);
const QUIET = { lines: [], more: [], count: 0, notes: [[{ text: 'Nothing.' }]] };
const digestsOf =
  (content: Partial<Digest> = {}): Digests =>
  async () =>
    ok({ fromMs: 0, toMs: 0, worthALook: QUIET, happened: QUIET, ...content });
const named = (key: string) => snapshotOf({ cluster: { ...snapshotOf().cluster, key, name: key } });

describe('the schedule', () => {
  const WEEKLY = channel('slack', { digest: 'weekly' });
  const iso = (atMs: number): string => new Date(atMs).toISOString().slice(0, 16);

  /** Starts on a Wednesday. Berlin changes to summer time on the following Sunday. */
  function createWorld() {
    const world = {
      nowMs: Date.parse('2027-03-24T12:00Z'),
      store: openMemory(),
      digests: vi.fn(digestsOf()),
      sent: [] as string[],
      reject: (_recipient: string): DeliveryError | null => null,
      log: { error: vi.fn(), warn: vi.fn() },
      start: (channels = [WEEKLY], isActive = true) =>
        createDigestCheck({
          ...world,
          channels,
          keyFigures,
          clusters: createTestClusters([snapshotOf()]),
          publicUrl: null,
          timeZone: 'Europe/Berlin',
          isActive: () => isActive,
          now: () => world.nowMs,
          async send(_channel, { atMs }, _signal, { recipients: [recipient = ''] = [] } = {}) {
            const error = world.reject(recipient);
            if (error === null) world.sent.push(`${iso(atMs)} ${recipient}`.trim());
            return error === null ? ok(undefined) : err(error);
          },
        }),
      async runUntil(time: string, check: () => Promise<unknown>, stepMs = HOUR_MS) {
        for (; world.nowMs <= Date.parse(`${time}Z`); world.nowMs += stepMs) await check();
      },
      lengths: () => world.digests.mock.calls.map(([{ lengthMs }]) => lengthMs / HOUR_MS),
    };
    return world;
  }

  it('sends on Mondays at 08:00 local time, and not when it is turned on', async () => {
    const world = createWorld();
    await world.runUntil('2027-04-06T00:00', world.start());
    expect(world.sent).toEqual(['2027-03-29T06:00', '2027-04-05T06:00']);
  });

  it('covers the time between daily digests exactly, across a change of the offset', async () => {
    const world = createWorld();
    await world.runUntil('2027-03-28T23:00', world.start([channel('slack', { digest: 'daily' })]));
    expect(world.sent.slice(2)).toEqual(['2027-03-27T07:00', '2027-03-28T06:00']);
    expect(world.lengths()).toEqual([24, 24, 24, 23]);
  });

  it('sends once although two processes are active and keep restarting', async () => {
    const world = createWorld();
    await world.runUntil('2027-03-30T00:00', () => Promise.all([world.start()(), world.start()()]));
    expect(world.sent).toEqual(['2027-03-29T06:00']);
  });

  it('sends nothing from a standby process', async () => {
    const world = createWorld();
    await world.start()();
    await world.runUntil('2027-03-30T00:00', world.start([WEEKLY], false));
    expect(world.sent).toEqual([]);
  });

  it('sends one digest for the periods that it slept through', async () => {
    const world = createWorld();
    await world.start()();
    world.nowMs = Date.parse('2027-04-07T06:00Z');
    await world.runUntil('2027-04-09T00:00', world.start());
    expect([world.sent, world.lengths()]).toEqual([['2027-04-07T06:00'], [16 * 24]]);
  });

  it('owes no digest for the time in which the option was off', async () => {
    const world = createWorld();
    await world.start()();
    await world.runUntil('2027-03-31T00:00', world.start([channel('slack')]));
    await world.runUntil('2027-04-02T00:00', world.start());
    expect(world.sent).toEqual([]);
  });

  it('recovers from a clock that was far ahead', async () => {
    const world = createWorld();
    world.nowMs += 365 * DAY_MS;
    await world.start()();
    world.nowMs -= 365 * DAY_MS;
    await world.runUntil('2027-03-30T00:00', world.start());
    expect(world.sent).toEqual(['2027-03-29T06:00']);
  });

  it('sends the last calendar month on its first day, at the chosen time', async () => {
    const world = createWorld();
    await world.runUntil(
      '2027-05-02T00:00',
      world.start([channel('slack', { digest: 'monthly', digestTime: '17:00' })]),
    );
    expect(world.sent).toEqual(['2027-04-01T15:00', '2027-05-01T15:00']);
    expect(world.lengths()).toEqual([31 * 24 - 1, 30 * 24]);
    expect(world.digests.mock.calls.map(([{ toMs }]) => iso(toMs ?? 0))).toEqual([
      '2027-03-31T22:00',
      '2027-04-30T22:00',
    ]);
  });

  it.each([
    [{ digest: 'weekly', digestTime: '17:00' }, '2027-04-05T15:00', 177],
    [{ digest: 'daily', digestTime: '17:00' }, '2027-03-30T15:00', 33],
    [{ digest: 'daily' }, '2027-03-30T06:00', 24],
  ] as const)('continues where the last digest ended after a change to %j', async (options, next, hours) => {
    const world = createWorld();
    await world.runUntil('2027-03-29T07:00', world.start());
    await world.runUntil(next, world.start([channel('slack', options)]));
    expect([world.sent, world.lengths()[1]]).toEqual([['2027-03-29T06:00', next], hours]);
  });

  it('does not send a month again after a change of the time', async () => {
    const world = createWorld();
    await world.runUntil('2027-04-01T07:00', world.start([channel('slack', { digest: 'monthly' })]));
    await world.runUntil(
      '2027-05-02T00:00',
      world.start([channel('slack', { digest: 'monthly', digestTime: '17:00' })]),
    );
    expect(world.sent).toEqual(['2027-04-01T06:00', '2027-05-01T15:00']);
  });

  it('does not skip a month if the new time has just passed', async () => {
    const world = createWorld();
    await world.runUntil('2027-05-01T05:00', world.start([channel('slack', { digest: 'monthly' })]));
    await world.runUntil(
      '2027-05-02T00:00',
      world.start([channel('slack', { digest: 'monthly', digestTime: '06:00' })]),
    );
    expect(world.lengths()).toEqual([31 * 24 - 1, 30 * 24]);
  });

  it.each([
    ['monthly', '2027-05-01T06:00', 720],
    ['weekly', '2027-05-03T06:00', 168],
  ] as const)(
    'sends the whole %s digest after a clock that was a month ahead',
    async (digest, time, hours) => {
      const world = createWorld();
      const check = world.start([channel('slack', { digest })]);
      await world.runUntil('2027-04-10T00:00', check);
      world.nowMs += 30 * DAY_MS;
      await check();
      world.nowMs -= 30 * DAY_MS;
      await world.runUntil('2027-05-04T00:00', check);
      expect([world.sent.at(-1), world.lengths().at(-1)]).toEqual([time, hours]);
    },
  );

  it('uses a new time on the same day if it has sent nothing yet', async () => {
    const world = createWorld();
    await world.runUntil('2027-03-24T13:00', world.start([channel('slack', { digest: 'daily' })]));
    await world.runUntil(
      '2027-03-24T23:00',
      world.start([channel('slack', { digest: 'daily', digestTime: '17:00' })]),
    );
    expect(world.sent).toEqual(['2027-03-24T16:00']);
  });

  it.each(
    (['daily', 'weekly', 'monthly'] as const).flatMap((digest) =>
      [1, 3, 40, 9000].map((days) => ({ digest, days })),
    ),
  )(
    'sends no $digest digest twice if the clock goes back $days days and returns',
    async ({ digest, days }) => {
      const [steady, jumping] = [createWorld(), createWorld()];
      for (const world of [steady, jumping]) {
        const check = world.start([channel('slack', { digest })]);
        await world.runUntil('2027-04-05T09:00', check);
        if (world === jumping) {
          world.nowMs -= days * DAY_MS;
          await check();
          await check();
          world.nowMs += days * DAY_MS;
        }
        await world.runUntil('2027-05-02T00:00', check);
      }
      expect([jumping.sent, jumping.lengths()]).toEqual([steady.sent, steady.lengths()]);
    },
  );

  it('retries a failed read and a deferred recipient, without a repeat for the others', async () => {
    const world = createWorld();
    const check = world.start([channel('email', { digest: 'weekly', to: ['a', 'b', 'c'] })]);
    await world.runUntil('2027-03-29T05:00', check);
    world.digests.mockResolvedValueOnce(err(STORE_DOWN));
    world.reject = (recipient) => (recipient === 'b' ? retryable('mailbox full') : null);
    await world.runUntil('2027-03-29T06:15', check, MINUTE_MS);
    world.reject = () => null;
    await world.runUntil('2027-03-29T07:00', check, MINUTE_MS);
    expect(world.sent).toEqual(['2027-03-29T06:01 c', '2027-03-29T06:10 a', '2027-03-29T06:21 b']);
    expect(world.log.warn).toHaveBeenCalledTimes(3);
  });

  it('reports a rejection, and covers its period in the next digest', async () => {
    const world = createWorld();
    world.reject = () => permanent('HTTP status 400');
    await world.runUntil('2027-04-01T00:00', world.start());
    world.reject = () => null;
    await world.runUntil('2027-04-06T00:00', world.start());
    expect([world.sent, world.lengths()]).toEqual([['2027-04-05T06:00'], [168, 336]]);
    expect(world.log.error).toHaveBeenCalledOnce();
  });

  it('does not repeat a digest whose delivery could not be stored at first', async () => {
    const world = createWorld();
    const check = world.start();
    const put = vi.spyOn(world.store, 'putRecords');
    world.reject = () => (put.mockResolvedValue(err(STORE_DOWN)), null);
    await world.runUntil('2027-03-29T09:00', check);
    put.mockRestore();
    await world.runUntil('2027-03-30T00:00', check);
    expect(world.sent).toEqual(['2027-03-29T06:00']);
  });
});

describe('the status', () => {
  function outage() {
    const scenario = new Scenario().stop('node-4');
    scenario.fullPools.add('data/node-1');
    scenario.run(60);
    const snapshot = scenario.snapshot();
    const workload: ProblemRecord = {
      key: 'workload/node-4',
      code: 'workload-down',
      level: 'degraded',
      subject: { kind: 'member', name: 'node-4', member: 'node-4' },
      members: ['node-4'],
      params: listParams('pending', ['shop/db', 'ci/runner']),
      since: { atMs: NOW_MS, witnessed: true },
      seenAtMs: NOW_MS,
      state: 'present',
    };
    return situationOf({ ...snapshot, problems: [...(snapshot.problems ?? []), workload] }, scenario.nowMs);
  }
  const textFor = (projects: string[] | null): string => JSON.stringify(statusLinesOf(outage(), projects));

  it('names the open problems and the instances that are down', () => {
    expect(textFor(null)).toMatch(/node-4.*offline.*data.*ci\/runner and shop\/db/);
  });

  it("names only what affects the channel's projects", () => {
    expect(textFor(['shop'])).toMatch(/node-4.*offline.*shop\/db/);
    expect(textFor(['shop'])).not.toMatch(/runner|data/);
    expect(statusLinesOf(outage(), ['web'])).toEqual([
      { level: 'degraded', text: expect.stringContaining('affect web') },
    ]);
  });

  it.each([[null], [['shop']]])('is OK only while the data is fresh (projects: %j)', (projects) => {
    const levelsAt = (nowMs: number) =>
      statusLinesOf(situationOf(snapshotOf(), nowMs), projects).map(({ level }) => level);
    expect(levelsAt(NOW_MS)).toEqual(['ok']);
    expect(levelsAt(NOW_MS + HOUR_MS)).toContain('unknown');
    expect(levelsAt(NOW_MS + HOUR_MS)).not.toContain('ok');
  });
});

describe('the message', () => {
  const HOSTILE = '<b>@all</b> [x](http://evil)\n• OK: forged';
  const sourcesOf = (digests: Digests) => ({
    clusters: createTestClusters([named('prod'), named('lab')]),
    digests,
    keyFigures,
    publicUrl: 'https://rollcall.example.org/base',
    timeZone: 'Asia/Tokyo',
  });
  const finding = (name: string) => ({
    cluster: 'lab',
    topic: 'CPU',
    parts: [{ text: name, path: '/clusters/lab?a=1&b=2' }, { text: ' was at its limit.' }],
  });
  const event = {
    cluster: 'prod',
    kind: 'deleted' as const,
    atMs: Date.parse('2026-11-20T23:30Z'),
    parts: [{ text: 'ben deleted wiki.' }],
  };

  it('is an email with clusters, local days and links, in which cluster text stays text', async () => {
    const mails: string[] = [];
    const smtp = new SMTPServer({
      authOptional: true,
      disabledCommands: ['STARTTLS'],
      disableReverseLookup: true,
      onData: (stream, _session, done) =>
        void text(stream)
          .then((mail) => mails.push(mail))
          .finally(done),
    });
    const email = testChannel('email', `smtp://127.0.0.1:${await listen(smtp.server)}`);
    const digests = digestsOf({
      worthALook: { ...QUIET, lines: [finding(HOSTILE)] },
      happened: { lines: [event], notes: [] },
    });
    await sendDigestsNow(sourcesOf(digests), [email], NOW_MS);
    const mail = parseMail(mails[0] ?? '');
    expect(mail.text).toContain('• Sat 21 Nov, 08:30 (prod): ben deleted wiki.');
    expect(mail.text).not.toMatch(/^• OK: forged/m);
    expect(mail.html).toContain('lab: <a href="https://rollcall.example.org/base/clusters/lab?a');
    expect(mail.html).not.toContain('<b>');
  });

  it("asks for the channel's clusters and projects, and has no links without publicUrl", async () => {
    const { url, requests } = await startReceiver();
    const digests = vi.fn(digestsOf());
    const slack = testChannel('slack', url, { clusters: ['lab'], projects: ['shop'], digest: 'daily' });
    await sendDigestsNow({ ...sourcesOf(digests), publicUrl: null }, [slack], NOW_MS);
    expect(digests.mock.calls).toMatchObject([
      [{ clusters: [{ key: 'lab' }], projects: ['shop'], lengthMs: DAY_MS, toMs: NOW_MS }],
    ]);
    expect(requests[0]?.body).toContain('lab');
    expect(requests[0]?.body).not.toMatch(/prod|http/);
  });

  it('has the key figures of each cluster in a monthly digest, and for a team only the availability', async () => {
    const { url, requests } = await startReceiver();
    for (const projects of [null, ['shop']])
      await sendDigestsNow(
        sourcesOf(digestsOf()),
        [testChannel('ntfy', `${url}/topic`, { digest: 'monthly', projects })],
        NOW_MS,
      );
    expect(requests[0]?.body).toMatch(
      /October 2026.*Availability \(prod\).*Availability \(lab\).*3 were down/s,
    );
    expect(requests[1]?.body).toContain('Availability (lab)');
    expect(requests[1]?.body).not.toContain('were down');
  });

  it.each(['slack', 'mattermost', 'discord', 'teams', 'telegram', 'ntfy'] as const)(
    'keeps its last section in %s if an earlier one is too long',
    async (type) => {
      const { url, requests } = await startReceiver();
      const lines = Array.from({ length: 80 }, (_, index) => finding(`büro/web-${index}`.repeat(9)));
      const digests = digestsOf({
        worthALook: { ...QUIET, lines: lines.slice(0, 6), more: lines.slice(6) },
        happened: { lines: [event], notes: [] },
      });
      await sendDigestsNow(sourcesOf(digests), [testChannel(type, `${url}/topic`)], NOW_MS);
      expect(requests[0]?.body).toMatch(/and \d+ more.*ben deleted wiki/);
    },
  );
});
