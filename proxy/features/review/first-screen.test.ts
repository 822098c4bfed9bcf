import { expect, it } from 'vitest';
import { NOW_MS, DAY, offline, online, snapshotOf, vitals } from '#core/domain/testing/snapshots.ts';
import { statusHistoryOf } from '#core/domain/testing/status-history.ts';
import { ok } from '#core/util/result.ts';
import type { Digest } from '#core/wire/digest.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { readCapacityGrowth } from './capacity-growth.ts';
import type { Report } from './report-data.ts';
import { incidentReport } from './report.ts';

const GIB = 1024 ** 3;
const RANGE = { fromMs: NOW_MS - 30 * DAY, toMs: NOW_MS };

const pool = (name: string, usedGib: number, differs = {}) => ({
  name,
  driver: 'zfs',
  remote: false,
  usedBytes: usedGib * GIB,
  totalBytes: 1000 * GIB,
  members: 3,
  ...differs,
});
const host = (name: string, usedGib = 16) =>
  online(name, undefined, {
    vitals: vitals({ memory: { totalBytes: 64 * GIB, usedBytes: usedGib * GIB, freeBytes: null } }),
  });
const clusterOf = (differs: Partial<ClusterSnapshot> = {}, firstMs = 0) =>
  snapshotOf({
    members: ['node-1', 'node-2', 'node-3'].map((name) => host(name)),
    pools: [pool('local', 600)],
    recording: { state: 'recording', sinceMs: null, reason: null, firstMs },
    ...differs,
  });

const capacityOf = (start: ClusterSnapshot, end: ClusterSnapshot) =>
  readCapacityGrowth(
    {
      view: async (atMs) =>
        ok({
          view: { seq: 0, snapshot: atMs < NOW_MS ? start : end, changes: [], events: [], flapping: [] },
          moment: { atMs, state: 'recorded', blind: null, firstMs: 0, unreadable: 0 },
        }),
    },
    RANGE,
  );

const DIGEST: Digest = {
  ...RANGE,
  worthALook: { lines: [], more: [], count: 0, notes: [[{ text: 'Nothing needs a look.' }]] },
  happened: { lines: [], notes: [[{ text: 'No incidents.' }]] },
};

async function screenOf({
  start = clusterOf(),
  end = clusterOf(),
  digest = DIGEST,
  findings = {},
  incidents = [],
  ...differs
}: Partial<Omit<Report, 'start' | 'end' | 'findings'>> & {
  start?: ClusterSnapshot;
  end?: ClusterSnapshot;
  digest?: Digest;
  findings?: Partial<Report['findings']>;
  incidents?: Report['rangeHistory']['incidents'];
} = {}) {
  const levels = [{ fromMs: 0, level: 'ok' as const }];
  const statusHistory = statusHistoryOf({ ...RANGE, nowMs: NOW_MS, firstMs: 0, levels });
  const report = await incidentReport({
    ...RANGE,
    cluster: end.cluster,
    zone: 'UTC',
    rangeHistory: { statusHistory, changes: [], occurrences: [], notes: [], incidents },
    cut: false,
    start: null,
    end: null,
    findings: {
      episodes: [],
      accounts: [],
      instances: [],
      outages: new Map(),
      preceding: null,
      instanceAccess: 'all',
      hasEvents: true,
      ...findings,
    },
    incident: null,
    overview: {
      digest,
      capacity: { ...(await capacityOf(start, end)), ...RANGE },
      rootUrl: 'https://b.example/r',
    },
    rollCallIntervalMs: 2000,
    probeIntervalMs: 2000,
    links: [],
    madeAtMs: NOW_MS,
    ...differs,
  });
  return report.split('\n\n## Details\n')[0]?.replaceAll('\u00a0', ' ') ?? '';
}

it('begins with the key figures, the capacity and the digest', async () => {
  const parts = [
    { text: 'ana ' },
    { text: 'deleted', isStrong: true as const },
    { text: ' ' },
    { text: 'a](b)\n# *c', path: '/clusters/prod/instances/a>' },
    { text: '.' },
  ];
  const screen = await screenOf({
    start: clusterOf({ pools: [pool('ceph', 650, { totalBytes: 800 * GIB, remote: true })] }),
    end: clusterOf({
      members: [host('node-1', 20), host('node-2'), host('node-3')],
      pools: [pool('ceph', 600, { remote: true })],
    }),
    digest: {
      ...DIGEST,
      happened: {
        ...DIGEST.happened,
        lines: [{ cluster: 'prod', kind: 'deleted', atMs: NOW_MS - DAY, parts }],
      },
    },
  });
  expect(screen).toBe(String.raw`# prod: 2026-10-24 03:12 to 2026-11-23 03:12 UTC

- **Availability:** The database was available for 100% of the time with a known status.
- **Instances:** None was seen down.

| Capacity at 2026-11-23 03:12 | Used | Total | Change since 2026-10-24 03:12 |
| --- | --- | --- | --- |
| Memory | 52.0 GiB (27%) | 192 GiB | +4.00 GiB used |
| Pool ceph | 600 GiB (60%) | 1000 GiB | −50.0 GiB used, +200 GiB total |

## Worth a look at 2026-11-23 03:12

Nothing needs a look.

## What happened

- 2026-11-22 03:12: ana **deleted** [a\](b) &#35; \*c](<https://b.example/r/clusters/prod/instances/a%3E>).

No incidents.`);
});

