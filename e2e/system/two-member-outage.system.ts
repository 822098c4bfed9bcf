// Kills two members of a real LXD cluster one after the other, with the default alert settings, and compares
// the notifications and the report with the times at which the test acted.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { formatDuration, formatPreciseDuration } from '../../proxy/domain/text/duration.ts';
import { AlertMessage } from '../../proxy/wire/alerts.ts';
import { IncidentResponse } from '../../proxy/wire/incident.ts';
import { writeFiles } from '../clusters/credentials.ts';
import { environmentOf } from '../clusters/environment.ts';
import { startLxd } from '../clusters/lxd.ts';
import { eventually } from '../contract/eventually.ts';
import { startChat, startMailbox } from '../fixtures/receivers.ts';
import { getJson, getText } from './http.ts';
import { createWorkload } from './instance-monitoring/workload.ts';
import { followCluster } from './live-view.ts';
import { whyNoLxd } from './lxd-available.ts';
import { startRestartableProxy } from './restartable-proxy.ts';
import type { ViewSample } from './timeline.ts';

const KEY = 'prod';
/** Below the offline threshold of 20 s, with room for a busy machine. Probes run every 2 s. */
const DETECTION_MS = 8000;
/** A daemon's start, an election and two heartbeat rounds. */
const RECOVERY_MS = 45_000;
const COMMENT = 'Replacing the power supply';

type Cleanup = () => unknown;
type Mail = { headers: ReadonlyMap<string, string>; subject: string; text: string };

/** Parses a plain-text message as the mail receiver stores it. */
function parseMail(raw: string): Mail {
  const [head = '', ...body] = raw.split('\r\n\r\n');
  const lines = head.replaceAll(/\r\n\s+/g, ' ').split('\r\n');
  const headers = new Map(
    lines.map((line) => [line.slice(0, line.indexOf(':')).toLowerCase(), line.slice(line.indexOf(':') + 2)]),
  );
  const text = body
    .join('\n\n')
    .replaceAll('=\r\n', '')
    .replaceAll(/=([\dA-F]{2})/g, (_match, hex: string) => String.fromCodePoint(Number.parseInt(hex, 16)))
    .replaceAll('\r\n', '\n');
  return { headers, subject: headers.get('subject') ?? '', text: text.trim() };
}

const textsOf = (messages: readonly { text: string }[]): string =>
  messages.map(({ text }) => text).join('\n');

const soon = <T>(attempt: () => T | Promise<T>): Promise<T> =>
  eventually(attempt, { withinMs: 90_000, pauseMs: 300 });

