/**
 * Defines the actions that are available in menus, buttons and the command palette. They all use the same
 * dialog.
 */
export { cancelOffer, clusterOffers, groupOffers, warningOffers } from './offers/cluster.ts';
export { instanceOffers } from './offers/instances.ts';
export { memberOffers } from './offers/member.ts';
export type { Offer, OfferContext } from './offers/offer.ts';
