import { NOW_MS } from '#core/domain/testing/snapshots.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Fact } from '../store.ts';
import { frameFact, memberFact, slowPollsFact } from '../write/encode.ts';
import { fact } from './batches.ts';

/** Returns the records of a release that stored neither problems nor upgrades. */
export function oldFactsOf({ upgrade: _upgrade, ...snapshot }: ClusterSnapshot, atMs: number): Fact[] {
  return [
    fact('', atMs, frameFact(snapshot, undefined), 'frame'),
    fact('', atMs, slowPollsFact(snapshot, undefined), 'rings'),
    ...snapshot.members.map(({ upgrade: _role, ...member }) =>
      fact(member.server_name, atMs, memberFact(member, undefined, snapshot, NOW_MS)),
    ),
  ];
}
