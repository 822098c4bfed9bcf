import { expect, onTestFinished, test } from 'vitest';
import { systemFiles } from '#core/config/files.ts';
import { DEFAULT_ALERTS } from '#core/config/options/alerts.ts';
import { fileWith, parse } from '#core/config/testing/settings.ts';
import { testChannel } from '#testing/alert-channel.ts';
import { listen, makeApp } from '#testing/app.ts';
import { makeHistory } from '#testing/history.ts';
import { startReceiver } from '#testing/http-receiver.ts';
import { testAlerts, testDigest } from './alerts.ts';

const CHANNELS = `alerts:
  channels:
    - { type: slack, url: 'http://127.0.0.1:1/SECRET' }
    - { type: email, url: 'smtp://127.0.0.1:1', to: ops@example.org }
`;

const run = (yaml: string, operand: string | null = null) => {
  const settings = parse(yaml + fileWith());
  if (!settings.ok) throw new Error(JSON.stringify(settings.problems));
  return testAlerts(settings.config, { values: {}, switches: new Set(), operand });
};

test("reports each channel's test result and fails if a delivery fails", async () => {
  const { exitCode, stdout } = await run(CHANNELS);
  expect([exitCode, stdout]).toEqual([
    1,
    expect.stringMatching(
      /^slack: 127.0.0.1:1 refused the connection.*\nemail: 127.0.0.1:1 refused the connection.*\n$/,
    ),
  ]);
  expect((await run(CHANNELS, 'slack')).stdout).not.toContain('email');
});

test('exits with 2 for an unknown channel or if none is configured', async () => {
  expect(await run(CHANNELS, 'chat')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('slack, email'),
  });
  expect(await run('')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('no alert channels are configured'),
  });
});

test('sends a test to PagerDuty, Teams and Telegram', async () => {
  const { url, requests } = await startReceiver();
  const { exitCode, stdout } = await run(`alerts:
  channels:
    - { type: pagerduty, url: '${url}', token: KEY }
    - { type: teams, url: '${url}/flow' }
    - { type: telegram, url: '${url}', token: '1:a', chat: 7 }
`);
  expect([exitCode, stdout]).toEqual([0, 'pagerduty: sent\nteams: sent\ntelegram: sent\n']);
  expect(requests.map(({ path }) => path).toSorted()).toEqual([
    '/bot1:a/sendMessage',
    '/flow',
    '/v2/enqueue',
    '/v2/enqueue',
  ]);
});

test('asks the running server to send the digest, to channels that can receive it', async () => {
  const { url, requests } = await startReceiver();
  const channels = [
    testChannel('slack', `${url}/slack`, { digest: 'weekly' }),
    testChannel('discord', `${url}/discord`),
    testChannel('webhook', `${url}/webhook`),
  ];
  const app = await makeApp({
    config: { alerts: { ...DEFAULT_ALERTS, channels } },
    history: await makeHistory(),
  });
  onTestFinished(() => app.close());
  const values = { url: `http://127.0.0.1:${await listen(app)}` };
  const digest = (operand: string | null) =>
    testDigest({
      given: { values, switches: new Set(), operand },
      env: {},
      cwd: '/',
      files: systemFiles,
      readSettings: () => parse(''),
    });
  expect(await digest(null)).toMatchObject({ exitCode: 0, stdout: 'slack: sent\n' });
  expect(await digest('discord')).toMatchObject({ exitCode: 0, stdout: 'discord: sent\n' });
  expect(await digest('webhook')).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('cannot receive a digest'),
  });
  expect(requests.map(({ body }) => body.includes('Worth a look'))).toEqual([true, true]);
});
