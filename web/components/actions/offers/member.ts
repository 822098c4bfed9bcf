import type { Member } from '~wire/snapshot.ts';
import { whyClusterReadOnly, whyMemberBusy } from './availability.ts';
import { evacuateOrRestoreOffer, recoveryOffers } from './maintenance.ts';
import type { Offer, OfferContext } from './offer.ts';

/** The most common action comes first. */
export function memberOffers(member: Member, context: OfferContext): Offer[] {
  const { server_name: name, status } = member;
  const { snapshot } = context;
  const unable = whyClusterReadOnly(context) ?? whyMemberBusy(member, snapshot);
  return [
    evacuateOrRestoreOffer(member, context),
    ...recoveryOffers(member, context),
    {
      word: 'Edit',
      name,
      submitLabel: 'Save',
      unable,
      given: { kind: 'edit-member', member: name },
      fields: [],
    },
    {
      word: 'Rename',
      name,
      unable,
      given: { kind: 'rename-member', member: name },
      fields: [{ type: 'text', name: 'to', label: 'New name', initial: '' }],
    },
    {
      word: 'Remove',
      name,
      unable: unable ?? (snapshot.members.length === 1 ? `${name} is the only member.` : null),
      given: { kind: 'remove-member', member: name },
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
}
