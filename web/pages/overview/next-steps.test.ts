import { expect, it } from 'vitest';
import { NOW_MS, online, snapshotOf } from '~domain/testing/snapshots.ts';
import type { Reason } from '~wire/verdict.ts';
import { instanceNoticeSteps, nextSteps } from './next-steps.ts';

const base = { level: 'degraded', members: ['node-2'], text: '', sinceMs: null } satisfies Partial<Reason>;
const stopped = (...names: string[]): Reason => ({
  ...base,
  code: 'instance-stopped',
  subjects: names.map((name) => ({ kind: 'instance', project: 'my shop', name, member: 'node-2' })),
});
const commandsFor = (reason: Reason) =>
  nextSteps([reason], snapshotOf(), 3).steps.flatMap(({ commands }) =>
    commands.map(({ command }) => command),
  );

it('offers the log and start commands for a stopped instance, with quoted arguments', () => {
  expect(commandsFor(stopped('db-1'))).toEqual([
    "lxc info --show-log --project 'my shop' db-1",
    "lxc start --project 'my shop' db-1",
  ]);
});

it('offers no step for a notice', () => {
  expect(commandsFor({ ...stopped('db-1'), level: 'notice' })).toEqual([]);
});

it('combines the instance notices in one step', () => {
  const reasons: Reason[] = [stopped('web-1'), { ...stopped('db-1', 'db-2'), level: 'notice' }];
  expect(instanceNoticeSteps(reasons, snapshotOf(), 3)).toMatchObject([
    { text: expect.stringMatching(/^Check the logs of .*db-1 and .*db-2\.$/), subjects: { length: 2 } },
  ]);
  expect(instanceNoticeSteps([stopped('web-1')], snapshotOf(), 3)).toEqual([]);
});

it('offers to restore a member that was left evacuated', () => {
  expect(commandsFor({ ...base, code: 'evacuated-too-long' })).toEqual(['lxc cluster restore node-2']);
});

it('counts the problems beyond the limit', () => {
  expect(nextSteps([stopped('a', 'b', 'c', 'd', 'e')], snapshotOf(), 3)).toMatchObject({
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
  const reason: Reason = {
    ...base,
    code: 'pool-unavailable',
    subjects: [{ kind: 'pool', name: 'data', member: 'node-2' }],
  };
  const [step] = nextSteps([reason], snapshot, 3).steps;
  expect(step?.dependents).toEqual(instances);
  expect(step?.commands[0]?.command).toBe('lxc storage show --target node-2 data');
});
