import { expect, it } from 'vitest';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { listFailing, third, three } from '../testing/reasons.ts';
import {
  DAY,
  MINUTE,
  NOW_MS,
  SECOND,
  type SnapshotOverrides,
  answering,
  blocked,
  evacuated,
  failed,
  offline,
  shuttingDownFor,
  silent,
  snapshotOf,
  vitals,
  wrong,
} from '../testing/snapshots.ts';
import { assess } from '../verdict/assess.ts';
import { asUnobserved, isFlapping } from './record.ts';
import { trackProblems } from './tracker.ts';

const track = (...steps: [agoMs: number, scene: SnapshotOverrides][]): ClusterSnapshot =>
  steps.reduce(
    (before, [agoMs, scene]) => trackProblems(before, snapshotOf({ ...scene, observedAtMs: NOW_MS - agoMs })),
    snapshotOf(),
  );
const recordOf = ({ problems }: ClusterSnapshot, key: string) => problems?.find((each) => each.key === key);
const down = (forMs: number) => third({ ...three, probe: silent({ forMs }) });
const back = (forMs: number) => third({ ...three, probe: answering({ forMs }) });
const pool = (usedBytes: number) =>
  third({ ...three, vitals: vitals({ fullestPool: { name: 'local', usedBytes, totalBytes: 100 } }) });

it('records the phases of an outage as one interval that ends with the first response', () => {
  const listed = offline('node-3', 40 * SECOND, { probe: silent({ forMs: MINUTE }) });
  const snapshot = track(
    [MINUTE, down(MINUTE)],
    [40 * SECOND, third(listed)],
    [8 * SECOND, third({ ...listed, probe: answering({ forMs: 8 * SECOND }) })],
    [0, back(8 * SECOND)],
  );
  expect(snapshot.problems).toMatchObject([{ since: { atMs: NOW_MS - MINUTE }, worst: { code: 'offline' } }]);
  expect(snapshot.problems?.[0]?.end).toEqual({ atMs: NOW_MS - 8 * SECOND, outcome: 'recovered' });
});

it('keeps a Blocked member that was reported before the upgrade was recognized until it is unblocked', () => {
  const cluster = { ...snapshotOf().cluster, product: 'incus' as const };
  const behind = snapshotOf({ cluster, ...third(blocked('node-3', 'Needs updating to newer version')) });
  expect(behind.upgrade?.phase).toBe('working');
  const { upgrade: _upgrade, ...unrecognized } = behind;
  const reported = trackProblems(snapshotOf(), unrecognized);
  const continued = trackProblems(reported, behind);
  expect(recordOf(continued, 'blocked/node-3')?.state).toBe('present');
  expect(recordOf(continued, 'blocked/node-3')?.end).toBeUndefined();
  const unblocked = trackProblems(continued, snapshotOf({ cluster }));
  expect(recordOf(unblocked, 'blocked/node-3')?.end?.outcome).toBe('recovered');
});

it('keeps the verdict degraded until a full pool has been read again', () => {
  const unread = track([5 * MINUTE, pool(99)], [0, {}]);
  expect(assess(unread, NOW_MS)).toMatchObject({ level: 'degraded', reasons: [{ code: 'pool-full' }] });
  expect(assess(trackProblems(unread, snapshotOf(pool(10))), NOW_MS).level).toBe('ok');
});

it('stores an end within a data gap as a bound', () => {
  const stored = track([DAY, pool(99)]);
  const restored = {
    ...stored,
    problems: (stored.problems ?? []).map((each) => asUnobserved(each, NOW_MS - DAY)),
  };
  expect(trackProblems(restored, snapshotOf(pool(10))).problems).toMatchObject([
    { end: { afterMs: NOW_MS - DAY, atMs: NOW_MS } },
  ]);
});

it('attributes an election to the failed member, but not a quorum loss', () => {
  const electing = track([0, listFailing('blocked', 2, SECOND)]);
  expect(recordOf(electing, 'cluster/electing')?.causedBy).toBe('member-down/node-3');
  const lost = trackProblems(electing, snapshotOf(listFailing('blocked', 1, SECOND)));
  expect(recordOf(lost, 'cluster/electing')?.end?.outcome).toBe('superseded');
  expect(recordOf(lost, 'cluster/database')).not.toHaveProperty('causedBy');
});

it('records downtime after an evacuation as planned, unless healing evacuated the member', () => {
  const member = evacuated('node-3', MINUTE, { probe: silent({ forMs: SECOND }) });
  expect(track([0, third(member)]).problems).toMatchObject([{ code: 'down-for-maintenance', planned: true }]);
  const { problems = [] } = track([0, third({ ...member, evacuatedBy: 'cluster' })]);
  expect(problems.map(({ code, planned }) => [code, planned])).toEqual([
    ['healed', undefined],
    ['evacuated-silent', undefined],
  ]);
});

