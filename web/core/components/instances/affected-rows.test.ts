import { describe, expect, it } from 'vitest';
import { instanceId } from '~domain/instances/instance.ts';
import { instance } from '~domain/testing/snapshots.ts';
import type { InstanceGroup } from '~wire/account.ts';
import type { AffectedScope } from '#web/core/url/affected.ts';
import { affectedRows, rowsInScope } from './affected-rows.ts';
import type { InstanceRow } from './instance-rows.ts';

const unknown = (name: string, member: string, project: string, status = 'Running'): InstanceRow =>
  instance(name, member, { project, status: 'Unknown', lastKnown: { status, atMs: 0 } });

const rows = [
  unknown('named', 'h3', 'shop'),
  unknown('unnamed', 'h3', 'shop'),
  unknown('stopped', 'h3', 'shop', 'Stopped'),
  unknown('similar', 'h3', 'shop-test'),
  instance('elsewhere', 'h1', { project: 'shop' }),
];
const group: InstanceGroup = {
  state: 'unknown',
  member: 'h3',
  instances: [
    { project: 'shop', name: 'named' },
    { project: 'shop-test', name: 'similar' },
  ],
  count: 3,
  omitted: [{ project: 'shop', count: 1 }],
  startedAtMs: 0,
  witnessed: true,
  endedAtMs: null,
};

it.each<[string, Partial<AffectedScope>, string[]]>([
  ['all that the band counts', {}, ['named', 'unnamed', 'similar']],
  ['those of exactly one project', { project: 'shop' }, ['named', 'unnamed']],
  ['those of several projects', { project: 'lab,shop-test' }, ['similar']],
  ['all but the first that the band names', { skip: 1 }, ['named', 'unnamed']],
  ['none of another member', { member: 'h1' }, []],
  ['none in another state', { affected: 'down' }, []],
  ['none of a problem that has ended', { problem: 'member/h2' }, []],
])('lists %s', (_case, differs, expected) => {
  const scope = { affected: 'unknown', problem: 'outage', ...differs };
  const found = affectedRows(rows, [{ key: 'outage', instances: [group] }], scope);
  expect(found.map(({ name }) => name)).toEqual(expected);
});

describe('once the problem of a link is gone', () => {
  const scope = { affected: 'unknown', problem: 'outage', project: 'shop' };
  const namesOf = (all: InstanceRow[], isListCurrent: boolean, earlier: InstanceRow[] | null): string[] =>
    rowsInScope(all, { briefing: [], isListCurrent }, scope, earlier && new Set(earlier.map(instanceId))).map(
      ({ name }) => name,
    );

  it('keeps the rows that have not been seen running', () => {
    const back = rows.with(0, instance('named', 'h3', { project: 'shop' }));
    expect(namesOf(rows, false, rows.slice(0, 2))).toEqual(['named', 'unnamed']);
    expect(namesOf(back, true, rows.slice(0, 2))).toEqual(['unnamed']);
  });

  it('does not bring back recovered rows when the cluster fails later', () => {
    expect(namesOf(rows, false, [])).toEqual([]);
  });

  it('lists what was running on a new page only if the cluster cannot be read', () => {
    expect(namesOf(rows.slice(0, 4), false, null)).toEqual(['named', 'unnamed']);
    expect(namesOf(rows, true, null)).toEqual([]);
  });
});
