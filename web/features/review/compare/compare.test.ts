import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { snapshots } from '~domain/testing/arbitraries.ts';
import {
  DAY,
  GIB,
  MINUTE,
  NOW_MS,
  OTHER_PIN,
  PIN,
  presentedBy,
  TOO_OLD_MS,
  answering,
  failed,
  heartbeatWarning,
  member,
  offline,
  ok,
  online,
  pollState,
  silent,
  snapshotOf,
  vitals,
  warning,
} from '~domain/testing/snapshots.ts';
import { NO_METRICS } from '~wire/member-metrics.ts';
import type { ClusterSnapshot, LxdMember } from '~wire/snapshot.ts';
import { compare as compareThen } from './compare.ts';

const compare = (a: ClusterSnapshot, b: ClusterSnapshot) =>
  compareThen({ snapshot: a }, { snapshot: b }, 'Europe/Berlin');
/** Formats each difference as `member, label: before → after`. */
const told = (a: ClusterSnapshot, b: ClusterSnapshot): string[] =>
  compare(a, b).map(
    ({ member: name, label, before, after }) =>
      `${name === null ? '' : `${name}, `}${label}: ${before ?? '-'} → ${after ?? '-'}`,
  );
const oneOf = (differs: Parameters<typeof member>[1] = {}): ClusterSnapshot =>
  snapshotOf({ members: [member('node-1', differs)] });

it('finds no differences between equal snapshots', async () => {
  await fc.assert(
    fc.property(snapshots, (snapshot) => {
      expect(compare(snapshot, snapshot)).toEqual([]);
      expect(compare(snapshot, structuredClone(snapshot))).toEqual([]);
    }),
  );
});

const strings = fc.constantFrom('', 'a', 'b', 'c, d');
const lxdMembers: fc.Arbitrary<LxdMember> = fc.record({
  server_name: fc.constantFrom('node-1', 'node-2'),
  url: fc.constant('https://node-1.example:8443'),
  database: fc.boolean(),
  status: fc.constantFrom('Online', 'Offline', 'Evacuated'),
  message: strings,
  architecture: strings,
  roles: fc.uniqueArray(fc.constantFrom('database', 'event-hub', 'ovn-chassis')),
  failure_domain: strings,
  description: strings,
  config: fc.dictionary(fc.constantFrom('user.a', 'user.b'), strings),
  groups: fc.uniqueArray(fc.constantFrom('c', 'd', 'c, d')),
});

it('reports exactly the LXD member fields that differ', async () => {
  const canonical = (value: unknown): string =>
    JSON.stringify(Array.isArray(value) ? value.map(String).toSorted() : value);
  await fc.assert(
    fc.property(lxdMembers, lxdMembers, (a, b) => {
      const of = (lxd: LxdMember): ClusterSnapshot =>
        snapshotOf({ members: [{ ...member('x'), ...lxd }], leadership: null });
      const paths = compare(of(a), of(b))
        .filter(({ path }) => path[0] === 'members')
        .map(({ path }) => path.slice(2).join(' '));
      // The message is omitted for `Online` and `Evacuated`, where it only repeats the status.
      const said = (lxd: LxdMember) => ({ ...lxd, message: lxd.status === 'Offline' ? lxd.message : null });
      const fields = new Map<string, unknown>(Object.entries(said(b)));
      const expected = Object.entries(said(a)).flatMap(([field, value]) =>
        field !== 'config' && canonical(value) !== canonical(fields.get(field)) ? [field] : [],
      );
      const keys = ['user.a', 'user.b'].flatMap((key) =>
        a.config[key] === b.config[key] ? [] : [`config ${key}`],
      );
      expect(paths.toSorted()).toEqual([...expected, ...keys].toSorted());
    }),
  );
});

it('detects added, removed and renamed members', () => {
  const a = snapshotOf({
    members: [online('node-1', ['database-leader', 'database']), online('b'), online('c')],
  });
  const renamed = online('d', undefined, { url: 'https://b.example:8443' });
  const b = snapshotOf({
    members: [online('node-1', ['database-leader', 'database']), renamed, online('e')],
  });
  expect(
    compare(a, b).map(({ path, member: name, before, after }) => [path.join('/'), name, before, after]),
  ).toEqual([
    ['members/d/server_name', 'd', 'b', 'd'],
    ['members/e', 'e', null, 'member'],
    ['members/c', 'c', 'member', null],
  ]);
});

