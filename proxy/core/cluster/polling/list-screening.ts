/** Decides whether to accept a member list that looks stale. */

import { STALE_VIEW_LIMIT_MS } from '#core/domain/server-timings.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import type { Endpoints } from '#core/lxd/endpoints.ts';
import { fetchMembers } from '#core/lxd/read/cluster.ts';
import type { Clock } from '#core/util/clock.ts';
import type { Failure, LxdMember } from '#core/wire/snapshot.ts';
import { type StaleViewContext, detectStaleView, newlyOffline } from './stale-view.ts';

/** A member that can reach the database returns the member list within milliseconds. */
const CROSS_CHECK_DEADLINE_MS = 2000;
/** Limits the extra requests. A list with more such members is accepted after `STALE_VIEW_LIMIT_MS`. */
const MAX_CROSS_CHECKS = 4;

export type ListScreening = {
  /** Returns the reason to discard the list, or null to accept it. */
  check(
    listed: readonly LxdMember[],
    context: StaleViewContext,
    signal: AbortSignal,
  ): Promise<Failure | null>;
  /** Call after each poll, whatever its result. */
  endPoll(): void;
};

type ListScreeningDeps = { client: LxdClient; endpoints: Pick<Endpoints, 'originFor'>; clock: Clock };

export function createListScreening({ client, endpoints, clock }: ListScreeningDeps): ListScreening {
  let staleSinceMs: number | null = null;
  let hasReceivedList = false;

  /**
   * A partitioned member is reachable and Offline, like a healthy member in a stale list. Unlike that member,
   * it cannot read the database.
   */
  const arePartitioned = async (members: readonly LxdMember[], signal: AbortSignal): Promise<boolean> => {
    if (members.length > MAX_CROSS_CHECKS) return false;
    const responses = await Promise.all(
      members
        .flatMap((member) => endpoints.originFor(member) ?? [])
        .map((origin) => fetchMembers(client, origin, { deadlineMs: CROSS_CHECK_DEADLINE_MS, signal })),
    );
    return responses.every(({ ok }) => !ok);
  };

  return {
    async check(listed, context, signal) {
      hasReceivedList = true;
      const stale = detectStaleView(listed, context);
      // A list that is accepted after the limit keeps its start time, or the next poll would reject it again.
      staleSinceMs = stale === null ? null : (staleSinceMs ?? clock.nowMs());
      if (staleSinceMs === null || clock.nowMs() - staleSinceMs >= STALE_VIEW_LIMIT_MS) return null;
      const isConsistent = detectStaleView(listed, { ...context, unsettled: false }) === null;
      return isConsistent && (await arePartitioned(newlyOffline(listed, context), signal)) ? null : stale;
    },
    endPoll() {
      // Only a poll without any list suggests another election. The error of a single member does not.
      if (!hasReceivedList) staleSinceMs = null;
      hasReceivedList = false;
    },
  };
}
