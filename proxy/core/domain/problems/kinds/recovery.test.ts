import { describe, expect, it } from 'vitest';
import { codesOf, one, spare, third, two, verdictOf } from '#core/domain/testing/reasons.ts';
import {
  MINUTE,
  NOW_MS,
  SECOND,
  answering,
  failed,
  offline,
  online,
  silent,
  snapshotOf,
} from '#core/domain/testing/snapshots.ts';
import { startedAt } from '#core/domain/testing/started-at.ts';
import type { FailureKind, Member } from '#core/wire/snapshot.ts';

const ago = (ms: number, witnessed = true) => ({ atMs: NOW_MS - ms, witnessed });
const dead = (name: string, forMs: number): Member => online(name, undefined, { probe: silent({ forMs }) });
const back = (name: string, forMs: number): Member =>
  online(name, undefined, { probe: answering({ forMs }) });

describe('the duration of an outage', () => {
  const late = (name: string, forMs: number) => offline(name, 4 * SECOND, { probe: silent({ forMs }) });

  it('counts from the first failed probe, not from the Offline status', () => {
    expect(verdictOf(third(late('node-3', 24 * SECOND))).sentence).toBe('node-3 has been offline for 24 s.');
  });

  it('includes the time before a brief response', () => {
    const scene = startedAt(snapshotOf(third(late('node-3', 2 * SECOND))), ago(50 * SECOND));
    expect(verdictOf(scene).sentence).toBe('node-3 has been offline for 50 s.');
  });

  it('is not shared by members that failed at different times', () => {
    const members = [one, two, online('node-3'), late('node-4', 40 * SECOND), late('node-5', 24 * SECOND)];
    expect(verdictOf({ members }).sentence).toBe(
      'node-4 and node-5 have been offline, the longest for 40 s.',
    );
  });
});

describe('a missing vote', () => {
  it.each([
    ['restarted', { probe: answering({ forMs: 5 * SECOND }) }],
    ['restored', { statusSince: ago(5 * SECOND) }],
  ])('is a notice for a member that was just %s', (_how, fields) => {
    expect(verdictOf(third(spare('node-3', fields)))).toMatchObject({
      level: 'ok',
      sentence: 'All 3 members are online and reachable; node-3 is waiting for a database vote.',
      reasons: [{ code: 'few-voters', level: 'notice', members: ['node-3'] }],
    });
  });

  it.each([
    ['it lasts', ago(61 * SECOND)],
    ['Rollcall did not see the member return', ago(5 * SECOND, false)],
  ])('degrades the cluster if %s', (_when, statusSince) => {
    const { level, sentence } = verdictOf(third(spare('node-3', { statusSince })));
    expect(level).toBe('degraded');
    expect(sentence).toContain('node-3 is available but does not vote');
  });

  it('is not attributed to a member outside the control plane', () => {
    const members = [
      online('node-1', ['database-leader', 'control-plane']),
      online('node-2', ['database-voter', 'control-plane']),
      offline('node-3', MINUTE, { roles: ['control-plane'] }),
      spare('node-4'),
    ];
    expect(verdictOf({ members }).reasons).toMatchObject([
      { code: 'offline' },
      { code: 'few-voters', level: 'notice', members: ['node-3'] },
    ]);
  });
});

describe('the election after a quorum loss', () => {
  const scene = (kind: FailureKind, forMs: number, ...members: Member[]) => ({
    members: [one, ...members],
    parts: { members: failed(kind, 40 * SECOND, forMs), server: failed('timeout', 40 * SECOND) },
  });

  it.each([
    ['the member list still fails', 'lxd-error', 40 * SECOND],
    ['stale lists follow a valid one', 'stale-view', SECOND],
  ] as const)('is part of the recovery while %s, and hides no dead member', (_when, kind, forMs) => {
    const { reasons } = verdictOf(scene(kind, forMs, dead('node-2', MINUTE), back('node-3', 3 * SECOND)));
    expect(reasons).toMatchObject([
      { code: 'quorum-recovering', members: [] },
      { code: 'silent', members: ['node-2'], sinceMs: NOW_MS - MINUTE },
    ]);
  });

  it('is recognized from a stale list before the returning voter was probed', () => {
    const members = [dead('node-2', MINUTE), dead('node-3', 40 * SECOND)];
    expect(codesOf(scene('stale-view', 40 * SECOND, ...members))).toEqual(['quorum-recovering', 'silent']);
  });

  it('is not assumed if another voter failed after the return', () => {
    const members = [dead('node-2', 2 * SECOND), back('node-3', 10 * SECOND)];
    expect(codesOf(scene('stale-view', SECOND, ...members))).toEqual(['electing']);
  });

  it('becomes critical if it does not end', () => {
    const members = [dead('node-2', 3 * MINUTE), back('node-3', 61 * SECOND)];
    expect(codesOf(scene('lxd-error', 2 * MINUTE, ...members))).toEqual(['database-silent', 'silent']);
  });

  it('follows a loss that counts from the failed probe of the decisive voter', () => {
    const { reasons } = verdictOf(
      scene('blocked', 5 * SECOND, dead('node-2', MINUTE), dead('node-3', 8 * SECOND)),
    );
    expect(reasons[0]).toMatchObject({ code: 'quorum-lost', sinceMs: NOW_MS - 8 * SECOND });
  });
});
