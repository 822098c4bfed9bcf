import { pino } from 'pino';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createMemberDetails } from '#core/cluster/state/member-details.ts';
import { CLUSTER } from '#core/domain/problems/kind.ts';
import { type Metric, toStoredValue } from '#core/domain/resources/metrics.ts';
import { highest } from '#core/domain/resources/top-user.ts';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import {
  GIB,
  NOW_MS,
  type SnapshotOverrides,
  instance,
  operation,
  snapshotOf,
  threeHealthy,
  vitals,
  warning,
} from '#core/domain/testing/snapshots.ts';
import { instanceKind } from '#core/history/facts.ts';
import { incidentRecords } from '#core/history/read/incidents.ts';
import { createHistoryReader } from '#core/history/read/reader.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import type { Batch } from '#core/history/store.ts';
import type { PastIncident } from '#core/history/stored/incident-records.ts';
import {
  DAY,
  HOUR,
  MINUTE,
  batch,
  change,
  fact,
  sample,
  usageSample,
} from '#core/history/testing/batches.ts';
import { memberFacts } from '#core/history/testing/member-facts.ts';
import { Digest } from '#core/wire/digest.ts';
import type { ProblemSubject } from '#core/wire/incident.ts';
import type { ReasonCode } from '#core/wire/verdict.ts';
import { makeApp } from '#testing/app.ts';
import { createTestClusters } from '#testing/clusters.ts';
import { createDigests } from './digests.ts';

const ago = (ms: number) => NOW_MS - ms;
const FIRST_MS = ago(10 * DAY);
const MEMBERS = ['node-1', 'node-2', 'node-3'];
const times = (fromMs: number, toMs: number, stepMs: number) => {
  const firstMs = Math.ceil(fromMs / stepMs) * stepMs;
  return Array.from(
    { length: Math.floor((toMs - firstMs) / stepMs) },
    (_, index) => firstMs + index * stepMs,
  );
};

const placed = (name: string, more: object = {}, fromMs = FIRST_MS) => {
  const limits = { cpu: '2', memory: '1GiB', processes: '100' };
  const value = {
    ...instance(name, 'node-1', { createdAtMs: ago(99 * DAY), limits, hasAllLimits: true }),
    ...more,
  };
  return fact(
    `${value.project}/${name}`,
    fromMs,
    { ...value, placement: { rootPool: 'local' } },
    instanceKind('node-1'),
  );
};
const removed = (name: string, atMs: number) => fact(`default/${name}`, atMs, null, instanceKind('node-1'));
const event = (action: string, name: string, atMs: number, by: string | null, more: object = {}) => ({
  kind: 'lifecycle' as const,
  atMs,
  member: 'node-1',
  event: {
    atMs,
    action: `instance-${action}`,
    source: `/1.0/instances/${name}`,
    subject: name,
    project: 'default',
    location: 'node-1',
    requestor: by === null ? null : { username: by, protocol: 'tls', address: '' },
    ...more,
  },
});
const edit = (
  name: string,
  atMs: number,
  by: string,
  key = 'limits.memory',
  before = '1GiB',
  after = '2GiB',
) => event('updated', name, atMs, by, { edit: { differences: [{ key, kind: 'changed', before, after }] } });
const job = (name: string, atMs: number) => [
  event('created', name, atMs, 'ci'),
  edit(name, atMs + 1000, 'ci'),
  event('deleted', name, atMs + 5 * MINUTE, 'ci'),
];
const used = (name: string, fromMs: number, toMs: number, more: object) =>
  times(fromMs, toMs, MINUTE).map((atMs) => usageSample(atMs, { name, ...more }));
const measured = (
  metric: Metric,
  fromMs: number,
  toMs: number,
  valueAt: (atMs: number) => number,
  stepMs = 5 * MINUTE,
) =>
  times(fromMs, toMs, stepMs).map((atMs) => {
    const sum = toStoredValue(metric, valueAt(atMs));
    return sample(atMs, { metric, sum, min: sum, max: sum });
  });
function incident(id: string, startedAtMs: number, more: object = {}, member = 'node-2') {
  const period = { startedAtMs, endedAtMs: startedAtMs + 5 * MINUTE };
  const subject = { kind: 'member' as const, name: member, member };
  const problem = {
    key: id,
    subject,
    cause: 'member-down',
    severity: 'degraded' as const,
    text: id,
    witnessed: true,
  };
  return {
    id,
    cluster: 'prod',
    title: id,
    severity: 'degraded' as const,
    currentSeverity: null,
    acknowledgment: null,
    ...period,
    problems: [{ ...problem, ...period }],
    history: [],
    ...more,
  };
}

