import { expect, it } from 'vitest';
import { cutOff, one, testReasons, verdictOf } from '#core/domain/testing/reasons.ts';
import {
  DAY,
  MINUTE,
  NOW_MS,
  SECOND,
  STILL_FRESH_MS,
  answering,
  failed,
  ok,
  pendingPart,
  presentedBy,
  silent,
  snapshotOf,
  threeHealthy,
} from '#core/domain/testing/snapshots.ts';
import { clauseOf, predicateOf } from '../describe.ts';
import { detectProblems } from '../detect.ts';
import { situationOf } from '../situation.ts';

testReasons(
  {
    waiting: [
      [
        'before anything has answered',
        { members: [], parts: { members: pendingPart, server: pendingPart } },
        'unknown',
        'Waiting for the first response.',
      ],
    ],
    unreachable: [
      [
        'not counted from the first failed probe if the start was not observed',
        {
          members: threeHealthy().map((each) => ({
            ...each,
            probe: silent({ forMs: 20 * SECOND, witnessed: false }),
          })),
          parts: { members: failed('blocked', MINUTE), server: failed('timeout', 40 * SECOND) },
        },
        'unknown',
        'No member of the cluster has responded for 40 s.',
      ],
      [
        'counted from the last probe that was answered',
        {
          members: threeHealthy().map((each) => ({ ...each, probe: answering({ ageMs: 20 * SECOND }) })),
          parts: { members: failed('blocked', MINUTE), server: failed('timeout', 40 * SECOND) },
        },
        'unknown',
        'No member of the cluster has responded for 20 s.',
      ],
      [
        'when nothing ever answered',
        { members: [], parts: { members: failed('refused', null), server: failed('refused', null) } },
        'unknown',
        'No member of the cluster is responding.',
      ],
      [
        'with one member',
        { ...cutOff, members: cutOff.members.slice(0, 1) },
        'unknown',
        'No data from the server for 5 s.',
      ],
      ['as soon as nothing answers', cutOff, 'unknown', 'No member of the cluster has responded for 5 s.'],
      [
        'counted from the last answer of any kind',
        {
          members: threeHealthy().map((each) => ({ ...each, probe: silent({ forMs: 20 * SECOND }) })),
          parts: { members: failed('blocked', MINUTE), server: failed('timeout', 40 * SECOND) },
        },
        'unknown',
        'No member of the cluster has responded for 20 s.',
      ],
      [
        'when the snapshot itself is stale',
        {
          observedAtMs: NOW_MS - 30 * SECOND,
          members: threeHealthy().map((each) => ({ ...each, probe: answering({ ageMs: 30 * SECOND }) })),
          parts: { members: ok(30 * SECOND), server: ok(30 * SECOND) },
        },
        'unknown',
        'No data from the cluster for 30 s.',
      ],
    ],
    'certificate-mismatch': [
      [
        'when the pin does not match',
        {
          members: [],
          parts: { members: failed('pin-mismatch', null), server: failed('pin-mismatch', null) },
        },
        'unknown',
        'The server presents a different certificate than the pinned one, so Rollcall sends it no requests.',
      ],
      [
        'with both fingerprints, once most members present a different certificate',
        {
          parts: { members: failed('pin-mismatch', MINUTE), server: failed('pin-mismatch', MINUTE) },
          trust: presentedBy('node-1', 'node-2'),
        },
        'unknown',
        'The members present a different certificate (bbbbbbbbbbbb) than the pinned one (aaaaaaaaaaaa), so Rollcall sends them no requests.',
      ],
      [
        'for the configured server, before any member is known',
        {
          members: [],
          parts: { members: failed('pin-mismatch', null), server: failed('pin-mismatch', null) },
          trust: presentedBy('https://10.0.0.1:8443'),
        },
        'unknown',
        'The server presents a different certificate (bbbbbbbbbbbb) than the pinned one (aaaaaaaaaaaa), so Rollcall sends it no requests.',
      ],
      [
        'while existing connections still work',
        { trust: presentedBy('node-1', 'node-2', 'node-3') },
        'degraded',
        'The members present a different certificate (bbbbbbbbbbbb) than the pinned one (aaaaaaaaaaaa); only existing connections still work.',
      ],
    ],
    'not-trusted': [
      [
        'when the client certificate is not trusted',
        { members: [], parts: { members: failed('untrusted', null) } },
        'unknown',
        "The cluster does not trust Rollcall's certificate.",
      ],
      [
        'when our certificate is known but may not read the list',
        { members: [], parts: { members: failed('forbidden', null) } },
        'unknown',
        "Rollcall's certificate is not allowed to read the member list.",
      ],
    ],
    'not-clustered': [
      [
        'when the server is not clustered',
        { members: [], parts: { members: failed('not-clustered', null) } },
        'unknown',
        'The server responds but is not part of a cluster.',
      ],
    ],
    'list-failing': [
      [
        'once the list is too old, while members answer',
        { parts: { members: failed('garbage', 12 * SECOND) } },
        'unknown',
        'The member list has not been read for 12 s: invalid response.',
      ],
      [
        'when the list is old without having failed',
        { parts: { members: ok(12 * SECOND) } },
        'unknown',
        'The member list has not been read for 12 s.',
      ],
      [
        'when the database fails before any member is known',
        { members: [], parts: { members: failed('lxd-error', null, 10 * SECOND) } },
        'unknown',
        'The member list has never been read: the server returned an error.',
      ],
      ['when the list is empty', { members: [] }, 'unknown', 'LXD lists no members at all.'],
    ],
    'certificate-expiring': [
      [
        'the client certificate expires in 30 days',
        { certificates: { clientNotAfterMs: NOW_MS + 30 * DAY, serverNotAfterMs: null } },
        'notice',
        "Rollcall's certificate expires in 30 d.",
      ],
      [
        'the client certificate expires in 7 days',
        { certificates: { clientNotAfterMs: NOW_MS + 7 * DAY, serverNotAfterMs: null } },
        'degraded',
        "Rollcall's certificate expires in 7 d.",
      ],
      [
        'the client certificate expires now',
        { certificates: { clientNotAfterMs: NOW_MS, serverNotAfterMs: null } },
        'degraded',
        "Rollcall's certificate expired 0 s ago.",
      ],
      [
        'the client certificate expires in 12 days',
        { certificates: { clientNotAfterMs: NOW_MS + 12 * DAY, serverNotAfterMs: null } },
        'notice',
        "Rollcall's certificate expires in 12 d.",
      ],
      [
        'the cluster certificate expires in 3 days',
        { certificates: { clientNotAfterMs: NOW_MS + 31 * DAY, serverNotAfterMs: NOW_MS + 3 * DAY } },
        'degraded',
        'The cluster certificate expires in 3 d, after which the members reject each other.',
      ],
      [
        'the client certificate has expired',
        { certificates: { clientNotAfterMs: NOW_MS - 2 * DAY, serverNotAfterMs: null } },
        'degraded',
        "Rollcall's certificate expired 2 d ago.",
      ],
    ],
    'groups-failing': [
      [
        'while the member list is readable',
        { parts: { groups: failed('lxd-error', 12 * SECOND) } },
        'notice',
        'Cluster groups could not be read: the server returned an error.',
      ],
    ],
  },
  [
    [
      'groups-failing',
      'within the freshness limit',
      { parts: { groups: failed('lxd-error', STILL_FRESH_MS) } },
    ],
    [
      'unreachable',
      'while a single member answers',
      { ...cutOff, members: [one, ...cutOff.members.slice(1)] },
    ],
    [
      'certificate-mismatch',
      'if only one member presents a different certificate',
      { trust: presentedBy('node-1') },
    ],
    ['list-failing', 'within the freshness limit', { parts: { members: failed('garbage', STILL_FRESH_MS) } }],
    [
      'certificate-expiring',
      'more than a month ahead',
      { certificates: { clientNotAfterMs: NOW_MS + 30 * DAY + 1, serverNotAfterMs: null } },
    ],
    [
      'groups-failing',
      'where groups are not offered',
      {
        parts: { groups: { status: 'unsupported', failure: null, observedAtMs: null, failingSinceMs: null } },
      },
    ],
    [
      'groups-failing',
      'while the database fails as a whole',
      { parts: { members: failed('blocked', SECOND), groups: failed('blocked', MINUTE) } },
    ],
  ],
);

it('reports an empty member list with an unknown start time', () => {
  expect(verdictOf({ members: [] }).reasons).toMatchObject([{ code: 'list-failing', sinceMs: null }]);
});

it.each([
  [[one], "The server's status is unreadable"],
  [threeHealthy(), 'The member list is unreadable'],
])('mentions the member list only if there are several servers (%#)', (members, expected) => {
  const snapshot = snapshotOf({ members, parts: { members: failed('garbage', 12 * SECOND) } });
  const problems = [...detectProblems(situationOf(snapshot, NOW_MS)).values()].filter(
    ({ code }) => code === 'list-failing',
  );
  expect(problems.map((each) => clauseOf([each], predicateOf(each, 'present')))).toEqual([expected]);
});
