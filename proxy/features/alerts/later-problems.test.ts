/** Alertmanager notifies its receivers only of alerts with new labels. */

import { expect, it } from 'vitest';
import { AlertingHarness } from '#testing/alerting-harness.ts';
import { Scenario, channel } from '#testing/incident-scenario.ts';
import { incidentIdOf } from './formats/format.ts';

function outageOf(member: string, members: string[] | null = null): Scenario {
  const cluster = new Scenario({ channels: [channel('alertmanager', { members })] });
  expect(cluster.stop(member).run(30).map(incidentIdOf)).toEqual([cluster.state.incident?.id]);
  return cluster;
}

it('raises and ends a separate alert for a second failure', () => {
  const cluster = outageOf('node-4');
  const messages = [...cluster.stop('node-5').run(30), ...cluster.restart().start('node-5').run(80)];
  const [incident, alert] = [cluster.state.incident?.id, [...cluster.alerts.keys()].at(-1)];
  expect(messages.map((message) => [message.kind, incidentIdOf(message)])).toEqual([
    ['began', alert],
    ['updated', incident],
    ['ended', alert],
    ['updated', incident],
  ]);
});

it('raises an alert for a failure that begins as the first one ends', () => {
  const messages = outageOf('node-4').start('node-4').stop('node-5').run(30);
  expect(messages.filter(({ kind }) => kind === 'began')).toMatchObject([{ alert: { members: ['node-5'] } }]);
});

it('raises no separate alert for a failure that raises the severity', () => {
  expect(outageOf('node-2').stop('node-3').run(60)).toMatchObject([
    { kind: 'updated', alert: { level: 'critical' } },
  ]);
});

it('raises no alert for a member that the channel excludes', () => {
  expect(outageOf('node-4', ['node-4']).stop('node-5').run(30)).toEqual([]);
});

it('renews the separate alert until its problem ends', async () => {
  const test = new AlertingHarness();
  await test.start([channel('alertmanager')]);
  for (const [isDown, member, count] of [
    [true, 'node-4', 1],
    [true, 'node-5', 2],
    [false, 'node-5', 1],
  ] as const) {
    test.cluster.set(isDown, member);
    await test.pass(120);
    expect(test.resent.at(-1)).toHaveLength(count);
  }
});
