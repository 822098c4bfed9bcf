import { describe, expect, it } from 'vitest';
import { probeStatusOf } from '#core/domain/members/member-status.ts';
import type { ClusterSnapshot, Failure, FailureKind, LxdMember } from '#core/wire/snapshot.ts';
import { serverFacts } from '#testing/server-facts.ts';
import {
  type ProbeFinding,
  firstSnapshot,
  withFailure,
  withGroups,
  withSuccess,
  withMembers,
  withProbes,
  withServer,
} from './snapshot.ts';

const START_MS = 1_000_000;
const first = firstSnapshot(
  { key: 'prod', name: 'Production', demo: false, rollCallIntervalMs: 2000, probeIntervalMs: 2000 },
  START_MS,
);

const listed = (name: string, differs: Partial<LxdMember> = {}): LxdMember => ({
  server_name: name,
  url: `https://${name}:8443`,
  database: true,
  status: 'Online',
  message: 'Fully operational',
  architecture: 'x86_64',
  roles: ['database'],
  failure_domain: 'default',
  description: '',
  config: {},
  groups: ['default'],
  ...differs,
});
const leading = (name: string, differs: Partial<LxdMember> = {}): LxdMember =>
  listed(name, { roles: ['database', 'database-leader'], ...differs });

const seen = (snapshot: ClusterSnapshot, members: LxdMember[], atMs: number): ClusterSnapshot =>
  withMembers(snapshot, members, members[0]?.server_name ?? null, atMs);
const memberOf = (snapshot: ClusterSnapshot, name: string) =>
  snapshot.members.find(({ server_name }) => server_name === name);

const withProbe = (
  snapshot: ClusterSnapshot,
  url: string,
  finding: ProbeFinding,
  atMs: number,
): ClusterSnapshot => withProbes(snapshot, new Map([[url, { finding, atMs }]]));

const answered: ProbeFinding = { latencyMs: 2.345, version: '5.0.2' };
const failed = (kind: FailureKind): { failure: Failure } => ({
  failure: { kind, message: `${kind} happened` },
});

it('starts with no members and all parts pending', () => {
  expect(first).toMatchObject({
    cluster: { key: 'prod', name: 'Production', demo: false, product: null, clustered: null },
    observedAtMs: START_MS,
    watchedSinceMs: START_MS,
    members: [],
    leadership: null,
  });
  expect(Object.values(first.parts).map(({ status }) => status)).toEqual(Array(4).fill('pending'));
});

describe('a snapshot part', () => {
  const refused: Failure = { kind: 'refused', message: 'connection refused' };

  it('is ok after a success, with its own timestamp', () => {
    expect(withSuccess(first, 'cluster', 5).parts.cluster).toEqual({
      status: 'ok',
      failure: null,
      observedAtMs: 5,
      failingSinceMs: null,
    });
  });

  it('keeps its last value and the time of the first failure while failing', () => {
    const groups = [{ name: 'default', description: '', members: [] }];
    const good = withGroups(first, groups, 10);
    const once = withFailure(good, 'groups', refused, 20);
    const twice = withFailure(once, 'groups', { kind: 'blocked', message: 'waiting' }, 30);
    expect(twice.groups).toEqual(groups);
    expect(twice.parts.groups).toEqual({
      status: 'failed',
      failure: { kind: 'blocked', message: 'waiting' },
      observedAtMs: 10,
      failingSinceMs: 20,
    });
    expect(withGroups(twice, [], 40).parts.groups).toMatchObject({ status: 'ok', failingSinceMs: null });
  });

  it('fails without changing other parts or the previous snapshot', () => {
    const before = structuredClone(first);
    const after = withFailure(first, 'members', refused, 20);
    expect(after.parts.server).toBe(first.parts.server);
    expect(first).toEqual(before);
  });

  it.each([
    ['forbidden', 'refused'],
    ['untrusted', 'refused'],
    ['not-implemented', 'unsupported'],
    ['lxd-error', 'failed'],
    ['not-found', 'failed'],
  ] as const)('maps the failure %s to the status %s', (kind, status) => {
    expect(withFailure(first, 'groups', { kind, message: '' }, 1).parts.groups.status).toBe(status);
  });
});

