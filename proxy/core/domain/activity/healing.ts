/** Logs what healing did. The member list shows only an evacuation, so the cause comes from the disruption. */

import type { Change } from '#core/wire/change.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import { namesIn } from '../instances/instance-lists.ts';

/** The values of `Change.after` for healing. Do not reword them, because history stores them. */
const HEALING_PHASES = { evacuated: 'evacuated by healing', restarted: 'restarted by healing' } as const;

const SEPARATOR = ', ';

/** The qualified names of the instances that a healing change reports as restarted. */
export const healedInstances = ({ before }: Pick<Change, 'before'>): string[] =>
  before?.split(SEPARATOR) ?? [];

export type MemberInSnapshot = [snapshot: ClusterSnapshot, member: Member];

function restartedElsewhere([snapshot, { server_name, disruption }]: MemberInSnapshot): string[] {
  if (!disruption?.healed) return [];
  return (snapshot.problems ?? [])
    .filter(({ code, subject }) => code === 'workload-down' && subject.member === server_name)
    // The record of an earlier outage can still be listed.
    .filter(({ seenAtMs }) => seenAtMs >= disruption.since.atMs)
    .flatMap((problem) => namesIn(problem, 'healed'));
}

export function healingChanges(
  before: MemberInSnapshot,
  after: MemberInSnapshot,
): Pick<Change, 'before' | 'after'>[] {
  const [[, old], [, member]] = [before, after];
  if (!member.disruption?.healed) return [];
  const isNew = member.disruption.cause === 'healing' && !old.disruption?.healed && !old.evacuatedBy;
  const known = new Set(restartedElsewhere(before));
  const names = restartedElsewhere(after).filter((name) => !known.has(name));
  return [
    ...(isNew ? [{ before: null, after: HEALING_PHASES.evacuated }] : []),
    ...(names.length > 0 ? [{ before: names.join(SEPARATOR), after: HEALING_PHASES.restarted }] : []),
  ];
}
