/** Describes the members that an operator keeps out of service, or could. */

import { isOutOfService } from '#core/domain/maintenance/maintenance.ts';
import { nameList, namesWithBe } from '#core/domain/problems/phrases.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';

/** The gates pass without these members, so the operator must know that a turn takes a further one down. */
export function outOfServiceWarnings(snapshot: ClusterSnapshot, current?: string): string[] {
  const members = snapshot.members.filter(
    ({ server_name: name }) => name !== current && isOutOfService(name, snapshot),
  );
  if (members.length === 0) return [];
  return [
    `${namesWithBe(members)} out of service (evacuated and silenced). The run continues without ${members.length === 1 ? 'it' : 'them'}.`,
  ];
}

/** Returns a sentence for those of the members that are `down` and that a silence would excuse. */
export function silenceAdvice(down: readonly Member[]): string[] {
  const names = down.flatMap(({ server_name, status }) => (status === 'Evacuated' ? server_name : []));
  if (names.length === 0) return [];
  return [`To keep ${nameList(names)} out of service, silence ${names.length === 1 ? 'it' : 'each one'}.`];
}
