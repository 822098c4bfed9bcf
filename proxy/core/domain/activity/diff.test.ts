import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Change, ChangeKind } from '#core/wire/change.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import { snapshots } from '../testing/arbitraries.ts';
import { one, three, two } from '../testing/reasons.ts';
import {
  NOW_MS,
  NO_HEARTBEAT,
  OTHER_PIN,
  PIN,
  SECOND,
  type SnapshotOverrides,
  answering,
  failed,
  member,
  notProbed,
  offline,
  pendingPart,
  presentedBy,
  silent,
  snapshotOf,
  wrong,
} from '../testing/snapshots.ts';
import { diff } from './diff.ts';

/** Excludes verdict changes, which are tested separately. */
const changesOf = (before: SnapshotOverrides, after: SnapshotOverrides): Change[] =>
  diff(snapshotOf(before), snapshotOf(after)).filter(({ kind }) => kind !== 'verdict');

/** The changes caused by modifying node-3. */
const turning = (differs: Partial<Member>, from: Partial<Member> = {}): Change[] =>
  changesOf(
    { members: [one, two, { ...three, ...from }] },
    { members: [one, two, { ...three, ...differs }] },
  );

const change = (
  kind: ChangeKind,
  about: string | null,
  before: string | null,
  after: string | null,
  note: string | null = null,
): Change => ({
  atMs: NOW_MS,
  kind,
  member: about,
  before,
  after,
  note,
  sinceMs: null,
});

describe('member changes', () => {
  it.each<[ChangeKind, Partial<Member>, string, string]>([
    ['status', { status: 'Evacuated', message: '' }, 'Online', 'Evacuated'],
    ['roles', { roles: ['database', 'ovn-chassis'] }, 'database', 'database, ovn-chassis'],
    ['roles', { roles: [] }, 'database', ''],
    ['groups', { groups: ['gpu', 'default'] }, 'default', 'default, gpu'],
    ['failure-domain', { failure_domain: 'rack-2' }, 'default', 'rack-2'],
    ['description', { description: 'loud' }, '', 'loud'],
    [
      'config',
      { config: { 'user.b': '2', 'scheduler.instance': 'manual' } },
      '',
      'scheduler.instance=manual, user.b=(new value)',
    ],
    ['architecture', { architecture: 'aarch64' }, 'x86_64', 'aarch64'],
    ['url', { url: 'https://10.0.0.3:8443' }, three.url, 'https://10.0.0.3:8443'],
  ])('reports a change of %s', (kind, differs, before, after) => {
    expect(turning(differs)).toMatchObject([{ kind, member: 'node-3', before, after }]);
  });

  it('reports a status change with the message as evidence', () => {
    const { message } = offline('node-3');
    expect(turning({ status: 'Offline', message })).toEqual([
      change('status', 'node-3', 'Online', 'Offline', NO_HEARTBEAT),
    ]);
  });

  it('reports a message change unless only its numbers differ', () => {
    const from = { status: 'Offline', message: 'No heartbeat for 20.4s (2026-11-23 03:12:07)' };
    expect(turning({ ...from, message: 'No heartbeat for 21s (2026-11-23 03:12:07)' }, from)).toEqual([]);
    expect(turning({ ...from, message: 'Waiting for other members' }, from)).toEqual([
      change('message', 'node-3', from.message, 'Waiting for other members'),
    ]);
  });

  it('ignores latency, timestamps and the order of roles and groups', () => {
    expect(turning({ statusSince: { atMs: NOW_MS, witnessed: true } })).toEqual([]);
    expect(turning({ probe: { ...answering({ forMs: 0, ageMs: SECOND }), latencyMs: 900 } })).toEqual([]);
    const lists = { roles: ['event-hub', 'database'], groups: ['b', 'a'], config: { a: '1', b: '2' } };
    const reversed = { roles: ['database', 'event-hub'], groups: ['a', 'b'], config: { b: '2', a: '1' } };
    expect(turning(reversed, lists)).toEqual([]);
  });

  it('reports a config change even if both values format identically', () => {
    expect(turning({ config: { a: '1', b: '2' } }, { config: { a: '1, b=2' } })).toHaveLength(1);
  });

  it('does not report leadership as a role change', () => {
    expect(turning({ roles: ['database-leader', 'database'] })).toEqual([]);
  });

  it('reports when a member stops or starts responding', () => {
    expect(turning({ probe: silent() })).toEqual([
      change('answering', 'node-3', 'answering', 'silent', 'timeout happened'),
    ]);
    expect(turning({ probe: answering() }, { probe: wrong('garbage') })).toEqual([
      change('answering', 'node-3', 'wrong', 'answering'),
    ]);
  });

  it('reports a version change only if both versions are known', () => {
    expect(turning({ probe: { ...answering(), version: '6.2' } })).toEqual([
      change('version', 'node-3', '6.1', '6.2'),
    ]);
    expect(turning({ probe: { ...answering(), version: null } })).toEqual([]);
  });

  it('ignores the first probe result', () => {
    expect(turning({ probe: silent() }, { probe: notProbed() })).toEqual([]);
  });
});