it('reports no member changes if a snapshot has no member list', () => {
  const a = snapshotOf({ members: [online('node-1')] });
  const b = snapshotOf({ members: [], parts: { members: failed('timeout', null) } });
  expect(b.parts.members.observedAtMs).toBeNull();
  expect(compare(a, b).filter(({ member: name }) => name !== null)).toEqual([]);
  expect(compare(b, a).filter(({ member: name }) => name !== null)).toEqual([]);
});

describe('member comparison', () => {
  it('ignores metrics that are no longer reported', () => {
    const known = { ...NO_METRICS, cpuThreads: 8 };
    expect(told(oneOf({ vitals: known }), oneOf({ vitals: NO_METRICS }))).toEqual([]);
  });

  it('covers both the server status and the probe', () => {
    const a = snapshotOf({ members: [online('node-1', ['database-leader', 'database']), online('b')] });
    const b = snapshotOf({ members: [online('node-1', ['database-leader', 'database']), offline('b')] });
    expect(told(a, b).slice(2)).toEqual([
      'b, status: Online → Offline',
      'b, message: - → Last heartbeat 23 Nov 2026, 04:07:46 CET',
      'b, reachable: yes → no',
    ]);
  });

  it('ignores a stale probe, but reports a changed probe error', () => {
    const lines = told(oneOf(), oneOf({ probe: silent({ ageMs: 10 * MINUTE }) }));
    expect(lines.filter((line) => line.startsWith('node-1, '))).toEqual([]);
    expect(told(oneOf({ probe: silent() }), oneOf({ probe: silent({}, 'refused') }))).toContain(
      'node-1, probe error: - → connection refused',
    );
  });

  it('ignores the order of roles and groups, and compares config by key', () => {
    const a = oneOf({
      roles: ['database', 'event-hub'],
      groups: ['a', 'b'],
      config: { a: '1', 'scheduler.instance': 'all' },
    });
    const b = oneOf({
      roles: ['event-hub', 'database'],
      groups: ['b', 'a'],
      config: { 'scheduler.instance': 'manual', z: '4' },
    });
    expect(compare(a, b)).toEqual([
      {
        kind: 'fact',
        path: ['members', 'node-1', 'config', 'a'],
        member: 'node-1',
        label: 'config a',
        before: 'value not shown',
        after: null,
      },
      {
        kind: 'fact',
        path: ['members', 'node-1', 'config', 'scheduler.instance'],
        member: 'node-1',
        label: 'config scheduler.instance',
        before: 'all',
        after: 'manual',
      },
      {
        kind: 'fact',
        path: ['members', 'node-1', 'config', 'z'],
        member: 'node-1',
        label: 'config z',
        before: null,
        after: 'value not shown',
      },
    ]);
  });

  it('detects a reboot from the uptime, but ignores clock adjustments', () => {
    const [a, b] = [oneOf({ vitals: vitals() }), oneOf({ vitals: vitals({ uptimeS: 60 }) })];
    expect(told(a, b)).toEqual([
      'node-1, host booted: 13 Oct 2026, 05:12:07 CEST → 23 Nov 2026, 04:11:07 CET',
    ]);
    expect(told(a, oneOf({ vitals: vitals({ uptimeS: 41 * 86_400 + 59 }) }))).toEqual([]);
  });
});

