import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { renderToStaticMarkup } from 'react-dom/server';
import { MemoryRouter, Route, Routes } from 'react-router';
import { expect, it } from 'vitest';
import { identify } from '~domain/problems/detect.ts';
import { GIB, MINUTE, NOW_MS, instance, offline, snapshotOf } from '~domain/testing/snapshots.ts';
import type { InstanceMatches } from '~wire/instance-matches.ts';
import type { InstanceProblem } from '~wire/instance-problem.ts';
import type { InstanceUsage, InstanceUsageResponse } from '~wire/instance-usage.ts';
import type { Instance } from '~wire/instance.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import type { PartState } from '~wire/snapshot.ts';
import { instanceMatchesQuery } from '#web/core/api/instance-queries.ts';
import { DEFAULT_INSTANCE_COLUMNS, INSTANCE_COLUMNS } from '#web/core/url/instances.ts';
import { USUAL_WIDTH_REM } from '#web/ui/LongTable.tsx';
import { minWidthRem } from '#web/ui/name-columns.ts';
import { InstanceList } from './InstanceList.tsx';

const OK: PartState = { status: 'ok', failure: null, observedAtMs: NOW_MS, failingSinceMs: null };
const REFUSED: PartState = { ...OK, status: 'refused', observedAtMs: null };

const reading = (
  name: string,
  cpuCores: number | null,
  memoryBytes: number,
  observedAtMs = NOW_MS,
): InstanceUsage => ({
  project: 'default',
  name,
  member: 'node-1',
  observedAtMs,
  cpuCores,
  memoryBytes,
  memoryTotalBytes: null,
});

/** Null means that the certificate lacks permission. */
type Scene = {
  instances: Instance[] | null;
  usage: InstanceUsage[] | null;
  sizes?: Pick<InstanceUsageResponse, 'stopped' | 'unsizedPools'>;
  problems?: InstanceProblem[];
  records?: ProblemRecord[];
  search?: string;
  isOutdated?: boolean;
  everyMs?: number;
  nowMs?: number;
  error?: Error | null;
  /** The proxy's response for `user.team=ops`. */
  matched?: InstanceMatches;
};

function render({
  instances,
  usage,
  sizes,
  problems,
  records,
  search = '',
  isOutdated = false,
  everyMs = MINUTE,
  nowMs = NOW_MS,
  error = null,
  matched,
}: Scene) {
  const client = new QueryClient();
  client.setQueryData(instanceMatchesQuery('prod', ['user.team=ops'], 'live').queryKey, matched);
  const list = (
    <InstanceList
      query={{ error, data: { part: instances === null ? REFUSED : OK, value: instances } }}
      usage={{ error: null, data: { part: usage === null ? REFUSED : OK, value: usage, ...sizes } }}
      snapshot={snapshotOf({
        instanceProblems: problems ?? [],
        problems: records ?? [],
        members: [offline('away')],
        rings: { instances: { ...OK, everyMs, ...(isOutdated && { outdated: true }) } },
      })}
      briefing={[]}
      nowMs={nowMs}
      columns={INSTANCE_COLUMNS}
      isPage
      emptyMessage="None."
    />
  );
  const html = renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <MemoryRouter initialEntries={[`/prod${search}`]}>
        <Routes>
          <Route path=":cluster" element={list} />
        </Routes>
      </MemoryRouter>
    </QueryClientProvider>,
  );
  const [head = '', ...rows] = html
    .split('<tr')
    .slice(1)
    .map((row) => `<${row}`.replaceAll(/<[^>]+>/g, ''));
  const names = [...html.matchAll(/href="\/clusters\/prod\/instances\/default\/([^"]+)"/g)].map(
    ([, name]) => name,
  );
  return { html, head, rows, names };
}

const three = ['a', 'b', 'c'].map((name) => instance(name, 'node-1'));
const usage = [reading('a', null, 2 * GIB), reading('b', 0.25, 3 * GIB), reading('c', 1.5, GIB)];