it('does not show a member that could not be read as a change', async () => {
  const members = [host('node-1'), host('node-2'), offline('node-3')];
  const end = clusterOf({ members, pools: [pool('local', 400), pool('shared', 700, { remote: true })] });
  const start = clusterOf({ pools: [pool('local', 600), pool('shared', 690, { remote: true })] });
  const screen = await screenOf({ start, end });
  expect(screen).toContain('| Memory, without node-3 | 32.0 GiB (25%) | 128 GiB | unknown |');
  expect(screen).toMatch(/\| Pool local on node-1, its fullest member, without node-3 \|.+\| \+0 B used \|/);
  expect(screen).toMatch(/\| Pool shared \|.+\| \+10.0 GiB used \|/);
  expect(await screenOf({ start: end, end })).toMatch(/\| Memory, without node-3 \|.+\| \+0 B used \|/);
});

it('gives a local pool the figures of its fullest member', async () => {
  const withPools = (...usedGib: number[]) =>
    clusterOf({
      members: usedGib.map((used, index) =>
        online(`node-${index + 1}`, undefined, {
          vitals: vitals({ fullestPool: { name: 'local', usedBytes: used * GIB, totalBytes: 100 * GIB } }),
        }),
      ),
    });
  expect(await screenOf({ start: withPools(50, 6, 2), end: withPools(2, 86, 2) })).toContain(
    '| Pool local on node-2, its fullest member | 86.0 GiB (86%) | 100 GiB | +80.0 GiB used |',
  );
});

it('has no figure for what was not measured', async () => {
  const pools = [pool('hung', 1, { lastReadAtMs: 5 }), pool('unsized', 0, { totalBytes: 0 })];
  const screen = await screenOf({ end: clusterOf({ members: [offline('node-1')], pools }) });
  expect(screen.match(/\| unknown \| unknown \| unknown \|/g)).toHaveLength(3);
});

it('has no change if the history has only just begun', async () => {
  const { rows } = await capacityOf(clusterOf(), clusterOf({}, NOW_MS - 60_000));
  expect(rows.map(({ change }) => change)).toEqual([null, null]);
});

it('lists the fullest pools and counts the others', async () => {
  const pools = [1, 2, 3, 4, 5, 6].map((index) => pool(`p${index}`, index));
  const screen = await screenOf({ end: clusterOf({ pools }) });
  expect(screen.match(/(?<=Pool )p\d/g)).toEqual(['p6', 'p5', 'p4', 'p3']);
  expect(screen).toContain('2 emptier pools');
});

it('says that a range has not ended, and that a cluster is simulated', async () => {
  const screen = await screenOf({ toMs: NOW_MS + DAY, cluster: { ...clusterOf().cluster, demo: true } });
  expect(screen).toContain('The report covers it until 2026-11-23 03:12.');
  expect(screen).toContain('is simulated');
});

it('counts the instances that were down apart from those with an unknown downtime', async () => {
  const instances = [
    { project: 'a', name: 'db', member: null, effect: 'problem', downtime: { minMs: 5000, maxMs: 5000 } },
    { project: 'a', name: 'web', member: null, effect: 'unknown' },
    { project: 'a', name: 'mail', member: null, effect: 'unknown', outcome: 'keptRunning' },
  ] as const;
  expect(await screenOf({ findings: { instances: [...instances] } })).toContain(
    '1 instance was down for 5 s in total. The downtime of 1 affected instance is unknown.',
  );
  expect(await screenOf({ findings: { instanceAccess: 'none' } })).toContain('**Instances:** Unknown');
});

it('counts the incidents in the range, and names one that was open at its end', async () => {
  const incident = (title: string, startedAtMs: number, endedAtMs: number | null) => ({
    id: title,
    cluster: 'prod',
    title,
    severity: 'degraded' as const,
    currentSeverity: null,
    acknowledgment: null,
    startedAtMs,
    endedAtMs,
  });
  const incidents = [
    incident('later', NOW_MS + 9, null),
    incident('resolved', NOW_MS - DAY, NOW_MS - 9),
    incident('cut', NOW_MS - 5, NOW_MS + 5),
  ];
  expect(await screenOf({ incidents })).toContain(
    '**Incidents:** 2 in total. Open at the end of the range: cut.',
  );
});
