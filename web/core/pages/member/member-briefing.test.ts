import { expect, it } from 'vitest';
import { responseOf } from '~domain/testing/assessed.ts';
import { cutOff, one, silentNow, three, two } from '~domain/testing/reasons.ts';
import {
  NOW_MS,
  SECOND,
  type SnapshotOverrides,
  blocked,
  evacuated,
  failed,
  notProbed,
  offline,
  online,
  silent,
  snapshotOf,
  wrong,
} from '~domain/testing/snapshots.ts';
import type { Member } from '~wire/snapshot.ts';
import { memberBriefing } from './member-briefing.ts';

function briefingFor(member: Member, differs: SnapshotOverrides = {}) {
  const view = responseOf(snapshotOf({ members: [one, two, member], ...differs }));
  const { level, items } = memberBriefing(member, { view, briefing: view.briefing, nowMs: NOW_MS });
  return { ...items[0], pageLevel: level, count: items.length };
}

it.each([
  ['ok', 'node-3 is online', three],
  ['ok', 'node-3 has been evacuated for 4 min.', evacuated('node-3')],
  ['degraded', 'node-3 is offline', offline('node-3')],
  ['degraded', 'node-3 is unreachable', online('node-3', undefined, silentNow)],
  ['degraded', 'node-3 is blocked', blocked('node-3', 'Too old')],
])('is %s if %s', (pageLevel, title, member) => {
  expect(briefingFor(member)).toMatchObject({ pageLevel, title });
});

it('reports an unexpected response as a fault', () => {
  const member = online('node-3', undefined, { probe: wrong('other-member') });
  expect(briefingFor(member)).toMatchObject({ pageLevel: 'degraded', members: ['node-3'] });
});

it('says that a member has not been probed yet', () => {
  expect(briefingFor(online('node-3', undefined, { probe: notProbed() })).detail).toContain(
    'not been probed',
  );
});

it('keeps a member ok if there is no route to it', () => {
  const failure = { kind: 'timeout', message: 'no connection' } as const;
  const probe = { ...notProbed(90 * SECOND), failure, observedAtMs: NOW_MS - SECOND };
  expect(briefingFor(online('node-3', undefined, { probe }))).toMatchObject({ pageLevel: 'ok', count: 2 });
});

it('does not blame a member for the problems of others', () => {
  expect(briefingFor(three, { members: [one, offline('node-2'), three] })).toMatchObject({
    pageLevel: 'ok',
    count: 1,
  });
});

it.each<[string, SnapshotOverrides]>([
  ['the member list is stale', { parts: { members: failed('lxd-error', 20 * SECOND) } }],
  [
    'every member is listed as Offline',
    { members: [one, two, three].map((each) => ({ ...each, status: 'Offline' })) },
  ],
  ['no member responds', cutOff],
])('is unknown if %s', (_when, scene) => {
  expect(briefingFor(scene.members?.[2] ?? three, scene).pageLevel).toBe('unknown');
});

it.each([
  ['node-4', /daemon on node-4/],
  ['node-5', /power.* node-5/],
] as const)('advises work on %s itself while two members are down in different ways', (name, advice) => {
  const down = [
    offline('node-4', 60 * SECOND, { probe: silent({}, 'refused') }),
    offline('node-5', 60 * SECOND, { probe: silent({}, 'timeout') }),
  ];
  const member = down.find(({ server_name }) => server_name === name) ?? three;
  expect(briefingFor(member, { members: [one, two, three, ...down] }).nextStep?.text).toMatch(advice);
});

it('keeps the advice for a lost quorum on the page of each voter', () => {
  const down = [two, three].map((each) => ({ ...each, probe: silent({ forMs: 60 * SECOND }, 'timeout') }));
  const scene = { members: [one, ...down], parts: { members: failed('blocked', 60 * SECOND) } };
  for (const member of down)
    expect(briefingFor(member, scene).nextStep?.text).toBe('Start node-2 or node-3.');
});
