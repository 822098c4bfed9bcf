import { describe, expect, it, onTestFinished as afterTest, vi } from 'vitest';
import { DAY_MS } from '#core/domain/time.ts';
import { err, ok } from '#core/util/result.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import { testChannel } from '#testing/alert-channel.ts';
import { type DeliveryError, explainStatus } from '../delivery/errors.ts';
import { explainSmtpError } from '../delivery/smtp-errors.ts';
import { messageOf } from '../testing/delivery.ts';
import { createOutbox } from './outbox.ts';

const CHANNEL = testChannel('webhook', 'http://127.0.0.1:1/');

it('keeps retrying a message after the clock jumps forward', async ({ onTestFinished }) => {
  let nowMs = 100 * DAY_MS;
  let tries = 0;
  let isAway = true;
  const sent: string[] = [];
  const outbox = createOutbox({
    async send(_channel, { id }) {
      tries += 1;
      if (isAway) return err({ reason: 'it is away', waitMs: 1, permanent: false });
      sent.push(id);
      return ok(undefined);
    },
    onAttempt: () => {},
    validityOf: () => 'valid',
    onOutdated: () => {},
    now: () => nowMs,
    retryDelayMs: 1,
  });
  onTestFinished(() => outbox.stop());
  const message: AlertMessage = {
    id: 'a',
    kind: 'began',
    atMs: nowMs,
    title: '',
    text: '',
    link: null,
    alert: null,
  };
  outbox.add(CHANNEL, message, ['']);
  nowMs += 30 * DAY_MS;
  await expect.poll(() => tries).toBeGreaterThan(3);
  isAway = false;
  await expect.poll(() => sent).toEqual(['a']);
});

it('drops an outdated message, and defers an unconfirmed one without blocking others', async ({
  onTestFinished,
}) => {
  const handled: string[] = [];
  const outbox = createOutbox({
    send: async () => ok(undefined),
    validityOf({ id }) {
      if (id === 'old') return 'outdated';
      return id === 'ready' && !handled.includes('sent alert') ? 'unconfirmed' : 'valid';
    },
    onOutdated: (_channel, { id }) => void handled.push(`dropped ${id}`),
    onAttempt: (_channel, { id }) => void handled.push(`sent ${id}`),
    now: () => 0,
    retryDelayMs: 1,
  });
  onTestFinished(() => outbox.stop());
  for (const id of ['old', 'ready', 'alert'])
    outbox.add(CHANNEL, { id, kind: 'maintenance', atMs: 0, title: '', text: '', link: null, alert: null }, [
      '',
    ]);
  await expect.poll(() => handled).toEqual(['dropped old', 'sent alert', 'sent ready']);
});

it('does not let a new message wait for the retry of one that is refused', async ({ onTestFinished }) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const tried: string[] = [];
  const outbox = createOutbox({
    send: async (_channel, { id }) =>
      tried.push(id) && id === 'new' ? ok(undefined) : err(explainStatus(500, '')),
    validityOf: () => 'valid',
    onOutdated: () => {},
    onAttempt: () => {},
    now: () => 0,
    retryDelayMs: 1000,
  });
  outbox.add(CHANNEL, messageOf('began', { id: 'refused' }), ['']);
  await vi.advanceTimersByTimeAsync(600_000);
  outbox.add(CHANNEL, messageOf('began', { id: 'new' }), ['']);
  await vi.advanceTimersByTimeAsync(0);
  outbox.stop();
  expect(tried).toContain('new');
});

describe('the retries of a mail', () => {
  const to = ['a', 'b', 'c'];
  const mail = testChannel('email', 'smtp://mail', { to });
  const reply = (code: string, command: string, response: string): DeliveryError =>
    explainSmtpError(
      Object.assign(new Error(response), {
        code,
        command,
        response,
        responseCode: Number(response.slice(0, 3)),
      }),
      mail,
    );
  const WRONG_PASSWORD = reply('EAUTH', 'AUTH PLAIN', '535 5.7.8 Wrong password');

  /** Returns the recipients of each request in 40 s. */
  async function requestsAfter(first: DeliveryError): Promise<string> {
    vi.useFakeTimers();
    afterTest(() => void vi.useRealTimers());
    const requests: string[] = [];
    const outbox = createOutbox({
      send: async (_channel, _message, _signal, { recipients = [] } = {}) =>
        err(requests.push(recipients.join('')) === 1 ? first : WRONG_PASSWORD),
      validityOf: () => 'valid',
      onOutdated: () => {},
      onAttempt: () => {},
      now: () => 0,
      retryDelayMs: 1000,
    });
    outbox.add(mail, messageOf('began'), to);
    await vi.advanceTimersByTimeAsync(40_000);
    outbox.stop();
    return requests.join(' ');
  }

  it('share one login while the password is wrong', async () => {
    expect(await requestsAfter(WRONG_PASSWORD)).toBe('abc abc abc abc abc abc');
  });

  it.each([
    ['RCPT TO', '452 4.2.2'],
    ['DATA', '452 4.2.2'],
    ['DATA', '452'],
  ])('are separate only while a mailbox is deferred at %s with %s', async (command, code) => {
    const full = reply('EENVELOPE', command, `${code} Mailbox is full`);
    expect(await requestsAfter(full)).toBe('abc a abc abc abc abc');
  });
});
