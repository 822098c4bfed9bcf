// Freezes a real LXD member and checks that email, chat and Alertmanager are notified, using the first
// example in docs/alerts.md.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import type { TestCluster } from '../clusters/cluster.ts';
import { environmentOf } from '../clusters/environment.ts';
import { realLxd } from '../contract/targets.ts';
import { type Receiver, startChat, startMailbox } from '../fixtures/receivers.ts';
import { type ProxyProcess, freePort, runProxy, startProxy } from '../proxy-process.ts';

const POLL_OPTIONS = { timeout: 200_000, interval: 100 };
const DOCS = join(import.meta.dirname, '../../docs/alerts.md');
const AlertmanagerAlerts = z.array(
  z.object({ labels: z.record(z.string(), z.string()), status: z.object({ state: z.string() }) }),
);

const lxd = await realLxd();
const noPrometheus = process.env['ROLLCALL_SKIP_PROMETHEUS'] !== undefined;

describe.skipIf('missing' in lxd)('alerts of a real LXD cluster', () => {
  let dir = '';
  let cluster: TestCluster;
  let chat: Receiver;
  let mailbox: Receiver;
  let rollcall: ProxyProcess;
  let env: Record<string, string>;
  let stopAlertmanager: () => Promise<unknown> = async () => {};
  let api = '';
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
      const listen = `127.0.0.1:${await freePort()}`;
      api = `http://${listen}`;
      settings += `    - { type: alertmanager, url: '${api}' }\n`;
      await writeFile(
        join(dir, 'alertmanager.yml'),
        'route: { receiver: none }\nreceivers: [{ name: none }]\n',
      );
      const alertmanager = spawn(
        'prometheus-alertmanager',
        [
          `--config.file=${dir}/alertmanager.yml`,
          `--storage.path=${dir}/alertmanager`,
          `--web.listen-address=${listen}`,
          '--cluster.listen-address=',
        ],
        { stdio: 'ignore' },
      );
      stopAlertmanager = async () => {
        const ended = once(alertmanager, 'close');
        alertmanager.kill();
        await ended;
      };
    }
    await writeFile(join(dir, 'rollcall.yaml'), settings);
    rollcall = await startProxy({ cwd: dir, env });
  });
  afterAll(async () => {
    await rollcall?.stop();
    await stopAlertmanager();
    for (const receiver of [chat, mailbox]) receiver?.close();
    await cluster?.close();
    await rm(dir, { recursive: true, force: true });
  });

  const statesAtAlertmanager = async (): Promise<string[]> => {
    if (noPrometheus) return [];
    const response = await fetch(`${api}/api/v2/alerts`).catch(() => null);
    return response?.ok === true
      ? AlertmanagerAlerts.parse(await response.json()).flatMap(({ labels, status }) =>
          labels['alertname'] === 'Rollcall' ? [status.state] : [],
        )
      : [];
  };

  it('delivers a test alert from the CLI', async () => {
    const { code, stdout } = await runProxy({ cwd: dir, env, args: ['alerts', 'test'] });
    expect([code, stdout]).toEqual([0, expect.stringMatching(/^email: sent\nslack: sent\n/)]);
    expect(mailbox.messages[0]).toContain('Subject: Rollcall test alert');
    expect(chat.messages[0]).toContain('Rollcall test alert');
  });

  it('reports a frozen member, and its recovery after Rollcall is killed and restarted', async () => {
    const [, follower = ''] = cluster.memberNames;
    await expect.poll(async () => (await fetch(`${rollcall.url}/readyz`)).status, POLL_OPTIONS).toBe(200);
    const [chatBefore, mailsBefore] = [chat.messages.length, mailbox.messages.length];
    await cluster.freeze(follower);
    await expect.poll(() => chat.messages.slice(chatBefore).join(), POLL_OPTIONS).toContain(follower);
    await expect.poll(() => mailbox.messages.slice(mailsBefore).join(), POLL_OPTIONS).toContain(follower);
    if (!noPrometheus) await expect.poll(statesAtAlertmanager, POLL_OPTIONS).toEqual(['active']);
    await rollcall.kill();
    rollcall = await startProxy({ cwd: dir, env });
    await cluster.thaw(follower);
    await expect.poll(() => chat.messages.at(-1), POLL_OPTIONS).toMatch(/resolved after/i);
    await expect.poll(() => mailbox.messages.at(-1), POLL_OPTIONS).toMatch(/resolved after/i);
    expect(chat.messages.slice(chatBefore)).toHaveLength(2);
    if (!noPrometheus) await expect.poll(statesAtAlertmanager, POLL_OPTIONS).toEqual([]);
  });
});
