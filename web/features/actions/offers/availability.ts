/** Reasons why actions are unavailable. Each function returns null if its reason does not apply. */

import { describeAction, memberOfAction, partsOfAction } from '~domain/activity/action.ts';
import { isFinal } from '~domain/activity/operation.ts';
import { runningMaintenance } from '~domain/maintenance/maintenance.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import { maintenanceOperations } from './maintenance-history.ts';
import type { Offer, OfferContext } from './offer.ts';

/** Actions on members and groups can never apply to a standalone server, so it is not offered them. */
export const requiringCluster = (offers: Offer[], { snapshot }: OfferContext): Offer[] =>
  isStandalone(snapshot) ? [] : offers;

export const whyClusterReadOnly = ({ verdict }: OfferContext): string | null =>
  verdict.quorum.state === 'lost' ? 'The cluster has lost quorum and accepts no changes.' : null;

/**
 * Returns a message if an action is already running on the member, including an evacuation or restore that
 * was started outside Rollcall.
 */
export function whyMemberBusy(member: Member, snapshot: ClusterSnapshot): string | null {
  const name = member.server_name;
  const run = snapshot.actions?.find(
    ({ action, state }) => state === 'running' && memberOfAction(action) === name,
  );
  if (run !== undefined)
    return `${describeAction({ ...partsOfAction(run.action), by: run.by, state: 'running' })}.`;
  const running =
    runningMaintenance(member) ??
    maintenanceOperations(name, snapshot).find(({ operation }) => !isFinal(operation))?.kind;
  if (running === undefined) return null;
  return `${name} is being ${running === 'evacuate' ? 'evacuated' : 'restored'}.`;
}
