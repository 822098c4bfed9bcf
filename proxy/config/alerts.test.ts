import { expect, it } from 'vitest';
import { DEFAULT_ALERTS } from './alerts.ts';
import { fileWith, parse, problemsOf } from './testing/settings.ts';

const alertsOf = (yaml: string) => {
  const read = parse(`${yaml}\n${fileWith()}`);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.config.alerts;
};

it('takes four lines for a mailbox and a chat, with defaults for the rest', () => {
  const yaml = `alerts:
  channels:
    - { type: email, url: 'smtp://mail.example.org', to: ops@example.org }
    - { type: slack, url: 'https://hooks.slack.example/services/T0/B0/X', levels: [critical], clusters: [prod], members: [node-1] }`;
  expect(alertsOf(yaml)).toEqual({
    afterMs: 15_000,
    aliveUrl: null,
    channels: [
      {
        name: 'email',
        type: 'email',
        url: 'smtp://mail.example.org',
        to: 'ops@example.org',
        from: 'ops@example.org',
        secret: null,
        levels: null,
        clusters: null,
        members: null,
      },
      {
        name: 'slack',
        type: 'slack',
        url: 'https://hooks.slack.example/services/T0/B0/X',
        to: '',
        from: '',
        secret: null,
        levels: ['critical'],
        clusters: ['prod'],
        members: ['node-1'],
      },
    ],
  });
  expect(alertsOf('')).toEqual(DEFAULT_ALERTS);
});

it.each([
  ['{ type: slak, url: "https://x" }', /type: "slak" is not a channel type; use slack/],
  ['{ type: slack, url: "hooks.example/SECRET" }', /url: is not a supported URL; start it with https:\/\//],
  ['{ type: email, url: "smtp://x" }', /to: is missing/],
  ['{ type: email, url: "smtp://x", to: "a@b, c@d" }', /to: "a@b, c@d" is not an email address/],
  [
    '{ type: slack, url: "https://x", clusters: [nope] }',
    /clusters\[0\]: "nope" is not a configured cluster; use prod/,
  ],
  ['{ type: slack, url: "https://x", secret: s }', /secret: is not supported for slack/],
  [
    '{ type: slack, url: "https://x" }\n    - { type: slack, url: "https://y" }',
    /"slack" is already used by another channel/,
  ],
])('%s is refused in one line that tells no secret', (channel, line) => {
  const problems = problemsOf(parse(`alerts:\n  channels:\n    - ${channel}\n${fileWith()}`));
  expect(problems).toEqual([expect.stringMatching(line)]);
  expect(problems[0]).not.toContain('SECRET');
});
