import { expect, it } from 'vitest';
import { CODES, KINDS } from '~domain/problems/registry.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import { problemOf } from '~domain/testing/problem-records.ts';
import {
  NOW_MS,
  online,
  snapshotOf,
  MINUTE,
  evacuated,
  offline,
  threeHealthy,
} from '~domain/testing/snapshots.ts';
import type { Reason } from '~wire/verdict.ts';
import { instanceNoticeSteps, nextSteps } from './next-steps.ts';

const base = { level: 'degraded', members: ['node-2'], text: '', sinceMs: null } satisfies Partial<Reason>;
const stopped = (...names: string[]): Reason => ({
  ...base,
  code: 'instance-stopped',
  subjects: names.map((name) => ({ kind: 'instance', project: 'my shop', name, member: 'node-2' })),
});
const stop = (name: string): ProblemRecord => problemOf('instance-stopped', 'instance', name, 'my shop');
const stepsFor = (problems: ProblemRecord[], members = threeHealthy()) =>
  nextSteps(snapshotOf({ problems, members }), NOW_MS, 3);
const commandsFor = (problem: ProblemRecord, members = threeHealthy()) =>
  stepsFor([problem], members).steps.flatMap(({ commands }) => commands.map(({ command }) => command));

it('shows the next step of every kind', () => {
  const missing = CODES.filter(
    (code) => stepsFor([problemOf(code)]).steps[0]?.text !== KINDS[code].nextStep?.(problemOf(code)),
  );
  // `downSteps` explains lost quorum.
  expect(missing).toEqual(['quorum-lost']);
});

it('does not repeat the step for a member that is down', () => {
  expect(nextSteps(snapshotOf({ members: [...threeHealthy(), offline('node-4')] }), NOW_MS, 3).steps).toEqual(
    [],
  );
});

it('offers no step when the browser has lost the proxy', () => {
  expect(nextSteps(snapshotOf(), NOW_MS + MINUTE, 3).steps).toEqual([]);
});

it('offers the log and start commands for a stopped instance, with quoted arguments', () => {
  expect(commandsFor(stop('db-1'))).toEqual([
    "lxc info --show-log --project 'my shop' db-1",
    "lxc start --project 'my shop' db-1",
  ]);
});

it('offers no step for a notice', () => {
  expect(commandsFor({ ...stop('db-1'), level: 'notice' })).toEqual([]);
});

it('combines the instance notices in one step', () => {
  const reasons: Reason[] = [stopped('web-1'), { ...stopped('db-1', 'db-2'), level: 'notice' }];
  expect(instanceNoticeSteps(reasons, snapshotOf(), 3)).toMatchObject([
    { text: expect.stringMatching(/^Check the logs of .*db-1 and .*db-2\.$/), subjects: { length: 2 } },
  ]);
  expect(instanceNoticeSteps([stopped('web-1')], snapshotOf(), 3)).toEqual([]);
});

it.each(['evacuated-too-long', 'healed'] as const)('offers to restore the member for %s', (code) => {
  expect(commandsFor(problemOf(code), [evacuated('node-2')])).toEqual(['lxc cluster restore node-2']);
});

it('counts the problems beyond the limit', () => {
  expect(stepsFor(['a', 'b', 'c', 'd', 'e'].map(stop))).toMatchObject({
    steps: { length: 3 },
    more: 2,
  });
});

it('lists the instances that depend on an unavailable pool', () => {
  const instances = { count: 1, names: [{ project: 'default', name: 'db-1' }] };
  const unavailable = [
    { kind: 'pool' as const, name: 'data', since: { atMs: NOW_MS, witnessed: true }, instances },
  ];
  const snapshot = snapshotOf({ members: [online('node-2', undefined, { unavailable })] });
  const [step] = nextSteps(snapshot, NOW_MS, 3).steps;
  expect(step?.dependents).toEqual(instances);
  expect(step?.commands[0]?.command).toBe('lxc storage show --target node-2 data');
});
