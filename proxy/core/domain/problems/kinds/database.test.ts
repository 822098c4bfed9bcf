import {
  cutOff,
  listFailing,
  one,
  silentNow,
  spare,
  testReasons,
  three,
  two,
} from '#core/domain/testing/reasons.ts';
import {
  DAY,
  MINUTE,
  NOW_MS,
  SECOND,
  evacuated,
  failed,
  notProbed,
  online,
  threeHealthy,
} from '#core/domain/testing/snapshots.ts';

const everyone = threeHealthy().map((each) => ({ ...each, status: 'Offline' }));

testReasons(
  {
    'quorum-lost': [
      [
        'with one of three voters left',
        listFailing('lxd-error', 1, 10 * SECOND),
        'critical',
        'Quorum is lost: 1 of 3 voters reachable, 2 needed.',
      ],
      [
        'with no reachable voter while a spare responds',
        {
          members: [one, two, three].map((each) => ({ ...each, ...silentNow })).concat(spare('node-4')),
          parts: { members: failed('blocked', SECOND) },
        },
        'critical',
        'Quorum is lost: 0 of 3 voters reachable, 2 needed.',
      ],
    ],
    electing: [
      [
        'while the member list request is blocked',
        listFailing('blocked', 2, 4 * SECOND),
        'degraded',
        'The cluster database does not respond: 2 of 3 voters reachable.',
      ],
      [
        'while the list is outdated',
        listFailing('stale-view', 3, 30 * SECOND),
        'degraded',
        'The cluster database responds, but its member list is outdated.',
      ],
    ],
    'database-silent': [
      [
        'with no more voters than are needed',
        listFailing('lxd-error', 2, 2 * MINUTE),
        'critical',
        'The cluster database has not responded for 2 min, with 2 of 3 voters reachable.',
      ],
      [
        'with voters that were not probed yet',
        {
          members: [one, ...[two, three].map((each) => ({ ...each, probe: notProbed() }))],
          parts: { members: failed('lxd-error', 2 * MINUTE) },
        },
        'critical',
        'The cluster database has not responded for 2 min.',
      ],
      [
        'with all voters reachable, after too long for an election',
        listFailing('lxd-error', 3, 2 * MINUTE),
        'critical',
        'The cluster database has not responded for 2 min, with 3 of 3 voters reachable.',
      ],
      [
        'also when no voter was ever known',
        { members: [], parts: { members: failed('lxd-error', null, 2 * MINUTE) } },
        'critical',
        'The cluster database has not responded for 2 min.',
      ],
    ],
    'all-offline': [
      [
        'when every member is listed as Offline',
        { members: threeHealthy().map((each) => ({ ...each, status: 'Offline' })) },
        'degraded',
        'LXD shows every member as Offline, even the responding one. No heartbeats are recorded.',
      ],
      [
        'when the list stays outdated',
        listFailing('stale-view', 3, 2 * MINUTE),
        'degraded',
        'The member list is outdated: it shows even the responding member as Offline. No heartbeats are recorded.',
      ],
    ],
    'no-leader': [
      [
        'when no member is the leader',
        { members: [online('node-1'), two, three] },
        'degraded',
        'LXD lists no leader of the cluster database.',
      ],
    ],
    'few-voters': [
      [
        'a single member',
        { members: [one] },
        'notice',
        'Only 1 voter: losing it stops the cluster database.',
      ],
      [
        'one voter among two members',
        { members: [one, spare('node-2')] },
        'notice',
        'Only 1 voter: losing it stops the cluster database.',
      ],
      [
        'two voters among three members',
        { members: [one, two, spare('node-3')] },
        'degraded',
        'Only 2 voters: losing either stops the cluster database. node-3 is available but does not vote.',
      ],
      [
        'two voters, and a member without a route',
        { members: [one, two, { ...spare('node-3'), probe: notProbed(MINUTE) }] },
        'degraded',
        'Only 2 voters: losing either stops the cluster database. node-3 does not vote.',
      ],
      [
        'an evacuation leaves no fault tolerance',
        { members: [one, two, evacuated('node-3', MINUTE, { roles: [] })] },
        'notice',
        'node-3 is evacuated and does not vote: losing one more voter stops the cluster database.',
        ['node-3'],
      ],
      [
        'an evacuation leaves a tolerance of one voter',
        { members: [one, two, three, online('node-4'), evacuated('node-5', MINUTE, { roles: [] })] },
        'notice',
        'node-5 is evacuated and does not vote: the cluster database can lose 1 more voter.',
        ['node-5'],
      ],
      [
        'no voters',
        { members: [spare('node-1'), spare('node-2')] },
        'degraded',
        'LXD lists no voter of the cluster database.',
      ],
    ],
    'failure-domain': [
      [
        'that holds a majority of the voters',
        { members: [one, two, { ...three, failure_domain: 'rack-2' }] },
        'notice',
        'Failure domain default holds 2 of 3 voters: losing it stops the cluster database.',
        ['node-1', 'node-2'],
      ],
    ],
    'leader-changed': [
      [
        'within five minutes',
        {
          leadership: {
            member: 'node-1',
            previous: 'node-2',
            since: { atMs: NOW_MS - 5 * MINUTE, witnessed: true },
          },
        },
        'notice',
        'The leader changed 5 min ago, from node-2 to node-1.',
        ['node-1'],
      ],
    ],
  },
  [
    ['all-offline', 'on an old list', { members: everyone, parts: { members: failed('garbage', MINUTE) } }],
    [
      'all-offline',
      'during an election',
      { members: everyone, parts: { members: failed('blocked', SECOND) } },
    ],
    ['quorum-lost', 'when Rollcall cannot reach any member', cutOff],
    ['quorum-lost', 'when the list is outdated', listFailing('stale-view', 1, 10 * SECOND)],
    [
      'quorum-lost',
      'before any voter is known',
      { members: [], parts: { members: failed('lxd-error', null, DAY) } },
    ],
    [
      'electing',
      'before any voter is known',
      { members: [], parts: { members: failed('lxd-error', null, SECOND) } },
    ],
    ['failure-domain', 'where there is only one', {}],
    [
      'failure-domain',
      'where none holds a majority',
      { members: threeHealthy().map((each, index) => ({ ...each, failure_domain: `rack-${index}` })) },
    ],
    [
      'leader-changed',
      'after five minutes',
      {
        leadership: {
          member: 'node-1',
          previous: 'node-2',
          since: { atMs: NOW_MS - 5 * MINUTE - 1, witnessed: true },
        },
      },
    ],
    ['leader-changed', 'when this run saw no change', {}],
    ['few-voters', 'on an old list', { members: [one], parts: { members: failed('blocked', MINUTE) } }],
  ],
);
