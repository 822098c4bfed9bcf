import {
  MINUTE,
  type SnapshotOverrides,
  failed,
  online,
  silent,
  snapshotOf,
  vitals,
} from '~domain/testing/snapshots.ts';

const server = online('nas', [], { failure_domain: '', vitals: vitals() });

export const STANDALONE: SnapshotOverrides = {
  cluster: { ...snapshotOf().cluster, answeringMember: 'nas', clustered: false },
  members: [server],
};

export const DEAD_STANDALONE: SnapshotOverrides = {
  ...STANDALONE,
  members: [{ ...server, probe: silent({ forMs: MINUTE }) }],
  parts: { members: failed('timeout', MINUTE), server: failed('timeout', MINUTE) },
};
