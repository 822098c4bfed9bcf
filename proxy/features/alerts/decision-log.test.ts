import { expect, it } from 'vitest';
import { Scenario, channel } from '#testing/incident-scenario.ts';
import { createDecisionLog } from './decision-log.ts';
import { step } from './model/engine.ts';

/** Returns a function that lets seconds pass, and returns the lines that were logged meanwhile. */
function logged(cluster: Scenario, level = 'debug') {
  const lines: string[] = [];
  const logDecisions = createDecisionLog({
    level,
    debug(fields: unknown) {
      const [, subject, acts, reason] = Object.values(fields ?? {});
      lines.push(`${subject} ${acts ? 'yes' : 'no'} ${reason}`);
    },
  });
  return (seconds: number): string[] => {
    for (let second = 0; second < seconds; second += 1) {
      cluster.nowMs += 1000;
      const snapshot = cluster.snapshot();
      const transition = step(cluster.state, snapshot, cluster.context);
      cluster.apply(transition);
      logDecisions(snapshot, transition);
    }
    return lines.splice(0);
  };
}

it('logs each change of a reason once, from the failure to the resolution', () => {
  const cluster = new Scenario();
  const run = logged(cluster);
  cluster.stop('node-5');
  expect(run(40)).toEqual([
    'member-down/node-5 no within-delay',
    'member-down/node-5 yes delay-passed',
    'slack yes first',
    'slack no nothing-new',
  ]);
  cluster.start('node-5');
  expect(run(20)).toEqual(['slack yes ended']);
});

it('says that a problem has ended within the delay', () => {
  const cluster = new Scenario().stop('node-5');
  const run = logged(cluster);
  run(5);
  cluster.start('node-5');
  expect(run(30)).toEqual(['member-down/node-5 no ended-within-delay']);
});

it('says that a younger problem opens with the same failure', () => {
  const cluster = new Scenario().stop('node-5');
  const run = logged(cluster);
  run(10);
  cluster.stop('node-4');
  expect(run(10)).toContain('member-down/node-4 yes same-failure');
});

it.each([
  ['silenced', new Scenario().silence(600)],
  ['filtered', new Scenario({ channels: [{ ...channel('slack'), members: ['node-1'] }] })],
])('says that a channel gets no message because the problem is %s', (reason, cluster) => {
  expect(logged(cluster.stop('node-5'))(40).at(-1)).toBe(`slack no ${reason}`);
});

it('says why a problem is no fault', () => {
  const cluster = new Scenario();
  cluster.memberOverrides['node-5'] = {
    status: 'Evacuated',
    statusSince: { atMs: cluster.nowMs, witnessed: true },
  };
  expect(logged(cluster)(30)).toEqual(['notice/evacuated/node-5 no planned']);
});

it('logs nothing above the debug level', () => {
  expect(logged(new Scenario().stop('node-5'), 'info')(20)).toEqual([]);
});
