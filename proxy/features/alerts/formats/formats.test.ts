import { createHmac } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import type { AlertChannel } from '#core/config/config.ts';
import { truncate } from '#core/domain/text/truncate.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import { testChannel } from '#testing/alert-channel.ts';
import { type Reply, startReceiver } from '#testing/http-receiver.ts';
import { deliver, messageOf } from '../testing/delivery.ts';
import { colorOf } from './tone.ts';

const MARKUP = '<!channel> @everyone **x** [here](https://evil.example) `y` {{DATE(x)}}';
const withMarkup = messageOf('began', { title: MARKUP, text: MARKUP });
const huge = messageOf('began', { title: '_😀'.repeat(2000), text: '*😀\u0001'.repeat(50_000) });

async function capture(type: AlertChannel['type'], message: AlertMessage, path = '/hook', reply: Reply = {}) {
  const { url, requests } = await startReceiver(() => reply);
  const options = { telegram: { token: '12:SECRET', to: ['-100'] }, pagerduty: { token: 'KEY' } };
  const overrides = type === 'telegram' || type === 'pagerduty' ? options[type] : {};
  const error = await deliver(testChannel(type, url + path, overrides), message);
  const bodies = requests.map(({ body }): unknown => JSON.parse(body));
  return { error, requests, bodies, body: bodies[0] };
}
const field = (body: unknown, name: string): string => z.string().parse(z.looseObject({}).parse(body)[name]);
const firstOf = (body: unknown, name: string): unknown =>
  z.array(z.unknown()).parse(z.looseObject({}).parse(body)[name])[0];
const blockText = (parent: unknown): string =>
  z.object({ text: z.object({ text: z.string() }) }).parse(firstOf(parent, 'blocks')).text.text;

it('truncates without splitting a character', () => {
  expect(truncate('a😀😀', 4)).toBe('a😀…');
  expect(truncate('a😀😀', 3)).toBe('a…');
  expect(truncate('a😀😀', 5)).toBe('a😀😀');
});

describe('title, color and link', () => {
  const message = messageOf('began', { text: 'Check its power' });
  const { title, text, link } = message;
  const color = colorOf(message);

  it('are a header and an attachment in Slack, with the whole message as the notification', async () => {
    const { body } = await capture('slack', message);
    expect(body).toMatchObject({
      text: `${title}\n${text}\n${link}`,
      blocks: [{ type: 'header', text: { text: title } }],
    });
    expect(firstOf(body, 'attachments')).toEqual({
      color,
      blocks: [
        { type: 'section', text: { type: 'plain_text', text, emoji: false } },
        { type: 'section', text: { type: 'mrkdwn', text: `<${link}|Open in Rollcall>`, verbatim: true } },
      ],
    });
  });

  it('are the searchable text and a colored link in Mattermost', async () => {
    expect((await capture('mattermost', message)).body).toEqual({
      text: `**${title}**\n${text}`,
      attachments: [{ color, title: 'Open in Rollcall', title_link: link }],
    });
  });

  it('are the content and a visible embed in Discord', async () => {
    expect((await capture('discord', message)).body).toEqual({
      content: String.raw`**prod\: node-2 is offline**`,
      embeds: [{ description: `${text}\n[Open in Rollcall](<${link}>)`, color: 0xd9_30_25 }],
      allowed_mentions: { parse: [] },
    });
  });

  it.each([
    ['began', 'Attention'],
    ['ended', 'Good'],
  ] as const)('are a card in Teams, whose title for %s has the color %s', async (kind, name) => {
    expect(firstOf((await capture('teams', messageOf(kind))).body, 'attachments')).toMatchObject({
      content: { body: [{ inlines: [{ text: title, color: name }] }, {}], actions: [{ url: link }] },
    });
  });

  it.each([
    ['slack', 'attachments'],
    ['discord', 'embeds'],
  ] as const)('leave no empty %s %s if there is only a title', async (type, name) => {
    expect((await capture(type, { ...message, text: '', link: null })).body).not.toHaveProperty(name);
  });
});

