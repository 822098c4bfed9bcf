import { describe, expect, it } from 'vitest';
import type { Member } from '#core/wire/snapshot.ts';
import { NO_SPARE_VOTER } from '../account/spare-voters.ts';
import { assessQuorum } from '../database/quorum.ts';
import { detectProblems } from '../problems/detect.ts';
import { situationOf } from '../problems/situation.ts';
import { problemOf } from '../testing/problem-records.ts';
import {
  MINUTE,
  NOW_MS,
  SECOND,
  answering,
  blocked,
  evacuated,
  failed,
  offline,
  online,
  shuttingDownFor,
  silent,
  snapshotOf,
  wrong,
} from '../testing/snapshots.ts';
import { assessmentOf } from './assessment.ts';

const voters = [online('node-1', ['database-leader']), online('node-3', ['database-voter'])];
const briefingOf = (...others: Member[]) =>
  assessmentOf(snapshotOf({ members: [...voters, ...others] })).briefing;

describe('a member whose vote LXD 6 has taken away', () => {
  const dead = offline('node-2', MINUTE, { roles: [], probe: silent() });
  const stopping = offline('node-2', SECOND, {
    roles: [],
    probe: answering(),
    disruption: shuttingDownFor(MINUTE),
  });

  it.each([
    ['degraded', 'node-2 is offline', dead],
    ['degraded', 'node-2 is shutting down', stopping],
    ['ok', 'node-2 is evacuated', evacuated('node-2', MINUTE, { roles: [] })],
  ])('is %s, with "%s" as the headline and no spare voter', (level, title, member) => {
    const [headline, ...others] = briefingOf(member);
    expect(headline).toMatchObject({ level, title, detail: expect.stringContaining(NO_SPARE_VOTER) });
    expect(others.filter((each) => each.level !== 'notice')).toEqual([]);
  });

  it('leaves a spare voter if another member has taken over', () => {
    expect(briefingOf(dead, online('node-4', ['database-voter']))[0]?.detail).not.toContain(NO_SPARE_VOTER);
  });

  it.each([
    ['notice', 0],
    ['degraded', 3 * SECOND],
  ])('is %s if it still responds %i ms later', (level, agoMs) => {
    const problems = [{ ...problemOf('few-voters'), level: 'notice' as const, seenAtMs: NOW_MS - agoMs }];
    const snapshot = snapshotOf({ members: [...voters, online('node-2', [])], problems });
    expect([...detectProblems(situationOf(snapshot, NOW_MS)).values()]).toMatchObject([
      { code: 'few-voters', level },
    ]);
  });
});

describe('a database that fails while two voters wait for the upgrade of the third', () => {
  const waiting = ['node-1', 'node-2'].map((name) =>
    blocked(name, 'LXD version is newer than other members', { probe: silent({}, 'tls-timeout') }),
  );

  it.each([
    ['unknown', 'has not responded to its probe yet', silent({ forMs: 8 * SECOND }, 'refused')],
    ['unknown', 'has just restarted', answering({ forMs: 0 })],
    ['unknown', 'still runs the old daemon', answering()],
  ])('has its quorum %s if the third %s', (state, _title, probe) => {
    const members = [...waiting, blocked('node-3', 'LXD version is older than other members', { probe })];
    const snapshot = snapshotOf({ members, parts: { members: failed('timeout', 10 * SECOND) } });
    expect(assessQuorum(snapshot, NOW_MS).state).toBe(state);
  });

  it('is critical once that has lasted longer than an election', () => {
    const members = [...waiting, blocked('node-3', 'LXD version is older than other members')];
    const snapshot = snapshotOf({ members, parts: { members: failed('timeout', 61 * SECOND) } });
    expect(assessmentOf(snapshot).briefing[0]?.level).toBe('critical');
  });
});

it.each([
  ['The cluster is being upgraded', SECOND],
  ['node-2 is sending unexpected responses', MINUTE],
])('leads with "%s" if a daemon has returned errors for %i ms during an upgrade', (title, forMs) => {
  const members = [
    blocked('node-1', 'LXD version is newer than other members', { probe: silent({}, 'tls-timeout') }),
    blocked('node-2', 'LXD version is older than other members', { probe: wrong('lxd-error', { forMs }) }),
    blocked('node-3', 'LXD version is older than other members', { roles: ['database-leader', 'database'] }),
  ];
  expect(assessmentOf(snapshotOf({ members })).briefing[0]?.title).toBe(title);
});
