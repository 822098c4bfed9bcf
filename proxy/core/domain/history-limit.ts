/** Leaves about a week to act on a site that fills its store in six. */
const WARNING_SHARE = 0.8;

/** Whether Settings and doctor warn that `history.maxSize` cuts the history, or soon will. */
export const isNearSizeLimit = (usedBytes: number, maxBytes: number): boolean =>
  usedBytes >= WARNING_SHARE * maxBytes;

export const describeLimitShare = (usedBytes: number, maxBytes: number): string =>
  `${Math.floor((100 * usedBytes) / maxBytes)}% of history.maxSize`;