describe('member list changes', () => {
  it('reports added and removed members', () => {
    const four = member('node-4', { roles: [] });
    expect(changesOf({}, { members: [one, two, three, four] })).toEqual([
      change('member-added', 'node-4', null, four.url),
    ]);
    expect(changesOf({}, { members: [one, two] })).toEqual([
      change('member-removed', 'node-3', three.url, null),
    ]);
  });

  it("detects a rename by URL and reports the member's other changes", () => {
    const renamed = { ...three, server_name: 'node-c', status: 'Blocked', message: 'old' };
    expect(changesOf({}, { members: [renamed, one, two] })).toEqual([
      change('member-renamed', 'node-c', 'node-3', 'node-c'),
      change('status', 'node-c', 'Online', 'Blocked', 'old'),
    ]);
  });

  it('matches members by URL when names are reused or swapped', () => {
    const as = (of: Member, server_name: string): Member => ({ ...of, server_name });
    expect(changesOf({}, { members: [as(one, 'node-x'), as(two, 'node-1'), three] })).toEqual([
      change('member-renamed', 'node-x', 'node-1', 'node-x'),
      change('member-renamed', 'node-1', 'node-2', 'node-1'),
    ]);
    expect(changesOf({}, { members: [as(one, 'node-2'), as(two, 'node-1'), three] })).toEqual([
      change('member-renamed', 'node-2', 'node-1', 'node-2'),
      change('member-renamed', 'node-1', 'node-2', 'node-1'),
    ]);
  });

  it("reports a member that shares an existing member's URL as added", () => {
    const twin = member('node-4', { url: three.url });
    expect(changesOf({}, { members: [one, two, three, twin] })).toEqual([
      change('member-added', 'node-4', null, three.url),
    ]);
  });

  it('ignores the order', () => {
    expect(changesOf({}, { members: [three, one, two] })).toEqual([]);
  });

  it('reports nothing for the first member list', () => {
    expect(changesOf({ members: [], parts: { members: pendingPart } }, {})).toEqual([]);
  });
});

