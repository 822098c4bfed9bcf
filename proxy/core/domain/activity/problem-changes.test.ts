import { expect, it } from 'vitest';
import type { InstanceProblem } from '#core/wire/instance-problem.ts';
import { snapshotOf } from '../testing/snapshots.ts';
import { describeChange } from './change.ts';
import { instanceProblemChanges } from './problem-changes.ts';

const member = 'node-2';
const STOPPED: InstanceProblem = {
  kind: 'stopped',
  project: 'default',
  name: 'db',
  member,
  since: { atMs: 9, witnessed: true },
  watched: true,
};

it.each<[string, Partial<InstanceProblem>]>([
  ['stopped without a request', {}],
  ['stopped, and no request was observed', { lastRunningAtMs: 1 }],
  [
    'was still stopped after the failed evacuation of node-2',
    { cause: { kind: 'evacuate', member, failed: true } },
  ],
  ['was still stopped after the restore of node-2', { cause: { kind: 'restore', member } }],
  [
    'was still stopped after the cluster evacuated node-2',
    { kind: 'not-restarted', cause: { kind: 'healing', member } },
  ],
  [
    'did not come back after its host restarted',
    { kind: 'not-restarted', cause: { kind: 'outage', member } },
  ],
])('logs that an instance %s', (phrase, overrides) => {
  const before = snapshotOf();
  const changes = instanceProblemChanges(before, {
    ...before,
    instanceProblems: [{ ...STOPPED, ...overrides }],
  });
  expect(changes.map(describeChange)).toEqual([`instance db ${phrase}`]);
});
