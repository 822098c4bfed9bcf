export type TimedRequest = { startMs: number; endMs: number };

/** Returns the length of the longest chain of requests in which each starts after the previous one has ended. */
export function requestsInSequence(requests: readonly TimedRequest[]): number {
  let [length, lastEndMs] = [0, -Infinity];
  for (const { startMs, endMs } of requests.toSorted((a, b) => a.endMs - b.endMs))
    if (startMs >= lastEndMs) [length, lastEndMs] = [length + 1, endMs];
  return length;
}
