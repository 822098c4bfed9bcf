import { expect, test } from 'vitest';
import { fileWith, parse } from '#core/config/testing/settings.ts';
import { startReceiver } from '#testing/http-receiver.ts';
import { testAlerts } from './alerts.ts';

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
