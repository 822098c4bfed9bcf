import { expect, it } from 'vitest';
import { DAY_MS } from '../../domain/time.ts';
import { err, ok } from '../../result.ts';
import type { AlertMessage } from '../../wire/alerts.ts';
import { testChannel } from '../../testing/alert-channel.ts';
import { createOutbox } from './outbox.ts';

const CHANNEL = testChannel('webhook', 'http://127.0.0.1:1/');

it('gives up no alert on the word of a clock that has just leapt', async ({ onTestFinished }) => {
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
    onStuck: () => {},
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
  outbox.add(CHANNEL, message);
  nowMs += 30 * DAY_MS;
  await expect.poll(() => tries).toBeGreaterThan(3);
  isAway = false;
  await expect.poll(() => sent).toEqual(['a']);
});
