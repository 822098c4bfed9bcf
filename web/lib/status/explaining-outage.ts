import { DATABASE_KEY, UNREACHABLE_KEY, isOpenProblem } from '~domain/problems/record.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { ClusterSnapshot, PartState } from '~wire/snapshot.ts';

/**
 * Returns the key of the cluster-wide outage that explains a failed poll. The error then belongs to the evidence of
 * that problem. An outage explains neither a malformed response nor a poll that had stopped working well before it.
 */
export function explainingOutage(part: PartState, { problems, parts }: ClusterSnapshot): string | undefined {
  if (part.status !== 'failed' || part.failure?.kind === 'garbage') return undefined;
  const workedUntilMs = Math.max(part.failingSinceMs ?? 0, part.observedAtMs ?? 0);
  return problems?.find((problem) => {
    const { key, code, since } = problem;
    const isOutage = key === DATABASE_KEY || key === UNREACHABLE_KEY || code === 'electing';
    // One outage can follow another while the member list keeps failing.
    const startMs = Math.min(since.atMs, parts.members.failingSinceMs ?? since.atMs);
    return isOutage && isOpenProblem(problem) && workedUntilMs > startMs - MINUTE_MS;
  })?.key;
}
