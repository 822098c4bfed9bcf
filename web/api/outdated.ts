/** Decides which queries a new cluster view invalidates. */
import type { QueryClient, QueryKey } from '@tanstack/react-query';
import type { ClusterView } from '~wire/delta.ts';
import { staleAfterMs } from '~domain/freshness.ts';
import type { ClusterSnapshot, Member, Rings } from '~wire/snapshot.ts';
import { lxdWord, ourWord } from '~domain/witness.ts';

/** The resolution of the finest metrics series. */
const SERIES_STEP_MS = 10_000;

const stepOf = ({ snapshot }: ClusterView): number => Math.floor(snapshot.observedAtMs / SERIES_STEP_MS);

/** Invalidates the queries whose data changed between the two views. */
export function markOutdated(queryClient: QueryClient, before: ClusterView, after: ClusterView): void {
  const { key } = after.snapshot.cluster;
  const mark = (topic: string, ...rest: string[]): void =>
    markKey(queryClient, ['cluster', key, topic, ...rest]);
  const [rings, ringsNow] = [before.snapshot.rings, after.snapshot.rings];
  // Denied or unsupported data has no timestamp that could change, so compare the poll status too.
  const turned = (name: keyof Rings): boolean => rings[name].status !== ringsNow[name].status;
  const [stateTurned, resourcesTurned] = [turned('state') || turned('pools'), turned('resources')];
  const known = new Map(before.snapshot.members.map((member) => [member.server_name, member]));
  for (const { server_name, vitals, probe } of after.snapshot.members) {
    const then = known.get(server_name);
    const was = then?.vitals;
    const read = was?.stateAtMs !== vitals.stateAtMs || was.poolsAtMs !== vitals.poolsAtMs;
    const upgraded = probe.version !== null && then?.probe.version !== probe.version;
    if (read || stateTurned || upgraded) mark('detail', server_name);
    if (was?.resourcesAtMs !== vitals.resourcesAtMs || resourcesTurned) mark('hardware', server_name);
  }
  if (rings.instances.observedAtMs !== ringsNow.instances.observedAtMs || turned('instances')) {
    mark('instances');
  }
  if (stepOf(before) !== stepOf(after)) mark('series');
  if (trailsGrew(before, after)) mark('trails');
}

/**
 * An in-flight response may predate the invalidation. React Query restarts a refetch but not an initial
 * fetch, so invalidate again after an initial fetch completes.
 */
function markKey(queryClient: QueryClient, queryKey: QueryKey): void {
  const first = queryClient
    .getQueryCache()
    .findAll({ queryKey, fetchStatus: 'fetching', predicate: ({ state }) => state.data === undefined });
  void queryClient.invalidateQueries({ queryKey });
  for (const query of first) {
    const again = (): void => void queryClient.invalidateQueries({ queryKey: query.queryKey, exact: true });
    query.promise?.then(again, () => {});
  }
}

/**
 * Whether the status history has a new interval. That happens after a recorded change, and when a source
 * becomes stale or fresh, which is not recorded as a change. After a gap in the stream, assume that it has.
 */
function trailsGrew(before: ClusterView, after: ClusterView): boolean {
  if (before.changes[0]?.id !== after.changes[0]?.id) return true;
  const [was, is] = [before.snapshot, after.snapshot];
  if (was.watchedSinceMs !== is.watchedSinceMs) return true;
  if (is.observedAtMs - was.observedAtMs > staleAfterMs(is)) return true;
  return is.members.some((member, index) => {
    const then = was.members[index];
    return then === undefined || witnesses(then, was) !== witnesses(member, is);
  });
}

/** A comparable summary of the member's reported status and probe at the time of the snapshot. */
const witnesses = (member: Member, snapshot: ClusterSnapshot): string => {
  const atMs = snapshot.observedAtMs;
  const { state, slow } = ourWord(member.probe, snapshot, atMs);
  return `${lxdWord(member, snapshot, atMs).stale} ${state} ${slow}`;
};
