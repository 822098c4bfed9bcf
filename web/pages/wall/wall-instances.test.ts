import { describe, expect, it } from 'vitest';
import { NO_INSTANCES } from '~domain/instances/instance.ts';
import { MINUTE, NOW_MS, snapshotOf } from '~domain/testing/snapshots.ts';
import type { InstanceProblem } from '~wire/instance-problem.ts';
import { wallInstances } from './wall-instances.ts';

const frame = snapshotOf();
const context = { frame, nowMs: NOW_MS, isObserved: true, problems: [] };
const counts = { ...NO_INSTANCES, running: 3, stopped: 2, error: 1, containers: 6 };

const problem = (name: string, kind: InstanceProblem['kind'], watched = true): InstanceProblem => ({
  project: 'default',
  name,
  kind,
  member: 'node-1',
  since: { atMs: NOW_MS, witnessed: true },
  watched,
});

describe('wallInstances', () => {
  it('counts instances by state, problems first', () => {
    expect(wallInstances(counts, context)?.countLabels).toEqual([
      '1 in error, 3 running, 2 stopped',
      '1 in error, 3 running',
      '1 in error',
      '6',
    ]);
  });

  it('marks and names instances with problems without counting them twice', () => {
    const problems = [problem('db-1', 'stopped'), problem('db-2', 'stopped'), problem('ci', 'restart-loop')];
    expect(wallInstances(counts, { ...context, problems })).toMatchObject({
      groups: [
        { state: 'error', count: 1 },
        { state: 'failing', count: 3 },
        { state: 'running', count: 2 },
      ],
      problemLabels: expect.arrayContaining(['db-1, db-2 stopped, +1', 'db-1 stopped, +2', 'db-1, +2']),
      hasWatchedProblem: true,
    });
  });

  it.each([
    ['the member is unreachable', { isObserved: false }],
    ['the instance list is stale', { nowMs: NOW_MS + 60 * MINUTE }],
  ])('reports unknown instances if %s', (_title, change) => {
    const problems = [problem('db-1', 'stopped')];
    expect(wallInstances(counts, { ...context, problems, ...change })).toMatchObject({
      groups: [{ state: 'unknown', count: 6 }],
      problemLabels: [],
      lastKnownLabel: '3 were running',
    });
  });

  it.each([{ outdated: true }, { status: 'failed' }] as const)(
    'shows unknown instances and their open problems if the list is %j',
    (change) => {
      const behind = snapshotOf({ rings: { instances: { ...frame.rings.instances, ...change } } });
      expect(
        wallInstances(counts, { ...context, frame: behind, problems: [problem('db-1', 'stopped')] }),
      ).toMatchObject({
        groups: [{ state: 'unknown', count: 6 }],
        problemLabels: expect.arrayContaining(['db-1 stopped']),
      });
    },
  );

  it('has no last known state for instances that were never observed', () => {
    expect(wallInstances({ ...NO_INSTANCES, unknown: 2, containers: 2 }, context)?.lastKnownLabel).toBeNull();
  });

  it('reports no instances only if it can see all projects', () => {
    const grant = { kind: 'restricted' as const, projects: ['web'], groups: [] };
    const restricted = { ...context, frame: { ...frame, trust: { ...frame.trust, grant } } };
    expect(wallInstances(null, context)).toBeNull();
    expect(wallInstances(NO_INSTANCES, restricted)?.countLabels[0]).toBe('No visible instances');
    expect(wallInstances(NO_INSTANCES, context)?.countLabels[0]).toBe('No instances');
  });
});
