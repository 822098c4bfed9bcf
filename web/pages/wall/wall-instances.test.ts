import { describe, expect, it } from 'vitest';
import { NO_INSTANCES } from '~domain/instances/instance.ts';
import { MINUTE, NOW_MS, snapshotOf } from '~domain/testing/snapshots.ts';
import { problemOf } from '~domain/testing/problem-records.ts';
import { wallInstances } from './wall-instances.ts';

const frame = snapshotOf();
const context = { frame, nowMs: NOW_MS, isObserved: true, problems: [], list: [] };
const counts = { ...NO_INSTANCES, running: 3, stopped: 2, error: 1, containers: 6 };

const problem = (name: string, kind: 'stopped' | 'restart-loop') =>
  problemOf(`instance-${kind}`, 'instance', name, 'default');
const statuses = { a: 'Stopped', b: 'Running', c: 'Running', d: 'Running', e: 'Error', f: 'Stopped' };
const list = Object.entries(statuses).map(([name, status]) => ({
  name,
  status,
  project: 'default',
  location: 'node-2',
}));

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
        { status: 'Error', count: 1 },
        { status: 'Failing', count: 3 },
        { status: 'Running', count: 2 },
      ],
      problemLabels: expect.arrayContaining(['db-1, db-2 stopped, +1', '2 stopped']),
      hasWatchedProblem: true,
    });
  });

  it('names instances, problems first, unless the list contradicts the counts', () => {
    const listed = { ...context, list, problems: [problem('f', 'stopped')] };
    expect(wallInstances(counts, listed)?.named.map(({ name }) => name)).toEqual('febcda'.split(''));
    expect(wallInstances({ ...counts, running: 2, stopped: 3 }, listed)?.named).toEqual([]);
  });

  it.each([
    ['the member is unreachable', { isObserved: false }],
    ['the instance list is stale', { nowMs: NOW_MS + 60 * MINUTE }],
  ])('reports unknown instances if %s', (_title, change) => {
    const problems = [problem('db-1', 'stopped')];
    expect(wallInstances(counts, { ...context, problems, list, ...change })).toMatchObject({
      groups: [{ status: 'Unknown', count: 6 }],
      problemLabels: [],
      named: list.map(() => ({ status: 'Unknown' })),
      countLabels: expect.arrayContaining(['6 unknown, 3 were running']),
    });
  });

  it.each([{ outdated: true }, { status: 'failed' }] as const)(
    'shows unknown instances and their open problems if the list is %j',
    (change) => {
      const behind = snapshotOf({ rings: { instances: { ...frame.rings.instances, ...change } } });
      expect(
        wallInstances(counts, { ...context, frame: behind, problems: [problem('db-1', 'stopped')] }),
      ).toMatchObject({
        groups: [{ status: 'Unknown', count: 6 }],
        problemLabels: expect.arrayContaining(['db-1 stopped']),
      });
    },
  );

  it('has no last known state for instances that were never observed', () => {
    const unknown = { ...NO_INSTANCES, unknown: 2, containers: 2 };
    expect(wallInstances(unknown, context)?.countLabels[0]).toBe('2 instances unknown');
  });

  it('reports no instances only if it can see all projects', () => {
    const grant = { kind: 'restricted' as const, projects: ['web'], groups: [] };
    const restricted = { ...context, frame: { ...frame, trust: { ...frame.trust, grant } } };
    expect(wallInstances(null, context)).toBeNull();
    expect(wallInstances(NO_INSTANCES, restricted)?.countLabels[0]).toBe('No visible instances');
    expect(wallInstances(NO_INSTANCES, context)?.countLabels[0]).toBe('No instances');
  });
});