const MIB = 1024 ** 2;
const withFigures = (name: string, figures: Partial<InstanceUsage>): InstanceUsage => ({
  ...reading(name, 0.1, MIB),
  ...figures,
});
const measured = [
  withFigures('a', { isOnZfs: true }),
  withFigures('b', {
    receivedBytesPerSecond: 0,
    sentBytesPerSecond: 0,
    writtenBytesPerSecond: 40 * MIB,
    sizeBytes: GIB,
  }),
  withFigures('c', {
    receivedBytesPerSecond: MIB,
    sentBytesPerSecond: 10 * MIB,
    readBytesPerSecond: 0,
    sizeBytes: 2 * GIB,
    swapBytes: 3 * GIB,
    processes: 99,
  }),
];

it.each([
  ['-network', ['c', 'b', 'a']],
  ['network', ['b', 'c', 'a']],
  ['-disk', ['b', 'c', 'a']],
  ['disk', ['c', 'b', 'a']],
  ['-size', ['c', 'b', 'a']],
  ['processes', ['c', 'a', 'b']],
])('sorts by the figure %s, with unknown values last', (sort, names) => {
  expect(render({ instances: three, usage: measured, search: `?sort=${sort}` }).names).toEqual(names);
});

it('adds up the series of a figure, and shows zero only if it was measured', () => {
  const { rows, html } = render({ instances: three, usage: measured });
  expect(rows[0]).not.toContain('B/s');
  expect(rows[1]).toMatch(/Network 0\sB\/s/);
  expect(rows[2]).toMatch(/Network 11.0\sMiB\/s/);
  expect(html).toMatch(/title="1.00\sMiB\/s received, 10.0\sMiB\/s sent"/);
});

it.each([
  ['', measured, 'NameStatusMemberCPUMemoryNetworkDisk I/OSizeLast 30 daysLast start'],
  ['', usage, 'NameStatusMemberCPUMemoryLast 30 daysLast start'],
  ['?columns=name,swap,processes', measured, 'NameSwapProcesses'],
  ['?columns=name,cpu,started,description', measured, 'NameCPULast startDescription'],
])('shows the columns of "%s" that have values', (search, readings, head) => {
  const instances = three.with(0, instance('a', 'node-1', { description: 'Mail' }));
  expect(render({ instances, usage: readings, search }).head).toBe(head);
});

it('says "not measured on ZFS" in the row, or once if that leaves the column empty', () => {
  const mixed = render({ instances: three, usage: measured });
  expect(mixed.rows[0]).toContain('not measured on ZFS');
  expect(mixed.rows.join().match(/ZFS/g)).toHaveLength(1);
  const all = render({
    instances: three,
    usage: three.map(({ name }) => withFigures(name, { isOnZfs: true })),
  });
  expect(all.head).not.toContain('Disk I/O');
  expect(all.html.match(/not measured on ZFS/g)).toHaveLength(1);
});

it('shows only the size of a stopped instance, unless it has moved', () => {
  const instances = ['a', 'b', 'c'].map((name) =>
    instance(name, name === 'b' ? 'node-2' : 'node-1', { status: 'Stopped' }),
  );
  const stopped = [withFigures('a', { sizeBytes: 610 * GIB })];
  const { rows, head } = render({ instances, usage: measured.slice(1), sizes: { stopped } });
  expect(head).toBe('NameStatusMemberSizeLast 30 daysLast start');
  expect(rows.map((row) => /[\d.]+(?=\sGiB)/.exec(row)?.[0])).toEqual(['610', undefined, '2.00']);
});

it('names the members on which a pool has no sizes', () => {
  const unsizedPools = [
    { name: 'local', driver: 'dir', members: ['node-2'] },
    { name: 'spare', driver: 'dir' },
  ];
  const { html } = render({ instances: three, usage, sizes: { unsizedPools } });
  expect(html.match(/Pool .*?(?= reports)/g)).toEqual(['Pool local on node-2', 'Pool spare']);
});