type Recorded = Partial<Batch> & {
  incidents?: PastIncident[];
  snapshot?: SnapshotOverrides;
  firstMs?: number;
};

async function site({
  facts = [],
  incidents = [],
  snapshot: more = {},
  firstMs = FIRST_MS,
  ...records
}: Recorded = {}) {
  const store = await unwrap(openSqlite(':memory:'));
  onTestFinished(() => store.close());
  const poll = { status: 'ok', failure: null, failingSinceMs: null, observed: 'fresh', everyMs: 1 };
  const polls = ['state', 'resources', 'pools', 'instances', 'operations', 'warnings', 'events'];
  const base = [
    ...MEMBERS.flatMap((name) =>
      memberFacts(name, firstMs, [{ name: 'local', driver: 'zfs', remote: false }]),
    ),
    fact('', firstMs, Object.fromEntries(polls.map((name) => [name, poll])), 'rings'),
    fact('node-1', firstMs, vitals().instances, 'counts'),
  ];
  await unwrap(store.write(batch(1, firstMs, { facts: base })));
  await unwrap(store.write(batch(2, NOW_MS, { facts, ...records })));
  await unwrap(store.putRecords(incidents.flatMap(incidentRecords), NOW_MS));
  const snapshot = snapshotOf({
    members: threeHealthy().map((each, index) => ({
      ...each,
      failure_domain: `rack-${index}`,
      vitals: vitals(),
    })),
    recording: { state: 'recording', sinceMs: null, reason: null, firstMs },
    ...more,
  });
  const clock = { nowMs: NOW_MS };
  const now = () => clock.nowMs;
  const history = createHistoryReader({
    store,
    cluster: 'prod',
    empty: () => snapshot,
    runningOperations: () => [],
    onUnreadable: (rows) => expect(rows).toEqual([]),
    now,
  });
  const monitoring = () => ({ watch: { include: ['*/*'], exclude: ['*/scratch'] } });
  const instances = await unwrap(history.allInstances(NOW_MS));
  const members = { ...createMemberDetails(), shownInstances: () => instances };
  const clusters = createTestClusters([snapshot], () => ({ history, monitoring, members }));
  const digests = createDigests({ store, log: pino({ level: 'silent' }), now });
  const read = async (request: object = {}) =>
    Digest.parse(
      await unwrap(digests({ clusters: clusters.all(), lengthMs: 7 * DAY, toMs: null, ...request })),
    );
  return { store, clusters, history, clock, read };
}

const textOf = (parts: { text: string }[]) =>
  parts.map(({ text }) => text.replaceAll('\u00a0', ' ')).join('');
const textsOf = ({ lines, notes }: Digest['happened' | 'worthALook']) =>
  [...lines.map(({ parts }) => parts), ...notes].map(textOf);
const look = async (records: object) => textsOf((await (await site(records)).read()).worthALook);
const past = async (records: object) => textsOf((await (await site(records)).read()).happened);
const QUIET = 'Nothing needs a look.';

it('stays quiet for a week with nightly peaks, backups and a short restart', async () => {
  const isNight = (atMs: number) => atMs % DAY < 30 * MINUTE;
  const { read } = await site({
    facts: [
      placed('db'),
      fact('', ago(3 * HOUR), { state: 'blind', cause: 'not-running' }, 'watch'),
      fact('', ago(3 * HOUR - 2 * MINUTE), { state: 'watching' }, 'watch'),
    ],
    usage: times(ago(7 * DAY), NOW_MS, MINUTE).map((atMs) =>
      usageSample(atMs, { name: 'db', cpuCores: isNight(atMs) ? 2 : 0.3 }),
    ),
    samples: [
      ...measured('load1', ago(7 * DAY), NOW_MS, (atMs) => (isNight(atMs) ? 12 : 1)),
      ...measured('pool:local', ago(7 * DAY), NOW_MS, (atMs) => (isNight(atMs) ? 900 : 200) * GIB),
    ],
    occurrences: [edit('db', ago(DAY), 'ana', 'boot.autostart', 'false', 'true')],
    snapshot: {
      pools: [{ name: 'local', driver: 'zfs', remote: false, usedBytes: 1, totalBytes: 2, members: 3 }],
    },
  });
  const { worthALook, happened } = await read();
  expect([textsOf(worthALook), textsOf(happened)]).toEqual([
    [QUIET],
    ['1 edit and 1 other event.', 'No incidents.'],
  ]);
});

