import { expect, it } from 'vitest';
import { testReasons, third, verdictOf } from '#core/domain/testing/reasons.ts';
import { NOW_MS, SECOND, notProbed, offline, online } from '#core/domain/testing/snapshots.ts';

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
