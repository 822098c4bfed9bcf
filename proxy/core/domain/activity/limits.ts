/** How many recent changes and events the view of a cluster has. */
export const MAX_CHANGES = 200;
export const MAX_EVENTS = 200;
