import { expect, it } from 'vitest';
import { NOW_MS } from '#core/domain/testing/snapshots.ts';
import { Scenario } from '#testing/incident-scenario.ts';

const since = { atMs: NOW_MS, witnessed: true };
const crash = { project: 'default', name: 'db', kind: 'stopped', member: 'node-2', since } as const;

it('dates a crash by its real time when its instance is watched again', () => {
  const cluster = new Scenario();
  const messages = [true, false, true].map((watched) => {
    cluster.overrides = { instanceProblems: [{ ...crash, watched }] };
    return cluster.run(120);
  });
  expect(messages[2]).toMatchObject([{ kind: 'began', text: messages[0]?.[0]?.text }]);
  expect([...cluster.incidents.values()]).toMatchObject([{ startedAtMs: NOW_MS }, { startedAtMs: NOW_MS }]);
});