it('reports flapping from the third occurrence', () => {
  const steps = [50, 40, 30, 20, 10].map((agoS, index): [number, SnapshotOverrides] => [
    agoS * SECOND,
    (index % 2 === 0 ? down : back)(agoS * SECOND),
  ]);
  expect(track(...steps.slice(0, 3)).problems?.map(isFlapping)).toEqual([false]);
  expect(track(...steps).problems?.map(isFlapping)).toEqual([true]);
});

it('counts an outage once if the cluster reports it after its end', () => {
  const late = offline('node-3', 0, { probe: answering({ forMs: 2 * SECOND }) });
  const snapshot = track([20 * SECOND, down(20 * SECOND)], [2 * SECOND, back(2 * SECOND)], [0, third(late)]);
  expect(snapshot.problems).toMatchObject([{ state: 'recovering', since: { atMs: NOW_MS - 2 * SECOND } }]);
  expect(snapshot.problems?.[0]).not.toHaveProperty('earlierStarts');
});

it('does not apply recorded problems to a snapshot that has become stale', () => {
  for (const scene of [{}, down(MINUTE), { parts: { members: failed('blocked', SECOND) } }])
    expect(assess(track([0, scene]), NOW_MS + MINUTE).reasons).toMatchObject([{ code: 'unreachable' }]);
});

it('reports a dead member, but no quorum loss, while the others reject the certificate', () => {
  const members = snapshotOf().members.map((member, index) => ({
    ...member,
    probe: index === 2 ? silent() : wrong('untrusted'),
  }));
  const rejected = failed('untrusted', MINUTE);
  const { problems } = track([0, { members, parts: { members: rejected, server: rejected } }]);
  expect(problems?.map(({ code }) => code)).toEqual(['not-trusted', 'silent']);
  const early = track([0, { members, parts: { members: failed('blocked', SECOND) } }]);
  expect(recordOf(early, 'cluster/database')).toBeUndefined();
});

it('records no planned work while healing is still evacuating a member', () => {
  const member = evacuated('node-3', SECOND, {
    status: 'Evacuating',
    evacuatedBy: 'cluster',
    probe: silent(),
  });
  expect(track([0, third(member)]).problems?.map(({ code }) => code)).toEqual(['healed', 'evacuated-silent']);
});

it('stores the removal of a member as a bound if the member list was unreadable', () => {
  const unreadable = { ...down(2 * MINUTE), parts: { members: failed('untrusted', MINUTE) } };
  const snapshot = track([0, unreadable], [0, { members: snapshotOf().members.slice(0, 2) }]);
  expect(recordOf(snapshot, 'member-down/node-3')?.end).toEqual({
    afterMs: NOW_MS - MINUTE,
    atMs: NOW_MS,
    outcome: 'removed',
  });
});

it.each([
  ['no', undefined],
  ['an', { lastSeenAtMs: NOW_MS - DAY, backAtMs: NOW_MS - DAY + MINUTE }],
])('bounds an outage by the data gap before the first probe, with %s earlier outage', (_title, earlier) => {
  const since = { atMs: NOW_MS, witnessed: false };
  const { outage, ...old } = shuttingDownFor(DAY);
  const member = offline('node-3', 0, {
    statusSince: since,
    probe: { ...answering({ ageMs: MINUTE }), since },
    ...(earlier && outage && { disruption: { ...old, phase: 'over', outage: { ...outage, ...earlier } } }),
  });
  const snapshot = track([0, { ...third(member), watchedSinceMs: NOW_MS - SECOND }]);
  expect(recordOf(snapshot, 'member-down/node-3')?.since).toEqual({ ...since, afterMs: NOW_MS - MINUTE });
});

const crashed = (agoMs: number, watched: boolean): SnapshotOverrides => {
  const since = { atMs: NOW_MS - agoMs, witnessed: true };
  return {
    instanceProblems: [{ project: 'default', name: 'db', kind: 'stopped', member: 'node-2', since, watched }],
  };
};

it.each([
  ['unwatched and watched again', true, 'instance/db'],
  ['watched and unwatched again', false, 'notice/instance/db'],
])('keeps the time of a crash if its instance is %s', (_change, watched, key) => {
  const snapshot = track(
    [3 * MINUTE, crashed(3 * MINUTE, watched)],
    [2 * MINUTE, crashed(3 * MINUTE, !watched)],
    [0, crashed(3 * MINUTE, watched)],
  );
  expect(recordOf(snapshot, key)?.since).toEqual({ atMs: NOW_MS - 3 * MINUTE, witnessed: true });
});

it('does not begin a problem before the recovery from the previous one', () => {
  const snapshot = track(
    [3 * MINUTE, crashed(3 * MINUTE, true)],
    [2 * MINUTE, {}],
    [0, crashed(3 * MINUTE, true)],
  );
  expect(recordOf(snapshot, 'instance/db')?.since.atMs).toBe(NOW_MS - 2 * MINUTE);
});
