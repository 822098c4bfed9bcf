/** The cluster actions in the command palette. They match the action menus on the pages. */
import { isFinal } from '~domain/operation.ts';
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
} from '../actions/offers.ts';

/**
 * `context` is the kind or location of the subject. Actions with `suggested` set are listed before the user
 * types.
 */
export type OfferedDeed = { offer: Offer; context: string; near: boolean };

const deeds = (context: string, offers: readonly Offer[], near = false): OfferedDeed[] =>
  offers.map((offer) => ({ offer, context, near }));

/** `currentMember` is the member whose page is open, if any. */
export function deedsIn(scene: OfferContext, here: string | null): OfferedDeed[] {
  const { members, groups, operations, warnings } = scene.snapshot;
  return [
    ...members.flatMap((member) => {
      const isHere = member.server_name === here;
      // Other members get only their most common action until the user types their name.
      return deeds('', memberOffers(member, scene).slice(0, isHere ? undefined : 1), isHere);
    }),
    ...deeds('', clusterOffers(scene)),
    ...groups.flatMap((group) => deeds('group', groupOffers(group, scene))),
    ...operations.flatMap((operation) =>
      operation.may_cancel && !isFinal(operation) ? deeds('operation', [cancelOffer(operation)]) : [],
    ),
    ...warnings.flatMap((warning) => deeds('warning', warningOffers(warning))),
  ];
}

/** A cluster can have thousands of instances, so actions are built only for this many matches. */
const MOST_MEANT = 10;

/** Returns the items whose name contains a typed word, exact matches first. */
function meant<T>(typed: string, things: readonly T[], nameOf: (thing: T) => string): T[] {
  const words = typed.toLowerCase().split(/\s+/).filter(Boolean);
  const names = things.map((thing) => ({ thing, name: nameOf(thing).toLowerCase() }));
  const whole = names.filter(({ name }) => words.includes(name));
  const parts = names.filter(
    ({ name }) => !words.includes(name) && words.some((word) => name.includes(word)),
  );
  return [...whole, ...parts].slice(0, MOST_MEANT).map(({ thing }) => thing);
}

/** Additional actions for the members and instances named in the query: `remove node-3`, `stop db-1`. */
export function typedDeeds(
  typed: string,
  instances: readonly Instance[],
  scene: OfferContext,
  here: string | null,
): OfferedDeed[] {
  const others = scene.snapshot.members.filter(({ server_name }) => server_name !== here);
  return [
    ...meant(typed, others, ({ server_name }) => server_name).flatMap((member) =>
      deeds('', memberOffers(member, scene).slice(1)),
    ),
    ...meant(typed, instances, ({ name }) => name).flatMap((instance) =>
      deeds(instance.location, instanceOffers([instance], scene, instances)),
    ),
  ];
}
