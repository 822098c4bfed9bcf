import { expect, test } from 'vitest';
import { fileWith, parse } from '../config/testing/settings.ts';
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

test('says of each channel what became of a test, and fails where one did not take it', async () => {
  const { exitCode, stdout } = await run(CHANNELS);
  expect([exitCode, stdout]).toEqual([
    1,
    'slack: connection failed: ECONNREFUSED\nemail: connection failed: ESOCKET\n',
  ]);
  expect((await run(CHANNELS, 'slack')).stdout).not.toContain('email');
});

test('says which channels there are', async () => {
  expect(await run(CHANNELS, 'chat')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('slack, email'),
  });
  expect(await run('')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('no alert channels are configured'),
  });
});
