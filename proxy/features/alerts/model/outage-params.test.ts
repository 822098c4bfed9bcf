import { expect, it } from 'vitest';
import { Scenario, channel } from '#testing/incident-scenario.ts';

function resolutionAfter(afterMs: number) {
  const cluster = new Scenario({ afterMs, channels: [channel('webhook')] });
  cluster.stop('node-4').run(90);
  return cluster.restart().start('node-4').run(120).at(-1);
}

it.each([
  ['silent', 2000],
  ['offline', 40_000],
])('tells a webhook that an outage was notified as %s, and how it began', (notifiedAs, afterMs) => {
  expect(resolutionAfter(afterMs)?.account?.ended).toMatchObject([
    { code: 'offline', params: { notifiedAs, beganAs: 'silent' } },
  ]);
});

it('keeps the first word of an outage that was notified with a later code', () => {
  const cluster = new Scenario({ afterMs: 40_000, remindMs: 60_000 });
  const messages = cluster.stop('node-4').run(120);
  expect(messages).toHaveLength(2);
  for (const { title } of messages) expect(title).toContain('unreachable');
});
