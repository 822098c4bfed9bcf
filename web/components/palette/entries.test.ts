import { describe, expect, it } from 'vitest';
import { pagePaths } from '../../url/paths.ts';
import type { OfferedDeed } from './deeds.ts';
import { MOST_SHOWN, allEntries, find, toIndex } from './entries.ts';

const paths = pagePaths({ zone: 'utc', theme: 'dark' });
const many = (count: number): string[] => Array.from({ length: count }, (_, at) => `node-${count - at}`);

const clusters = [
  { key: 'lab', name: 'lab', members: ['node-2', 'node-1'] },
  { key: 'prod', name: 'prod', members: ['node-10', 'node-2', 'web-1'] },
];
const instances = ['default', 'shop'].map((project) => ({
  cluster: 'prod',
  name: 'web',
  project,
  location: 'web-1',
}));
const nowhere = { cluster: null, member: null };
/** Builds an action like those in the action menus. */
const deed = (
  word: string,
  name: string,
  { unable, context = '', near = false }: { unable?: string; context?: string; near?: boolean } = {},
): OfferedDeed => ({
  offer: { word, name, unable: unable ?? null, given: { kind: 'evacuate', word, name }, fields: [] },
  context,
  near,
});
type Deeds = Parameters<typeof allEntries>[0]['deeds'];
type Here = { cluster: string | null; member: string | null };
const look = (typed: string, here: Here = nowhere, past = false, deeds: Deeds = []) =>
  find(
    typed,
    toIndex(allEntries({ clusters, instances, here: { ...here, past }, deeds, loggedIn: null, paths })),
  );
/** The displayed text of the results, by group. */
const words = (typed: string, here: Here = nowhere, past = false) =>
  look(typed, here, past).groups.map(({ value, items }) => [
    value,
    ...items.map(({ name, context }) => `${name} ${context}`.trim()),
  ]);

