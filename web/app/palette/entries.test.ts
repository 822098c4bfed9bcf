import { describe, expect, it } from 'vitest';
import { pagePaths } from '#web/core/url/paths.ts';
import { MAX_RESULTS, allEntries, deletedEntries, find, toIndex } from './entries.ts';
import type { PaletteAction } from './palette-actions.ts';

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
const paletteAction = (
  label: string,
  name: string,
  {
    unable,
    context = '',
    near: suggested = false,
  }: { unable?: string; context?: string; near?: boolean } = {},
): PaletteAction => ({
  offer: {
    label,
    name,
    disabledReason: unable ?? null,
    preset: { kind: 'evacuate', word: label, name },
    fields: [],
  },
  context,
  suggested,
});
type PaletteActions = Parameters<typeof allEntries>[0]['actions'];
type Here = { cluster: string | null; member: string | null };
const search = (typed: string, here: Here = nowhere, past = false, actions: PaletteActions = []) =>
  find(
    typed,
    toIndex(
      allEntries({
        clusters,
        instances,
        here: { ...here, past },
        actions,
        loggedIn: null,
        canAddCluster: true,
        paths,
      }),
    ),
  );
/** The displayed text of the results, by group. */
const resultTexts = (typed: string, here: Here = nowhere, past = false) =>
  search(typed, here, past).groups.map(({ value, items }) => [
    value,
    ...items.map(({ name, context }) => `${name} ${context}`.trim()),
  ]);

describe('the palette', () => {
  it('lists pages for the current context, then clusters, members and actions', () => {
    expect(
      resultTexts('', { cluster: 'prod', member: 'web-1' }).map(([group, ...names]) => [
        group,
        names.slice(0, 10),
      ]),
    ).toEqual([
      [
        'Pages',
        [
          'Overview web-1',
          'Usage web-1',
          'Instances web-1',
          'Storage web-1',
          'Hardware web-1',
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
          'Keyboard shortcuts help',
        ],
      ],
      ['Instances', ['web web-1, prod', 'web shop, web-1, prod']],
    ]);
    expect(resultTexts('all clusters')[0]).toEqual([
      'Pages',
      'All clusters',
      'Wall all clusters',
      'Timeline all clusters',
      'Activity all clusters',
    ]);
  });

  it('offers Log out only to a logged-in user', () => {
    expect(resultTexts('log out')).toEqual([]);
    const known = {
      clusters,
      instances,
      here: { ...nowhere, past: false },
      actions: null,
      loggedIn: 'ana',
      canAddCluster: true,
      paths,
    };
    const { groups } = find('log out', toIndex(allEntries(known)));
    expect(groups.flatMap(({ items }) => items.map(({ name, context }) => [name, context]))).toEqual([
      ['Log out', 'ana'],
      ['Log out everywhere', 'ana'],
    ]);
  });

  it('offers actions for the current member, and for others only on search', () => {
    const paletteActions = [
      paletteAction('Restore', 'web-1', { near: true }),
      paletteAction('Evacuate', 'node-2', { unable: 'It does not answer.' }),
      paletteAction('Edit', 'gpu', { context: 'group' }),
    ];
    const actions = (typed: string, member: string | null) =>
      search(typed, { cluster: 'prod', member }, false, paletteActions)
        .groups.find(({ value }) => value === 'Actions')
        ?.items.map(({ name, context }) => `${name} ${context}`.trim());
    expect(actions('', 'web-1')).toContain('Restore web-1');
    expect(actions('', 'web-1')).not.toContain('Evacuate node-2 It does not answer.');
    expect(actions('evacuate', 'web-1')).toEqual(['Evacuate node-2 It does not answer.']);
    expect(actions('edit gpu', null)).toEqual(['Edit gpu group']);
  });

  it('links to the member page if actions are unavailable', () => {
    const { groups } = search('evacuate node-2', { cluster: 'prod', member: null }, false, null);
    expect(groups[0]?.items.map(({ target }) => target)).toContainEqual({
      to: '/clusters/prod/members/node-2',
    });
  });

  it('offers Return to live only in a past view', () => {
    expect(resultTexts('return to live')).toEqual([]);
    expect(resultTexts('return to live', nowhere, true)).toEqual([['Actions', 'Return to live time']]);
  });

  it("finds members of any cluster, the current cluster's first", () => {
    expect(resultTexts('node-2', { cluster: 'lab', member: null })).toEqual([
      ['Members', 'node-2 lab', 'node-2 prod'],
    ]);
    expect(resultTexts('prod node')).toEqual([['Members', 'node-2 prod', 'node-10 prod']]);
  });

  it('puts the group with the best match first', () => {
    expect(resultTexts('dark')[0]).toEqual(['Actions', 'Dark theme colors']);
    expect(resultTexts('prod').map(([group]) => group)).toEqual(['Clusters', 'Members', 'Instances']);
    expect(resultTexts('timeline', { cluster: 'prod', member: null })).toEqual([
      ['Pages', 'Timeline prod', 'Timeline all clusters'],
    ]);
  });

  it.each([
    ['add', 'Add cluster'],
    ['enroll', 'Add cluster'],
    ['token', 'Tokens and displays'],
    ['alert', 'Incidents'],
    ['silence', 'Incidents'],
    ['log in', 'Access'],
    ['login', 'Access'],
    ['retention', 'Storage'],
    ['export', 'Timeline'],
    ['differences', 'Compare two times'],
    ['manual', 'Help'],
  ])('finds a page by the keyword %s', (typed, name) => {
    const [pages] = search(typed, { cluster: 'prod', member: null }).groups;
    expect(pages?.items[0]?.name).toBe(name);
  });

  it.each(['shop web', 'shop/web'])('finds %s in any cluster, and links to its page', (typed) => {
    const { groups } = search(typed, { cluster: 'lab', member: null });
    const found = groups.find(({ value }) => value === 'Instances')?.items;
    expect(found).toMatchObject([
      { context: 'shop, web-1, prod', target: { to: '/clusters/prod/instances/shop/web' } },
    ]);
  });

  it('links a member result to its page', () => {
    const members = search('web').groups.find(({ value }) => value === 'Members');
    expect(members?.items[0]?.target).toEqual({ to: '/clusters/prod/members/web-1' });
  });

  it('limits the results and counts the rest, without dropping small groups', () => {
    const index = toIndex(
      allEntries({
        clusters: [{ key: 'big', name: 'big', members: many(1000) }],
        instances: [],
        here: { ...nowhere, past: false },
        actions: [],
        loggedIn: null,
        canAddCluster: true,
        paths,
      }),
    );
    const { groups, hidden } = find('', index);
    expect(groups.flatMap(({ items }) => items)).toHaveLength(MAX_RESULTS);
    expect(groups.map(({ value }) => value)).toEqual(['Pages', 'Clusters', 'Members', 'Actions']);
    expect(hidden).toBe(index.length - MAX_RESULTS);
    expect(
      find('node-1', index)
        .groups[0]?.items.slice(0, 3)
        .map(({ name }) => name),
    ).toEqual(['node-1', 'node-10', 'node-11']);
  });

  it('has unique entry IDs', () => {
    const ids = allEntries({
      clusters,
      instances,
      here: { cluster: 'lab', member: 'node-1', past: true },
      actions: [paletteAction('Evacuate', 'node-1'), paletteAction('Restore', 'node-1')],
      loggedIn: 'ana',
      canAddCluster: true,
      paths,
    }).map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
  });
});

