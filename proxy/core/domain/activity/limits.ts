/** How many recent changes and events the view of a cluster has. */
export const MAX_CHANGES = 200;
export const MAX_EVENTS = 200;

/** The maximum number of warnings in a `ClusterView`. The most severe and most recent ones are kept. */
export const MAX_WARNINGS = 200;

/** Limits the size of a `ClusterView` during a burst of operations. The oldest operations are dropped. */
export const MAX_OPERATIONS = 200;