async function playOutage(cleanups: Cleanup[]) {
  const cwd = await mkdtemp(join(tmpdir(), 'rollcall-outage-'));
  cleanups.push(() => rm(cwd, { recursive: true, force: true }));
  const cluster = await startLxd();
  cleanups.push(() => cluster.close());
  await createWorkload(cluster);
  const [webhook, mailbox] = await Promise.all([startChat(), startMailbox()]);
  cleanups.push(
    () => webhook.close(),
    () => mailbox.close(),
  );
  const channels = [
    { type: 'webhook', url: webhook.url },
    { type: 'email', url: mailbox.url, to: 'ops@example.org' },
  ];
  await writeFile(join(cwd, 'rollcall.yaml'), `alerts: ${JSON.stringify({ channels })}\n`);
  const files = await writeFiles(cwd, cluster.restrictedWithProjects, cluster.serverCertPem);
  const env = { LXD_CLUSTER_NAME: KEY, ...environmentOf({ endpoints: cluster.endpoints, files }) };
  const proxy = await startRestartableProxy({ key: KEY, cwd, env });
  cleanups.push(() => proxy.stop());
  const live = await followCluster(proxy.url, KEY);
  cleanups.push(() => live.close());
  const isHealthy = ({ verdict, view }: ViewSample): boolean =>
    verdict.level === 'ok' &&
    view.snapshot.members.every(
      ({ probe, vitals }) => probe.state === 'answering' && vitals.instances !== null,
    );
  await live.until(isHealthy, { what: 'a healthy cluster' });

  const mails = (): Mail[] => mailbox.messages.map(parseMail);
  /** Waits until the mails since the step match the patterns. Returns the time of the step. */
  const step = async (act: () => Promise<unknown>, ...patterns: RegExp[]): Promise<number> => {
    const before = mails().length;
    const atMs = Date.now();
    await act();
    for (const pattern of patterns) await soon(() => expect(textsOf(mails().slice(before))).toMatch(pattern));
    return atMs;
  };
  const secondKilled = await step(() => cluster.kill('lxd-2'), /lxd-2/);
  await live.until(({ verdict }) => verdict.reasons.some(({ code }) => code === 'offline'), {
    what: 'LXD to report lxd-2 as Offline',
  });
  const thirdKilled = await step(() => cluster.kill('lxd-3'), /Quorum is lost/);
  const thirdStarted = await step(() => cluster.start('lxd-3'), /Quorum restored/, /lxd-3 is back/);
  const id = live.latest().view.snapshot.incident?.id ?? '';
  const acknowledge = async (): Promise<void> => {
    const response = await fetch(`${proxy.url}/api/incidents/${id}/acknowledge`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'x-rollcall': '1' },
      body: JSON.stringify({ comment: COMMENT }),
    });
    expect(response.status, await response.text()).toBe(200);
  };
  const acknowledged = await step(acknowledge, /Acknowledged/);
  const secondStarted = await step(() => cluster.start('lxd-2'), /Resolved/);
  const incident = await soon(async () => {
    const found = IncidentResponse.parse((await getJson(`${proxy.url}/api/incidents/${id}`)).body);
    expect(found.endedAtMs).not.toBeNull();
    expect(found.deliveries.filter(({ state }) => state !== 'delivered')).toEqual([]);
    return found;
  });
  const report = await getText(`${proxy.url}/api/clusters/${KEY}/export?format=md&incident=${id}`);

  return {
    at: { secondKilled, thirdKilled, thirdStarted, acknowledged, secondStarted },
    views: live.since(secondKilled),
    mails: mails(),
    webhooks: webhook.messages.map((body) => AlertMessage.parse(JSON.parse(body))),
    incident,
    // Markdown escapes punctuation in text from the cluster.
    report: report.replaceAll('\\', ''),
  };
}

const missing = await whyNoLxd();