describe('metric comparison', () => {
  const between = (a: Parameters<typeof vitals>[0], b: Parameters<typeof vitals>[0]) =>
    compare(oneOf({ vitals: vitals(a) }), oneOf({ vitals: vitals(b) }));

  it('reports large changes', () => {
    const found = between(
      {},
      {
        load: [2.5, 1, 1],
        memory: { totalBytes: 64 * GIB, usedBytes: 32 * GIB, freeBytes: 1 },
        fullestPool: { name: 'local', usedBytes: 250 * GIB, totalBytes: 1000 * GIB },
      },
    );
    expect(found.map(({ kind, label, before, after }) => [kind, label, before, after])).toEqual([
      ['number', 'load', '6%', '31%'],
      ['number', 'memory used', '25%', '50%'],
      ['number', 'fullest pool', 'local, 20%', 'local, 25%'],
    ]);
    expect(told(oneOf(), oneOf({ probe: { ...answering(), latencyMs: 60 } }))).toEqual([
      'node-1, latency: 2.4 ms → 60 ms',
    ]);
  });

  it.each([
    [{}, { load: [2.4, 1, 1] as [number, number, number] }],
    [{}, { load: null, memory: null, fullestPool: null, instances: null }],
    [{}, { fullestPool: { name: 'local', usedBytes: 240 * GIB, totalBytes: 1000 * GIB } }],
    [{}, { memory: { totalBytes: 64 * GIB, usedBytes: null, freeBytes: 1 } }],
  ])('ignores small changes and missing values', (a, b) => {
    expect(between(a, b)).toEqual([]);
  });

  it('uses a fixed load threshold if the CPU count is unknown', () => {
    const [a, b] = [
      { cpuThreads: null },
      { cpuThreads: null, load: [2.6, 1, 1] as [number, number, number] },
    ];
    expect(between(a, b).map(({ label, after }) => [label, after])).toEqual([['load', '2.60']]);
  });
});

it('does not present a waiting member as unreachable, or a dead one as the leader', () => {
  const waiting = told(oneOf(), oneOf({ upgrade: 'waiting', probe: silent() }));
  expect(waiting).toContain('node-1, reachable: yes → waiting for the upgrade');
  const a = snapshotOf();
  const b = { ...a, members: a.members.map((each) => ({ ...each, probe: silent() })) };
  expect(told(a, b)).toContainEqual(expect.stringMatching(/^leader: node-1 → Unknown/));
});