it(
  'stays quiet for a month of nightly peaks in a digest that covers all days',
  { tags: 'slow' },
  async () => {
    const isNight = (atMs: number) => atMs % DAY < 30 * MINUTE;
    const firstMs = ago(32 * DAY);
    const { read } = await site({
      firstMs,
      facts: [placed('db', {}, firstMs)],
      usage: times(firstMs, NOW_MS, MINUTE).map((atMs) =>
        usageSample(atMs, { name: 'db', cpuCores: isNight(atMs) ? 2 : 0.3 }),
      ),
      samples: measured('load1', firstMs, NOW_MS, (atMs) => (isNight(atMs) ? 12 : 1)),
    });
    expect(textsOf((await read({ lengthMs: 31 * DAY, coversAllDays: true })).worthALook)).toEqual([QUIET]);
  },
);

describe('an instance at a limit', () => {
  const withUsage = (usage: ReturnType<typeof used>, more = {}) => ({
    facts: [placed('db', more), placed('idle')],
    usage: [...usage, ...used('idle', ago(DAY), NOW_MS, {})],
  });
  const busy = used('db', ago(8 * HOUR), ago(5 * HOUR), { cpuCores: 2 });

  it('is named after an hour', async () => {
    expect(await look(withUsage(busy))).toEqual([
      'db was at its limit of 200% CPU for 3 of the last 24 hours.',
    ]);
    expect(await look(withUsage(busy.slice(0, 50)))).toEqual([QUIET]);
  });

  it('is named if it has been there for the last 10 minutes', async () => {
    const full = (fromMs: number, toMs: number) => withUsage(used('db', fromMs, toMs, { processes: 100 }));
    expect(await look(full(ago(13 * MINUTE), NOW_MS))).toEqual([
      'db has been at its limit of 100 processes for at least 10 minutes.',
    ]);
    expect(await look(full(ago(8 * MINUTE), NOW_MS))).toEqual([QUIET]);
    expect(await look(full(ago(30 * MINUTE), ago(5 * MINUTE)))).toEqual([QUIET]);
  });

  it('is compared with the limit of its time', async () => {
    const { facts, usage } = withUsage(busy, { limits: { cpu: '8' } });
    expect(await look({ facts: [...facts, placed('db', {}, ago(HOUR))], usage })).toEqual([QUIET]);
  });

  it('is not said to be still at a limit that was just raised', async () => {
    const { facts, usage } = withUsage(used('db', ago(3 * HOUR), NOW_MS, { processes: 100 }));
    const raised = placed('db', { limits: { processes: '900' } }, ago(1000));
    expect(await look({ facts: [...facts, raised], usage })).toEqual([
      'db was at its former limit of 100 processes for 3 of the last 24 hours.',
    ]);
  });

  it.each([{ ignore: 'at-limit' }, { ephemeral: true }])('is left out with %j', async (more) => {
    expect(await look(withUsage(busy, more))).toEqual([QUIET]);
  });

  it('is left out if it is a job, or has been deleted', async () => {
    const recent = used('db', ago(20 * MINUTE), NOW_MS, { cpuCores: 2 });
    expect(await look(withUsage(recent, { createdAtMs: ago(21 * MINUTE) }))).toEqual([QUIET]);
    const { facts, usage } = withUsage(busy);
    expect(await look({ facts: [...facts, removed('db', ago(HOUR))], usage })).toEqual([QUIET]);
  });

  it('is not repeated while the band has its problem', async () => {
    const records = withUsage(used('db', ago(3 * HOUR), NOW_MS, { memoryBytes: GIB }));
    expect(await look(records)).toEqual([
      expect.stringContaining('limit of 1.00 GiB for 3 of the last 24 hours, and still is'),
    ]);
    const subject = { kind: 'instance' as const, name: 'db', project: 'default', member: 'node-1' };
    const problems = [problemInterval('instance-memory-full', subject, ago(HOUR), null)];
    expect(await look({ ...records, snapshot: { problems } })).toEqual([QUIET]);
  });

  it('does not hide other kinds of lines, and the rest is counted', async () => {
    const names = Array.from({ length: 9 }, (_, index) => `web-${index}`);
    const { read } = await site({
      facts: names.map((name) => placed(name)),
      usage: [
        ...used('web-0', ago(DAY), ago(2 * HOUR), {}),
        ...names.flatMap((name) => used(name, ago(2 * HOUR), NOW_MS, { cpuCores: 2 })),
      ],
      samples: measured('load1', ago(2 * HOUR), NOW_MS, () => 18),
    });
    const { worthALook } = await read();
    expect(textsOf(worthALook).slice(5)).toEqual(['node-1 was overloaded for 2 of the last 24 hours.']);
    expect([worthALook.more.length, worthALook.count]).toEqual([4, 10]);
  });

  it('is named for an earlier day only if the request covers all days', async () => {
    const saturday = used('db', ago(2 * DAY + 8 * HOUR), ago(2 * DAY + 3 * HOUR), { cpuCores: 2 });
    const nights = [1, 3, 4, 5].flatMap((day) =>
      used('idle', ago(day * DAY + HOUR), ago(day * DAY + HOUR / 2), { cpuCores: 2 }),
    );
    const { read } = await site(withUsage([...saturday, ...nights]));
    expect(textsOf((await read()).worthALook)).toEqual([QUIET]);
    expect(textsOf((await read({ coversAllDays: true })).worthALook)).toEqual([
      expect.stringMatching(/^db was at its limit of 200% CPU for 5 of the 24 hours before 2026-11-21 03:12/),
    ]);
  });
});

