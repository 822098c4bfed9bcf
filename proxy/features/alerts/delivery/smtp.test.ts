import { text } from 'node:stream/consumers';
import { createServer } from 'node:tls';
import { SMTPServer, type SMTPServerOptions } from 'smtp-server';
import { expect, it } from 'vitest';
import { testChannel } from '../../../testing/alert-channel.ts';
import { listen } from '../../../testing/http-receiver.ts';
import { parseMail } from '../../../testing/parse-mail.ts';
import { colorOf } from '../formats/tone.ts';
import { certificateFor, deliver, messageOf } from '../testing/delivery.ts';

const { cert, key } = await certificateFor('127.0.0.1');
const PLAIN = { disabledCommands: ['STARTTLS'] };
const rejection = (responseCode: number): Error => Object.assign(new Error('SECRET'), { responseCode });

async function startServer(options: SMTPServerOptions): Promise<{ host: string; mails: string[] }> {
  const mails: string[] = [];
  const smtp = new SMTPServer({
    cert,
    key,
    authOptional: true,
    disableReverseLookup: true,
    onData: (stream, _session, done) =>
      void text(stream)
        .then((mail) => mails.push(mail))
        .finally(done),
    ...options,
  });
  smtp.on('error', () => {});
  return { host: `127.0.0.1:${await listen(smtp.server)}`, mails };
}

it('sends to several recipients with a sender name, and threads an incident', async () => {
  const { host, mails } = await startServer(PLAIN);
  const channel = testChannel('email', `smtp://${host}`, { to: ['a@example.org', 'b@example.org'] });
  for (const kind of ['began', 'ended'] as const) expect(await deliver(channel, messageOf(kind))).toBeNull();
  const [first, second] = mails.map((mail) => mail.split('\r\n'));
  expect(first).toEqual(
    expect.arrayContaining([
      'From: Rollcall <rollcall@example.org>',
      'To: a@example.org, b@example.org',
      'Message-ID: <one-began@rollcall>',
    ]),
  );
  expect(mails[0]).not.toContain('In-Reply-To');
  expect(second).toEqual(
    expect.arrayContaining([
      'Message-ID: <one-ended@rollcall>',
      'In-Reply-To: <one-began@rollcall>',
      'References: <one-began@rollcall>',
    ]),
  );
});

it('sends the title, text and link as a plain part and as a colored HTML part', async () => {
  const { host, mails } = await startServer(PLAIN);
  const message = messageOf('began', { text: 'Büro is offline. '.repeat(10).trim() });
  await deliver(testChannel('email', `smtp://${host}`), message);
  const mail = parseMail(mails[0] ?? '');
  expect(mail.headers.get('content-type')).toContain('multipart/alternative');
  expect(mail.text).toBe(`${message.title}\n${message.text}\n${message.link}`);
  for (const part of [
    `>${message.title}</h1>`,
    `>${message.text}</p>`,
    `href="${message.link}"`,
    colorOf(message),
  ])
    expect(mail.html).toContain(part);
});

it('keeps markup from a cluster as text in the HTML part', async () => {
  const { host, mails } = await startServer(PLAIN);
  const markup = '<img src="x"> &amp; <a href=x>';
  await deliver(
    testChannel('email', `smtp://${host}`),
    messageOf('began', { title: markup, text: markup, link: null }),
  );
  const { html } = parseMail(mails[0] ?? '');
  expect(html).not.toMatch(/<img|<a |&amp;/);
  expect(html.split('&#60;img src=&#34;x&#34;&#62; &#38;amp; &#60;a href=x&#62;')).toHaveLength(3);
});

it('reports a rejected recipient, and does not retry the others', async () => {
  const { host, mails } = await startServer({
    ...PLAIN,
    onRcptTo: ({ address }, _session, done) => done(address.startsWith('b') ? rejection(550) : null),
  });
  const channel = testChannel('email', `smtp://${host}`, { to: ['a@example.org', 'b@example.org'] });
  expect(await deliver(channel)).toMatchObject({
    permanent: true,
    reason: expect.stringMatching(/1 of 2 .* rejected b@example.org/),
  });
  expect(mails).toHaveLength(1);
});

it('retries a deferred recipient without a duplicate for the others', async () => {
  const attempts: string[] = [];
  const { host } = await startServer({
    ...PLAIN,
    onRcptTo: ({ address }, _session, done) => done(attempts.push(address) === 2 ? rejection(450) : null),
  });
  const channel = testChannel('email', `smtp://${host}`, { to: ['a@example.org', 'b@example.org'] });
  expect(await deliver(channel)).toMatchObject({
    permanent: false,
    reason: expect.stringContaining('deferred b@example.org'),
  });
  expect(await deliver(channel)).toBeNull();
  expect(attempts).toEqual(['a@example.org', 'b@example.org', 'b@example.org']);
});

it.each([
  ['onRcptTo', 451, false, /deferred/],
  ['onRcptTo', 550, true, /rejected ops@example.org/],
  ['onMailFrom', 553, false, /rejected the sender/],
  ['onMailFrom', 530, false, /requires authentication/],
] as const)('explains a rejection in %s with status %i', async (hook, status, permanent, reason) => {
  const reject: SMTPServerOptions['onRcptTo'] = (_address, _session, done) => done(rejection(status));
  const { host } = await startServer({ ...PLAIN, [hook]: reject });
  const error = await deliver(testChannel('email', `smtp://${host}`));
  expect(error).toMatchObject({ permanent, reason: expect.stringMatching(reason) });
  expect(error?.reason).not.toContain('SECRET');
});

it.each([
  ['smtp', false],
  ['smtps', true],
])('logs in over %s with a private CA, and names certificate and login errors', async (scheme, secure) => {
  const { host } = await startServer({
    secure,
    authOptional: false,
    onAuth: ({ username, password }, _session, done) =>
      password === 'a/b' ? done(null, { user: username }) : done(rejection(535)),
  });
  const send = (password: string, caPem: string | null) =>
    deliver(testChannel('email', `${scheme}://${host}`, { login: { user: 'me', password }, caPem }));
  expect(await send('a/b', cert)).toBeNull();
  expect((await send('a/b', null))?.reason).toMatch(/certificate .* self-signed/);
  expect(await send('wrong', cert)).toMatchObject({
    permanent: false,
    reason: expect.stringMatching(/authentication .* failed/),
  });
});

it('accepts ignoreTLS in the URL', async () => {
  const { host } = await startServer({});
  expect(await deliver(testChannel('email', `smtp://${host}?ignoreTLS=true`))).toBeNull();
});

it('names the wrong TLS mode', async () => {
  const plain = await startServer(PLAIN);
  const tlsPort = await listen(createServer({ cert, key }));
  expect((await deliver(testChannel('email', `smtps://${plain.host}`)))?.reason).toContain('with smtp://');
  expect((await deliver(testChannel('email', `smtp://${plain.host}?requireTLS=true`)))?.reason).toContain(
    'STARTTLS',
  );
  const silent = await deliver(testChannel('email', `smtp://127.0.0.1:${tlsPort}`), undefined, 1000);
  expect(silent?.reason).toContain('with smtps://');
});
