import { expect, it } from 'vitest';
import { testChannel } from '#testing/alert-channel.ts';
import type { AlertSettings } from '../config.ts';
import { fileWith, parse, problemsOf, server, warningsOf } from '../testing/settings.ts';
import { DEFAULT_ALERTS } from './alerts.ts';

const alertsOf = (yaml: string): AlertSettings => {
  const read = parse(`${yaml}\n${fileWith()}`);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.config.alerts;
};
const withChannel = (channel: string): string => `alerts:\n  channels:\n    - ${channel}\n`;

it('reads an email channel and a chat channel with default options', () => {
  const yaml = `alerts:
  channels:
    - { type: email, url: 'smtp://mail.example.org', to: ops@example.org }
    - { type: slack, url: 'https://hooks.slack.example/services/T0/B0/X', levels: [critical], clusters: [prod], members: [node-1] }`;
  expect(alertsOf(yaml)).toEqual({
    afterMs: 15_000,
    remindMs: 14_400_000,
    aliveUrl: null,
    channels: [
      testChannel('email', 'smtp://mail.example.org', {
        from: { name: 'Rollcall', address: 'ops@example.org' },
      }),
      testChannel('slack', 'https://hooks.slack.example/services/T0/B0/X', {
        levels: ['critical'],
        clusters: ['prod'],
        members: ['node-1'],
      }),
    ],
  });
  expect(alertsOf('')).toEqual(DEFAULT_ALERTS);
});

it('accepts a delay without channels', () => {
  expect(alertsOf('alerts: { after: 1m }')).toEqual({ ...DEFAULT_ALERTS, afterMs: 60_000 });
});

it.each([
  ['30m', 1_800_000],
  ['off', null],
  ['false', null],
])('reads remind: %s', (text, remindMs) => {
  expect(alertsOf(`${withChannel('{ type: slack, url: "https://x" }')}  remind: ${text}`)).toMatchObject({
    remindMs,
  });
});

it.each([
  ['me', 'a/b+c'],
  ['me', '123/abc'],
  ['me', '12?x'],
  ['me', 'a#b'],
  ['me', '100%'],
  ['me@example.org', 'a@b/c:d'],
])('accepts the user %s and the password %s in an SMTP URL', (user, password) => {
  const { channels } = alertsOf(
    withChannel(`{ type: email, to: a@b, url: 'smtp://${user}:${password}@mail:587' }`),
  );
  expect(channels).toMatchObject([{ url: 'smtp://mail:587', login: { user, password } }]);
});

it.each([
  [
    'type: slack, url: "https://me:a%2Fb@x/a@b"',
    { url: 'https://x/a@b', login: { user: 'me', password: 'a/b' } },
  ],
  [
    'type: email, url: "smtp://me@x", passwordFile: oidc.secret, to: a@b',
    { login: { user: 'me', password: 'the secret of the file' } },
  ],
  ['type: email, url: "smtp://x", to: [a@b, c@d]', { to: ['a@b', 'c@d'] }],
  [
    'type: email, url: "smtp://x", to: "a@b, c@d", from: "Büro, IT <e@f>"',
    { to: ['a@b', 'c@d'], from: { name: 'Büro, IT', address: 'e@f' } },
  ],
  ['type: pagerduty, token: KEY', { url: 'https://events.pagerduty.com/', token: 'KEY' }],
  ['type: telegram, token: "1:a", chat: -100', { url: 'https://api.telegram.org/', to: ['-100'] }],
  ['type: telegram, token: "1:a", chat: -100, topic: 42', { to: ['-100'], topic: 42 }],
  ['type: slack, url: "https://x", projects: shop', { projects: ['shop'] }],
  ['type: slack, url: "https://x", projects: [shop, ci]', { projects: ['shop', 'ci'] }],
  ['type: teams, url: "https://x", ca: cluster.crt', { caPem: server.cert }],
  [
    'type: webhook, url: "https://x", secretFile: oidc.secret, extraKinds: [reminder]',
    { secret: 'the secret of the file', extraKinds: ['reminder'] },
  ],
])('reads { %s }', (channel, expected) => {
  expect(alertsOf(withChannel(`{ ${channel} }`)).channels).toMatchObject([expected]);
});