it('takes product, version and clustering from the server', () => {
  const server = {
    product: 'incus',
    serverName: 'node-1',
    version: '6.0.4',
    clustered: true,
    apiExtensions: new Set<string>(),
    facts: serverFacts(),
  } as const;
  expect(withServer(first, server, 5)).toMatchObject({
    cluster: { product: 'incus', serverVersion: '6.0.4', clustered: true },
    parts: { server: { status: 'ok', observedAtMs: 5 } },
  });
  // Detected by API extension, because LXD 5.21 has identities only from its third release.
  const hasIdentities = (...offered: string[]) =>
    withServer(first, { ...server, version: '5.21.1', apiExtensions: new Set(offered) }, 5).cluster
      .hasIdentities;
  expect([hasIdentities('access_management'), hasIdentities('access_management_tls')]).toEqual([
    undefined,
    true,
  ]);
});

describe('member status', () => {
  const start = seen(first, [leading('a'), listed('b')], 10);

  it('has an unobserved start on the first poll', () => {
    expect(memberOf(start, 'b')?.statusSince).toEqual({ atMs: 10, witnessed: false });
  });

  it('keeps its start time while unchanged', () => {
    const later = seen(start, [leading('a'), listed('b', { message: 'other words' })], 20);
    expect(memberOf(later, 'b')).toMatchObject({
      message: 'other words',
      statusSince: { atMs: 10, witnessed: false },
    });
  });

  it('has an observed start after a change', () => {
    const later = seen(start, [leading('a'), listed('b', { status: 'Offline' })], 20);
    expect(memberOf(later, 'b')?.statusSince).toEqual({ atMs: 20, witnessed: true });
  });

  it('has an observed start for a member that joins', () => {
    expect(memberOf(seen(start, [leading('a'), listed('b'), listed('c')], 20), 'c')?.statusSince).toEqual({
      atMs: 20,
      witnessed: true,
    });
  });

  it('survives a rename, along with the probe', () => {
    const probed = withProbe(start, 'https://b:8443', answered, 15);
    const later = seen(probed, [leading('a'), listed('x', { url: 'https://b:8443' })], 20);
    expect(memberOf(later, 'x')).toMatchObject({
      statusSince: { atMs: 10, witnessed: false },
      probe: { state: 'answering', observedAtMs: 15 },
    });
    expect(memberOf(later, 'b')).toBeUndefined();
  });
});

describe('the member list', () => {
  it("keeps the server's order and records the responding member", () => {
    const snapshot = withMembers(first, [listed('z'), listed('a')], 'a', 10);
    expect(snapshot.members.map(({ server_name }) => server_name)).toEqual(['z', 'a']);
    expect(snapshot.cluster.answeringMember).toBe('a');
    expect(withMembers(snapshot, [listed('z')], null, 20).cluster.answeringMember).toBeNull();
  });

  it('resets the probe of a member whose address changed', () => {
    const probed = withProbe(seen(first, [listed('a')], 10), 'https://a:8443', answered, 15);
    const moved = seen(probed, [listed('a', { url: 'https://elsewhere:8443' })], 20);
    expect(memberOf(moved, 'a')?.probe).toMatchObject({ state: 'pending', observedAtMs: null });
  });
});

describe('leadership', () => {
  const start = seen(first, [leading('a'), listed('b')], 10);

  it('has an unobserved start on the first poll', () => {
    expect(start.leadership).toEqual({ member: 'a', since: { atMs: 10, witnessed: false }, previous: null });
  });

  it('is unchanged while the leader stays the same', () => {
    expect(seen(start, [leading('a'), listed('b')], 20).leadership).toBe(start.leadership);
  });

  it('keeps the last leader until a new one is reported', () => {
    const nobody = seen(start, [listed('a'), listed('b')], 20);
    expect(nobody.leadership).toBe(start.leadership);
    expect(seen(nobody, [listed('a'), leading('b')], 30).leadership).toEqual({
      member: 'b',
      since: { atMs: 30, witnessed: true },
      previous: 'a',
    });
  });

  it('survives a rename of the leader', () => {
    expect(seen(start, [leading('x', { url: 'https://a:8443' }), listed('b')], 20).leadership).toEqual({
      member: 'x',
      since: { atMs: 10, witnessed: false },
      previous: null,
    });
  });

  it('is unset until a leader is reported', () => {
    const nobody = seen(first, [listed('a')], 10);
    expect(nobody.leadership).toBeNull();
    expect(seen(nobody, [leading('a')], 20).leadership?.since).toEqual({ atMs: 20, witnessed: true });
  });
});