describe('what is open', () => {
  const notice = (code: ReasonCode, subject: ProblemSubject, params: Record<string, string | number>) =>
    problemInterval(code, subject, ago(HOUR), null, { level: 'notice', params });
  const db = { kind: 'instance' as const, name: 'db', project: 'shop', member: 'node-1' };
  const problems = [
    notice('few-voters', CLUSTER, {}),
    notice('backup-failed', db, { error: 'disk full' }),
    notice('replicator-failing', CLUSTER, { id: 'ci/offsite', condition: 'failed' }),
    notice('client-expiring', CLUSTER, { id: 'ab12', description: 'runner', notAfterMs: NOW_MS + 5 * DAY }),
  ];
  const high = (type: string, more: object = {}) =>
    warning(type, {
      type,
      severity: 'high',
      status: 'new',
      location: '',
      project: '',
      last_message: '',
      ...more,
    });
  const warnings = [
    high('Replicator run failed', { project: 'ci', entity_url: '/1.0/replicators/offsite?project=ci' }),
    high('Invented', { location: 'node-2', last_message: 'it broke' }),
    high('Known', { status: 'acknowledged' }),
    high('Minor', { severity: 'moderate' }),
  ];

  it('has each notice with a link, and the severe warnings that no problem explains', async () => {
    const { worthALook } = await (await site({ snapshot: { problems, warnings } })).read();
    expect(worthALook.lines.map(({ parts }) => textOf(parts))).toEqual([
      'A backup of shop/db failed: disk full',
      'Replicator offsite of project ci failed. No successful run is known.',
      'The certificate of client runner (ab12) expires in 5 d.',
      'Invented on node-2: it broke',
    ]);
    expect(worthALook.lines.map(({ parts }) => parts.find(({ path }) => path)?.path)).toEqual([
      '/clusters/prod/instances/shop/db',
      ...Array(3).fill('/clusters/prod'),
    ]);
  });

  it('only counts the activity of a failure while it has a line', async () => {
    const failed = operation('op', {
      description: 'Backing up instance',
      status: 'Failure',
      status_code: 400,
      err: 'disk full',
      project: 'shop',
      subjects: ['/1.0/instances/db'],
    });
    const occurrences = [{ kind: 'operation', atMs: ago(HOUR), member: 'node-1', operation: failed }];
    expect((await past({ occurrences }))[0]).toContain('disk full');
    expect((await past({ occurrences, snapshot: { problems } }))[0]).toBe('1 failure.');
  });

  it.each([
    ['shop', 'shop/db'],
    ['ci', 'offsite'],
  ])('shows the team of %s only its own', async (project, name) => {
    const { worthALook } = await (
      await site({ snapshot: { problems, warnings } })
    ).read({ projects: [project] });
    expect(worthALook.lines.map(({ parts }) => textOf(parts))).toEqual([expect.stringContaining(name)]);
  });
});

