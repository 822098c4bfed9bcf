import { expect, it } from 'vitest';
import { NOW_MS, fileWith, parse } from '../config/testing/settings.ts';
import { check } from './check.ts';

it('lists the alert configuration without secrets', () => {
  const yaml = `timeZone: Asia/Tokyo
alerts:
  remind: off
  alive: https://ping.example/SECRET
  channels:
    - { type: email, url: 'smtp://me:SE/CRET@mail.example:587', to: [a@example.org, b@example.org] }
    - { type: telegram, token: '1:SECRET', chat: -100, levels: [critical] }
    - { type: telegram, name: shop, token: '1:SECRET', chat: -100, topic: 42, projects: shop }
    - { type: webhook, name: hook, url: 'https://hook.example/SECRET?key=SECRET', secret: SECRET, ca: cluster.crt }
`;
  const { stdout } = check(parse(yaml + fileWith()), NOW_MS);
  for (const line of [
    'time zone  Asia/Tokyo',
    'alerts     after 15s, no reminders',
    '  channel  email: email to a@example.org, b@example.org via mail.example:587; with password',
    '  channel  telegram: telegram to chat -100 via api.telegram.org; levels critical; with token',
    '  channel  shop: telegram to topic 42 of chat -100 via api.telegram.org; projects shop; with token',
    '  channel  hook: webhook to hook.example; with signature, private CA',
    '  alive    ping.example',
  ])
    expect(stdout).toContain(line);
  expect(stdout).not.toContain('CRET');
});