describe('cluster changes', () => {
  const leads = (name: string) => ({
    leadership: { member: name, previous: null, since: { atMs: NOW_MS, witnessed: true } },
  });

  it('reports a new leader, but not a renamed one', () => {
    expect(changesOf(leads('node-1'), leads('node-2'))).toEqual([
      change('leader', 'node-2', 'node-1', 'node-2'),
    ]);
    expect(changesOf(leads('node-1'), { leadership: null })).toEqual([]);
    expect(changesOf({ leadership: null }, leads('node-1'))).toEqual([]);
    const renamed = { members: [{ ...one, server_name: 'node-a' }, two, three] };
    expect(changesOf(leads('node-1'), { ...renamed, ...leads('node-a') }).map(({ kind }) => kind)).toEqual([
      'member-renamed',
    ]);
  });

  it('reports group changes once the groups are known', () => {
    const gpu = { groups: ['gpu', 'default'].map((name) => ({ name, description: '', members: [] })) };
    expect(changesOf({}, gpu)).toEqual([change('cluster-groups', null, 'default', 'default, gpu')]);
    expect(changesOf({ groups: [], parts: { groups: pendingPart } }, gpu)).toEqual([]);
    expect(changesOf({ groups: gpu.groups.toReversed() }, gpu)).toEqual([]);
  });

  it('reports a new certificate, and a new pin once it is accepted', () => {
    const trust = (pin: string | null) => ({ trust: { pin, grant: null, others: [] } });
    const changed = { trust: presentedBy('node-1', 'node-2') };
    const kinds = (before: SnapshotOverrides, after: SnapshotOverrides) =>
      changesOf(before, after).filter(({ kind }) => kind === 'certificate' || kind === 'pin');
    const seen = change('certificate', null, PIN, OTHER_PIN, expect.stringContaining('sends no requests'));
    expect(kinds(trust(PIN), changed)).toEqual([seen]);
    expect(kinds(changed, changed)).toEqual([]);
    const accepted = change('pin', null, PIN, OTHER_PIN, 'accepted in the configuration');
    expect(kinds(changed, trust(OTHER_PIN))).toEqual([accepted]);
    expect(kinds(changed, trust(PIN)).map(({ after }) => after)).toEqual([PIN]);
    // Neither a mismatch on a single member nor an unrecorded pin counts as a change.
    expect(kinds(trust(PIN), { trust: presentedBy('node-1') })).toEqual([]);
    expect(kinds(trust(null), trust(PIN))).toEqual([]);
  });

  it.each([
    ['server', '/1.0'],
    ['cluster', 'cluster'],
    ['members', 'member list'],
    ['groups', 'cluster groups'],
  ] as const)('reports when reading %s fails and recovers', (part, name) => {
    const failing = { parts: { [part]: failed('lxd-error', SECOND) } };
    expect(changesOf({}, failing)).toEqual([change('part', null, name, 'failed', 'lxd-error happened')]);
    expect(changesOf(failing, {})).toEqual([change('part', null, name, 'answered again')]);
    expect(changesOf({ parts: { [part]: pendingPart } }, failing)).toEqual([]);
  });

  it('reports a verdict change with its sentence, except for the first verdict', () => {
    const after = snapshotOf({ members: [one, two, offline('node-3')] });
    const verdicts = (before: SnapshotOverrides) =>
      diff(snapshotOf(before), after).filter(({ kind }) => kind === 'verdict');
    expect(verdicts({})).toEqual([
      change('verdict', null, 'ok', 'degraded', 'node-3 has been offline for 4 min.'),
    ]);
    expect(verdicts({ members: [], parts: { members: pendingPart, server: pendingPart } })).toEqual([]);
  });
});

