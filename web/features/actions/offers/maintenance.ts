/** Defines the actions that evacuate or restore a member, or recover from a failed evacuation. */

import { isEvacuationIncomplete } from '~domain/maintenance/maintenance.ts';
import { rulesFor } from '~domain/placement/rules.ts';
import type { Member } from '~wire/snapshot.ts';
import { whyMemberUnreachable } from '#web/lib/status/why-unreachable.ts';
import { whyClusterReadOnly, whyMemberBusy } from './availability.ts';
import { type EvacuationMode, lastMaintenance } from './maintenance-history.ts';
import type { Field, FieldOption, Offer, OfferContext } from './offer.ts';

const MODES: readonly (FieldOption & { value: EvacuationMode })[] = [
  { value: 'auto', label: 'Auto', description: 'Use each instance’s cluster.evacuate setting.' },
  { value: 'migrate', label: 'Migrate', description: 'Stop, move and restart instances.' },
  { value: 'live-migrate', label: 'Live-migrate', description: 'Move instances while they keep running.' },
  {
    value: 'refresh-migrate',
    label: 'Refresh-migrate',
    description: 'Copy running containers, and stop them only for the last transfer.',
  },
  { value: 'stop', label: 'Stop', description: 'Stop instances and leave them in place.' },
];

function modeField(initial: EvacuationMode, { snapshot }: OfferContext): Field {
  const { product, serverVersion } = snapshot.cluster;
  const canRefresh =
    product !== null && rulesFor({ product, version: serverVersion ?? '' }).hasRefreshMigration;
  const options = MODES.filter(({ value }) => canRefresh || value !== 'refresh-migrate');
  return { type: 'choice', name: 'mode', label: 'Mode', initial, options };
}

const whyUnavailable = (member: Member, context: OfferContext): string | null =>
  whyClusterReadOnly(context) ??
  whyMemberBusy(member, context.snapshot) ??
  whyMemberUnreachable(member, context.snapshot, context.nowMs);

export function evacuateOrRestoreOffer(member: Member, context: OfferContext): Offer {
  const { server_name: name, status } = member;
  const disabledReason = whyUnavailable(member, context);
  if (status !== 'Evacuated' && status !== 'Restoring')
    return {
      label: 'Evacuate',
      name,
      disabledReason,
      preset: { kind: 'evacuate', member: name },
      fields: [modeField('auto', context)],
    };
  return {
    label: 'Restore',
    name,
    disabledReason,
    preset: { kind: 'restore', member: name },
    fields: [{ type: 'checkbox', name: 'moveBack', label: 'Move its instances back', initial: true }],
  };
}

/**
 * Returns the actions that finish or undo an incomplete evacuation, or that finish a failed restore of a member that
 * is in service again. Otherwise, the array is empty.
 */
export function recoveryOffers(member: Member, context: OfferContext): Offer[] {
  const { server_name: name, status } = member;
  // While an evacuation runs, LXD already reports Evacuated although instances are still running.
  if (whyMemberBusy(member, context.snapshot) !== null) return [];
  const isEvacuated = status === 'Evacuated';
  const last = lastMaintenance(name, context.snapshot);
  const hasFailed = last !== null && last.unsuccessful && (last.kind !== 'restore' || status === 'Online');
  if (!hasFailed && !isEvacuationIncomplete(member)) return [];
  // Whether a failure leaves the member Evacuated depends on the server, and decides what the offers request.
  const isSettled = (context.snapshot.parts.members.observedAtMs ?? 0) > (last?.run?.endedAtMs ?? 0);
  const disabledReason =
    whyUnavailable(member, context) ?? (isSettled ? null : `Waiting for the status of ${name}.`);
  const lastAction = last?.run?.action;
  const retry: Offer = {
    label: 'Retry evacuation',
    name: `of ${name}`,
    disabledReason,
    preset: { kind: 'evacuate', member: name, retry: true },
    fields: [modeField(lastAction?.kind === 'evacuate' ? lastAction.mode : 'auto', context)],
  };
  const moveBack: Offer = {
    label: 'Move instances back',
    name: `to ${name}`,
    disabledReason,
    preset: isEvacuated
      ? { kind: 'restore', member: name, moveBack: true }
      : { kind: 'move-back', member: name },
    fields: [],
  };
  return last?.kind === 'restore' && !isEvacuated ? [moveBack] : [retry, moveBack];
}
