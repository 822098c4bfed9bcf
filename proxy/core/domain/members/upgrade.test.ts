import { describe, expect, it } from 'vitest';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import { assessmentOf } from '../briefing/assessment.ts';
import { MINUTE, answering, blocked, offline, online, silent, snapshotOf } from '../testing/snapshots.ts';
import { nextUpgrade, waitsUnprobed, withUpgrade } from './upgrade.ts';

const on = (version: string): Partial<Member> => ({ probe: { ...answering(), version } });
const behind = (name: string, version: string): Member =>
  blocked(name, 'Needs updating to newer version', on(version));

/** Decides each list of members in turn, and returns the last snapshot. */
function after(...lists: Member[][]): ClusterSnapshot {
  const cluster = { ...snapshotOf().cluster, product: 'incus' as const };
  return lists.reduce(
    (before, members) => {
      const snapshot = snapshotOf({ cluster, members });
      const decision = nextUpgrade(before.upgrade, {
        snapshot,
        previous: ({ url }) => before.members.find((each) => each.url === url),
        currentVersion: ({ probe }) => (probe.state === 'answering' ? probe.version : null),
      });
      return withUpgrade(snapshot, decision);
    },
    snapshotOf({ cluster, members: [] }),
  );
}

it.each([
  ['LXD version is newer than other members', true],
  ['LXD version is older than other members', false],
  ['Needs updating to newer version', false],
])('a Blocked member without a route and with the message "%s" waits: %s', (message, waits) => {
  const probe = { ...silent(), state: 'pending' } as const;
  expect(waitsUnprobed(blocked('node-2', message, { probe }))).toBe(waits);
});

describe('on Incus, where Blocked members keep working', () => {
  const leader = online('node-1', ['database-leader', 'database'], on('7.0.2'));
  const second = online('node-2', ['database'], on('7.0.2'));

  it('advises upgrading the lower version, even if the higher one is Blocked', () => {
    const { briefing } = assessmentOf(after([leader, second, behind('node-3', '7.5.1')]));
    expect(briefing.find(({ key }) => key.endsWith('mixed-versions'))).toMatchObject({
      level: 'notice',
      nextStep: { text: 'Upgrade node-1 and node-2.' },
    });
  });

  it('compares versions by their numbers', () => {
    const { members } = after([online('node-1', [], on('7.10')), behind('node-2', '7.9')]);
    expect(members.map(({ upgrade }) => upgrade)).toEqual(['upgraded', 'outdated']);
  });

  it('recognizes a later version that has to wait', () => {
    const [old, upgraded] = [behind('node-1', '7.0.2'), online('node-2', ['database'], on('7.4'))];
    const { since } = silent();
    const restarted: Member = {
      ...upgraded,
      probe: { ...silent(), version: '7.4', failure: { kind: 'timeout', message: '', wasSent: true } },
      disruption: {
        cause: 'failure',
        phase: 'away',
        since,
        phaseAtMs: since.atMs,
        quietAtMs: null,
        healed: false,
        outage: {
          since,
          lastSeenAtMs: since.atMs,
          contact: 'refusing',
          silentSince: null,
          acceptingAtMs: since.atMs,
          backAtMs: null,
          restarted: false,
          rebooted: null,
          bootAtMs: null,
          planned: false,
          withRollcall: false,
        },
      },
    };
    expect(after([old, upgraded], [old, upgraded]).upgrade?.phase).toBe('working');
    expect(after([old, upgraded], [old, restarted]).members.map(({ upgrade }) => upgrade)).toEqual([
      'outdated',
      'waiting',
    ]);
  });

  it.each(['6.23', '7.0.2'])('goes on while the Blocked member on %s is Offline', (version) => {
    const away = offline('node-3', MINUTE);
    const { upgrade } = after(
      [leader, second, behind('node-3', version)],
      [leader, second, { ...away, probe: { ...away.probe, version } }],
    );
    expect(upgrade?.phase).toBe('working');
  });

  it.each([
    ['has followed', [online('node-3', [], on('7.0.2'))]],
    ['was removed', []],
  ])('ends when the last member %s', (_title, last) => {
    const { upgrade, members } = after([leader, second, behind('node-3', '6.23')], [leader, second, ...last]);
    expect([upgrade, ...members.flatMap((each) => each.upgrade ?? [])]).toEqual([undefined]);
  });
});
