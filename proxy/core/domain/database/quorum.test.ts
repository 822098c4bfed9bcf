import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ClusterSnapshot, FailureKind, Member } from '#core/wire/snapshot.ts';
import { allReportedOffline } from '../conditions.ts';
import { isFresh } from '../freshness.ts';
import { VOTER_ROLES, snapshots } from '../testing/arbitraries.ts';
import {
  MINUTE,
  NOW_MS,
  SECOND,
  STILL_FRESH_MS,
  TOO_OLD_MS,
  answering,
  evacuated,
  failed,
  memberRow,
  member,
  notProbed,
  offline,
  ok,
  online,
  pendingPart,
  silent,
  snapshotOf,
  threeHealthy,
  wrong,
} from '../testing/snapshots.ts';
import { assessQuorum, mayBeElecting } from './quorum.ts';

const quorumOf = (scene: Parameters<typeof snapshotOf>[0]) => assessQuorum(snapshotOf(scene), NOW_MS);
const row = (present: number, voters: number): Member[] =>
  memberRow(voters, (name, number) => (number > present ? offline(name) : online(name)));

describe('quorum with a fresh member list', () => {
  it.each([
    [1, 1, 'Quorum holds, 1 of 1 voter up: losing it stops the cluster database.'],
    [2, 2, 'Quorum holds, 2 of 2 voters up: losing one stops the cluster database.'],
    [3, 3, 'Quorum holds, 3 of 3 voters up: can lose 1.'],
    [2, 3, 'Quorum holds, 2 of 3 voters up: losing one more stops the cluster database.'],
    [4, 4, 'Quorum holds, 4 of 4 voters up: can lose 1.'],
    [5, 5, 'Quorum holds, 5 of 5 voters up: can lose 2.'],
    [4, 5, 'Quorum holds, 4 of 5 voters up: can lose 1 more.'],
    [6, 7, 'Quorum holds, 6 of 7 voters up: can lose 2 more.'],
    [1, 3, 'Quorum holds, since the member list is available, but only 1 of 3 voters is certain to be up.'],
    [2, 5, 'Quorum holds, since the member list is available, but only 2 of 5 voters are certain to be up.'],
  ])('holds with %i of %i voters present', (present, voters, sentence) => {
    const headroom = Math.max(0, present - Math.floor(voters / 2) - 1);
    expect(quorumOf({ members: row(present, voters) })).toMatchObject({
      state: 'holds',
      voters,
      present,
      headroom,
      sentence,
    });
  });

  it('counts an evacuated voter as present unless its probe fails', () => {
    const [one, two] = threeHealthy();
    const away = evacuated('node-3');
    const members = [one, two, away].flatMap((each) => each ?? []);
    expect(quorumOf({ members }).present).toBe(3);
    expect(quorumOf({ members: [...members.slice(0, 2), { ...away, probe: silent() }] }).present).toBe(2);
    expect(
      quorumOf({ members: [...members.slice(0, 2), { ...away, probe: wrong('garbage') }] }).present,
    ).toBe(2);
  });

  it('does not count stand-bys, spares or other roles as voters', () => {
    const others = [['database-standby'], [], ['event-hub'], ['database-client'], ['control-plane']];
    const members = [...threeHealthy(), ...others.map((roles, index) => online(`other-${index}`, roles))];
    expect(quorumOf({ members })).toMatchObject({ voters: 3, present: 3 });
  });

  it('is unknown if LXD lists no voter', () => {
    expect(quorumOf({ members: [online('node-1', [])] })).toMatchObject({
      state: 'unknown',
      voters: 0,
      sentence: 'Quorum unknown: no voter is known.',
    });
  });

  it('counts voters by probe if every member is reported Offline', () => {
    const members = [
      offline('node-1', MINUTE, { probe: answering() }),
      offline('node-2', MINUTE, { probe: answering() }),
      offline('node-3'),
    ];
    expect(quorumOf({ members })).toMatchObject({ state: 'holds', present: 2, headroom: 0 });
  });
});

