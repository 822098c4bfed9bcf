import { expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import { testChannel } from '#testing/alert-channel.ts';
import { explainStatus, permanent, retryable } from '../delivery/errors.ts';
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

it.each([500, 400])(
  'reports each of three periods of status %i behind a stuck resolution once',
  async (status) => {
    const { reports } = await playWith({
      messages: [
        aboutAlert('stuck', 'ended', 0),
        ...[0, 4, 8].flatMap((hours) => [
          aboutAlert(`good${hours}`, 'began', (hours + 0.5) * HOUR_MS),
          aboutAlert(`first${hours}`, 'began', (hours + 2) * HOUR_MS),
          aboutAlert(`second${hours}`, 'began', (hours + 2.2) * HOUR_MS),
        ]),
      ],
      receiver({ message, atMs }) {
        if (message.kind === 'ended') return { error: explainStatus(500, '') };
        return { error: (atMs / HOUR_MS) % 4 >= 2 ? explainStatus(status, '') : null };
      },
      restartsMs: [1.5 * HOUR_MS, 7.5 * HOUR_MS],
      untilMs: 14 * HOUR_MS,
    });
    expect(reports.map(({ id }) => id.split('-')[0])).toEqual(['stuck', 'first0', 'first4', 'first8']);
  },
);

it('reports an outage that starts just after an overtaken message was given up', async () => {
  const messages = [aboutAlert('a', 'began', 0), aboutAlert('a', 'ended', MINUTE_MS)];
  const failsFrom =
    (fromMs: number): Plan['receiver'] =>
    ({ message, atMs }) => ({
      error: message.kind === 'began' || atMs >= fromMs ? explainStatus(500, '') : null,
    });
  const before = await playWith({ messages, receiver: failsFrom(Infinity), untilMs: 2 * HOUR_MS });
  expect(before.reports[0]?.text).toContain('discarded');
  const { reports } = await playWith({
    messages: [...messages, aboutAlert('b', 'began', 2 * HOUR_MS)],
    receiver: failsFrom(before.reports[0]?.atMs ?? 0),
    untilMs: 4 * HOUR_MS,
  });
  expect(reports.map(({ id }) => id.split('-')[0])).toEqual(['a', 'b']);
});

it('keeps pinging alerts.alive behind a stuck resolution while another address is rejected', async () => {
  const { isBlocked } = await playWith({
    channel: testChannel('email', 'smtp://mail', { to: ['a', 'gone'] }),
    messages: [aboutAlert('a', 'ended', 0), aboutAlert('b', 'began', HOUR_MS)],
    receiver({ message, recipient }) {
      if (recipient === 'gone') return { error: { ...permanent('unknown'), suspect: 'address' } };
      return { error: message.kind === 'ended' ? { ...retryable('deferred'), suspect: 'message' } : null };
    },
    untilMs: 2 * HOUR_MS,
  });
  expect(isBlocked).toBe(false);
});

it('keeps the ID of a repeat across retries and a restart', async () => {
  const script = ['ended', 'began'];
  const { requests } = await playWith({
    messages: [aboutAlert('a', 'began', 0), aboutAlert('a', 'ended', MINUTE_MS)],
    receiver: ({ message }) => ({
      error: message.kind === script[0] && script.shift() ? null : explainStatus(503, ''),
    }),
    restartsMs: [30 * MINUTE_MS],
    untilMs: HOUR_MS,
  });
  const repeats = requests.slice(requests.findLastIndex(({ error }) => error === null) + 1);
  expect(repeats.at(-1)?.atMs).toBeGreaterThan(30 * MINUTE_MS);
  expect(new Set(repeats.map(({ sentId }) => sentId))).toEqual(new Set(['a-ended-repeat-0']));
});

it.each([
  ['webhook', 'began'],
  ['pagerduty', 'undelivered'],
] as const)('does not raise a second alert at a %s by repeating `%s`', async (type, kind) => {
  const { requests } = await playWith({
    channel: testChannel(type, 'http://127.0.0.1:1/'),
    messages: [aboutAlert('a', 'ended', 0), aboutAlert('b', kind, MINUTE_MS)],
    receiver: ({ message, atMs }) => ({
      error: message.kind === 'ended' && atMs < 5 * MINUTE_MS ? explainStatus(503, '') : null,
    }),
    untilMs: HOUR_MS,
  });
  const accepted = requests.filter(({ error }) => error === null);
  expect(accepted.map(({ sentId }) => sentId)).toEqual([`b-${kind}`, 'a-ended', `b-${kind}`]);
});

it.each(['ended', 'updated', 'reminder', 'acknowledged', 'maintenance', 'undelivered'] as const)(
  'keeps the ID of `%s` if it overtook only unrelated messages',
  async (kind) => {
    const hasNoAlert = kind === 'maintenance' || kind === 'undelivered';
    const { requests } = await playWith({
      messages: [
        aboutAlert('a', 'began', 0),
        aboutAlert('b', 'began', MINUTE_MS),
        { ...aboutAlert('b', kind, 3 * MINUTE_MS), ...(hasNoAlert && { alert: null }) },
      ],
      receiver: ({ message, atMs }) => ({
        error: message.id === 'a-began' && atMs < 10 * MINUTE_MS ? explainStatus(500, '') : null,
      }),
      restartsMs: [6 * MINUTE_MS],
      untilMs: HOUR_MS,
    });
    const accepted = requests.filter(({ error }) => error === null);
    expect(accepted.map(({ sentId }) => sentId)).toEqual(['b-began', `b-${kind}`, 'a-began', `b-${kind}`]);
  },
);

it('does not try the whole backlog of an outage after a restart', async () => {
  const { requests } = await playWith({
    messages: Array.from({ length: 50 }, (_, index) => aboutAlert(`${index}`, 'began', index * 1000)),
    receiver: ({ atMs }) => ({ error: atMs < HOUR_MS ? retryable('refused') : explainStatus(502, '') }),
    restartsMs: [HOUR_MS],
    untilMs: HOUR_MS + 5 * MINUTE_MS,
  });
  expect(new Set(requests.map(({ message }) => message.id)).size).toBeLessThan(15);
});
