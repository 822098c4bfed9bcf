/** Kills two members one after the other, and compares the views, notifications and report with the faults. */

import { beforeAll, describe, expect, it } from 'vitest';
import { formatDuration, formatPreciseDuration } from '#core/domain/text/duration.ts';
import { formatUtc } from '#core/domain/text/utc.ts';
import { AlertMessage } from '#core/wire/alerts.ts';
import { IncidentResponse } from '#core/wire/incident.ts';
import { environmentOf } from '#e2e/clusters/environment.ts';
import { eventually } from '#e2e/contract/eventually.ts';
import { startProxy } from '#e2e/proxy-process.ts';
import { type Window, expectDuring } from '../history-intervals.ts';
import { getJson, getText } from '../http.ts';
import { followCluster } from '../live-view.ts';
import { describeViews } from '../timeline.ts';
import {
  expectNoMassOutage,
  expectSurvivorsLive,
  isHealthy,
  isSilent,
  reasonIn,
} from '../view-assertions.ts';
import { KEY, type OutageFixture } from './fixture.ts';

const INSTANCES = ['db-1', 'web-1', 'files-1', 'app-1'];
const COMMENT = 'Replacing the power supply';
/** The outage takes about three minutes. */
const TIMEOUT_MS = 540_000;
/** How long progress waits for another message, with the default settings. */
const PROGRESS_DELAY_MS = 60_000;

const textsOf = (messages: readonly { text: string }[]): string =>
  messages.map(({ text }) => text).join('\n');

const soon = <T>(attempt: () => T | Promise<T>): Promise<T> =>
  eventually(attempt, { withinMs: 90_000, pauseMs: 300 });

async function playOutage(fixture: OutageFixture) {
  const { cluster, proxy } = fixture;
  const live = fixture.live();
  const [mailsBefore, webhooksBefore] = [fixture.mails().length, fixture.webhook.messages.length];
  const mails = () => fixture.mails().slice(mailsBefore);
  const webhooks = () =>
    fixture.webhook.messages.slice(webhooksBefore).map((body) => AlertMessage.parse(JSON.parse(body)));
  /** Waits until the messages since the step match the pattern. The text of a mail begins with its subject. */
  const step = async (
    act: () => Promise<unknown>,
    pattern: RegExp,
    received: () => { text: string }[] = mails,
  ): Promise<Window> => {
    const before = received().length;
    const fromMs = Date.now();
    await act();
    await soon(() => expect(textsOf(received().slice(before))).toMatch(pattern));
    return { fromMs, toMs: Date.now() };
  };

  const secondKilled = await step(() => cluster.kill('lxd-2'), /lxd-2/);
  await live.until((sample) => reasonIn(sample, 'offline') !== undefined, { what: 'lxd-2 as Offline' });

  const other = await startProxy({ cwd: await fixture.newDir(), env: environmentOf(cluster) });
  const otherView = await followCluster(other.url, 'lxd');
  const thirdKilled = await step(() => cluster.kill('lxd-3'), /quorum is lost/);
  const ask = (path: string) => getJson(proxy.url + path);
  const [readyz, healthz, server, list, otherExit] = await Promise.all([
    ask('/readyz'),
    ask('/healthz'),
    ask('/1.0'),
    ask('/1.0/cluster/members?recursion=1'),
    other.stop(),
    otherView.ended,
  ]);

  // A webhook learns of the end at once. The mail waits, because lxd-2 could return in the meantime.
  const thirdStarted = await step(() => cluster.start('lxd-3'), /Quorum was lost for/, webhooks);
  await eventually(() => expect(textsOf(mails())).toMatch(/quorum is restored/), {
    withinMs: 2 * PROGRESS_DELAY_MS,
    pauseMs: 300,
  });
  const id = live.latest().view.snapshot.incident?.id ?? '';
  await step(async () => {
    const response = await fetch(`${proxy.url}/api/incidents/${id}/acknowledge`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'x-rollcall': '1' },
      body: JSON.stringify({ comment: COMMENT }),
    });
    expect(response.status, await response.text()).toBe(200);
  }, /Acknowledged/);
  const secondStarted = await step(() => cluster.start('lxd-2'), /prod: resolved/);
  const incident = await soon(async () => {
    const found = IncidentResponse.parse((await ask(`/api/incidents/${id}`)).body);
    expect(found.endedAtMs).not.toBeNull();
    expect(found.deliveries.filter(({ state }) => state !== 'delivered')).toEqual([]);
    return found;
  });
  const report = await getText(`${proxy.url}/api/clusters/${KEY}/export?format=md&incident=${id}`);
  await live.until(isHealthy(cluster.memberNames), { what: 'a healthy cluster' });

  return {
    at: { secondKilled, thirdKilled, thirdStarted, secondStarted },
    views: live.since(secondKilled.fromMs),
    withoutQuorum: { readyz, healthz, server, list, otherExit },
    readyzAfterward: await ask('/readyz'),
    mails: mails(),
    webhooks: webhooks(),
    incident,
    // Markdown escapes punctuation in text from the cluster.
    report: report.replaceAll('\\', ''),
  };
}