describe('an outage of two members of a real LXD cluster', () => {
  if (missing !== undefined) {
    it.skip(`not here: ${missing}`);
    return;
  }
  const cleanups: Cleanup[] = [];
  let outage: Awaited<ReturnType<typeof playOutage>>;

  beforeAll(async () => {
    outage = await playOutage(cleanups);
  });
  afterAll(async () => {
    for (const cleanup of cleanups.toReversed()) await cleanup();
  });

  const problem = (key: string) => {
    const found = outage.incident.problems.find((each) => each.key === key);
    if (found === undefined || found.endedAtMs === null) throw new Error(`no ended problem ${key}`);
    const { startedAtMs, endedAtMs } = found;
    const [start, end] = [timeOf(startedAtMs), timeOf(endedAtMs)];
    return { startedAtMs, endedAtMs, start, end, duration: formatPreciseDuration(endedAtMs - startedAtMs) };
  };
  const problems = () => ({
    second: problem('member-down/lxd-2'),
    third: problem('member-down/lxd-3'),
    quorum: problem('cluster/database'),
  });

  it('records one incident whose problems start and end when the daemons did', () => {
    const { at, incident } = outage;
    const { second, third, quorum } = problems();
    expect(incident.problems).toHaveLength(3);
    expectSoonAfter(second.startedAtMs, at.secondKilled, DETECTION_MS);
    expectSoonAfter(third.startedAtMs, at.thirdKilled, DETECTION_MS);
    expectSoonAfter(quorum.startedAtMs, at.thirdKilled, DETECTION_MS);
    expectSoonAfter(third.endedAtMs, at.thirdStarted, RECOVERY_MS);
    expectSoonAfter(quorum.endedAtMs, at.thirdStarted, RECOVERY_MS);
    expectSoonAfter(second.endedAtMs, at.secondStarted, RECOVERY_MS);
    expect(incident).toMatchObject({
      severity: 'critical',
      startedAtMs: second.startedAtMs,
      endedAtMs: second.endedAtMs,
      acknowledgment: { comment: COMMENT },
    });
  });

  it('keeps the dead member and the start of its outage in the headline', () => {
    const { startedAtMs } = problems().second;
    const during = outage.views.filter(
      ({ atMs }) => atMs > startedAtMs + DETECTION_MS && atMs < outage.at.secondStarted,
    );
    expect(during.length).toBeGreaterThan(10);
    for (const { verdict } of during) expect(verdict.sentence).toContain('lxd-2');
    const offline = during.filter(({ verdict }) => verdict.sentence.startsWith('lxd-2 has been offline'));
    expect(offline.length).toBeGreaterThan(0);
    for (const { atMs, verdict } of offline)
      expect(verdict.sentence).toContain(`offline for ${formatDuration(atMs - startedAtMs)}.`);
  });

  it('sends one mail per change, each with the current state', () => {
    const { second, third, quorum } = problems();
    const { mails } = outage;
    expect(mails[0]?.subject).toMatch(/^prod is degraded: lxd-2 /);
    expect(mails[0]?.text).toContain(`since ${second.start} UTC`);
    const lost = mails.find(({ subject }) => subject.includes('is critical'));
    expect(lost?.subject).toMatch(/quorum is lost.*lxd-2 and lxd-3/);
    expect(lost?.text).toContain(
      `Quorum is lost: 1 of 3 voters reachable, 2 needed. This began at ${quorum.start} UTC`,
    );
    const restored = mails.find(({ subject }) => subject.includes('quorum restored'));
    expect(restored?.text).toContain(`Quorum restored after ${quorum.duration}.`);
    expect(restored?.text).toContain('Still degraded');
    expect(restored?.text).toContain(`lxd-2 has been offline since ${second.start} UTC`);
    expect(textsOf(mails)).toContain(`lxd-3 is back after ${third.duration}.`);
    expect(mails.at(-2)?.text).toContain(COMMENT);
    expect(mails.at(-1)?.text).toContain(`Resolved after ${second.duration}: lxd-2 is back`);
    expect(textsOf(mails.slice(0, -1))).not.toMatch(/resolved|electing/i);
    // The end of the quorum loss and the return of lxd-3 share a mail only if they are confirmed together.
    const others = mails.filter(({ subject }) => !subject.startsWith('prod: lxd-3 is back'));
    expect(others, textsOf(mails)).toHaveLength(5);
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
    expect(webhooks[2]?.text).toContain('lxd-2 has been offline');
  });

  it('opens the report with the trigger, impact, duration and resolution', () => {
    const { second, third, quorum } = problems();
    const [, opening = ''] = outage.report.split('\n\n');
    for (const fact of [
      `Quorum was lost for ${quorum.duration}`,
      `began at ${second.start} UTC, when lxd-2`,
      '4 instances',
      ...['db-1', 'web-1', 'files-1', 'app-1'],
      `lxd-3 was back at ${third.end} UTC, after ${third.duration}`,
      `lxd-2 was back at ${second.end} UTC, after ${second.duration}`,
      'The incident is resolved.',
      'no member list',
    ])
      expect(opening).toContain(fact);
    expect(opening).not.toMatch(/never-started|operation/);
  });

  it('does not contradict the opening in the rest of the report', () => {
    const durations = [...outage.report.matchAll(/Quorum was lost for (\d+ min(?: \d+ s)?|\d+ s)/gi)];
    expect(new Set(durations.map(([, duration]) => duration))).toEqual(new Set([problems().quorum.duration]));
    expect(outage.report).not.toContain('ongoing');
  });
});

const timeOf = (atMs: number): string => new Date(atMs).toISOString().slice(11, 19);

function expectSoonAfter(recordedMs: number, actualMs: number, withinMs: number): void {
  expect(recordedMs - actualMs).toBeGreaterThanOrEqual(0);
  expect(recordedMs - actualMs).toBeLessThanOrEqual(withinMs);
}