describe('quorum when the member list fails but servers respond', () => {
  const failing = (kind: FailureKind, probes: Member['probe'][], ageMs = SECOND) =>
    quorumOf({
      members: probes.map((probe, index) => online(`node-${index + 1}`, undefined, { probe })),
      parts: { members: failed(kind, ageMs) },
    });

  it.each<FailureKind>(['blocked', 'timeout', 'lxd-error'])(
    'is unknown after %s if enough voters respond',
    (kind) => {
      expect(failing(kind, [answering(), answering(), silent()])).toMatchObject({
        state: 'unknown',
        present: 2,
        sentence: 'The cluster database does not respond: 2 of 3 voters reachable, 2 needed.',
      });
    },
  );

  it.each<FailureKind>(['blocked', 'timeout', 'lxd-error'])(
    'is lost after %s if too few voters respond',
    (kind) => {
      expect(failing(kind, [answering(), silent(), wrong('not-clustered')])).toMatchObject({
        state: 'lost',
        present: 1,
        needed: 2,
        headroom: 0,
        sentence: 'Quorum is lost: 1 of 3 voters reachable, 2 needed. The cluster database has stopped.',
      });
    },
  );

  it('is not lost if the list is only stale', () => {
    expect(failing('stale-view', [answering(), silent(), silent()])).toMatchObject({
      state: 'unknown',
      sentence: expect.stringContaining('outdated'),
    });
  });

  it('is not lost while voters have no fresh probe', () => {
    expect(failing('blocked', [answering(), silent(), notProbed()]).state).toBe('unknown');
    expect(failing('blocked', [answering(), silent(), silent({ ageMs: TOO_OLD_MS })]).state).toBe('unknown');
  });

  it('stops waiting for an election after a minute', () => {
    const probes = [answering(), answering(), answering()];
    expect(failing('blocked', probes, MINUTE).sentence).toContain('does not respond');
    expect(failing('blocked', probes, MINUTE + 1)).toMatchObject({
      state: 'unknown',
      sentence: 'Quorum unknown; 2 of 3 voters needed.',
    });
    expect(failing('blocked', [answering(), silent(), silent()], MINUTE + 1).state).toBe('lost');
  });

  it('is unknown if no voter is known', () => {
    expect(quorumOf({ members: [], parts: { members: failed('blocked', null) } }).state).toBe('unknown');
  });

  it('is unknown if the failure is unrelated to the database', () => {
    for (const kind of ['refused', 'reset', 'garbage', 'forbidden'] as const) {
      expect(failing(kind, [answering(), silent(), silent()], TOO_OLD_MS).state).toBe('unknown');
    }
  });

  it('is described correctly for zero reachable voters and a single voter', () => {
    const none = failing('blocked', [silent(), silent(), silent()]);
    expect(none.sentence).toContain('0 of 3 voters reachable, 2 needed');
    expect(failing('blocked', [silent()]).sentence).toContain('0 of 1 voter reachable, 1 needed');
    expect(failing('blocked', [answering()]).sentence).toContain('1 of 1 voter reachable, 1 needed');
  });
});

describe('quorum when no server responds', () => {
  it('is unknown even if the last list and response are seconds old', () => {
    const members = threeHealthy().map((each) => ({ ...each, probe: silent({ forMs: SECOND }) }));
    const parts = { members: failed('timeout', 2 * SECOND), server: failed('timeout', 2 * SECOND) };
    expect(quorumOf({ members, parts })).toMatchObject({ state: 'unknown', present: 0, headroom: 0 });
  });

  it('is unknown before the first member list', () => {
    expect(quorumOf({ members: [], parts: { members: pendingPart, server: pendingPart } }).state).toBe(
      'unknown',
    );
  });

  it('becomes unknown when the list is older than three poll intervals', () => {
    const stale = { probe: answering({ ageMs: TOO_OLD_MS }) };
    const members = threeHealthy().map((each) => ({ ...each, ...stale }));
    const at = (ageMs: number) => quorumOf({ members, parts: { members: ok(ageMs), server: ok(ageMs) } });
    expect(at(STILL_FRESH_MS)).toMatchObject({ state: 'holds', present: 3 });
    expect(at(TOO_OLD_MS)).toMatchObject({ state: 'unknown', present: 0 });
  });
});

describe('allReportedOffline', () => {
  it('is true only for a non-empty list of Offline members', () => {
    expect(allReportedOffline([])).toBe(false);
    expect(allReportedOffline(row(0, 3))).toBe(true);
    expect(allReportedOffline(row(1, 3))).toBe(false);
  });
});

const at = (snapshot: ClusterSnapshot) => assessQuorum(snapshot, NOW_MS);

/** Voters whose status and probe agree, with the role names of any server version. */
const undoubted = fc
  .array(
    fc.tuple(fc.constantFrom(...VOTER_ROLES), fc.constantFrom('Online', 'Evacuated', 'Blocked', 'Odd')),
    {
      minLength: 1,
      maxLength: 7,
    },
  )
  .map((voters) =>
    voters.map(([roles, status], i) => member(`node-${i + 1}`, { roles: [...roles], status })),
  );

