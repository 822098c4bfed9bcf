import { expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../core/domain/time.ts';
import { testChannel } from '../../../testing/alert-channel.ts';
import { explainStatus, retryable } from '../delivery/errors.ts';
import { type Plan, aboutAlert, play } from '../testing/delivery-world.ts';

const channel = testChannel('webhook', 'http://127.0.0.1:1/');
const playWith = (plan: Pick<Plan, 'messages' | 'receiver' | 'untilMs'> & Partial<Plan>) =>
  play({ channel, restartsMs: [], random: () => 0, ...plan });

it('reports an outage of a channel on which a resolution has been stuck for long', async () => {
  const { reports } = await playWith({
    messages: [
      aboutAlert('a', 'ended', 0),
      aboutAlert('b', 'began', HOUR_MS),
      aboutAlert('c', 'began', 5 * HOUR_MS),
    ],
    receiver({ message, atMs }) {
      if (atMs >= 4 * HOUR_MS) return { error: explainStatus(401, '') };
      return { error: message.kind === 'ended' ? explainStatus(500, '') : null };
    },
    untilMs: DAY_MS,
  });
  expect(reports.map(({ text }) => /status \d+/.exec(text)?.[0])).toEqual(['status 500', 'status 401']);
});

it('does not try the whole backlog of an outage after a restart', async () => {
  const { requests } = await playWith({
    messages: Array.from({ length: 50 }, (_, index) => aboutAlert(`${index}`, 'began', index * 1000)),
    receiver: ({ atMs }) => ({ error: atMs < HOUR_MS ? retryable('refused') : explainStatus(502, '') }),
    restartsMs: [HOUR_MS],
    untilMs: HOUR_MS + 5 * MINUTE_MS,
  });
  expect(new Set(requests.map(({ message }) => message.id)).size).toBeLessThan(15);
});
