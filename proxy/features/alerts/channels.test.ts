import { createHmac } from 'node:crypto';
import { expect, it } from 'vitest';
import type { AlertMessage } from '../../wire/alerts.ts';
import { CHANNEL_TYPES, type AlertChannel } from '../../config/config.ts';
import { matchesChannel, buildChannelRequest } from './channels.ts';

const HOSTILE = '<!channel> @everyone **x** [here](https://evil.example) `y`\u202e';
const message: AlertMessage = {
  id: 'one-began',
  kind: 'began',
  atMs: 1000,
  title: `${HOSTILE} is critical`,
  text: `${HOSTILE} is offline.`,
  link: 'https://rollcall.example.org/clusters/prod?at=2026-12-20T10:00:00.000Z',
  alert: {
    id: 'one',
    cluster: 'prod',
    level: 'critical',
    members: [HOSTILE],
    text: HOSTILE,
    beganAtMs: 1000,
    endedAtMs: null,
  },
};
const channel = (type: AlertChannel['type'], differs: Partial<AlertChannel> = {}): AlertChannel => ({
  name: type,
  type,
  url: 'https://me:pass@chat.example.org/hooks/one',
  to: '',
  from: '',
  secret: null,
  members: null,
  levels: null,
  clusters: null,
  ...differs,
});
const bodyOf = (type: AlertChannel['type'], of = message): unknown =>
  JSON.parse(buildChannelRequest(channel(type), of).body);

it.each(CHANNEL_TYPES.filter((type) => type !== 'email'))(
  '%s is asked at its address, with the password apart',
  (type) => {
    const { url, headers } = buildChannelRequest(channel(type), message);
    expect(url).toMatch(/^https:\/\/chat\.example\.org\/hooks/);
    expect(headers['authorization']).toBe(`Basic ${btoa('me:pass')}`);
  },
);

it('calls nobody and links nowhere, whatever a cluster or a member is called', () => {
  expect(bodyOf('slack')).toEqual({
    text: expect.stringMatching(/^&lt;!channel&gt; [^<>]*$/),
    mrkdwn: false,
  });
  for (const type of ['mattermost', 'discord'] as const) {
    const text = buildChannelRequest(channel(type), message).body;
    expect(text).not.toMatch(/@everyone|[^\\]\[here|https:\/\/evil/);
    expect(text).toContain('<https://rollcall.example.org/');
  }
  expect(bodyOf('discord')).toMatchObject({ allowed_mentions: { parse: [] } });
});

it('tells ntfy the topic, and Alertmanager when it is over', () => {
  expect(bodyOf('ntfy')).toMatchObject({ topic: 'one', priority: 5, click: message.link });
  const labels = { alertname: 'Rollcall', cluster: 'prod', severity: 'critical', id: 'one' };
  expect(bodyOf('alertmanager')).toMatchObject([{ labels, endsAt: '1971-01-01T00:00:01.000Z' }]);
  const over = { ...message, alert: message.alert && { ...message.alert, endedAtMs: 61_000 } };
  expect(bodyOf('alertmanager', over)).toMatchObject([{ labels, endsAt: '1970-01-01T00:01:01.000Z' }]);
});

it('signs a webhook, which gets all there is', () => {
  const { body, headers } = buildChannelRequest(channel('webhook', { secret: 'shared' }), message);
  expect(JSON.parse(body)).toEqual(message);
  const signature = createHmac('sha256', 'shared').update(body).digest('hex');
  expect(headers['x-rollcall-signature']).toBe(`sha256=${signature}`);
});

it('is for some levels and clusters, and for what is about no alert', () => {
  expect(matchesChannel(channel('slack', { levels: ['critical'], clusters: ['prod'] }), message)).toBe(true);
  expect(matchesChannel(channel('slack', { levels: ['degraded'] }), message)).toBe(false);
  expect(matchesChannel(channel('slack', { clusters: ['lab'] }), message)).toBe(false);
  expect(matchesChannel(channel('slack', { members: ['node-9', HOSTILE] }), message)).toBe(true);
  expect(matchesChannel(channel('slack', { members: ['node-9'] }), message)).toBe(false);
  expect(matchesChannel(channel('slack', { clusters: ['lab'] }), { ...message, alert: null })).toBe(true);
});
