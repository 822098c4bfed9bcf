/**
 * The server rejects a request to move an instance that has a stored backup. An evacuation bypasses that check,
 * but a restore does not.
 */

import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import type { PlacementInstance, Plan } from '#core/domain/placement/types.ts';
import { nameList } from '#core/domain/problems/phrases.ts';

export const backupsOf = ({ backups }: PlacementInstance): readonly string[] =>
  typeof backups === 'object' ? backups : [];

export function backupObstacle(instance: PlacementInstance): string | null {
  const names = backupsOf(instance);
  return names.length === 0
    ? null
    : `The server rejects the move of an instance with a stored backup (${nameList(names)}).`;
}

export function backupLimits(moving: readonly PlacementInstance[]): Plan['limits'] {
  const unreadable = moving.filter(({ backups }) => backups === 'unreadable').map(qualifiedName);
  return [
    unreadable.length > 0 && {
      kind: 'backups',
      text: `The stored backups of ${nameList(unreadable)} could not be read. A backup can make a move or restore fail.`,
      major: true,
    },
    moving.some(({ backups }) => backups === 'deferred') && {
      kind: 'deferred-backups',
      text: "Stored backups are checked at this member's turn.",
      major: false,
    },
  ].filter((limit) => limit !== false);
}