it('names the instance behind an overload only if it used most of the threads', async () => {
  const withCores = (cpuCores: number) =>
    look({
      facts: [placed('backup', { limits: {} })],
      usage: used('backup', ago(DAY), NOW_MS, { cpuCores }),
      samples: measured('load1', ago(3 * HOUR), ago(HOUR), () => 9),
    });
  expect(await withCores(7)).toEqual([expect.stringMatching(/overloaded for 2 .* backup used most/)]);
  expect(await withCores(3)).toEqual(['node-1 was overloaded for 2 of the last 24 hours.']);
});

it('names the instance behind an overload whose peak has no usage', async () => {
  const peakMs = Math.floor(ago(2 * HOUR) / (10 * MINUTE)) * 10 * MINUTE;
  const isPeak = (atMs: number) => atMs >= peakMs && atMs < peakMs + 10 * MINUTE;
  const lines = await look({
    facts: [placed('backup', { limits: {} })],
    usage: used('backup', ago(DAY), NOW_MS, { cpuCores: 7.5 }).filter(({ atMs }) => !isPeak(atMs)),
    samples: measured('load1', ago(3 * HOUR), ago(HOUR), (atMs) => (isPeak(atMs) ? 40 : 9)),
  });
  expect(lines).toContainEqual(expect.stringContaining('backup used most'));
});

it.each([
  ['backup', 1],
  ['build', 7.5],
])(
  'agrees with the Usage page about the peak of an overload, at which %s leads',
  async (leader, cpuCores) => {
    const peakMs = Math.floor(ago(2 * HOUR) / (10 * MINUTE)) * 10 * MINUTE;
    const isPeak = (atMs: number) => atMs >= peakMs && atMs < peakMs + 10 * MINUTE;
    const { read, history } = await site({
      facts: [placed('backup', { limits: {} }), placed('build', { limits: {} })],
      usage: [
        ...used('backup', ago(DAY), NOW_MS, { cpuCores: 6 }),
        ...used('build', peakMs, peakMs + 10 * MINUTE, { cpuCores }),
      ],
      samples: measured('load1', ago(3 * HOUR), ago(HOUR), (atMs) => (isPeak(atMs) ? 14 : 9)),
    });
    const page = await unwrap(history.usageBreakdown({ member: 'node-1', range: 'day', atMs: NOW_MS }));
    const { fromMs = 0, stepMs = 1, instances = [] } = page ?? {};
    const top = highest(instances, ({ usage }) => usage.cpuCores?.[(peakMs - fromMs) / stepMs] ?? 0);
    expect(top?.name).toBe(leader);
    const name = leader === 'backup' ? ' backup used most of its CPU then.' : '';
    expect(textsOf((await read()).worthALook)).toEqual([
      `node-1 was overloaded for 2 of the last 24 hours.${name}`,
    ]);
  },
);

it('predicts a full pool, with the instance that grows', async () => {
  const grownAt = (atMs: number) => ((atMs - ago(7 * DAY)) / DAY) * 100 * GIB;
  const records = {
    facts: [placed('logs'), placed('archive')],
    usage: times(ago(7 * DAY), NOW_MS, MINUTE)
      .filter((atMs) => atMs % (5 * MINUTE) === 0)
      .flatMap((atMs) => [
        usageSample(atMs, { name: 'logs', sizeBytes: grownAt(atMs) }),
        usageSample(atMs, { name: 'archive', sizeBytes: 900 * GIB }),
      ]),
    samples: measured('pool:local', ago(7 * DAY), NOW_MS, (atMs) => 900 * GIB + grownAt(atMs)),
    snapshot: {
      pools: [{ name: 'local', driver: 'zfs', remote: false, usedBytes: 1, totalBytes: 2, members: 3 }],
    },
  };
  expect(await look(records)).toEqual([
    expect.stringMatching(
      /^Pool local on node-1 will be full in about 8 days .* logs grew by 69\d GiB in 7 d\.$/,
    ),
  ]);
  const problems = [
    problemInterval('pool-full', { kind: 'pool', name: 'local', member: 'node-1' }, ago(HOUR), null),
  ];
  expect(await look({ ...records, snapshot: { ...records.snapshot, problems } })).toEqual([QUIET]);
});

