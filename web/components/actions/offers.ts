/** The actions that menus, buttons and the command palette offer. One dialog handles all of them. */
export { whyMemberUnreachable as whyNotItself } from './offers/availability.ts';
export { cancelOffer, clusterOffers, groupOffers, warningOffers } from './offers/cluster.ts';
export { instanceOffers } from './offers/instances.ts';
export { memberOffers } from './offers/member.ts';
export type { Offer, OfferContext } from './offers/offer.ts';
