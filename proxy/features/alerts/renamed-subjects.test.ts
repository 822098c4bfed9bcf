import { expect, it } from 'vitest';
import { NOW_MS, instance, snapshotOf, threeHealthy } from '#core/domain/testing/snapshots.ts';
import { followRenames } from './renamed-subjects.ts';

const SILENCE = { id: '1', cluster: 'prod', member: null, fromMs: 0, toMs: Infinity, why: '', by: null };
const DB = { project: 'default', name: 'db' };

const cluster = (members = threeHealthy(), instances = [instance('db', 'node-1')]) => ({
  key: 'prod',
  view: () => ({ snapshot: snapshotOf({ members }) }),
  members: { instances: { annotated: () => instances } },
});

it("moves a member's silence to its new name", () => {
  const follow = followRenames(NOW_MS);
  const silences = [{ ...SILENCE, member: 'node-3' }];
  expect(follow(cluster(), silences)).toEqual([]);
  const renamed = threeHealthy().map((each, index) => (index === 2 ? { ...each, server_name: 'gpu' } : each));
  expect(follow(cluster(renamed), silences)).toEqual([{ ...SILENCE, member: 'gpu' }]);
});

it("moves an instance's silence once, and leaves a later one for the old name", () => {
  const follow = followRenames(NOW_MS);
  const silences = [{ ...SILENCE, instance: DB }];
  const list = () => [instance('pg', 'node-1', { formerly: { ...DB, atMs: NOW_MS + 1 } })];
  expect(follow(cluster(undefined, list()), silences)).toEqual([
    { ...SILENCE, instance: { ...DB, name: 'pg' } },
  ]);
  expect(follow(cluster(undefined, list()), silences)).toEqual([]);
});