it('says what it cannot tell, instead of being quiet', async () => {
  expect(await look({ firstMs: ago(3 * HOUR) })).toEqual([expect.stringContaining('less than a day')]);
  expect(await look({ facts: [placed('db')] })).toEqual([
    expect.stringContaining('usage of instances cannot be read'),
  ]);
  expect(await look({ facts: [placed('db')], usage: used('db', ago(HOUR), NOW_MS, {}) })).toEqual([
    expect.stringContaining('missing for part of the day'),
  ]);
  expect(await past({ firstMs: ago(3 * HOUR) })).toEqual([
    'No incidents.',
    'The history covers only 3 h of this range.',
  ]);
});

describe('deletions and stops', () => {
  const stopped = (name: string, atMs: number) =>
    placed(name, { status: 'Stopped', reason: { kind: 'requested', by: 'ben', atMs } }, atMs);

  it('have their author, and a stop has a line while a watched instance stays stopped', async () => {
    const lines = await past({
      facts: [
        ...['wiki', 'scratch', 'staging', 'old', 'restarted'].map((name) => placed(name)),
        ...['wiki', 'scratch'].map((name) => removed(name, ago(DAY))),
        stopped('staging', ago(2 * DAY)),
        stopped('old', ago(8 * DAY)),
        stopped('restarted', ago(2 * DAY)),
        placed('restarted', {}, ago(DAY)),
      ],
      occurrences: [
        event('stopped', 'old', ago(8 * DAY), 'ben'),
        ...['staging', 'restarted'].map((name) => event('stopped', name, ago(2 * DAY), 'ben')),
        event('started', 'restarted', ago(DAY), 'ben'),
        ...['wiki', 'scratch'].map((name) => event('deleted', name, ago(DAY), 'ben')),
      ],
    });
    expect(lines).toEqual([
      'ben deleted wiki and scratch.',
      'ben stopped staging, which is still stopped.',
      'Also 2 starts and stops.',
      'No incidents.',
    ]);
  });

  it('lose only the author without an event', async () => {
    expect(await past({ facts: [placed('wiki'), removed('wiki', ago(DAY))] })).toContain(
      'wiki disappeared from the instance list.',
    );
  });

  it('include a stop on a member that is down, and no stop of a job', async () => {
    const reason = { kind: 'requested', by: 'ben', atMs: ago(DAY) };
    const lastKnown = { status: 'Stopped', atMs: ago(HOUR) };
    const lines = await past({
      facts: [
        placed('wiki', { status: 'Unknown', reason, lastKnown }),
        placed('job', { status: 'Stopped', reason, createdAtMs: ago(DAY + MINUTE) }, ago(DAY)),
      ],
      occurrences: ['wiki', 'job'].map((name) => event('stopped', name, ago(DAY), 'ben')),
    });
    expect(lines.slice(0, 2)).toEqual([
      'ben stopped wiki, which was still stopped when last seen.',
      'Also 1 start or stop.',
    ]);
  });

  it('include a replacement, but no rename or move', async () => {
    const lines = await past({
      facts: [
        placed('a'),
        removed('a', ago(DAY)),
        placed('b', { formerly: { project: 'default', name: 'a', atMs: ago(DAY) } }, ago(DAY)),
        placed('moved'),
        placed('web'),
        removed('web', ago(DAY)),
        placed('web', { createdAtMs: ago(DAY - MINUTE) }, ago(DAY - MINUTE)),
      ],
      occurrences: [
        event('deleted', 'moved', ago(DAY), 'ben'),
        event('renamed', 'moved', ago(DAY), 'ben', { previousName: `lxd-move-of-${'0'.repeat(36)}` }),
        event('deleted', 'web', ago(DAY), 'ben'),
        event('created', 'web', ago(DAY - MINUTE), 'ben'),
      ],
    });
    expect(lines).toEqual([
      'ben deleted web, which was created again later.',
      'Also 1 start or stop and 1 other event.',
      'No incidents.',
    ]);
  });
});

