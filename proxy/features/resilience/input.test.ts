import { expect, it } from 'vitest';
import { assessQuorum } from '#core/domain/database/quorum.ts';
import {
  MINUTE,
  NOW_MS,
  answering,
  evacuated,
  offline,
  online,
  silent,
  snapshotOf,
  threeHealthy,
} from '#core/domain/testing/snapshots.ts';
import { membersOf } from './input.ts';
import { assessResilience } from './rules/assess.ts';
import { inputOf } from './rules/testing/inputs.ts';

const AT_RISK = 'If node-1 or node-2 fails, quorum is at risk because node-3 may be down.';
const LOST = 'If node-1 or node-2 fails, quorum is lost.';

it.each([
  ['unreachable', online('node-3', undefined, { probe: silent() }), AT_RISK],
  ['Offline but responding', offline('node-3', MINUTE, { probe: answering() }), AT_RISK],
  ['offline', offline('node-3'), LOST],
  ['down for maintenance', evacuated('node-3', MINUTE, { probe: silent({ forMs: 0 }) }), LOST],
])('agrees with the verdict about a voter that is %s', (_state, member, summary) => {
  const snapshot = snapshotOf({ members: threeHealthy().with(2, member) });
  expect(assessQuorum(snapshot, NOW_MS).headroom).toBe(0);
  expect(assessResilience(inputOf([], { members: membersOf({ snapshot, atMs: NOW_MS }) })).summary).toBe(
    summary,
  );
});
