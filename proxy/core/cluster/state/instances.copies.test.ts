import { expect, it } from 'vitest';
import { instance } from '#core/domain/testing/snapshots.ts';
import { createInstances } from './instances.ts';
import { findReplica } from './replicators.ts';

const twin = (name: string) => ({ ...instance(name, 'node-1', { createdAtMs: 1 }), uuid: 'u' });

it('keeps an export through a rename, but does not give it to an imported twin', () => {
  const instances = createInstances();
  instances.replace([twin('wiki')]);
  instances.noteCopies(twin('wiki'), { exportedAtMs: 5 });
  instances.replace([twin('docs'), twin('imported')]);
  instances.setNotes(
    new Map([['default/docs', { formerly: { project: 'default', name: 'wiki', atMs: 6 } }]]),
  );
  expect(instances.annotated()?.map(({ exportedAtMs }) => exportedAtMs)).toEqual([5, undefined]);
});

it('finds no replica of an instance that arrived after the run', () => {
  const run = {
    name: 'r',
    project: 'default',
    link: 'b',
    schedule: '',
    lastRunAtMs: 5,
    lastRunStatus: 'Completed',
  };
  const value = [{ ...run, copyAtMs: 5, succeededAtMs: 6, isStandby: false, expectedSinceMs: 0 }];
  expect(findReplica({ state: 'ok', value }, twin('wiki'))?.atMs).toBe(5);
  expect(findReplica({ state: 'ok', value }, { ...twin('wiki'), arrivedAtMs: 7 })).toBeUndefined();
});
