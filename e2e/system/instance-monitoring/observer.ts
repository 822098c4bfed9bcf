/** A Rollcall process, observed the way an operator would: in a browser, through alerts and in the export. */

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from '@playwright/test';
import { AlertMessage } from '#core/wire/alerts.ts';
import type { Verdict } from '#core/wire/verdict.ts';
import type { Identity, TestCluster } from '#e2e/clusters/cluster.ts';
import { writeFiles } from '#e2e/clusters/credentials.ts';
import { environmentOf } from '#e2e/clusters/environment.ts';
import { startChat } from '#e2e/fixtures/receivers.ts';
import { KEY } from '../cluster-fixture.ts';
import { getText } from '../http.ts';
import { startRestartableProxy } from '../restartable-proxy.ts';

export type Observer = Awaited<ReturnType<typeof startObserver>>;

export async function startObserver(cluster: TestCluster, identity: Identity, browser: Browser) {
  const dir = await mkdtemp(join(tmpdir(), 'rollcall-instances-'));
  const webhook = await startChat();
  // Far below the default, so that even a brief false problem sends an alert.
  const alerts = { after: '2s', channels: [{ type: 'webhook', url: webhook.url }] };
  await writeFile(join(dir, 'rollcall.yaml'), `alerts: ${JSON.stringify(alerts)}\n`);
  const files = await writeFiles(dir, identity, cluster.serverCertPem);
  const env = environmentOf({ endpoints: cluster.endpoints, files });
  const proxy = await startRestartableProxy({ key: KEY, cwd: dir, env });
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  const messages = (kind: 'began' | 'ended', sinceMs: number): AlertMessage[] =>
    webhook.messages
      .map((body) => AlertMessage.parse(JSON.parse(body)))
      .filter((message) => message.kind === kind && message.atMs >= sinceMs);

  return {
    proxy,
    verdict: async (): Promise<Verdict> => (await proxy.cluster()).verdict,
    open: async (path: string): Promise<void> => {
      await page.goto(`${proxy.url}${path}`);
    },
    pageText: (): Promise<string> => page.locator('body').innerText(),
    messages,
    /** The titles and texts of the alerts of one kind since `sinceMs`, one alert per line. */
    alerts: (kind: 'began' | 'ended', sinceMs: number): string =>
      messages(kind, sinceMs)
        .map(({ title, text }) => `${title}. ${text}`)
        .join('\n'),
    /** The Markdown report from `sinceMs` until now. */
    report(sinceMs: number): Promise<string> {
      const [from, to] = [sinceMs, Date.now()].map((atMs) => new Date(atMs).toISOString());
      return getText(`${proxy.url}/api/clusters/${KEY}/export?format=md&from=${from}&to=${to}`);
    },
    async close(): Promise<void> {
      await page.close();
      await proxy.stop();
      webhook.close();
      await rm(dir, { recursive: true, force: true });
    },
  };
}
