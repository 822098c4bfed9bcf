import { MAX_TIMESTAMP_MS } from '#core/domain/time.ts';

export const isTimestamp = (ms: number): boolean => Number.isInteger(ms) && ms >= 0 && ms <= MAX_TIMESTAMP_MS;
