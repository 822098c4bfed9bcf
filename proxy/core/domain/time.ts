/** `DAY_MS` is always 24 hours, whereas calendar days can be shorter or longer. */
export const SECOND_MS = 1000;
export const MINUTE_MS = 60 * SECOND_MS;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

/** The longest time range that the API accepts in one request. */
export const MAX_RANGE_MS = 400 * DAY_MS;

/** The last millisecond of the year 9999. */
export const MAX_TIMESTAMP_MS = 253_402_300_799_999;
