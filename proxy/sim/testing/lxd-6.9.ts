/**
 * Observations of a real three-member LXD 6.9 cluster, polled once per second on each member. `list` has the
 * status and roles of each member. Times are the observed minimum and maximum, in seconds after the fault.
 */
export const observed = {
  healthy: ['Online database-leader', 'Online database-voter', 'Online database-voter'],
  /** For a client without a certificate: the fields of `GET /1.0`, and the error on all other paths. */
  untrusted: {
    fields: [
      'api_extensions',
      'api_status',
      'api_version',
      'auth',
      'auth_methods',
      'client_certificate',
      'config',
      'public',
    ],
    error: [403, 'Forbidden'],
  },
  /** node-1, the leader, is killed. */
  leaderKilled: {
    newLeaderAfterS: [5, 6.5],
    list: ['Online database-voter', 'Online database-leader', 'Online database-voter'],
    offlineAfterS: [7, 20],
    listAtLast: ['Offline', 'Online database-leader', 'Online database-voter'],
  },
  /** node-1, the leader, is frozen. */
  leaderFrozen: {
    newLeaderAfterS: [14, 16],
    rightListAfterS: [15, 24],
    listAtLast: ['Offline', 'Online database-leader', 'Online database-voter'],
  },
  /** node-3, a follower, is stopped and started again 30 s later. */
  followerStopped: {
    listAtLast: ['Online database-leader', 'Online database-voter', 'Offline'],
    onlineAfterStartS: [3, 15],
  },
  /** Two of three members are killed. These are the first and later errors that a trusted client gets. */
  quorumLost: [
    {
      afterS: [10, 11.5],
      code: 503,
      error:
        'Failed getting identity details: Failed beginning transaction: failed to create dqlite connection: no available dqlite leader server found',
    },
    {
      afterS: [20, 20.5],
      code: 500,
      error: 'Failed getting identity details: Failed beginning transaction: context deadline exceeded',
    },
  ],
  /** node-2 is evacuated, and then node-3, too. */
  evacuated: [
    ['Online database-leader', 'Evacuated', 'Online database-voter'],
    ['Online database-leader', 'Evacuated', 'Evacuated'],
  ],
  /**
   * node-2 is upgraded, then node-3, then node-1. Each row has the messages in the member list. Upgraded
   * members do not respond.
   */
  upgrade: [
    ['older', 'newer', 'older'],
    ['older', 'newer', 'newer'],
  ].map((versions) => versions.map((version) => `LXD version is ${version} than other members`)),
} as const;