it('names each pool without sizes once, with what would enable them', () => {
  const unsizedPools = ['local', 'spare'].map((name) => ({ name, driver: 'dir' }));
  const { html } = render({ instances: three, usage, sizes: { unsizedPools } });
  expect(html.match(/local and spare|project quotas|btrfs/g)).toEqual(['local and spare', 'project quotas']);
  expect(render({ instances: three, usage }).html).not.toContain('no sizes');
});

it.each([
  ['-cpu', ['c', 'b', 'a']],
  ['cpu', ['b', 'c', 'a']],
  ['-memory', ['b', 'a', 'c']],
])('sorts by %s, with unknown values last', (sort, names) => {
  expect(render({ instances: three, usage, search: `?sort=${sort}` }).names).toEqual(names);
});

it('omits the usage of an instance that has since stopped or moved', () => {
  const instances = [
    instance('a', 'node-1', { status: 'Stopped' }),
    instance('b', 'node-2'),
    instance('c', 'node-1'),
  ];
  const { rows } = render({ instances, usage });
  expect(rows.map((row) => row.includes('GiB'))).toEqual([false, false, true]);
  expect(rows[2]).toContain('150%');
});

it('leads with the worst state, and marks an outdated headline', () => {
  const instances = [...three, instance('d', 'node-1', { status: 'Unknown' })];
  expect(render({ instances, usage }).html).toContain('>1 of 4 instances is unknown');
  expect(render({ instances: three, usage, isOutdated: true }).html).toContain('Last known: 3 of 3');
  expect(render({ instances: three, usage, error: new Error('timed out') }).html).toContain(
    'Last known: 3 of 3',
  );
});

it('shows the age of a stale reading', () => {
  const { rows } = render({ instances: three, usage: [reading('a', 1, GIB, NOW_MS - 10.5 * MINUTE)] });
  expect(rows[0]).toMatch(/updated 10\smin ago/);
});

it('hides the usage columns and gives the reason if metrics are denied', () => {
  const { head, html } = render({ instances: three, usage: null });
  expect(head).not.toMatch(/CPU|Memory/);
  expect(html).toContain('cannot read metrics');
});

it('lists the running instances from the metrics if instances are denied', () => {
  const { head, names, html } = render({ instances: null, usage });
  expect(names).toEqual(['a', 'b', 'c']);
  expect(head).toBe('NameMemberCPUMemory');
  expect(html).toContain('Only running instances are shown');
});

it('shows the last known state of an unknown instance', () => {
  const lastKnown = { status: 'Running', atMs: NOW_MS - MINUTE };
  const { rows } = render({ instances: [instance('b', 'node-1', { status: 'Unknown', lastKnown })], usage });
  expect(rows[0]).toMatch(/Unknownseen running \d+\s(s|min) ago/);
  expect(rows[0]).not.toContain('GiB');
});

it('marks instances with a problem and filters by it', () => {
  const since = { atMs: NOW_MS, witnessed: true };
  const problems: InstanceProblem[] = [
    { project: 'default', name: 'b', member: 'node-1', kind: 'restart-loop', since, watched: true },
    { project: 'other', name: 'c', member: 'node-1', kind: 'stopped', since, watched: true },
  ];
  const { names, rows } = render({ instances: three, usage, problems, search: '?status=problem' });
  expect(names).toEqual(['b']);
  expect(rows[0]).toContain('Restart loop');
});

it('claims no result for a user key until the proxy has responded', () => {
  const { names, html } = render({ instances: three, usage, search: '?q=user.team=ops' });
  expect(names).toEqual([]);
  expect(html).not.toContain('No matching');
});

it('counts the instances whose user keys are not known', () => {
  const matched = { part: OK, matches: ['default/a'], unknown: ['default/c', 'other/d'] };
  const { names, html } = render({ instances: three, usage, search: '?q=user.team=ops', matched });
  expect(names).toEqual(['a']);
  expect(html).toContain('not known: 1.');
});

it('says that the list may be out of date if the proxy is behind or a refresh failed', () => {
  const note = 'This list may be out of date.';
  expect(render({ instances: three, usage }).html).not.toContain(note);
  expect(render({ instances: three, usage, isOutdated: true }).html).toContain(note);
  expect(render({ instances: three, usage, error: new Error('timed out') }).html).toContain(
    `${note} Failed to refresh: timed out`,
  );
});