describe('for any two snapshots', () => {
  const later = snapshots.map((snapshot) => ({ ...snapshot, observedAtMs: NOW_MS + SECOND }));
  const names = (snapshot: ClusterSnapshot) => snapshot.members.map((each) => each.server_name).toSorted();

  /** Randomizes names and addresses to produce unchanged, renamed and new members. */
  const shuffled = fc
    .tuple(later, fc.array(fc.tuple(fc.nat(12), fc.nat(12)), { minLength: 10, maxLength: 10 }))
    .map(([snapshot, spots]) => {
      const taken = new Map(
        snapshot.members.map((each, i) => {
          const [name, host] = spots[i] ?? [i, i];
          return [
            name,
            { ...each, server_name: `node-${name}`, url: `https://node-${host}.example:8443` },
          ] as const;
        }),
      );
      return { ...snapshot, members: [...taken.values()] };
    });

  it('a snapshot compared with itself has no changes', async () => {
    await fc.assert(
      fc.property(snapshots, (snapshot) => {
        expect(diff(snapshot, structuredClone(snapshot))).toEqual([]);
      }),
    );
  });

  it('additions, removals and renames turn the old names into the new ones', async () => {
    await fc.assert(
      fc.property(snapshots, shuffled, (before, after) => {
        fc.pre(before.parts.members.observedAtMs !== null);
        const left = new Set(names(before));
        for (const { kind, member: name, before: was } of diff(before, after)) {
          if (kind === 'member-removed') expect(left.delete(name ?? '')).toBe(true);
          if (kind === 'member-renamed') expect(left.delete(was ?? '')).toBe(true);
        }
        for (const { kind, member: name } of diff(before, after)) {
          if (kind !== 'member-added' && kind !== 'member-renamed') continue;
          expect(left).not.toContain(name);
          left.add(name ?? '');
        }
        expect([...left].toSorted()).toEqual(names(after));
      }),
    );
  });

  it('reversing the order swaps additions and removals', async () => {
    const count = (changes: Change[], wanted: ChangeKind) =>
      changes.filter(({ kind }) => kind === wanted).length;
    await fc.assert(
      fc.property(snapshots, shuffled, (before, after) => {
        fc.pre(before.parts.members.observedAtMs !== null && after.parts.members.observedAtMs !== null);
        const [there, back] = [diff(before, after), diff(after, before)];
        expect(count(there, 'member-added')).toBe(count(back, 'member-removed'));
        expect(count(there, 'member-removed')).toBe(count(back, 'member-added'));
        expect(count(there, 'member-renamed')).toBe(count(back, 'member-renamed'));
      }),
    );
  });

  it('changes have the later timestamp and, except for config, differing values', async () => {
    await fc.assert(
      fc.property(snapshots, shuffled, (before, after) => {
        for (const each of diff(before, after)) {
          expect(each.atMs).toBe(after.observedAtMs);
          if (each.kind !== 'config') expect(each.before).not.toBe(each.after);
        }
      }),
    );
  });
});

describe('a change during a data gap', () => {
  const HOUR = 3600 * SECOND;
  const seen = snapshotOf({ members: [one, two, three], leadership: null });
  const later = (differs: SnapshotOverrides = {}): ClusterSnapshot => {
    const { members, ...parts } = snapshotOf({ members: [one, two, three], leadership: null, ...differs });
    const observedAtMs = NOW_MS + HOUR;
    return {
      ...parts,
      observedAtMs,
      parts: { ...parts.parts, members: { ...parts.parts.members, observedAtMs } },
      members: members.map((each) => ({ ...each, probe: { ...each.probe, observedAtMs } })),
    };
  };

  it('includes the time of the last observation before it', () => {
    const moved = { ...three, description: 'moved', probe: { ...silent(), observedAtMs: NOW_MS } };
    expect(
      diff(seen, later({ members: [one, moved] })).filter(({ kind }) => kind !== 'verdict'),
    ).toMatchObject([
      { kind: 'member-removed', member: 'node-2', atMs: NOW_MS + HOUR, sinceMs: NOW_MS },
      { kind: 'description', member: 'node-3', atMs: NOW_MS + HOUR, sinceMs: NOW_MS },
      { kind: 'answering', member: 'node-3', atMs: NOW_MS + HOUR, sinceMs: NOW_MS },
    ]);
  });

  it('is compared with the last verdict, however old', () => {
    const was = { atMs: NOW_MS, level: 'critical', sentence: 'Quorum is lost.' } as const;
    const is = { atMs: NOW_MS + HOUR, level: 'ok', sentence: 'All is well.' } as const;
    expect(diff(later(), later(), was, is)).toMatchObject([
      { kind: 'verdict', before: 'critical', after: 'ok', sinceMs: NOW_MS },
    ]);
    expect(diff(later(), later(), null, is)).toEqual([]);
  });
});