it('has one line for each step of a playbook, and one count for all jobs', async () => {
  const playbook = Array.from({ length: 200 }, (_, index) =>
    edit(
      `web-${index}`,
      ago(2 * DAY) + index * 20_000,
      'ansible',
      index % 2 ? 'limits.cpu' : 'limits.memory',
    ),
  );
  // One job spans two of the days that are read separately.
  const jobs = times(ago(6 * DAY), ago(HOUR), HOUR).map((atMs) => job(`job-${atMs}`, atMs));
  const occurrences = [
    ...playbook,
    ...jobs.flat(),
    ...job('late', ago(DAY + MINUTE)),
    edit('db', ago(DAY), 'ana'),
  ];
  expect(await past({ occurrences })).toEqual([
    'ana changed db: limits.memory 1GiB → 2GiB.',
    'ansible changed web-1, web-3 and 98 other instances: limits.cpu 1GiB → 2GiB.',
    'ansible changed web-0, web-2 and 98 other instances: limits.memory 1GiB → 2GiB.',
    `Routine: ${jobs.length + 1} short-lived instances.`,
    'No incidents.',
  ]);
});

it('tells a reboot once, and joins the members of an upgrade', async () => {
  const lines = await past({
    incidents: [incident('node-2 rebooted', ago(DAY))],
    facts: [
      fact('', FIRST_MS, { cluster: { product: 'lxd', serverVersion: '5.21.9' } }, 'frame'),
      fact('', ago(2 * DAY), null, 'frame'),
    ],
    changes: [
      ...MEMBERS.map((member, index) =>
        change(index + 1, ago(3 * DAY) + index * MINUTE, {
          kind: 'version',
          member,
          before: '5.21.9',
          after: '5.21.10',
        }),
      ),
      change(4, ago(DAY - 3 * MINUTE), { kind: 'reboot', member: 'node-3' }),
      change(5, ago(DAY - 4 * MINUTE), { kind: 'reboot', member: 'node-2' }),
    ],
  });
  expect(lines).toEqual([
    'node-3 rebooted.',
    'node-2 rebooted.',
    'All 3 members were upgraded from LXD 5.21.9 to 5.21.10.',
  ]);
});

it('lists all reboots of a power cut, whose incident names only the instances of a member', async () => {
  const failure = incident('The cluster failed', ago(DAY));
  const problems = failure.problems.map((each) => ({ ...each, cause: 'workload-down' }));
  const lines = await past({
    incidents: [{ ...failure, problems }],
    changes: MEMBERS.map((member, index) => change(index + 1, ago(DAY - MINUTE), { kind: 'reboot', member })),
  });
  expect(lines).toEqual(['All 3 members rebooted.', 'The cluster failed.']);
});

it('keeps the latest and the worst incidents beside other kinds, and counts the rest', async () => {
  const small = Array.from({ length: 8 }, (_, index) => incident(`small-${index}`, ago((index + 1) * HOUR)));
  const lines = await past({
    incidents: [
      incident('latest', ago(MINUTE), { endedAtMs: ago(1000) }),
      ...small,
      incident('worst', ago(6 * DAY), { severity: 'critical' }),
    ],
    occurrences: [edit('db', ago(DAY), 'ana')],
    facts: [
      fact('', ago(3 * DAY), { state: 'blind', cause: 'not-running' }, 'watch'),
      fact('', ago(3 * DAY - 2 * HOUR), { state: 'watching' }, 'watch'),
    ],
  });
  expect([lines[0], ...lines.slice(5)]).toEqual([
    'latest.',
    expect.stringContaining('ana changed db'),
    'There is no data for 2 h, because Rollcall was stopped.',
    'worst.',
    'Also 4 failures.',
  ]);
});

it('dates an incident by its worst problem, and says if that was a lost quorum', async () => {
  const begun = incident('pool', ago(3 * DAY), {
    severity: 'critical',
    endedAtMs: ago(HOUR),
    pastTitle: 'h2 and h3 failed',
  });
  const subject = { kind: 'cluster' as const, name: null, member: null };
  const quorum = begun.problems.map((each) => ({
    ...each,
    subject,
    severity: 'critical' as const,
    pastText: 'quorum was lost',
    startedAtMs: ago(DAY),
  }));
  const { happened } = await (
    await site({ incidents: [{ ...begun, problems: [...begun.problems, ...quorum] }] })
  ).read();
  expect([happened.lines[0]?.atMs, textsOf(happened)]).toEqual([
    ago(DAY),
    ['h2 and h3 failed: quorum was lost.'],
  ]);
});