it('states the polling interval only if it is long', () => {
  expect(render({ instances: three, usage, everyMs: 90_000 }).html).not.toContain('reloaded');
  expect(render({ instances: three, usage, everyMs: 290_000 }).html).toContain('about every 5 min');
});

it('lists an instance with quiet failures first, and labels the open ones', () => {
  const subject = { kind: 'instance', project: 'default', name: 'c', member: 'node-1' } as const;
  const record = (code: ProblemRecord['code']): ProblemRecord => ({
    ...identify(code, { subject, level: 'degraded' }),
    since: { atMs: NOW_MS, witnessed: true },
    seenAtMs: NOW_MS,
  });
  const end = { atMs: NOW_MS, outcome: 'recovered' } as const;
  const records = [
    record('oom-kills'),
    record('instance-disk-full'),
    { ...record('instance-memory-full'), end },
  ];
  const { names, rows } = render({ instances: three, usage, records });
  expect(names).toEqual(['c', 'a', 'b']);
  expect(rows[0]).toMatch(/OOM kills.*low disk space/);
  expect(rows[0]).not.toContain('low memory');
});

it('shows an unwatched instance that its member has shut down as Stopped, as the band does not count it', () => {
  const gone = { status: 'Unknown', lastKnown: { status: 'Stopped', atMs: 0 }, downWithHost: true } as const;
  const instances = [true, false].map((watched) => instance(`${watched}`, 'away', { ...gone, watched }));
  expect(render({ instances, usage: null }).rows.join()).toMatch(/trueDown.*falseStopped/);
});

it.each([
  { status: 'Unknown', lastKnown: { status: 'Running', atMs: NOW_MS - 39_000 } },
  { lastUsedAtMs: NOW_MS - 39_000 },
])('shows the exact age of %j', (differs) => {
  const { rows } = render({
    instances: [instance('a', 'node-1', differs)],
    usage,
    search: '?columns=name,status,started',
    nowMs: NOW_MS + 1000,
  });
  expect(rows[0]).toMatch(/40\ss ago/);
});

it.each([
  ['Down', ['crashed']],
  ['Stopped', ['crashed', 'off']],
  ['Running', ['up']],
])('keeps the rows of the filter %s as Unknown while the list is not current', (status, expected) => {
  const stopped = ['crashed', 'off'].map((name) => instance(name, 'node-1', { status: 'Stopped' }));
  const since = { atMs: NOW_MS, witnessed: true };
  const scene: Scene = {
    instances: [...stopped, instance('up', 'node-1')],
    usage,
    problems: [
      { project: 'default', name: 'crashed', member: 'node-1', kind: 'stopped', since, watched: true },
    ],
    search: `?status=${status}`,
  };
  expect(render(scene).names).toEqual(expected);
  const { names, rows, html } = render({ ...scene, nowMs: NOW_MS + MINUTE });
  expect(names).toEqual(expected);
  for (const row of rows) expect(row).toContain('Unknownseen');
  expect(html).toContain('3 of 3 instances are unknown');
  expect(html.replaceAll(/<[^>]+>/g, '')).toContain(`Unknown3${status}${expected.length} last known`);
});

it('does not filter a current list by the last known status', () => {
  const lastKnown = { status: 'Running', atMs: NOW_MS - MINUTE };
  const instances = [instance('a', 'away', { status: 'Unknown', lastKnown })];
  expect(render({ instances, usage, search: '?status=Running' }).names).toEqual([]);
});

it.each([
  ['', 'Running3Stopped1'],
  ['?q=node-2', 'Running1Stopped1'],
  ['?q=node-2&status=Stopped', 'Running1Stopped1'],
  ['?q=node-1', 'Running2Stopped0'],
  ['?q=user.team=ops', 'Running–Stopped–'],
])('counts the statuses among the rows that the other filters of "%s" leave', (search, expected) => {
  const instances = [
    ...three.slice(0, 2),
    instance('c', 'node-2'),
    instance('d', 'node-2', { status: 'Stopped' }),
  ];
  expect(render({ instances, usage, search }).html.replaceAll(/<[^>]+>/g, '')).toContain(expected);
});

