import { expect, it } from 'vitest';
import { assessmentOf } from '#core/domain/briefing/assessment.ts';
import { probeStatusOf } from '#core/domain/members/member-status.ts';
import { one, testReasons, third, verdictOf } from '#core/domain/testing/reasons.ts';
import { NOW_MS, SECOND, notProbed, offline, online, snapshotOf } from '#core/domain/testing/snapshots.ts';

const failure = { kind: 'timeout', message: 'no connection' } as const;
const probe = { ...notProbed(90 * SECOND), failure, observedAtMs: NOW_MS - SECOND };
const apart = third(online('node-3', undefined, { probe }));
const told = 'No route from here to node-3: only LXD reports its status, so a failure is noticed later.';

testReasons(
  { 'out-of-reach': [['a member that Rollcall cannot probe', apart, 'notice', told, ['node-3']]] },
  [
    [
      'out-of-reach',
      'for a member that was not probed yet',
      third(online('node-3', undefined, { probe: notProbed() })),
    ],
    ['probe-stale', 'for a member that Rollcall cannot probe', apart],
    ['silent', 'for a member that Rollcall cannot probe', apart],
  ],
);

it('keeps the cluster ok if there is no route to the member', () => {
  expect(verdictOf(apart)).toMatchObject({ level: 'ok', sentence: 'All 3 members are online.' });
});

it('still reports an Offline status from LXD', () => {
  expect(verdictOf(third(offline('node-3', 240 * SECOND, { probe }))).sentence).toBe(
    'node-3 has been offline for 4 min.',
  );
});

it('tells a host name that does not resolve from a missing route', () => {
  const unresolved = { ...probe, failure: { kind: 'dns', message: 'getaddrinfo ENOTFOUND' } } as const;
  const members = [
    one,
    online('node-2', undefined, { probe: unresolved }),
    online('node-3', undefined, { probe }),
  ];
  const snapshot = snapshotOf({ members });
  const { verdict, briefing } = assessmentOf(snapshot);
  expect(verdict.level).toBe('ok');
  expect(briefing.filter(({ level }) => level === 'notice')).toMatchObject([
    {
      title: expect.stringContaining('The host name of node-2 does not resolve'),
      nextStep: { text: expect.stringContaining('/etc/hosts') },
    },
    { title: told, nextStep: null },
  ]);
  expect([unresolved, probe].map((each) => probeStatusOf(each, snapshot, NOW_MS).word)).toEqual([
    'name not found',
    'no route from here',
  ]);
});
