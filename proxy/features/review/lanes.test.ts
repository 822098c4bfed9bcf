import { expect, it } from 'vitest';
import { CLUSTER } from '#core/domain/problems/kind.ts';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import type { Interruption } from '#core/history/read/transitions.ts';
import type { AffectedInstance } from '#core/wire/review.ts';
import { lanesOf } from './lanes.ts';

const OUTAGE = problemInterval('offline', 'node-2', 0, 50);
const DB: AffectedInstance = { project: 'default', name: 'db', member: 'node-2', effect: 'unknown' };

type Sources = Partial<Parameters<typeof lanesOf>[0]>;
const NONE = { records: [], instances: [], outages: new Map(), interruptions: [], groups: [], gaps: [] };
const lanes = (sources: Sources) => lanesOf({ ...NONE, problems: [OUTAGE], nowMs: 100, ...sources });

const chart = (sources: Sources): string[] =>
  lanes(sources).map(({ subject, bars }) =>
    [
      subject.name ?? 'cluster',
      ...bars.map(({ state, fromMs, toMs }) => `${state} ${fromMs}-${toMs ?? ''}`),
    ].join(', '),
  );

it('lists the cluster first, then the members by downtime, each above its instances', () => {
  const problems = [
    OUTAGE,
    problemInterval('offline', 'node-3', 10, null),
    problemInterval('quorum-lost', CLUSTER, 10, 50, { level: 'critical' }),
  ];
  expect(chart({ problems, instances: [DB] })).toEqual([
    'cluster, down 10-50',
    'node-3, down 10-',
    'node-2, down 0-50',
    'db, unknown 0-50',
  ]);
});

it.each([
  ['keptRunning', 'db'],
  ['restarted', 'db, down 0-50, unknown 50-70'],
  ['healed', 'db, down 0-30'],
] as const)('draws an instance with the outcome %s', (outcome, lane) => {
  const records = [problemInterval('workload-down', 'node-2', 0, 70, { params: { healedAfterMs: 30 } })];
  expect(chart({ records, instances: [{ ...DB, outcome }] })[1]).toBe(lane);
});

function restart(name: string, atMs: number, on: string): Interruption {
  const [since, member] = [{ atMs: 0, witnessed: true }, 'node-2'];
  const result = on === member ? 'restarted' : 'healed';
  return {
    record: {
      ...{
        project: 'default',
        name,
        member,
        noticedAtMs: 0,
        lastRunningAtMs: 0,
        lastUsedAtMs: 0,
        evidence: {},
      },
      by: { kind: 'outage', member, outageAtMs: 0, since, downSince: since },
      state: { is: 'running', atMs, since: { atMs, witnessed: true }, afterMs: atMs, on, result },
    },
    untilMs: atMs,
    diagnosis: undefined,
  };
}

it('gives each instance its own downtime, longest first', () => {
  const instances: AffectedInstance[] = [
    { ...DB, outcome: 'healed' },
    { ...DB, name: 'web', outcome: 'restarted' },
  ];
  const interruptions = [restart('db', 36_000, 'node-1'), restart('web', 80_000, 'node-2')];
  expect(lanes({ instances, interruptions, nowMs: 100_000 }).slice(1)).toMatchObject([
    { subject: { name: 'web' }, label: '1 min 20 s, restarted', outage: '1 min 20 s' },
    { subject: { name: 'db' }, label: '36 s, restarted on node-1', bars: [{ state: 'down', toMs: 36_000 }] },
  ]);
});

it('gives a bound for an instance without a record of its own', () => {
  const records = [problemInterval('workload-down', 'node-2', 0, 70_000)];
  expect(lanes({ records, instances: [{ ...DB, outcome: 'restarted' }] })[1]?.outage).toBe(
    'up to 1 min 10 s',
  );
});