it('warns about a secret file that other users can read', () => {
  const read = parse(
    withChannel('{ type: webhook, url: "https://x", secretFile: open.secret }') + fileWith(),
  );
  expect(warningsOf(read)).toEqual([expect.stringMatching(/secretFile: the secret can be read by others/)]);
});

it.each([
  ['{ type: slak, url: "https://x" }', /type: "slak" is not a channel type; use slack/],
  ['{ type: slack }', /url: is missing/],
  ['https://x/SECRET', /channels\[0\]: is a single value/],
  ['{ type: slack, url: "hooks.example/SECRET" }', /url: is not a supported URL; start it with https:\/\//],
  ['{ type: slack, url: "https://x:port/SECRET" }', /url: has an invalid host or port/],
  ['{ type: slack, urlFile: "https://x/SECRET" }', /urlFile: contains a value instead of a path/],
  ['{ type: slack, urlFile: oidc.secret }', /urlFile: the content is not a supported URL/],
  ['{ type: slack, urlFile: empty.secret }', /urlFile: the file is empty/],
  ['{ type: slack, urlFile: client.key }', /urlFile: the file has more than one line/],
  ['{ type: slack, urlFile: missing }', /urlFile: cannot read "missing": no such file/],
  ['{ type: slack, url: "https://x", urlFile: oidc.secret }', /urlFile: cannot be combined with url/],
  ['{ type: slack, url: "https://x", password: SECRET }', /user: is missing/],
  ['{ type: slack, url: "https://me:SECRET@x", password: SECRET }', /password: is also set in the URL/],
  ['{ type: slack, url: "https://x", ca: notes.txt }', /ca: is not a PEM certificate/],
  ['{ type: ntfy, url: "https://x/a", token: Bearer SECRET }', /token: contains spaces/],
  ['{ type: pagerduty }', /token: is missing/],
  ['{ type: telegram, token: SECRET, chat: 1 }', /token: is not a bot token/],
  ['{ type: telegram, token: "1:SECRET" }', /chat: is missing/],
  ['{ type: telegram, token: "1:SECRET", chat: 1, topic: 0 }', /topic: is not a topic ID/],
  ['{ type: telegram, token: "1:SECRET", chat: 1, topic: 1.5 }', /topic: is not a topic ID/],
  ['{ type: telegram, token: "1:SECRET", chat: 1, topic: 99999999999999999 }', /topic: is not a topic ID/],
  ['{ type: ntfy, url: "https://x/a", topic: ops }', /topic: is not supported for ntfy/],
  ['{ type: slack, url: "https://x", projects: [] }', /projects: is an empty list; list a project name/],
  ['{ type: slack, url: "https://x", projects: "" }', /projects.*: is empty/],
  ['{ type: slack, url: "https://x", projects: "shop, ci" }', /projects: "shop, ci" is not a project name/],
  [
    '{ type: slack, url: "https://x", projects: [shop/*] }',
    /projects\[0\]: "shop\/\*" is not a project name/,
  ],
  ['{ type: email, url: "smtp://x" }', /to: is missing/],
  ['{ type: email, url: "smtp://x", to: [] }', /to: is an empty list; list an email address/],
  ['{ type: email, url: "smtp://x", to: "a@b, c" }', /to: "c" is not an email address/],
  [
    '{ type: slack, url: "https://x", clusters: [nope] }',
    /clusters\[0\]: "nope" is not a configured cluster; use prod/,
  ],
  ['{ type: webhook, url: "https://x", digest: weekly }', /digest: is not supported for webhook; remove it/],
  ['{ type: pagerduty, token: k, digest: daily }', /digest: is not supported for pagerduty/],
  ['{ type: slack, url: "https://x", digest: yearly }', /digest: "yearly" is not a schedule/],
  ['{ type: slack, url: "https://x", digestTime: 8am }', /digestTime: "8am" is not a time of day/],
  ['{ type: slack, url: "https://x", secret: s }', /secret: is not supported for slack/],
  [
    '{ type: slack, url: "https://x" }\n    - { type: slack, url: "https://y" }',
    /"slack" is already used by another channel/,
  ],
])('rejects %s with one error that contains no secret', (channel, line) => {
  const problems = problemsOf(parse(withChannel(channel) + fileWith()));
  expect(problems).toEqual([expect.stringMatching(line)]);
  expect(problems[0]).not.toMatch(/SECRET|secret of the file/);
});