describe('a probe', () => {
  const start = seen(first, [listed('a'), listed('b')], 10);
  const probe = (snapshot: ClusterSnapshot) => memberOf(snapshot, 'a')?.probe;
  const probed = (snapshot: ClusterSnapshot, finding: ProbeFinding, atMs: number): ClusterSnapshot =>
    withProbe(snapshot, 'https://a:8443', finding, atMs);

  it('is pending until the first result', () => {
    expect(probe(start)).toEqual({
      state: 'pending',
      latencyMs: null,
      version: null,
      failure: null,
      observedAtMs: null,
      since: { atMs: 10, witnessed: false },
    });
  });

  it('records latency and version on success', () => {
    expect(probe(probed(start, answered, 20))).toEqual({
      state: 'answering',
      latencyMs: 2.3,
      version: '5.0.2',
      failure: null,
      observedAtMs: 20,
      since: { atMs: 20, witnessed: false },
    });
  });

  it('keeps its start time until its state changes, then marks it observed', () => {
    const [begin, again, end] = [START_MS + 20, START_MS + 30, START_MS + 40];
    const twice = probed(probed(start, answered, begin), answered, again);
    expect(probe(twice)).toMatchObject({ observedAtMs: again, since: { atMs: begin, witnessed: false } });
    const silent = probed(twice, failed('timeout'), end);
    expect(probe(silent)).toMatchObject({
      state: 'silent',
      latencyMs: null,
      version: '5.0.2',
      failure: { kind: 'timeout' },
      since: { atMs: end, witnessed: true },
    });
    expect(probe(probed(silent, failed('refused'), end + 10))?.since.atMs).toBe(end);
    const later = { ...twice, watchedSinceMs: again + 1 };
    expect(probe(probed(later, failed('timeout'), end))?.since).toEqual({ atMs: end, witnessed: false });
  });

  it.each([
    ['refused', 'silent'],
    ['unreachable', 'silent'],
    ['dns', 'silent'],
    ['timeout', 'silent'],
    ['tls-timeout', 'silent'],
    ['reset', 'silent'],
    ['pin-mismatch', 'wrong'],
    ['untrusted', 'wrong'],
    ['not-clustered', 'wrong'],
    ['other-member', 'wrong'],
    ['lxd-error', 'wrong'],
    ['garbage', 'wrong'],
  ] as const)('maps the failure %s to the state %s', (kind, state) => {
    expect(probe(probed(start, failed(kind), 20))?.state).toBe(state);
  });

  it('updates only its own member, and none if that member has left', () => {
    expect(memberOf(probed(start, answered, 20), 'b')?.probe.state).toBe('pending');
    expect(withProbe(start, 'https://gone:8443', answered, 20)).toEqual(start);
  });
});

describe('a member that joins', () => {
  const start = seen(first, [leading('a')], START_MS);
  const joined = seen(start, [leading('a'), listed('b')], START_MS + 1000);
  const probed = (snapshot: ClusterSnapshot, finding: ProbeFinding, afterMs: number, name = 'b') =>
    withProbe(snapshot, `https://${name}:8443`, finding, START_MS + afterMs);
  const stateOf = (snapshot: ClusterSnapshot, name = 'b') => memberOf(snapshot, name)?.probe.state;

  it.each(['untrusted', 'forbidden'] as const)(
    'is joining while its probe is %s, but not for long',
    (kind) => {
      const early = probed(joined, failed(kind), 25_000);
      expect(statusOf(early, START_MS + 26_000)).toEqual({ state: 'pending', word: 'joining' });
      expect(stateOf(probed(early, failed(kind), 31_000))).toBe('wrong');
    },
  );

  it('is reported if it rejects the certificate after it has accepted it', () => {
    expect(stateOf(probed(probed(joined, answered, 2000), failed('untrusted'), 3000))).toBe('wrong');
  });

  it('is reported at once if it is silent or has another certificate', () => {
    expect(stateOf(probed(joined, failed('timeout'), 2000))).toBe('silent');
    expect(stateOf(probed(joined, failed('pin-mismatch'), 2000))).toBe('wrong');
  });

  it('is not one that the first list had, or whose address has changed', () => {
    expect(stateOf(probed(joined, failed('untrusted'), 2000, 'a'), 'a')).toBe('wrong');
    const moved = seen(joined, [leading('a'), listed('b', { url: 'https://c:8443' })], START_MS + 2000);
    expect(stateOf(probed(moved, failed('untrusted'), 3000, 'c'))).toBe('wrong');
  });

  function statusOf(snapshot: ClusterSnapshot, nowMs: number) {
    const member = memberOf(snapshot, 'b');
    return member && probeStatusOf(member.probe, snapshot, nowMs);
  }
});
