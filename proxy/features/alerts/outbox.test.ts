import { expect, it } from 'vitest';
import { DAY_MS } from '../../domain/time.ts';
import { err, ok } from '../../result.ts';
import type { AlertMessage } from '../../wire/alerts.ts';
import type { AlertChannel } from '../../config/config.ts';
import { createOutbox } from './outbox.ts';

const CHANNEL: AlertChannel = {
  name: 'hook',
  type: 'webhook',
  url: 'http://127.0.0.1:1/',
  to: '',
  from: '',
  secret: null,
  levels: null,
  clusters: null,
  members: null,
};

it('gives up no alert on the word of a clock that has just leapt', async ({ onTestFinished }) => {
  let nowMs = 100 * DAY_MS;
  let tries = 0;
  let isAway = true;
  const sent: string[] = [];
  const outbox = createOutbox({
    channels: [CHANNEL],
    async send(_channel, { id }) {
      tries += 1;
      if (isAway) return err({ reason: 'it is away', waitMs: 1 });
      sent.push(id);
      return ok(undefined);
    },
    onDone: () => {},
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
  outbox.add('hook', message);
  nowMs += 30 * DAY_MS;
  await expect.poll(() => tries).toBeGreaterThan(3);
  isAway = false;
  await expect.poll(() => sent).toEqual(['a']);
});
