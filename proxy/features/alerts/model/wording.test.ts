import { expect, it } from 'vitest';
import { NOW_MS } from '#core/domain/testing/snapshots.ts';
import { Scenario } from '#testing/incident-scenario.ts';

const since = { atMs: NOW_MS, witnessed: true };

it('states a problem once, with its start', () => {
  const cluster = new Scenario();
  cluster.memberOverrides['node-4'] = {
    unavailable: [{ kind: 'pool', name: 'data', since, instances: null }],
  };
  const text = cluster.run(20)[0]?.text;
  expect(text?.match(/unavailable/g)).toHaveLength(1);
  expect(text).toContain('This began at 03:12 UTC.');
});

it.each([
  [{}, 'node-4 is back in service'],
  [{ status: 'Evacuated', statusSince: since, leftRunning: 0 }, 'node-4 is evacuated'],
])('names the state that ended an incomplete evacuation: %j', (next, recovery) => {
  const cluster = new Scenario();
  cluster.memberOverrides['node-4'] = { status: 'Evacuated', statusSince: since, leftRunning: 2 };
  cluster.run(20);
  cluster.memberOverrides['node-4'] = next;
  expect(cluster.run(20).find(({ kind }) => kind === 'ended')?.title).toContain(recovery);
});

it('gives times in the configured zone, and names it', () => {
  const cluster = new Scenario();
  cluster.timeZone = 'Asia/Kolkata';
  expect(cluster.stop('node-4').run(20)[0]?.text).toContain('08:42 GMT+5:30');
});

it('counts the instances if their names do not fit the title', () => {
  const cluster = new Scenario();
  const names = ['a', 'b'].map((letter) => letter.repeat(60));
  const problem = { project: 'default', kind: 'stopped', member: 'node-2', since, watched: true } as const;
  cluster.overrides = { instanceProblems: names.map((name) => ({ ...problem, name })) };
  const [message] = cluster.run(20);
  expect(message?.title).toBe('prod: 2 instances stopped unexpectedly');
  for (const name of names) expect(message?.text).toContain(name);
});
