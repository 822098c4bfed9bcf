/** Helpers for table-driven tests of verdict rules. */

import { describe, expect, it } from 'vitest';
import type { FailureKind, Member } from '#core/wire/snapshot.ts';
import type { Reason, ReasonCode, Verdict } from '#core/wire/verdict.ts';
import { assess } from '../verdict/assess.ts';
import {
  NOW_MS,
  SECOND,
  type SnapshotOverrides,
  failed,
  online,
  silent,
  snapshotOf,
  threeHealthy,
} from './snapshots.ts';

/** A scenario and the reason that it must produce. */
export type ExpectedReason = [
  when: string,
  scene: SnapshotOverrides,
  level: Reason['level'],
  text: string,
  members?: string[],
];

/** A scenario and a reason that it must not produce. */
export type UnexpectedReason = [code: ReasonCode, when: string, scene: SnapshotOverrides];

export const verdictOf = (scenario: SnapshotOverrides): Verdict => assess(snapshotOf(scenario), NOW_MS);
export const codesOf = (scenario: SnapshotOverrides): ReasonCode[] =>
  verdictOf(scenario).reasons.map(({ code }) => code);

export function testReasons(
  said: Partial<Record<ReasonCode, ExpectedReason[]>>,
  unsaid: UnexpectedReason[],
): void {
  describe.each(Object.entries(said))('%s', (code, rows) => {
    it.each(rows)('%s', (_when, scenario, level, text, members = []) => {
      const found = verdictOf(scenario).reasons.filter((reason) => reason.code === code);
      expect(found).toMatchObject([{ level, text, members }]);
    });
  });
  it.each(unsaid)('%s is not reported %s', (code, _when, scenario) => {
    expect(codesOf(scenario)).not.toContain(code);
  });
}

/** Three healthy voters. The first is the leader. */
export const one = online('node-1', ['database-leader', 'database']);
export const two = online('node-2');
export const three = online('node-3');

/** A cluster of two healthy members and the given one. */
export const third = (member: Member): SnapshotOverrides => ({ members: [one, two, member] });

/** A healthy member with no database role. */
export const spare = (name: string, differs: Partial<Member> = {}): Member => online(name, [], differs);

/** Overrides for a member that stopped responding 12 s ago. */
export const silentNow = { probe: silent({ forMs: 12 * SECOND }) };

/** A cluster in which no member responds. */
export const cutOff = {
  members: threeHealthy().map((each) => ({ ...each, probe: silent({ forMs: 5 * SECOND }) })),
  parts: { members: failed('timeout', 5 * SECOND), server: failed('timeout', 5 * SECOND) },
};

/** A cluster whose member list has failed for `forMs`, while the first `up` of its three voters respond. */
export const listFailing = (kind: FailureKind, up: number, forMs: number): SnapshotOverrides => ({
  members: threeHealthy().map((each, index) => (index < up ? each : { ...each, probe: silent({ forMs }) })),
  parts: { members: failed(kind, forMs) },
});
