/** The last millisecond of the year 9999. */
export const MAX_TIMESTAMP_MS = 253_402_300_799_999;

export const isTimestamp = (ms: number): boolean => Number.isInteger(ms) && ms >= 0 && ms <= MAX_TIMESTAMP_MS;
