/** Defines the actions for the cluster itself and for its groups, operations and warnings. */

import type { Operation } from '~wire/operation.ts';
import type { ClusterGroup } from '~wire/snapshot.ts';
import type { Warning } from '~wire/warning.ts';
import { requiringCluster, whyClusterReadOnly } from './availability.ts';
import type { Offer, OfferContext } from './offer.ts';

export function clusterOffers(context: OfferContext): Offer[] {
  const disabledReason = whyClusterReadOnly(context);
  const members = context.snapshot.members.map(({ server_name }) => server_name);
  const offers: Offer[] = [
    {
      label: 'Add a member',
      name: '',
      submitLabel: 'Create join token',
      disabledReason,
      preset: { kind: 'add-member' },
      fields: [{ type: 'text', name: 'member', label: 'Name', initial: '' }],
    },
    {
      label: 'Create a group',
      name: '',
      submitLabel: 'Create group',
      disabledReason,
      preset: { kind: 'create-group' },
      fields: [
        { type: 'text', name: 'group', label: 'Name', initial: '' },
        { type: 'text', name: 'description', label: 'Description', initial: '' },
        { type: 'names', name: 'members', label: 'Members', initial: [], options: members },
      ],
    },
  ];
  return requiringCluster(offers, context);
}

export function groupOffers({ name }: ClusterGroup, context: OfferContext): Offer[] {
  const disabledReason = whyClusterReadOnly(context);
  return [
    {
      label: 'Edit',
      name,
      submitLabel: 'Save',
      disabledReason,
      preset: { kind: 'edit-group', group: name },
      fields: [],
    },
    { label: 'Remove', name, disabledReason, preset: { kind: 'remove-group', group: name }, fields: [] },
  ];
}

/** The server represents an unused token as an operation, so canceling that operation revokes the token. */
export const cancelOffer = (operation: Operation): Offer => ({
  ...(operation.class === 'token'
    ? { label: 'Revoke', name: 'the token' }
    : { label: 'Cancel', name: operation.description, submitLabel: 'Cancel operation' }),
  disabledReason: null,
  preset: { kind: 'cancel-operation', operation: operation.id },
  fields: [],
});

export function warningOffers({ uuid, type, status }: Warning): Offer[] {
  const offer = (label: string, kind: 'acknowledge-warning' | 'delete-warning'): Offer => ({
    label,
    name: type,
    disabledReason: null,
    preset: { kind, warning: uuid },
    fields: [],
  });
  return [
    ...(status === 'new' ? [offer('Acknowledge', 'acknowledge-warning')] : []),
    offer('Delete', 'delete-warning'),
  ];
}
