import { expect, it } from 'vitest';
import { termsOf } from '#core/domain/members/terms.ts';
import { problemOf } from '#core/domain/testing/problem-records.ts';
import { MINUTE, NOW_MS } from '#core/domain/testing/snapshots.ts';
import { instanceTable, problemTable } from './incident-sections.ts';
import { clockOf } from './layout.ts';

it.each([
  [true, '03:12:07 UTC | ongoing'],
  [false, '03:12:07 UTC or earlier | ongoing'],
])('gives the start of a problem as exact only if it was observed: %s', (witnessed, cells) => {
  const problem = { ...problemOf('offline'), since: { atMs: NOW_MS, witnessed } };
  expect(
    problemTable([problem], clockOf('UTC'), {
      fromMs: NOW_MS,
      toMs: NOW_MS + MINUTE,
      madeAtMs: NOW_MS + MINUTE,
      incident: null,
    }),
  ).toContain(cells);
});

it.each([
  ['node-2', 'Lost when its member was removed'],
  ['node-3', 'Deleted'],
])('describes a deleted instance of node-2 after the removal of %s as "%s"', (member, label) => {
  const db = {
    project: 'default',
    name: 'db',
    member: 'node-2',
    effect: 'unknown',
    outcome: 'removed',
  } as const;
  expect(
    instanceTable(
      { instances: [db], outages: new Map() },
      [],
      [{ kind: 'member-removed', member }],
      termsOf(false),
    ),
  ).toContain(`| ${label} |`);
});
