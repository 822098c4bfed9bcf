/** Describes where the instances are located after a failed action. */

import { instanceLabel } from '~domain/instances/instance.ts';
import type { ActionRun } from '~wire/action.ts';
import type { Member } from '~wire/snapshot.ts';

export type PlacementGroup = { location: string; status: string; labels: string[] };

/** Groups the instances by member and status, starting with those on `member`. */
export function groupPlacements(
  placements: NonNullable<ActionRun['placements']>,
  member: string | null,
): PlacementGroup[] {
  const groups = new Map<string, PlacementGroup>();
  for (const placement of placements) {
    const { location, status } = placement;
    const key = JSON.stringify([location, status]);
    const group = groups.get(key) ?? { location, status, labels: [] };
    group.labels.push(instanceLabel(placement, placements));
    groups.set(key, group);
  }
  return [...groups.values()].toSorted(
    (a, b) =>
      Number(b.location === member) - Number(a.location === member) ||
      a.location.localeCompare(b.location) ||
      a.status.localeCompare(b.status),
  );
}

/**
 * Returns the reason why the member must stay powered on after a failed evacuation, or null. A current
 * instance count of 0 does not clear the warning, because the certificate used for polling may have access to
 * fewer projects than the one used for actions.
 */
export function powerOffRisk({ placements }: ActionRun, { server_name, vitals }: Member): string | null {
  const activeAtEnd = placements?.filter(
    ({ location, status }) => location === server_name && status !== 'Stopped',
  ).length;
  if (activeAtEnd !== undefined && activeAtEnd > 0)
    return `${activeAtEnd === 1 ? '1 instance was' : `${activeAtEnd} instances were`} still running on it.`;
  if (activeAtEnd === undefined || (vitals.instances?.running ?? 0) > 0)
    return 'Instances may still be running on it.';
  return null;
}