it.each([
  ['', ['Status', 'Member', 'CPU', 'Memory', 'Network', 'Disk I/O', 'Size', 'Last 30 days']],
  ['?columns=name,status&sort=started', ['Status', 'Last start']],
  [
    `?columns=${DEFAULT_INSTANCE_COLUMNS.join()}`,
    [
      'Status',
      'Member',
      'Address',
      'CPU',
      'Memory',
      'Network',
      'Disk I/O',
      'Size',
      'Last 30 days',
      'Last start',
    ],
  ],
])('checks exactly the columns that a crowded list shows for "%s"', (search, labels) => {
  const differs = { project: 'logistics-warehouse', addresses: ['10.0.0.1'] };
  const instances = [instance('label-printer-gateway-01', 'fra1-prod-r1-compute-01', differs), ...three];
  const { head, html } = render({ instances, usage: measured, search });
  const checked = (html.match(/<label.*?<\/label>/g) ?? []).filter((label) => label.includes('checked=""'));
  expect(head).toBe(`Name${labels.join('')}`);
  expect(checked.map((label) => label.replaceAll(/<[^>]+>/g, ''))).toEqual(labels);
});

it('fits long names and the details of a status in the table', () => {
  const lastKnown = { status: 'Running', atMs: NOW_MS - MINUTE };
  const differs = { project: 'logistics-warehouse', addresses: ['10.0.0.1'], status: 'Unknown', lastKnown };
  const instances = [instance('label-printer-gateway-01', 'fra1-prod-r1-compute-01', differs), ...three];
  const tracks = /--tracks:([^"]+)/.exec(render({ instances, usage: measured }).html)?.[1]?.split(' ') ?? [];
  expect(tracks).toHaveLength(9);
  expect(minWidthRem(tracks.map((track) => ({ track })))).toBeLessThan(USUAL_WIDTH_REM + 0.1);
});

it.each([
  ['-memory', ['b', 'a', 'c']],
  ['worst,-memory', ['c', 'b', 'a']],
])('places an instance that is down by the order %s', (sort, names) => {
  const instances = three.with(2, instance('c', 'node-1', { status: 'Stopped' }));
  const since = { atMs: NOW_MS, witnessed: true };
  const problems: InstanceProblem[] = [
    { project: 'default', name: 'c', member: 'node-1', kind: 'stopped', since, watched: true },
  ];
  expect(render({ instances, usage, problems, search: `?sort=${sort}` }).names).toEqual(names);
});

it('marks and filters an instance at a limit whose column is hidden', () => {
  const instances = [instance('a', 'node-1'), instance('c', 'node-1', { limits: { processes: '100' } })];
  const { names, rows } = render({ instances, usage: measured, search: '?status=at-limit' });
  expect(names).toEqual(['c']);
  expect(rows[0]).toContain('At process limit');
});

it.each(['?sort=-network', '?columns=name,network'])('keeps a column without values for %s', (search) => {
  expect(render({ instances: three, usage: [], search }).head).toContain('Network');
});

it('keeps a chosen Size column until sizes are read, unless the pool has none', () => {
  const scene = { instances: three, usage, search: '?columns=name,size' };
  const unsizedPools = [{ name: 'local', driver: 'dir' }];
  expect(render(scene).head).toBe('NameSize');
  expect(render({ ...scene, sizes: { unsizedPools } }).head).toBe('Name');
});

it('offers the same columns before and after their values arrive', () => {
  const [before, after] = [[], measured].map((readings) =>
    [...render({ instances: three, usage: readings }).html.matchAll(/<label.*?<\/label>/g)].map(([label]) =>
      label.replaceAll(/<[^>]+>/g, ''),
    ),
  );
  expect(before).toContain('Network no data');
  expect(after).toContain('Network');
  expect(before?.map((label) => label.replace(' no data', ''))).toEqual(
    after?.map((label) => label.replace(' no data', '')),
  );
});

it('omits a chosen column without values while nothing runs', () => {
  const instances = [instance('a', 'node-1', { status: 'Stopped' })];
  expect(render({ instances, usage: [], search: '?columns=name,network' }).head).not.toContain('Network');
});

it('sorts an instance without a snapshot first, and does not call unread snapshots none', () => {
  const instances = [
    instance('a', 'node-1'),
    instance('b', 'node-1', {
      newestSnapshot: { value: { name: 's', createdAtMs: NOW_MS }, observedAtMs: NOW_MS },
    }),
    instance('c', 'node-1', { newestSnapshot: { value: null, observedAtMs: NOW_MS } }),
  ];
  const { names, rows } = render({ instances, usage, search: '?sort=snapshot' });
  expect(names).toEqual(['c', 'b', 'a']);
  expect(rows.map((row) => row.includes('none'))).toEqual([true, false, false]);
});

it.each([
  ['vm', ['b']],
  ['bookworm', ['a']],
  ['0105', []],
])('finds by type and image for %s', (text, expected) => {
  const instances = [
    instance('a', 'node-1', { image: 'Debian bookworm (20260105_05:24)' }),
    instance('b', 'node-1', { type: 'virtual-machine' }),
  ];
  expect(render({ instances, usage, search: `?q=${text}` }).names).toEqual(expected);
});

it.each([
  ['a VM', 'virtual-machine', '4GiB', '8GiB'],
  ['a percentage', 'container', '10%', '20%'],
  ['a size that becomes a percentage', 'container', '4GiB', '50%'],
])(
  'does not judge a raised memory limit by the total of an older reading, for %s',
  (_title, type, old, raised) => {
    const full = { memoryBytes: 3.8 * GIB, memoryTotalBytes: 3.9 * GIB, processes: 9, memorySetting: old };
    const rowWith = (memory: string) =>
      render({
        instances: [instance('a', 'node-1', { type, limits: { memory } })],
        usage: [withFigures('a', full)],
      }).rows[0];
    expect(rowWith(old)).toContain('At memory limit');
    expect(rowWith(raised)).not.toContain('limit');
  },
);

it.each([
  ['at-limit', ['a', 'c'], 'Running1Frozen1Unwatched1At a limit2'],
  ['Running,at-limit', ['c'], 'Running1Frozen1Unwatched0At a limit1'],
  ['Running,Frozen,at-limit', ['a', 'c'], 'Running1Frozen1Unwatched1At a limit2'],
  ['Running,unwatched', ['b'], 'Running1Frozen1Unwatched1At a limit0'],
  ['unwatched,at-limit', ['a'], 'Running0Frozen1Unwatched1At a limit1'],
])('requires one status and every trait of %s, and counts accordingly', (status, expected, counts) => {
  const limits = { processes: '100' };
  const instances = [
    instance('a', 'node-1', { status: 'Frozen', limits, watched: false }),
    instance('b', 'node-1', { watched: false }),
    instance('c', 'node-1', { limits }),
  ];
  const busy = instances.map(({ name }) => withFigures(name, { processes: 100 }));
  const { names, html } = render({ instances, usage: busy, search: `?status=${status}` });
  expect(names).toEqual(expected);
  expect(html.replaceAll(/<[^>]+>/g, '')).toContain(counts);
});

it('names the network through which a row matches', () => {
  const instances = [instance('a', 'node-1', { networks: ['ovn-shop'] }), instance('b', 'node-1')];
  expect(render({ instances, usage, search: '?q=ovn' }).rows).toEqual([
    expect.stringContaining('network ovn-shop'),
  ]);
});

it('counts and lists the chosen columns that it omits for lack of values', () => {
  const textFor = (search: string) =>
    render({ instances: three, usage, search }).html.replaceAll(/<[^>]+>/g, '');
  expect(textFor('?columns=name,cpu,description')).toMatch(/Columns 1 without data.*Description no data/);
  expect(textFor('')).not.toContain('without data');
});