describe('the palette', () => {
  it('offers the pages from where one is, then clusters, members and actions', () => {
    expect(
      words('', { cluster: 'prod', member: 'web-1' }).map(([group, ...names]) => [group, names.slice(0, 9)]),
    ).toEqual([
      [
        'Pages',
        [
          'Overview web-1',
          'Hardware web-1',
          'Instances web-1',
          'Storage web-1',
          'Events web-1',
          'Raw web-1',
          'Overview prod',
          'Instances prod',
          'Timeline prod',
        ],
      ],
      ['Clusters', ['lab', 'prod']],
      ['Members', ['node-2 prod', 'node-10 prod', 'web-1 prod', 'node-1 lab', 'node-2 lab']],
      [
        'Actions',
        [
          'Copy link to this view',
          'Copy permalink link to the current time',
          'Go to time… past, history',
          'Light theme colors',
          'Dark theme colors',
          'System theme colors',
          'Times in UTC time zone',
          'Local time time zone',
          'Choose time zone…',
        ],
      ],
      ['Instances', ['web web-1, prod', 'web web-1, prod']],
    ]);
    expect(words('all clusters')[0]).toEqual([
      'Pages',
      'All clusters',
      'Wall all clusters',
      'Timeline all clusters',
    ]);
  });

  it('leads out only where somebody is logged in', () => {
    expect(words('log out')).toEqual([]);
    const known = {
      clusters,
      instances,
      here: { ...nowhere, past: false },
      deeds: null,
      loggedIn: 'ana',
      paths,
    };
    const { groups } = find('log out', toIndex(allEntries(known)));
    expect(groups.flatMap(({ items }) => items.map(({ name, context }) => [name, context]))).toEqual([
      ['Log out', 'ana'],
      ['Log out everywhere', 'ana'],
    ]);
  });

  it('offers what can be done with the member in sight, and with others once they are typed', () => {
    const deeds = [
      deed('Restore', 'web-1', { near: true }),
      deed('Evacuate', 'node-2', { unable: 'It does not answer.' }),
      deed('Edit', 'gpu', { context: 'group' }),
    ];
    const actions = (typed: string, member: string | null) =>
      look(typed, { cluster: 'prod', member }, false, deeds)
        .groups.find(({ value }) => value === 'Actions')
        ?.items.map(({ name, context }) => `${name} ${context}`.trim());
    expect(actions('', 'web-1')).toContain('Restore web-1');
    expect(actions('', 'web-1')).not.toContain('Evacuate node-2 It does not answer.');
    expect(actions('evacuate', 'web-1')).toEqual(['Evacuate node-2 It does not answer.']);
    expect(actions('edit gpu', null)).toEqual(['Edit gpu group']);
  });

  it('leads whoever may not act to the commands of a member', () => {
    const { groups } = look('evacuate node-2', { cluster: 'prod', member: null }, false, null);
    expect(groups[0]?.items.map(({ leads }) => leads)).toContainEqual({
      to: '/clusters/prod/members/node-2',
    });
  });

  it('leads back to the present only from the past', () => {
    expect(words('return to live')).toEqual([]);
    expect(words('return to live', nowhere, true)).toEqual([['Actions', 'Return to live time']]);
  });

  it('finds members of any cluster, those of the one in sight first', () => {
    expect(words('node-2', { cluster: 'lab', member: null })).toEqual([
      ['Members', 'node-2 lab', 'node-2 prod'],
    ]);
    expect(words('prod node')).toEqual([['Members', 'node-2 prod', 'node-10 prod']]);
  });

  it('puts the group of the best first', () => {
    expect(words('dark')[0]).toEqual(['Actions', 'Dark theme colors']);
    expect(words('prod').map(([group]) => group)).toEqual(['Clusters', 'Members', 'Instances']);
    expect(words('timeline', { cluster: 'prod', member: null })).toEqual([
      ['Pages', 'Timeline prod', 'Timeline all clusters'],
    ]);
  });

  it.each([
    ['add', 'Add cluster'],
    ['token', 'Add cluster'],
    ['alert', 'Set up a wall display'],
    ['log in', 'Settings'],
    ['login', 'Settings'],
    ['export', 'Timeline'],
    ['differences', 'Compare two times'],
    ['manual', 'Help'],
  ])('finds a page by what people call it: %s', (typed, name) => {
    const [pages] = look(typed, { cluster: 'prod', member: null }).groups;
    expect(pages?.items[0]?.name).toBe(name);
  });

  it('finds an instance of any cluster, and leads to where it runs', () => {
    const { groups } = look('shop web', { cluster: 'lab', member: null });
    const found = groups.find(({ value }) => value === 'Instances')?.items;
    expect(found).toMatchObject([
      { context: 'web-1, prod', leads: { to: '/clusters/prod/instances?q=web' } },
    ]);
  });

  it('leads where it says', () => {
    const members = look('web').groups.find(({ value }) => value === 'Members');
    expect(members?.items[0]?.leads).toEqual({ to: '/clusters/prod/members/web-1' });
  });

  it('shows so many and says how many more there are, and loses none of the few for them', () => {
    const index = toIndex(
      allEntries({
        clusters: [{ key: 'big', name: 'big', members: many(1000) }],
        instances: [],
        here: { ...nowhere, past: false },
        deeds: [],
        loggedIn: null,
        paths,
      }),
    );
    const { groups, hidden } = find('', index);
    expect(groups.flatMap(({ items }) => items)).toHaveLength(MOST_SHOWN);
    expect(groups.map(({ value }) => value)).toEqual(['Pages', 'Clusters', 'Members', 'Actions']);
    expect(hidden).toBe(index.length - MOST_SHOWN);
    expect(
      find('node-1', index)
        .groups[0]?.items.slice(0, 3)
        .map(({ name }) => name),
    ).toEqual(['node-1', 'node-10', 'node-11']);
  });

  it('has no two entries of one id', () => {
    const ids = allEntries({
      clusters,
      instances,
      here: { cluster: 'lab', member: 'node-1', past: true },
      deeds: [deed('Evacuate', 'node-1'), deed('Restore', 'node-1')],
      loggedIn: 'ana',
      paths,
    }).map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
  });
});
