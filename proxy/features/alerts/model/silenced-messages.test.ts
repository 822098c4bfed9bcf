/** What the messages and the log of an incident say about its silenced problems. */

import { expect, it } from 'vitest';
import { Scenario, channel } from '#testing/incident-scenario.ts';

function stopInstance(cluster: Scenario): Scenario {
  const since = { atMs: cluster.nowMs, witnessed: true };
  cluster.overrides.instanceProblems = [
    { project: 'default', name: 'db', kind: 'stopped', member: 'node-1', since, watched: true },
  ];
  return cluster;
}

it.each(['slack', 'webhook'] as const)(
  'says that a member is silenced when an instance elsewhere stops and starts (%s)',
  (type) => {
    const cluster = new Scenario({ channels: [channel(type)] }).silence(600, { member: 'node-4' });
    expect(cluster.stop('node-4').run(30)).toEqual([]);
    const stopped = stopInstance(cluster).run(20);
    cluster.overrides.instanceProblems = [];
    const messages = [...stopped, ...cluster.run(20)];
    expect(messages.map(({ kind }) => kind)).toEqual(['began', 'ended']);
    for (const { title, text, alert } of messages) {
      expect(title).not.toContain('node-4');
      for (const each of [text, alert?.text])
        expect(each?.split('. ').filter((sentence) => sentence.includes('node-4'))).toEqual([
          'Silenced: node-4 is unreachable.',
        ]);
    }
    const resolution = cluster.start('node-4').run(20);
    // A webhook gets no message without an alert, unless it asks for updates.
    expect(resolution.map(({ text }) => text)).toEqual(
      type === 'slack' ? [expect.stringMatching(/Silenced: node-4 is back\.$/)] : [],
    );
  },
);

it('describes a silenced member as a cause of a lost quorum', () => {
  const cluster = new Scenario().silence(600, { member: 'node-3' });
  cluster.stop('node-3').run(30);
  const [message] = cluster.stop('node-2').run(20);
  expect(message?.title).toContain('quorum is lost');
  expect(message?.text).toContain('No response from node-2 and node-3');
  expect(message?.text).not.toContain('Silenced');
});

it('reports the return of a member that was notified before its silence', () => {
  const cluster = new Scenario();
  cluster.stop('node-4').run(30);
  stopInstance(cluster.silence(600, { member: 'node-4' })).run(20);
  expect(cluster.start('node-4').run(90)).toMatchObject([
    { title: expect.stringContaining('node-4 is back') },
  ]);
  cluster.overrides.instanceProblems = [];
  expect(cluster.run(20)).toMatchObject([{ kind: 'ended', text: expect.stringContaining('node-4') }]);
});

it('does not mention a silenced instance that had stopped before its host failed', () => {
  const cluster = new Scenario().silence(900, { instance: { project: 'default', name: 'db' } });
  expect(stopInstance(cluster).run(120)).toEqual([]);
  const messages = [
    ...cluster.stop('node-1').run(30),
    ...cluster.silence(600, { member: 'node-1' }).start('node-1').run(90),
  ];
  expect(messages).toHaveLength(2);
  expect(messages.map(({ title, text }) => title + text).join()).not.toMatch(/\bdb\b/);
});

it('logs the author, the reason and the end of each silence', () => {
  const cluster = new Scenario()
    .silence(60, { member: 'node-4', by: 'ana', why: 'New disks' })
    .silence(600, { member: 'node-5' });
  cluster.stop('node-4', 'node-5').run(70);
  const entries = cluster.state.incident?.history.filter(({ kind }) => kind === 'silenced');
  expect(entries?.map(({ text }) => text)).toEqual([
    expect.stringMatching(/by ana .* until 03:13:\d\d UTC: node-4 is unreachable\. .*"New disks"/),
    expect.stringMatching(/until 03:22:\d\d UTC: node-5 is unreachable\.$/),
    'No longer silenced: node-4 is unreachable.',
  ]);
});
