/** The cluster actions in the command palette. They match the action menus on the pages. */

import { isFinal } from '~domain/activity/operation.ts';
import type { Instance } from '~wire/instance.ts';
import {
  type Offer,
  type OfferContext,
  cancelOffer,
  clusterOffers,
  groupOffers,
  instanceOffers,
  memberOffers,
  warningOffers,
} from '#web/features/actions/offers.ts';

/**
 * An action in the command palette. `context` is secondary text, such as "group" or an instance's member.
 * Suggested actions are listed before the user types.
 */
export type PaletteAction = { offer: Offer; context: string; suggested: boolean };

const toPaletteActions = (context: string, offers: readonly Offer[], suggested = false): PaletteAction[] =>
  offers.map((offer) => ({ offer, context, suggested }));

/** `currentMember` is the member whose page is open, if any. */
export function clusterPaletteActions(context: OfferContext, currentMember: string | null): PaletteAction[] {
  const { members, groups, operations, warnings } = context.snapshot;
  return [
    ...members.flatMap((member) => {
      const isCurrent = member.server_name === currentMember;
      // Other members get only their most common action until the user types their name.
      return toPaletteActions(
        '',
        memberOffers(member, context).slice(0, isCurrent ? undefined : 1),
        isCurrent,
      );
    }),
    ...toPaletteActions('', clusterOffers(context)),
    ...groups.flatMap((group) => toPaletteActions('group', groupOffers(group, context))),
    ...operations.flatMap((operation) =>
      operation.may_cancel && !isFinal(operation)
        ? toPaletteActions('operation', [cancelOffer(operation)])
        : [],
    ),
    ...warnings.flatMap((warning) => toPaletteActions('warning', warningOffers(warning))),
  ];
}

/** A cluster can have thousands of instances, so actions are built only for this many matches. */
const MAX_MATCHES = 10;

/** Returns the items whose name contains a typed word, exact matches first. */
function matchByName<T>(typed: string, items: readonly T[], nameOf: (thing: T) => string): T[] {
  const words = typed.toLowerCase().split(/\s+/).filter(Boolean);
  const names = items.map((thing) => ({ thing, name: nameOf(thing).toLowerCase() }));
  const whole = names.filter(({ name }) => words.includes(name));
  const parts = names.filter(
    ({ name }) => !words.includes(name) && words.some((word) => name.includes(word)),
  );
  return [...whole, ...parts].slice(0, MAX_MATCHES).map(({ thing }) => thing);
}

/** Additional actions for the members and instances named in the query: `remove node-3`, `stop db-1`. */
export function actionsForQuery(
  typed: string,
  instances: readonly Instance[],
  context: OfferContext,
  currentMember: string | null,
): PaletteAction[] {
  const others = context.snapshot.members.filter(({ server_name }) => server_name !== currentMember);
  return [
    ...matchByName(typed, others, ({ server_name }) => server_name).flatMap((member) =>
      toPaletteActions('', memberOffers(member, context).slice(1)),
    ),
    ...matchByName(typed, instances, ({ name }) => name).flatMap((instance) =>
      toPaletteActions(instance.location, instanceOffers([instance], context, instances)),
    ),
  ];
}