it('offers a standalone server its tabs, and none of the pages of a cluster', () => {
  const entries = allEntries({
    clusters: [{ key: 'nas', name: 'nas', members: ['nas'], standalone: true }],
    instances: [],
    here: { cluster: 'nas', member: null, past: false },
    actions: [],
    loggedIn: null,
    canAddCluster: false,
    paths,
  });
  const shown = entries.map(({ group, name, context }) => `${group}: ${name} (${context})`);
  expect(shown).toEqual(expect.arrayContaining(['Pages: Usage (nas)', 'Servers: nas ()']));
  expect(shown.filter((text) => /cluster|member|resilience|maintenance/i.test(text))).toEqual([]);
});

it('names a standalone server once, and lists a deleted instance after one that exists', () => {
  const site = [...clusters, { key: 'nas', name: 'Storage', members: [], standalone: true }];
  const entries = [
    ...deletedEntries([{ cluster: 'nas', project: 'shop', name: 'samba' }], site, paths),
    ...allEntries({
      clusters: site,
      instances: [{ cluster: 'nas', project: 'default', name: 'new-samba', location: 'nas-1' }],
      here: { ...nowhere, past: false },
      actions: null,
      loggedIn: null,
      canAddCluster: false,
      paths,
    }),
  ];
  expect(find('samba', toIndex(entries)).groups.flatMap(({ items }) => items)).toMatchObject([
    { group: 'Instances', context: 'Storage' },
    {
      group: 'Deleted instances',
      context: 'shop, Storage',
      target: { to: paths.instance('nas', 'shop', 'samba') },
    },
  ]);
});

describe('an action', () => {
  const names = ['logs-1', 'blog', 'postgres', 'app-start'];
  const index = toIndex(
    allEntries({
      clusters: [{ key: 'prod', name: 'prod', members: many(100) }],
      instances: names.map((name) => ({ cluster: 'prod', project: 'shop', name, location: 'node-2' })),
      here: { ...nowhere, past: false },
      actions: [
        ...many(100).map((name) => paletteAction('Evacuate', name)),
        ...names.flatMap((name) =>
          ['Stop', 'Start'].map((label) => paletteAction(label, name, { context: 'node-2' })),
        ),
      ],
      loggedIn: 'ana',
      canAddCluster: false,
      paths,
    }),
  );
  const found = (typed: string): string[] =>
    find(typed, index).groups.flatMap(({ items }) => items.map(({ name }) => name));

  it.each([
    ['ogs', 'logs-1', 'Stop logs-1'],
    ['node-2 logs', 'logs-1', 'Stop logs-1'],
    ['log', 'blog', 'Stop blog'],
    ['stgr', 'postgres', 'Stop postgres'],
    ['start', 'app-start', 'Start app-start'],
    ['e77', 'node-77', 'Evacuate node-77'],
  ])('follows its subject for %j', (typed, subject, action) => {
    expect(found(typed).filter((name) => name === subject || name === action)).toEqual([subject, action]);
  });

  it('takes no place of its subject in a shortened list', () => {
    expect(found('ode-').filter((name) => name.startsWith('node-'))).toHaveLength(MAX_RESULTS);
  });

  it.each([
    ['stop ogs', 'Stop logs-1'],
    ['evac 77', 'Evacuate node-77'],
  ])('comes first for %j, which names it', (typed, action) => {
    expect(found(typed)[0]).toBe(action);
  });
});
