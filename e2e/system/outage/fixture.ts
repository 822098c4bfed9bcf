/** A real LXD cluster with instances, and a Rollcall with the default delays and four alert channels. */

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { writeFiles } from '#e2e/clusters/credentials.ts';
import { startLxd } from '#e2e/clusters/lxd.ts';
import { eventually } from '#e2e/contract/eventually.ts';
import { startAlertmanager } from '#e2e/fixtures/alertmanager.ts';
import { startChat, startMailbox } from '#e2e/fixtures/receivers.ts';
import { whyMissing } from '#e2e/packages/needs.ts';
import { runProxy } from '#e2e/proxy-process.ts';
import { type ReceivedMail, parseMail } from '#testing/parse-mail.ts';
import { createWorkload } from '../instance-monitoring/workload.ts';
import { followCluster } from '../live-view.ts';
import { startRestartableProxy } from '../restartable-proxy.ts';
import { isHealthy } from '../view-assertions.ts';

export const KEY = 'prod';
/** A follower, and the only member in the configuration. Rollcall must discover and remember the others. */
export const CONFIGURED = 'lxd-2';

const MANUAL = join(import.meta.dirname, '../../../docs/alerts.md');

export type OutageFixture = Awaited<ReturnType<typeof startOutageFixture>>;

/** Pushes a cleanup step to `undo` for each resource. */
export async function startOutageFixture(undo: (() => unknown)[]) {
  const cwd = await mkdtemp(join(tmpdir(), 'rollcall-outage-'));
  undo.push(() => rm(cwd, { recursive: true, force: true }));
  // Use the default offline threshold. After it is changed, LXD 5.0 members apply different values and
  // contradict each other for several seconds.
  const cluster = await startLxd();
  undo.push(() => cluster.close());
  await createWorkload(cluster);
  const [chat, webhook, mailbox] = await Promise.all([startChat(), startChat(), startMailbox()]);
  undo.push(chat.close, webhook.close, mailbox.close);
  const hasPrometheus = whyMissing('prometheus') === undefined;
  const alertmanager = hasPrometheus ? await startAlertmanager() : undefined;
  undo.push(() => alertmanager?.close());

  const { clientCert, clientKey } = await writeFiles(
    cwd,
    cluster.restrictedWithProjects,
    cluster.serverCertPem,
  );
  const { serverFingerprint } = cluster;
  const endpoints = [cluster.endpointOf(CONFIGURED)];
  const settings = [
    `clusters: ${JSON.stringify([{ name: KEY, endpoints, clientCert, clientKey, serverFingerprint }])}`,
    'timeZone: UTC',
    await documentedAlerts(mailbox.url, chat.url),
    `    - { type: webhook, url: '${webhook.url}' }`,
    alertmanager === undefined ? '' : `    - { type: alertmanager, url: '${alertmanager.url}' }`,
  ];
  await writeFile(join(cwd, 'rollcall.yaml'), settings.join('\n'));
  const proxy = await startRestartableProxy({ key: KEY, cwd });
  undo.push(() => proxy.kill());
  let live = await followCluster(proxy.url, KEY);
  undo.push(() => live.close());
  await live.until(
    (sample) =>
      isHealthy(cluster.memberNames)(sample) &&
      sample.view.snapshot.members.every(({ vitals }) => vitals.instances !== null),
    { what: 'a healthy cluster' },
  );

  return {
    cluster,
    proxy,
    chat,
    webhook,
    /** The stream of the current Rollcall process. */
    live: () => live,
    async startAgain(): Promise<void> {
      await live.ended;
      await proxy.start();
      live = await followCluster(proxy.url, KEY);
    },
    run: (args: readonly string[]) => runProxy({ cwd, args }),
    newDir: () => mkdtemp(join(cwd, 'run-')),
    mails: (): ReceivedMail[] => mailbox.messages.map(parseMail),
    /** Waits until exactly these severities are firing. Does nothing if Alertmanager is not installed. */
    async expectFiring(severities: readonly string[]): Promise<void> {
      if (alertmanager === undefined) return;
      const firing = async (): Promise<unknown> =>
        (await alertmanager.firing()).flatMap(({ alertname, severity }) =>
          alertname === 'Rollcall' ? severity : [],
        );
      await eventually(async () => expect(await firing()).toEqual(severities), { withinMs: 30_000 });
    },
  };
}

/** The first example in the manual, pointed at receivers on loopback. */
async function documentedAlerts(mailUrl: string, chatUrl: string): Promise<string> {
  const [, example = ''] = /```yaml\n(alerts:\n[^`]*)```/.exec(await readFile(MANUAL, 'utf8')) ?? [];
  expect(example.trim().split('\n').length).toBeLessThanOrEqual(5);
  const settings = example.replace(/smtp:[^'"\s]*/, mailUrl).replace(/https:[^'"\s]*/, chatUrl);
  expect(settings.match(/\w+:\/\/[^'"\s]*/g)).toEqual([mailUrl, chatUrl]);
  return settings.trimEnd();
}