it('only counts an edit that was taken back, which does not date another one', async () => {
  const occurrences = [
    edit('web', ago(DAY + 5 * MINUTE), 'ana'),
    edit('web', ago(DAY + 4 * MINUTE), 'ana', 'limits.memory', '2GiB', '1GiB'),
    edit('db', ago(DAY), 'ana', 'limits.cpu', '1', '2'),
  ];
  const { happened } = await (await site({ occurrences })).read();
  expect([happened.lines[0]?.atMs, textsOf(happened)]).toEqual([
    ago(DAY),
    ['ana changed db: limits.cpu 1 → 2.', 'Also 2 edits.', 'No incidents.'],
  ]);
});

it('names the last incident before a range that has none', async () => {
  expect(await past({ incidents: [incident('old', ago(9 * DAY))] })).toEqual([
    'No incidents. The last one was 9 d earlier: old.',
  ]);
});

it('names the last incident also while a new one is open', async () => {
  const { read } = await site({ incidents: [incident('old', ago(9 * DAY)), incident('new', ago(HOUR))] });
  expect(textsOf((await read({ toMs: ago(HOUR - MINUTE) })).happened)).toEqual([
    '1 failure.',
    expect.stringMatching(/^No resolved incidents\. The last one was .*: old\.$/),
  ]);
});

it('keeps only what concerns the given projects', async () => {
  const subject = { kind: 'instance' as const, name: 'cart', project: 'shop', member: 'node-1' };
  const own = incident('own', ago(HOUR));
  const { read } = await site({
    incidents: [
      incident('other', ago(2 * HOUR)),
      { ...own, problems: own.problems.map((each) => ({ ...each, subject })) },
    ],
    facts: [placed('db'), placed('cart', { project: 'shop' })],
    usage: ['default/db', 'shop/cart'].flatMap((key) => {
      const [project, name = ''] = key.split('/');
      return used(name, ago(DAY), NOW_MS, { project, cpuCores: 2 });
    }),
    occurrences: [edit('db', ago(DAY), 'ana')],
  });
  const { worthALook, happened } = await read({ projects: ['shop'] });
  expect([textsOf(worthALook), textsOf(happened)]).toEqual([
    [expect.stringMatching(/^shop\/cart was/)],
    ['shop/cart had a problem.'],
  ]);
});

it("titles an incident by a team's own instances", async () => {
  const { read, history } = await site({ incidents: [incident('hr/payroll and shop/cart', ago(HOUR))] });
  const span = { state: 'observed', status: 'Stopped', condition: 'down', member: 'node-2' } as const;
  const spans = [{ ...span, fromMs: ago(HOUR), toMs: ago(HOUR - 4 * MINUTE) }];
  const instances = [
    { project: 'hr', name: 'payroll', spans },
    { project: 'shop', name: 'cart', spans },
  ];
  vi.spyOn(history, 'spans').mockResolvedValue({
    ok: true,
    value: { instances, fromMs: 0, toMs: NOW_MS, omitted: 0 },
  });
  expect(textsOf((await read({ projects: ['shop'] })).happened)).toEqual(['shop/cart was down for 4 min.']);
  expect(textsOf((await read({ projects: ['web'] })).happened)).toEqual(['No incidents.']);
});

it('shares its costly reads for two minutes', async () => {
  const { read, history, clock } = await site();
  const saturation = vi.spyOn(history, 'saturation');
  await Promise.all([read(), read(), read({ lengthMs: DAY })]);
  await read();
  expect(saturation).toHaveBeenCalledTimes(1);
  clock.nowMs += 2 * MINUTE;
  await read();
  expect(saturation).toHaveBeenCalledTimes(2);
});

describe('/api/digest', () => {
  const get = async (query: string) => {
    const { store, clusters } = await site({
      incidents: [incident('early', ago(3 * DAY)), incident('late', ago(DAY))],
    });
    const app = await makeApp({ store, clusters });
    onTestFinished(() => app.close());
    return app.inject(`/api/digest?${query}`);
  };

  it('describes the days before `at`', async () => {
    const { happened } = Digest.parse(
      (await get(`days=2&at=${new Date(ago(2 * DAY)).toISOString()}`)).json(),
    );
    expect(happened.lines).toMatchObject([
      { parts: [{ text: 'early', path: '/incidents/early' }, { text: '.' }] },
    ]);
  });

  it.each(['days=0', 'days=31', 'days=week', 'cluster=other', 'at=soon'])('rejects %s', async (query) => {
    expect((await get(query)).statusCode).toBe(400);
  });
});
