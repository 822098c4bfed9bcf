import { HOUR_MS } from '../time.ts';

/** An instance that is deleted within this time of its creation counts as a job, such as one of CI. */
export const SHORT_LIFE_MS = HOUR_MS;

/** How many recent changes and events the view of a cluster has. */
export const MAX_CHANGES = 200;
export const MAX_EVENTS = 200;

/** The maximum number of warnings in a `ClusterView`. The most severe and most recent ones are kept. */
export const MAX_WARNINGS = 200;

/** Limits the size of a `ClusterView` during a burst of operations. The oldest operations are dropped. */
export const MAX_OPERATIONS = 200;