describe('for every mix of voters, statuses, probes and lists', () => {
  it('the needed votes and headroom follow the majority rule', async () => {
    await fc.assert(
      fc.property(snapshots, (snapshot) => {
        const quorum = at(snapshot);
        const names = ['database', 'database-voter', 'database-leader'];
        const voters = snapshot.members.filter(({ roles }) => roles.some((role) => names.includes(role)));
        expect(quorum.voters).toBe(voters.length);
        expect(quorum.needed).toBe(Math.floor(quorum.voters / 2) + 1);
        expect(quorum.present).toBeGreaterThanOrEqual(0);
        expect(quorum.present).toBeLessThanOrEqual(quorum.voters);
        expect(quorum.headroom).toBe(Math.max(0, quorum.present - quorum.needed));
      }),
    );
  });

  it('a voter with a fresh failed probe is never counted as present', async () => {
    await fc.assert(
      fc.property(snapshots, (snapshot) => {
        const fresh = snapshot.members.filter(({ probe }) => isFresh(probe, snapshot, NOW_MS));
        const missing = fresh.filter(({ probe }) => probe.state === 'silent' || probe.state === 'wrong');
        const voters = snapshot.members.filter(({ roles }) =>
          roles.some((role) => /^database(-voter|-leader)?$/.test(role)),
        );
        const missingVoters = voters.filter((voter) => missing.includes(voter));
        expect(at(snapshot).present).toBeLessThanOrEqual(voters.length - missingVoters.length);
      }),
    );
  });

  it('quorum holds on a fresh, successful list and never on a stale one', async () => {
    await fc.assert(
      fc.property(snapshots, (snapshot) => {
        const { state, voters } = at(snapshot);
        const list = snapshot.parts.members;
        if (!isFresh(list, snapshot, NOW_MS)) expect(state).not.toBe('holds');
        else if (list.status === 'ok' && voters > 0) expect(state).toBe('holds');
      }),
    );
  });

  it('quorum is lost only if the list fails and too few voters can be up', async () => {
    await fc.assert(
      fc.property(snapshots, (snapshot) => {
        const quorum = at(snapshot);
        if (quorum.state !== 'lost') return;
        const notGone = snapshot.members.filter(
          ({ roles, probe }) =>
            roles.some((role) => /^database(-voter|-leader)?$/.test(role)) &&
            (!isFresh(probe, snapshot, NOW_MS) || probe.state === 'answering' || probe.state === 'pending'),
        );
        expect(notGone.length).toBeLessThan(quorum.needed);
        expect(quorum.voters).toBeGreaterThan(0);
        expect(snapshot.parts.members.status).toBe('failed');
        expect(snapshot.parts.members.failure?.kind).not.toBe('stale-view');
      }),
    );
  });

  it('the sentence matches the counts', async () => {
    await fc.assert(
      fc.property(snapshots, (snapshot) => {
        const { state, voters, present, needed, headroom, sentence } = at(snapshot);
        expect(sentence).toMatch(/^[A-Z].*[^.]\.$/);
        if (state === 'holds') expect(sentence).toContain(`${present} of ${voters} voter`);
        if (state === 'holds' && headroom > 1) expect(sentence).toContain(`can lose ${headroom}`);
        if (state === 'lost' || sentence.includes('does not respond'))
          expect(sentence).toContain(`${needed} needed`);
        if (state === 'unknown' && voters > 0) expect(sentence).toContain(`${needed} of ${voters} voter`);
      }),
    );
  });

  it('losing as many voters as the headroom keeps quorum, and one more loses it', async () => {
    await fc.assert(
      fc.property(undoubted, fc.iterator(fc.nat(), { minLength: Infinity }), (members, random) => {
        const { headroom } = at(snapshotOf({ members }));
        const order = members
          .map((each) => ({ name: each.server_name, key: random.next().value ?? 0 }))
          .toSorted((a, b) => a.key - b.key);
        const without = (count: number): ClusterSnapshot => {
          const lost = new Set(order.slice(0, count).map(({ name }) => name));
          const left = members.map((each) =>
            lost.has(each.server_name) ? { ...each, probe: silent() } : each,
          );
          return snapshotOf({ members: left, parts: { members: failed('blocked', SECOND) } });
        };
        expect(mayBeElecting(without(headroom), NOW_MS)).toBe(true);
        expect(at(without(headroom + 1)).state).toBe('lost');
      }),
    );
  });
});