it('draws an instance as down if the account of an open incident does', () => {
  const span = { startedAtMs: 0, witnessed: true, endedAtMs: null };
  const groups = [{ ...span, state: 'down' as const, member: 'node-2', instances: [DB], count: 1 }];
  const problems = [problemInterval('offline', 'node-2', 0, null)];
  expect(chart({ problems, groups, instances: [DB] })[1]).toBe('db, down 0-');
});

it('gives a bound for an outage that spans a data gap', () => {
  const problems = [problemInterval('offline', 'node-2', 0, 50_000)];
  const gaps = [{ fromMs: 10_000, toMs: 20_000 }];
  expect(lanes({ problems, gaps, nowMs: 60_000 })[0]?.outage).toBe('up to 50 s');
});

it('draws an upgrade as degraded, although nothing responded during its last restart', () => {
  const upgrade = problemInterval('blocked', CLUSTER, 0, 50, { level: 'unknown' });
  expect(lanes({ problems: [upgrade] })[0]?.bars).toEqual([{ state: 'degraded', fromMs: 0, toMs: 50 }]);
});

it('draws each occurrence of a flapping problem', () => {
  const records = [problemInterval('offline', 'node-2', 0, 10), problemInterval('offline', 'node-2', 40, 50)];
  expect(chart({ records })).toEqual(['node-2, down 0-10, down 40-50']);
});

it('draws data gaps and an unobserved end as unknown', () => {
  const end = { afterMs: 40, atMs: 50, outcome: 'recovered' } as const;
  expect(chart({ problems: [{ ...OUTAGE, end }], gaps: [{ fromMs: 10, toMs: 20 }] })).toEqual([
    'node-2, down 0-10, unknown 10-20, down 20-40, unknown 40-50',
  ]);
});

it.each([
  [20_000, '50 s, quorum lost'],
  [30_000, 'quorum lost, 2 times'],
])('counts an outage that is recorded again at %d ms only after a recovery', (againAtMs, label) => {
  const problems = [
    problemInterval('quorum-lost', CLUSTER, 0, 20_000, { level: 'critical' }),
    problemInterval('quorum-lost', CLUSTER, againAtMs, 50_000, { level: 'critical' }),
  ];
  expect(lanes({ problems, nowMs: 60_000 })).toMatchObject([{ label }]);
});

const DB_SUBJECT = { kind: 'instance', project: 'default', name: 'db', member: 'node-2' } as const;

it('says that a user started an instance again, which did not cause its outage', () => {
  const problems = [problemInterval('instance-stopped', DB_SUBJECT, 0, 18_000, { params: { by: 'ben' } })];
  expect(lanes({ problems, nowMs: 60_000 })).toMatchObject([{ label: '18 s, started again by ben' }]);
});

const outagesOfDb = (lengthsMs: number[]) =>
  new Map([['db', lengthsMs.map((ms) => ({ fromMs: 0, toMs: ms, length: { minMs: ms, maxMs: ms } }))]]);

it('adds up the outages of an instance that failed repeatedly', () => {
  const problems = Array.from({ length: 16 }, (_, index) =>
    problemInterval(
      'instance-stopped',
      DB_SUBJECT,
      index * 60_000,
      index * 60_000 + (index ? 20_000 : 24_000),
    ),
  );
  const outages = outagesOfDb(problems.map((_, index) => (index ? 20_000 : 24_000)));
  expect(lanes({ problems, instances: [{ ...DB, effect: 'problem' }], outages, nowMs: 1e6 })).toMatchObject([
    { label: '5 min 24 s in 16 outages', outage: '5 min 24 s in 16 outages (longest: 24 s)' },
  ]);
});

it("adds an instance's own outage to that with its host", () => {
  const problems = [OUTAGE, problemInterval('instance-stopped', DB_SUBJECT, 50_000, 60_000)];
  const interruptions = [restart('db', 36_000, 'node-2')];
  const instances = [{ ...DB, outcome: 'restarted' } as const];
  expect(
    lanes({ problems, instances, interruptions, outages: outagesOfDb([36_000, 10_000]), nowMs: 1e5 })[1]
      ?.outage,
  ).toBe('46 s in 2 outages (longest: 36 s)');
});
