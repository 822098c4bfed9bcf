// Freezes a real LXD member and checks that email, chat and Alertmanager are notified, using the first
// example in docs/alerts.md.
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { TestCluster } from '../clusters/cluster.ts';
import { environmentOf } from '../clusters/environment.ts';
import { realLxd } from '../contract/targets.ts';
import { type Alertmanager, startAlertmanager } from '../fixtures/alertmanager.ts';
import { type Receiver, startChat, startMailbox } from '../fixtures/receivers.ts';
import { type ProxyProcess, runProxy, startProxy } from '../proxy-process.ts';

const POLL_OPTIONS = { timeout: 200_000, interval: 100 };
const DOCS = join(import.meta.dirname, '../../docs/alerts.md');

const lxd = await realLxd();
const noPrometheus = process.env['ROLLCALL_SKIP_PROMETHEUS'] !== undefined;

describe.skipIf('missing' in lxd)('alerts of a real LXD cluster', () => {
  let dir = '';
  let cluster: TestCluster;
  let chat: Receiver;
  let mailbox: Receiver;
  let rollcall: ProxyProcess;
  let env: Record<string, string>;
  let alertmanager: Alertmanager | undefined;
  beforeAll(async () => {
    if ('missing' in lxd) throw new Error(lxd.missing);
    dir = await mkdtemp(join(tmpdir(), 'rollcall-alerts-'));
    [cluster, chat, mailbox] = await Promise.all([lxd.start(), startChat(), startMailbox()]);
    env = environmentOf(cluster);
    const [, lines = ''] = /```yaml\n(alerts:\n[^`]*)```/.exec(await readFile(DOCS, 'utf8')) ?? [];
    expect(lines.trim().split('\n').length).toBeLessThanOrEqual(5);
    let settings = lines.replace(/smtp:[^'"\s]*/, mailbox.url).replace(/https:[^'"\s]*/, chat.url);
    expect(settings).toContain(chat.url);
    expect(settings).toContain(mailbox.url);
    if (!noPrometheus) {
      alertmanager = await startAlertmanager();
      settings += `    - { type: alertmanager, url: '${alertmanager.url}' }\n`;
    }
    await writeFile(join(dir, 'rollcall.yaml'), settings);
    rollcall = await startProxy({ cwd: dir, env });
  });
  afterAll(async () => {
    await rollcall?.stop();
    await alertmanager?.close();
    for (const receiver of [chat, mailbox]) receiver?.close();
    await cluster?.close();
    await rm(dir, { recursive: true, force: true });
  });

  const expectFiring = async (severities: readonly string[]): Promise<void> => {
    const firing = async (): Promise<unknown> =>
      (await alertmanager?.firing())?.flatMap(({ alertname, severity }) =>
        alertname === 'Rollcall' ? severity : [],
      );
    if (!noPrometheus) await expect.poll(firing, POLL_OPTIONS).toEqual(severities);
  };

  it('delivers a test alert from the CLI', async () => {
    const { code, stdout } = await runProxy({ cwd: dir, env, args: ['alerts', 'test'] });
    expect([code, stdout]).toEqual([0, expect.stringMatching(/^email: sent\nslack: sent\n/)]);
    expect(mailbox.messages[0]).toContain('Subject: Rollcall test alert');
    expect(chat.messages[0]).toContain('Rollcall test alert');
  });

  it('reports a frozen member, and its recovery after Alertmanager and Rollcall have restarted', async () => {
    const [, follower = ''] = cluster.memberNames;
    await expect.poll(async () => (await fetch(`${rollcall.url}/readyz`)).status, POLL_OPTIONS).toBe(200);
    const [chatBefore, mailsBefore] = [chat.messages.length, mailbox.messages.length];
    await cluster.freeze(follower);
    await expect.poll(() => chat.messages.slice(chatBefore).join(), POLL_OPTIONS).toContain(follower);
    await expect.poll(() => mailbox.messages.slice(mailsBefore).join(), POLL_OPTIONS).toContain(follower);
    await expectFiring(['degraded']);
    await alertmanager?.restart();
    await expectFiring(['degraded']);
    await rollcall.kill();
    rollcall = await startProxy({ cwd: dir, env });
    await cluster.thaw(follower);
    await expect.poll(() => chat.messages.at(-1), POLL_OPTIONS).toMatch(/resolved after/i);
    await expect.poll(() => mailbox.messages.at(-1), POLL_OPTIONS).toMatch(/resolved after/i);
    expect(chat.messages.slice(chatBefore)).toHaveLength(2);
    await expectFiring([]);
    const [first = '', last = ''] = mailbox.messages.slice(mailsBefore);
    const [, messageId] = /^Message-ID:\s+(<.*>)/m.exec(first) ?? [];
    expect(last).toMatch(new RegExp(`^In-Reply-To:\\s+${messageId}`, 'm'));
  });
});
