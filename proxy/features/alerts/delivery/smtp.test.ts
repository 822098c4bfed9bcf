import { syncBuiltinESMExports } from 'node:module';
import { connect, createServer as createTcpServer } from 'node:net';
import os from 'node:os';
import { text } from 'node:stream/consumers';
import { createServer } from 'node:tls';
import { SMTPServer, type SMTPServerOptions } from 'smtp-server';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { testChannel } from '#testing/alert-channel.ts';
import { listen } from '#testing/http-receiver.ts';
import { parseMail } from '#testing/parse-mail.ts';
import { colorOf } from '../formats/tone.ts';
import { send } from '../send.ts';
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

it.each([
  ['one accepts the message', ['a@example.org']],
  ['none accepts it', []],
])('returns the error of each recipient if %s', async (_title, accepting) => {
  const statuses = new Map([
    ['b', 550],
    ['c', 452],
  ]);
  const { host, mails } = await startServer({
    ...PLAIN,
    onRcptTo({ address }, _session, done) {
      const status = statuses.get(address.charAt(0));
      done(status === undefined ? null : rejection(status));
    },
  });
  // The library sends these domains in another form.
  const to = [...accepting, 'b@Example.ORG', 'c@bücher.example'];
  const error = await deliver(testChannel('email', `smtp://${host}`, { to }));
  expect([...(error?.byRecipient ?? [])]).toMatchObject([
    ['b@Example.ORG', { permanent: true }],
    ['c@bücher.example', { permanent: false }],
  ]);
  expect(error?.reason).toMatch(/^b@Example.ORG: .* rejected .* c@bücher.example: .* deferred/);
  expect(mails).toHaveLength(accepting.length);
});

it('sends a retry only to the given recipients, with all of them in the header', async () => {
  const asked: string[] = [];
  const { host, mails } = await startServer({
    ...PLAIN,
    onRcptTo: ({ address }, _session, done) => done(void asked.push(address)),
  });
  const channel = testChannel('email', `smtp://${host}`, { to: ['a@example.org', 'b@example.org'] });
  await send(channel, messageOf('began'), new AbortController().signal, { recipients: ['b@example.org'] });
  expect(asked).toEqual(['b@example.org']);
  expect(mails[0]).toContain('To: a@example.org, b@example.org');
});

describe('the greeting', () => {
  const LITERAL = '[127.0.0.1]';

  /** `statusFor` returns the status of RCPT TO after a greeting, or undefined to accept the recipient. */
  async function setUp(name: string, statusFor: (greeting: string) => number | undefined, query = '') {
    const spy = vi.spyOn(os, 'hostname').mockReturnValue(name);
    syncBuiltinESMExports();
    onTestFinished(() => {
      spy.mockRestore();
      syncBuiltinESMExports();
    });
    const greetings: string[] = [];
    const { host } = await startServer({
      ...PLAIN,
      onRcptTo(_address, { hostNameAppearsAs }, done) {
        greetings.push(hostNameAppearsAs);
        const status = statusFor(hostNameAppearsAs);
        done(status === undefined ? null : rejection(status));
      },
    });
    return { greetings, channel: testChannel('email', `smtp://${host}${query}`) };
  }

  it.each([504, 550, 450])('changes after status %i, and stays with the form that worked', async (status) => {
    const { greetings, channel } = await setUp('monitor', (name) => (name === LITERAL ? undefined : status));
    expect([await deliver(channel), await deliver(channel)]).toEqual([null, null]);
    expect(greetings).toEqual(['monitor', LITERAL, LITERAL]);
  });

  it.each([
    ['the full name of the host', 'monitor.example.org', '', 'monitor.example.org'],
    ['the name in the URL', 'monitor', '?name=rollcall.example.org', 'rollcall.example.org'],
  ])('is only %s', async (_title, name, query, expected) => {
    const { greetings, channel } = await setUp(name, () => 550, query);
    await deliver(channel);
    expect(greetings).toEqual([expected]);
  });

  it.each([
    [504, 452, false, /deferred/],
    [452, 550, false, /deferred/],
    [504, 550, true, /rejected the address/],
    [504, 504, false, /greeting/],
  ])('does not hide the cause after statuses %i and %i', async (first, second, permanent, reason) => {
    const { channel } = await setUp('monitor', (name) => (name === LITERAL ? second : first));
    expect(await deliver(channel)).toMatchObject({ permanent, reason: expect.stringMatching(reason) });
  });

  it('changes after a rejection of EHLO', async () => {
    const { channel } = await setUp('monitor', () => undefined);
    const port = await listen(
      createTcpServer((socket) => {
        socket.write('220 mail.example.org\r\n');
        socket.once('data', (hello) => {
          if (String(hello).includes('monitor')) return void socket.end('421 4.7.0 Try again later\r\n');
          const relay = connect(Number(new URL(channel.url).port), '127.0.0.1');
          relay.once('data', () => {
            relay.write(hello);
            socket.pipe(relay).pipe(socket);
          });
        });
      }),
    );
    expect(await deliver({ ...channel, url: `smtp://127.0.0.1:${port}` })).toBeNull();
  });
});

it.each([
  ['onRcptTo', 451, false, /deferred/],
  ['onRcptTo', 550, true, /ops@example.org: .* rejected/],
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
  const logIn = (password: string, caPem: string | null) =>
    deliver(testChannel('email', `${scheme}://${host}`, { login: { user: 'me', password }, caPem }));
  expect(await logIn('a/b', cert)).toBeNull();
  expect((await logIn('a/b', null))?.reason).toMatch(/certificate .* self-signed/);
  expect(await logIn('wrong', cert)).toMatchObject({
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

it.each([
  ['onData', { suspect: 'message', isUnanswered: true }],
  ['onMailFrom', {}],
])('suspects the message only if the server hangs after its content (%s)', async (handler, expected) => {
  const hang = (stream: { resume?(): void }) => stream.resume?.();
  const { host } = await startServer({ ...PLAIN, [handler]: hang });
  const error = await deliver(testChannel('email', `smtp://${host}`), messageOf('began'), 1000);
  const [{ suspect, isUnanswered } = expect.unreachable()] = error?.byRecipient?.values() ?? [];
  expect({ suspect, isUnanswered }).toEqual(expected);
});
