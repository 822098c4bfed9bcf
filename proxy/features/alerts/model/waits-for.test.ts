import { expect, it } from 'vitest';
import { assessmentOf } from '#core/domain/briefing/assessment.ts';
import { Scenario } from '#testing/incident-scenario.ts';
import { waitsFor } from './waits-for.ts';

function detailOf(cluster: Scenario): string | undefined {
  const { incident, problems } = cluster.state;
  const live = incident && {
    incident: { ...incident, waitsFor: waitsFor(problems, cluster.settings.afterMs) },
  };
  return assessmentOf({ ...cluster.snapshot(), ...live }).briefing[0]?.detail;
}

it('explains an open incident only while the cluster is OK', () => {
  const cluster = new Scenario().stop('node-4');
  cluster.run(18);
  expect(detailOf(cluster)).not.toContain('incident');
  // The incident has not seen the recovery yet.
  expect(detailOf(cluster.start('node-4'))).toContain('15 s');
  cluster.run(20);
  expect(detailOf(cluster)).not.toContain('incident');
});

it('names the flapping member that must become stable', () => {
  const cluster = new Scenario();
  for (const isDown of [true, false, true, false, true, false]) cluster.set(isDown, 'node-4').run(20);
  expect(detailOf(cluster)).toContain('node-4 has been stable for 10 min');
});

it('joins the subjects of different problems that must become stable, and names each once', () => {
  const cluster = new Scenario();
  for (const isDown of [true, false, true, false, true, false]) cluster.set(isDown, 'node-4').run(20);
  const { problems } = cluster.state;
  const clauseWith = (code: 'quorum-lost' | 'evacuated'): string | undefined =>
    waitsFor(
      [...problems, ...problems.map((each) => ({ ...each, code, cause: code }))],
      cluster.settings.afterMs,
    ).at(-1)?.clause;
  expect(clauseWith('quorum-lost')).toBe('node-4 and quorum have been stable for 10 min');
  expect(clauseWith('evacuated')).toBe('node-4 has been stable for 10 min');
});