describe('cluster comparison', () => {
  it('reports version, leader, access and certificate expiry changes', () => {
    const a = snapshotOf();
    const b = snapshotOf({
      members: a.members.map((each) => ({
        ...each,
        roles: each.server_name === 'node-2' ? ['database-leader', 'database'] : ['database'],
      })),
      cluster: { ...a.cluster, serverVersion: '6.2', answeringMember: 'node-2' },
      leadership: { member: 'node-2', since: { atMs: NOW_MS - DAY, witnessed: true }, previous: 'node-1' },
      parts: { groups: { ...failed('forbidden', 0), status: 'refused' } },
      // The operations poll is still pending, which is not a difference.
      rings: {
        instances: { ...pollState(), status: 'refused' },
        operations: { ...pollState(), status: 'pending' },
      },
      certificates: { clientNotAfterMs: null, serverNotAfterMs: NOW_MS + 400 * DAY },
    });
    expect(told(a, b).filter((line) => !/^(?:cluster status|node-\d, roles)/.test(line))).toEqual([
      'server version: 6.1 → 6.2',
      'leader: node-1 → node-2',
      'Rollcall could read the cluster group list: yes → no, permission denied',
      'Rollcall could read the instance list: yes → no, permission denied',
      'cluster certificate expires: - → 28 Dec 2027, 04:12:07 CET',
    ]);
  });

  it('reports changes to the pin, presented certificate and permissions', () => {
    const grant = (projects: string[]) => ({ kind: 'restricted' as const, projects, groups: [] });
    const a = snapshotOf({ trust: { pin: PIN, grant: grant([]), others: [] } });
    const changed = snapshotOf({ trust: { ...presentedBy('node-1', 'node-2'), grant: grant(['default']) } });
    const accepted = snapshotOf({ trust: { pin: OTHER_PIN, grant: grant([]), others: [] } });
    const lines = (one: ClusterSnapshot, other: ClusterSnapshot) =>
      told(one, other).filter((line) => line.includes('certificate') && !line.startsWith('cluster status'));
    expect(lines(a, changed)).toEqual([
      `presented certificate: ${PIN} → ${OTHER_PIN}`,
      "permissions of Rollcall's certificate: restricted, with no project → restricted to default",
    ]);
    expect(lines(changed, accepted)[0]).toBe(`pinned certificate: ${PIN} → ${OTHER_PIN}`);
    expect(lines(snapshotOf(), a)).toEqual([]);
  });

  it('omits a verdict that reads the same at both times', async () => {
    await fc.assert(
      fc.property(snapshots, snapshots, (a, b) => {
        expect(
          compare(a, b).filter(({ path, before, after }) => path[0] === 'verdict' && before === after),
        ).toEqual([]);
      }),
    );
  });

  it("omits failures of Rollcall's own polls", () => {
    const poll = { ...pollState(), status: 'failed' as const };
    const b = snapshotOf({ rings: { state: poll, resources: poll, pools: poll } });
    expect([...told(snapshotOf(), b), ...told(b, snapshotOf())]).toEqual([]);
  });

  it('reports a stale member list', () => {
    const b = snapshotOf({ parts: { members: ok(TOO_OLD_MS) } });
    expect(told(snapshotOf(), b)).toContain(
      'Rollcall could read the member list: yes → no, the list is outdated',
    );
  });

  it('reports the verdict if the problem changed, not just its duration', () => {
    const row = (forMs: number, name: string): ClusterSnapshot =>
      snapshotOf({
        members: [
          online('node-1', ['database-leader', 'database']),
          ...['node-2', 'node-3'].map((each) => (each === name ? offline(each, forMs) : online(each))),
        ],
      });
    const labels = (a: ClusterSnapshot, b: ClusterSnapshot) =>
      compare(a, b).flatMap(({ path, label }) => (path[0] === 'verdict' ? label : []));
    expect(labels(row(MINUTE, 'node-2'), row(5 * MINUTE, 'node-2'))).toEqual([]);
    expect(labels(row(MINUTE, 'node-2'), row(MINUTE, 'node-3'))).toEqual(['cluster status']);
    expect(labels(snapshotOf(), row(MINUTE, 'node-3'))).toEqual(['cluster status', 'cluster database']);
  });

  it('reports added, removed and changed groups, pools and warnings', () => {
    const pool = { name: 'local', driver: 'zfs', remote: false, usedBytes: 10, totalBytes: 100, members: 3 };
    const a = snapshotOf({
      groups: [
        { name: 'default', description: '', members: ['a', 'b'] },
        { name: 'old', description: '', members: [] },
      ],
      pools: [pool],
      warnings: [warning('w'), warning('v')],
    });
    const b = snapshotOf({
      groups: [
        { name: 'default', description: 'all', members: ['b'] },
        { name: 'gpu', description: '', members: [] },
      ],
      pools: [
        { ...pool, driver: 'btrfs', usedBytes: 15 },
        { ...pool, name: 'ceph', driver: null },
      ],
      warnings: [warning('v', { status: 'acknowledged' }), warning('u', { location: '' })],
    });
    expect(told(a, b)).toEqual([
      'members of group default: a, b → b',
      'description of group default:  → all',
      'members of group gpu: - → ',
      'members of group old:  → -',
      'pool local: zfs → btrfs',
      'pool local, used: 10% → 15%',
      'pool ceph: - → unknown driver',
      'node-1, warning Offline cluster member: low, new: Failed to send heartbeat request → ' +
        'low, acknowledged: Failed to send heartbeat request',
      'warning Offline cluster member: - → low, new: Failed to send heartbeat request',
      'node-1, warning Offline cluster member: low, new: Failed to send heartbeat request → -',
    ]);
  });

  it('does not take unread groups, pools and warnings for removed ones', () => {
    const read = snapshotOf({
      groups: [{ name: 'gpu', description: '', members: [] }],
      pools: [{ name: 'local', driver: 'zfs', remote: false, usedBytes: 10, totalBytes: 100, members: 3 }],
      warnings: [warning('w')],
    });
    const unread = snapshotOf({
      groups: [],
      pools: [],
      parts: { groups: failed('timeout', null) },
      rings: { warnings: { ...pollState(), status: 'refused' } },
    });
    expect(told(read, unread)).toEqual(['Rollcall could read the warning list: yes → no, permission denied']);
  });

  it('assigns a warning to the affected member, not the reporting one', () => {
    const b = snapshotOf({ warnings: [heartbeatWarning('w', 'node-3')] });
    expect(told(snapshotOf(), b)).toEqual([
      expect.stringContaining('node-3, warning Offline cluster member: - → low'),
    ]);
  });
});
