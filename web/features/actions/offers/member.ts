import type { Member } from '~wire/snapshot.ts';
import { requiringCluster, whyClusterReadOnly, whyMemberBusy } from './availability.ts';
import { evacuateOrRestoreOffer, recoveryOffers } from './maintenance.ts';
import type { Offer, OfferContext } from './offer.ts';

/** Returns the actions for a member, with the most common one first. */
export function memberOffers(member: Member, context: OfferContext): Offer[] {
  const { server_name: name, status } = member;
  const { snapshot } = context;
  const disabledReason = whyClusterReadOnly(context) ?? whyMemberBusy(member, snapshot);
  const offers: Offer[] = [
    evacuateOrRestoreOffer(member, context),
    ...recoveryOffers(member, context),
    {
      label: 'Edit',
      name,
      submitLabel: 'Save',
      disabledReason,
      preset: { kind: 'edit-member', member: name },
      fields: [],
    },
    {
      label: 'Rename',
      name,
      disabledReason,
      preset: { kind: 'rename-member', member: name },
      fields: [{ type: 'text', name: 'to', label: 'New name', initial: '' }],
    },
    {
      label: 'Remove',
      name,
      disabledReason:
        disabledReason ?? (snapshot.members.length === 1 ? `${name} is the only member.` : null),
      preset: { kind: 'remove-member', member: name },
      fields: [
        {
          type: 'checkbox',
          name: 'force',
          label: 'Force removal, for a member that is permanently unreachable',
          initial: status === 'Offline',
        },
      ],
    },
  ];
  return requiringCluster(offers, context);
}
