/** What the palette can have the cluster in sight do: the same as the menus on its pages. Pure. */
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

/** `context`: what it is about, where its name does not tell. `near`: it is offered before anything is typed. */
export type OfferedDeed = { offer: Offer; context: string; near: boolean };

const deeds = (context: string, offers: readonly Offer[], near = false): OfferedDeed[] =>
  offers.map((offer) => ({ offer, context, near }));

/** `here`: the member whose page it is. */
export function deedsIn(scene: OfferContext, here: string | null): OfferedDeed[] {
  const { members, groups, operations, warnings } = scene.snapshot;
  return [
    ...members.flatMap((member) => {
      const isHere = member.server_name === here;
      // Of others the usual, until they are typed.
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

/** There may be thousands: everything that can be done is worked out for so many of those that are typed. */
const MOST_MEANT = 10;

/** Those whose names are typed, in whole or in part, the whole ones first. */
function meant<T>(typed: string, things: readonly T[], nameOf: (thing: T) => string): T[] {
  const words = typed.toLowerCase().split(/\s+/).filter(Boolean);
  const names = things.map((thing) => ({ thing, name: nameOf(thing).toLowerCase() }));
  const whole = names.filter(({ name }) => words.includes(name));
  const parts = names.filter(
    ({ name }) => !words.includes(name) && words.some((word) => name.includes(word)),
  );
  return [...whole, ...parts].slice(0, MOST_MEANT).map(({ thing }) => thing);
}

/** What else can be done with members and instances that are typed: `remove node-3`, `stop db-1`. */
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
