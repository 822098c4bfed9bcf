import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import { isDown } from '~domain/conditions.ts';
import { lastKnownRunning } from '~domain/members/unreachable.ts';
import type { InstanceUsageResponse } from '~wire/instance-usage.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import { usageQuery } from '#web/core/api/instance-queries.ts';
import { useMember } from './member-context.tsx';

/** A minute's sample is taken in its first second, so a member that failed then has none. */
const SAMPLED_AFTER_MS = 2000;

function lastSampledMs(member: Member, snapshot: ClusterSnapshot): number | undefined {
  const { state, since } = member.probe;
  return state === 'silent' && since.witnessed
    ? since.atMs - SAMPLED_AFTER_MS
    : lastKnownRunning(member, snapshot)?.atMs;
}

type MemberUsage = { query: UseQueryResult<InstanceUsageResponse>; isLastKnown: boolean };

/** Returns the usage of the member's instances. While it is down, that is the last one in the history. */
export function useMemberUsage(): MemberUsage {
  const { cluster, member, at, view, nowMs } = useMember();
  const current = useQuery(usageQuery(cluster, member.server_name, at));
  const lastMs = isDown(member, view.snapshot, nowMs) ? lastSampledMs(member, view.snapshot) : undefined;
  const last = useQuery({
    ...usageQuery(cluster, member.server_name, lastMs === undefined ? at : Math.floor(lastMs)),
    enabled: lastMs !== undefined,
  });
  // A member that the cluster reports as offline can still respond.
  const isLastKnown =
    lastMs !== undefined && member.probe.state !== 'answering' && Boolean(last.data?.value?.length);
  return { query: isLastKnown ? last : current, isLastKnown };
}