describe('markup from a cluster', () => {
  it('stays text in Slack', async () => {
    const escaped = expect.stringMatching(/^&lt;!channel&gt; [^<>]*$/);
    const block = { text: { type: 'plain_text', text: escaped, emoji: false } };
    expect((await capture('slack', withMarkup)).body).toMatchObject({
      text: escaped,
      mrkdwn: false,
      blocks: [block],
      attachments: [{ blocks: [block, {}] }],
    });
  });

  const ACTIVE_MARKDOWN = /<!channel|@everyone|[^\\]\[here|https:\/\/evil|\*\*x/;

  it('stays text in Discord', async () => {
    const sent = (await capture('discord', withMarkup)).requests[0]?.body;
    expect(sent).not.toMatch(ACTIVE_MARKDOWN);
    expect(sent).toContain('<https://rollcall.example.org/');
  });

  it('stays text in Mattermost, without a backslash that it would display', async () => {
    const text = `${MARKUP} shop/postgres is down since 11:07 CET (99%), "really"!`;
    const sent = field((await capture('mattermost', { ...withMarkup, text })).body, 'text');
    expect(sent).not.toMatch(ACTIVE_MARKDOWN);
    expect(sent.replaceAll(/\\([\\`*{}[\]()#+\-.!_>|~])|\u200b/g, '$1')).toContain(text);
    expect(sent).toContain('shop/postgres is down since 11:07 CET');
  });

  it('stays text in Teams', async () => {
    const { body, requests } = await capture('teams', withMarkup, '/invoke?sp=%2Frun&sig=abc');
    const inlines = [{ type: 'TextRun', text: MARKUP.replace('{{', '{ {') }];
    const content = {
      type: 'AdaptiveCard',
      body: [{ inlines }, { inlines }],
      actions: [{ type: 'Action.OpenUrl', url: withMarkup.link }],
    };
    expect(body).toMatchObject({
      type: 'message',
      attachments: [{ contentType: 'application/vnd.microsoft.card.adaptive', content }],
    });
    expect(requests[0]?.path).toBe('/invoke?sp=%2Frun&sig=abc');
  });

  it('stays text in Telegram', async () => {
    const { body, requests } = await capture('telegram', withMarkup, '');
    expect(requests[0]?.path).toBe('/bot12:SECRET/sendMessage');
    expect(body).toEqual({
      chat_id: '-100',
      text: `${MARKUP}\n${MARKUP}\n${withMarkup.link}`,
      entities: [{ type: 'code', offset: 0, length: 2 * MARKUP.length + 1 }],
      link_preview_options: { is_disabled: true },
    });
  });
});

describe('size limits', () => {
  it.each([
    ['telegram', 'text', 4096],
    ['slack', 'text', 4000],
  ] as const)('%s gets at most its limit after escaping, including the link', async (type, name, limit) => {
    const text = field((await capture(type, huge)).body, name);
    expect(text.length).toBeLessThanOrEqual(limit);
    expect(text.length).toBeGreaterThan(limit - 10);
    expect(text).toContain(huge.link);
  });

  it.each([['discord', 'embeds', 'description', 4096]] as const)(
    '%s gets at most its limit in %s after escaping, and the link',
    async (type, list, name, limit) => {
      const { body, requests } = await capture(type, huge);
      const text = field(firstOf(body, list), name);
      expect(text.length).toBeLessThanOrEqual(limit);
      expect(text.length).toBeGreaterThan(limit - 10);
      expect(requests[0]?.body).toContain(huge.link);
    },
  );

  it('shortens the title for Discord', async () => {
    expect(field((await capture('discord', huge)).body, 'content').length).toBeLessThanOrEqual(2000);
  });

  it('shortens Slack blocks after escaping, without splitting an escape', async () => {
    const { body } = await capture('slack', { ...huge, title: '&'.repeat(200), text: '<'.repeat(5000) });
    expect(blockText(body)).toBe(`${'&amp;'.repeat(29)}…`);
    expect(blockText(firstOf(body, 'attachments'))).toBe(`${'&lt;'.repeat(749)}…`);
  });

  it('counts bytes for ntfy, Teams and PagerDuty', async () => {
    expect(Buffer.byteLength(field((await capture('ntfy', huge)).body, 'message'))).toBeLessThan(4096);
    const card = await capture('teams', { ...huge, text: '\u0001'.repeat(50_000) });
    expect(Buffer.byteLength(JSON.stringify(card.body))).toBeLessThan(28_000);
    const { payload } = z.object({ payload: z.unknown() }).parse((await capture('pagerduty', huge)).body);
    expect(Buffer.byteLength(field(payload, 'summary'))).toBeLessThanOrEqual(1024);
  });
});

it('waits until Discord has saved the message, without mentions', async () => {
  const { requests, body } = await capture('discord', withMarkup, '/hook?thread_id=7');
  expect(requests[0]?.path).toBe('/hook?thread_id=7&wait=true');
  expect(body).toMatchObject({ allowed_mentions: { parse: [] } });
});

it.each([
  ['/ops?auth=a/b', '/?auth=a/b'],
  ['/ntfy/ops/', '/ntfy'],
])('separates the topic from the ntfy URL %s', async (path, root) => {
  const { requests, body } = await capture('ntfy', withMarkup, path);
  expect(requests[0]?.path).toBe(root);
  expect(body).toMatchObject({ topic: 'ops', priority: 5, click: withMarkup.link });
});

it('sends a webhook the whole message with its signature', async () => {
  const { url, requests } = await startReceiver();
  await deliver(testChannel('webhook', url, { secret: 'shared' }), withMarkup);
  const body = JSON.stringify(withMarkup);
  const signature = `sha256=${createHmac('sha256', 'shared').update(body).digest('hex')}`;
  expect(requests).toMatchObject([{ body, headers: { 'x-rollcall-signature': signature } }]);
});

it('posts to a Telegram topic', async () => {
  const { url, requests } = await startReceiver();
  await deliver(testChannel('telegram', url, { token: '12:SECRET', to: ['-100'], topic: 42 }));
  expect(JSON.parse(requests[0]?.body ?? '')).toMatchObject({ chat_id: '-100', message_thread_id: 42 });
});

it.each([
  [429, { parameters: { retry_after: 17 } }, { waitMs: 17_000, permanent: false }, /rate limit/],
  [400, { parameters: { migrate_to_chat_id: -1007 } }, { permanent: false }, /set chat to -1007/],
  [400, { description: 'Bad Request: chat not found' }, { permanent: false }, /check chat/],
  [400, { description: 'Bad Request: message thread not found' }, { permanent: false }, /check topic/],
  [400, { description: 'Bad Request: TOPIC_CLOSED' }, { permanent: false }, /reopen it/],
  [401, { description: 'Unauthorized' }, { permanent: false }, /bot token/],
  [400, { description: 'Bad Request: message is too long' }, { permanent: true }, /rejected the message/],
])('explains the Telegram response %i %j', async (status, json, expected, reason) => {
  const { error } = await capture('telegram', withMarkup, '', { status, json });
  expect(error).toMatchObject({ ...expected, reason: expect.stringMatching(reason) });
  expect(error?.reason).not.toContain('SECRET');
});

it.each([
  ['WorkflowTriggerIsNotEnabled', false, /flow is turned off/],
  ['InvalidRequestContent', true, /rejected the message/],
])('explains the Teams error %s', async (code, permanent, reason) => {
  const { error } = await capture('teams', withMarkup, '', { status: 400, json: { error: { code } } });
  expect(error).toMatchObject({ permanent, reason: expect.stringMatching(reason) });
});

it.each([
  [220_001, false, /add \?thread_id=/],
  [50_035, true, /rejected the message/],
])('explains the Discord error %i', async (code, permanent, reason) => {
  const json = { code, message: 'SECRET' };
  const { error } = await capture('discord', withMarkup, '', { status: 400, json });
  expect(error).toMatchObject({ permanent, reason: expect.stringMatching(reason) });
  expect(error?.reason).not.toContain('SECRET');
});

describe('PagerDuty', () => {
  it.each(['', '/v2/enqueue'])(
    'triggers an alert with the ID of the incident at the URL path "%s"',
    async (path) => {
      const { requests, body } = await capture('pagerduty', messageOf('began'), path);
      expect(requests[0]?.path).toBe('/v2/enqueue');
      expect(requests[0]?.headers.authorization).toBeUndefined();
      expect(body).toMatchObject({
        routing_key: 'KEY',
        dedup_key: 'one',
        payload: { summary: 'prod: node-2 is offline', source: 'prod', severity: 'critical' },
      });
    },
  );

  it.each([
    ['began', false, ['trigger']],
    ['updated', false, ['trigger']],
    ['acknowledged', true, ['acknowledge']],
    ['updated', true, ['trigger', 'acknowledge']],
    ['ended', true, ['resolve']],
    ['test', false, ['trigger', 'resolve']],
  ] as const)('sends the events for %s (acknowledged: %s)', async (kind, isAcknowledged, actions) => {
    const message = messageOf(kind);
    if (isAcknowledged && message.incident)
      message.incident.acknowledgment = { atMs: 1, by: null, comment: '' };
    const { bodies } = await capture('pagerduty', message);
    expect(bodies).toMatchObject(actions.map((action) => ({ event_action: action, dedup_key: 'one' })));
  });
});

it('posts a new alert to Alertmanager with the released labels and a short lifetime', async () => {
  const { requests, body } = await capture('alertmanager', messageOf('began'), '/prefix/');
  expect(requests[0]?.path).toBe('/prefix/api/v2/alerts');
  const [alert] = z.array(z.object({ labels: z.unknown(), endsAt: z.string() })).parse(body);
  expect(alert?.labels).toEqual({ alertname: 'Rollcall', cluster: 'prod', severity: 'critical', id: 'one' });
  expect(Date.parse(alert?.endsAt ?? '')).toBeGreaterThan(Date.now());
  expect(Date.parse(alert?.endsAt ?? '')).toBeLessThanOrEqual(Date.now() + 300_000);
});

it('resolves an alert even if Alertmanager denies queries', async () => {
  const { url, requests } = await startReceiver(({ method }) => ({ status: method === 'GET' ? 403 : 200 }));
  expect(await deliver(testChannel('alertmanager', url), messageOf('ended'))).toBeNull();
  expect(JSON.parse(requests.at(-1)?.body ?? '')).toMatchObject([{ endsAt: '1970-01-01T00:01:01.000Z' }]);
});