export function describeTwoMembers(fixture: () => OutageFixture): void {
  describe('with two dead members', () => defineTests(fixture));
}

function defineTests(fixture: () => OutageFixture): void {
  let outage: Awaited<ReturnType<typeof playOutage>>;
  beforeAll(async () => {
    outage = await playOutage(fixture());
  }, TIMEOUT_MS);

  const problem = (key: string) => {
    const found = outage.incident.problems.find((each) => each.key === key);
    if (found === undefined || found.endedAtMs === null) throw new Error(`no ended problem ${key}`);
    const { startedAtMs, endedAtMs } = found;
    return { startedAtMs, endedAtMs, duration: formatPreciseDuration(endedAtMs - startedAtMs) };
  };
  const problems = () => ({
    second: problem('member-down/lxd-2'),
    third: problem('member-down/lxd-3'),
    quorum: problem('cluster/database'),
  });

  it('records one incident whose problems start and end when the daemons did', () => {
    const { at, incident } = outage;
    const { second, third, quorum } = problems();
    expect(
      incident.problems.map(({ key }) => key).toSorted(),
      describeViews(outage.views, at.secondKilled.fromMs),
    ).toEqual(['cluster/database', 'member-down/lxd-2', 'member-down/lxd-3']);
    expectDuring(second.startedAtMs, at.secondKilled);
    expectDuring(third.startedAtMs, at.thirdKilled);
    expectDuring(quorum.startedAtMs, at.thirdKilled);
    expectDuring(third.endedAtMs, at.thirdStarted);
    expectDuring(quorum.endedAtMs, at.thirdStarted);
    expectDuring(second.endedAtMs, at.secondStarted);
    expect(incident).toMatchObject({
      severity: 'critical',
      startedAtMs: second.startedAtMs,
      endedAtMs: second.endedAtMs,
      acknowledgment: { comment: COMMENT },
    });
    expect(incident.history.at(-1)).toMatchObject({
      kind: 'resolved',
      text: expect.stringContaining(`Resolved after ${second.duration}.`),
    });
  });

  it('keeps the dead member and the start of its outage in the headline', () => {
    const { startedAtMs } = problems().second;
    const during = outage.views
      .slice(outage.views.findIndex(isSilent('lxd-2')))
      .filter(({ atMs }) => atMs < outage.at.secondStarted.fromMs);
    expect(during.length).toBeGreaterThan(10);
    for (const { verdict } of during) expect(verdict.sentence).toContain('lxd-2');
    const offline = during.filter(({ verdict }) => verdict.sentence.startsWith('lxd-2 has been offline'));
    expect(offline.length).toBeGreaterThan(0);
    for (const { atMs, verdict } of offline)
      expect(verdict.sentence).toContain(`offline for ${formatDuration(atMs - startedAtMs)}.`);
  });

  it("is critical while quorum is lost, with each member's probe result", () => {
    const { views, at } = outage;
    const during = views
      .slice(views.findIndex((sample) => reasonIn(sample, 'quorum-lost') !== undefined))
      .filter(({ atMs }) => atMs < at.thirdStarted.fromMs);
    const story = describeViews(views, at.secondKilled.fromMs);
    expect(during[0]?.verdict.quorum, story).toMatchObject({ state: 'lost', present: 1, needed: 2 });
    expect(during[0]?.view.snapshot.members.map(({ probe }) => probe.state)).toEqual([
      'answering',
      'silent',
      'silent',
    ]);
    expect(new Set(during.map(({ verdict }) => verdict.level)), story).toEqual(new Set(['critical']));
  });

  it('never shows the surviving member as Offline', () => {
    expectSurvivorsLive(outage.views, ['lxd-1']);
    expectNoMassOutage(outage.views);
  });

  it('is alive but not ready while quorum is lost', () => {
    const { readyz, healthz } = outage.withoutQuorum;
    expect(readyz).toEqual({
      status: 503,
      body: { status: 'unready', reasons: [expect.stringMatching(/^prod: .*member list/)] },
    });
    expect([healthz.status, outage.readyzAfterward.status]).toEqual([200, 200]);
  });

  it("forwards LXD's responses while quorum is lost", () => {
    const { server, list } = outage.withoutQuorum;
    expect(server).toMatchObject({ status: 200, body: { metadata: { auth: 'trusted' } } });
    expect([500, 503]).toContain(list.status);
    expect(list.body).toMatchObject({
      type: 'error',
      error_code: list.status,
      status: '',
      status_code: 0,
      operation: '',
      metadata: null,
      error: expect.stringMatching(/\S/),
    });
  });

  it('shuts down cleanly with an open stream while quorum is lost', () => {
    expect(outage.withoutQuorum.otherExit.code).toBe(0);
  });

  it('sends one mail for each piece of news, each with the current state', () => {
    const { second, quorum } = problems();
    const { mails } = outage;
    expect(
      mails.map(({ subject }) => subject),
      textsOf(mails),
    ).toEqual(
      [
        /^prod: the daemon of lxd-2 is not running/,
        /^prod: quorum is lost, the daemons of lxd-2 and lxd-3 /,
        /^prod: quorum is restored, the daemon of lxd-2 is still not running/,
        /^prod: acknowledged, the daemon of lxd-2 is not running/,
        /^prod: resolved, lxd-2 .*back$/,
      ].map((pattern) => expect.stringMatching(pattern)),
    );
    const [first, lost, restored, acknowledged, resolved] = mails.map(({ text }) => text);
    expect(first).toMatch(since('lxd-2', second.startedAtMs));
    expect(first).toContain('db-1 and web-1');
    expect(lost).toMatch(since('No changes to the cluster are possible', quorum.startedAtMs));
    for (const name of INSTANCES) expect(lost).toContain(name);
    expect(restored).toContain(`Quorum was lost for ${quorum.duration}.`);
    expect(restored).toContain('lxd-3 is back.');
    expect(restored).toMatch(since('lxd-2', second.startedAtMs));
    expect(acknowledged).toContain(COMMENT);
    expect(resolved).toMatch(new RegExp(`lxd-2 [^.]*for (up to )?${second.duration}\\.`));
    expect(textsOf(mails.slice(0, -1))).not.toMatch(/resolved|electing/i);
  });

  it('delays the mail about the restored quorum, which is only progress', () => {
    const { deliveries } = outage.incident;
    const mail = deliveries.find(
      ({ channel, title }) => channel === 'email' && title.includes('quorum is restored'),
    );
    expect(mail?.atMs).toBeGreaterThanOrEqual(problems().quorum.endedAtMs + PROGRESS_DELAY_MS);
  });

  it('threads the mails', () => {
    const [first, ...replies] = outage.mails.map(({ headers }) => headers);
    expect(first?.get('message-id')).toMatch(/^<.+>$/);
    for (const headers of replies) expect(headers.get('in-reply-to')).toBe(first?.get('message-id'));
  });

  it('sends a webhook only the released kinds, and ends each alert with its problems', () => {
    const { webhooks } = outage;
    expect(webhooks.map(({ kind, alert }) => [kind, alert?.level, alert?.members])).toEqual([
      ['began', 'degraded', ['lxd-2']],
      ['began', 'critical', ['lxd-3']],
      ['ended', 'critical', ['lxd-3']],
      ['ended', 'degraded', ['lxd-2']],
    ]);
    expect(webhooks.map(({ title }) => /resolved/i.test(title))).toEqual([false, false, false, true]);
    const { second, third } = problems();
    expect(webhooks[2]?.text).toMatch(new RegExp(`lxd-3 [^.]*for ${third.duration}\\.`));
    expect(webhooks[2]?.text).toMatch(since('lxd-2', second.startedAtMs));
    expect(webhooks[2]?.account?.open).toMatchObject([{ key: 'member-down/lxd-2', code: 'offline' }]);
    expect(webhooks[3]?.account).toMatchObject({ open: [], trigger: 'member-down/lxd-2', nextStep: null });
  });

  it('opens the report with the trigger, impact, duration and resolution', () => {
    const { second, quorum } = problems();
    const [heading, opening = ''] = outage.report.split('\n\n');
    expect(heading).toBe(`# prod: Quorum was lost for ${quorum.duration}`);
    expect(opening).toMatch(
      new RegExp(`^lxd-2 .*${timeOf(second.startedAtMs)} UTC.*${timeOf(second.endedAtMs)}`),
    );
    for (const fact of ['lxd-3', `Quorum was lost for ${quorum.duration}`, ...INSTANCES])
      expect(opening).toContain(fact);
    expect(opening).not.toMatch(/never-started|operation/);
    expect(opening.split('. ').length, opening).toBeLessThanOrEqual(4);
  });

  it("lists each member's times, the acknowledgment and the missing member list in the report", () => {
    const { second, third } = problems();
    const section = (title: string): string =>
      outage.report.split('\n## ').find((each) => each.startsWith(`${title}\n`)) ?? '';
    const rows = section('Problems').split('\n');
    for (const [member, { startedAtMs, endedAtMs, duration }] of [
      ['lxd-2', second],
      ['lxd-3', third],
    ] as const)
      expect(rows.find((row) => row.startsWith(`| ${member} `))).toContain(
        `| ${formatUtc(startedAtMs)} UTC | ${formatUtc(endedAtMs)} UTC | ${duration} |`,
      );
    expect(section('Acknowledgment')).toContain(COMMENT);
    expect(section('Changes')).toContain('no status');
  });

  it('does not contradict the opening in the rest of the report', () => {
    const durations = [...outage.report.matchAll(/Quorum was lost for (\d+ min(?: \d+ s)?|\d+ s)/gi)];
    expect(new Set(durations.map(([, duration]) => duration))).toEqual(new Set([problems().quorum.duration]));
    expect(outage.report).not.toContain('ongoing');
  });
}

const timeOf = (atMs: number): string => new Date(atMs).toISOString().slice(11, 19);

/** A message has the date too if it is sent on a later day. */
const since = (subject: string, atMs: number): RegExp =>
  new RegExp(`${subject} since ([^.]*, )?${timeOf(atMs).slice(0, 5)} UTC`);
