/**
 * Finds out whether a member without a route responds through another member, so that its figures can be read that
 * way. A failure is no evidence of an outage, because the other member or the database can be its cause.
 */

import type { LxdClient } from '#core/lxd/client.ts';
import type { CostlyRequests } from '#core/lxd/costly-requests.ts';
import type { Endpoints, ListedMember } from '#core/lxd/endpoints.ts';
import { fromMember } from '#core/lxd/find-member.ts';
import { fetchServer } from '#core/lxd/read/cluster.ts';
import { relayedOrigin } from '#core/lxd/relay.ts';
import { type Clock, isWithin } from '#core/util/clock.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { CurrentSnapshot } from '../state/current-snapshot.ts';
import type { PollFailures } from './poll-failures.ts';
import type { RespondingServer } from './prober.ts';

/** A server reports after 10 s that it cannot reach a member, so only a frozen one takes longer. */
const DEADLINE_MS = 15_000;
/**
 * A server never gives up a request that it has forwarded to a frozen member, so few may be sent to one. A single
 * timeout can also be that of a daemon that starts, or of the member that a load balancer chose.
 */
const PAUSE_MS = { usual: 10_000, frozen: 60_000 } as const;

/** Whether the member responded to its last probe, directly or through another member. */
export const isResponding = (member: Member, endpoints: Pick<Endpoints, 'relayOf'>): boolean =>
  member.probe.state === 'answering' || endpoints.relayOf(member) !== undefined;

export type RelayProbesDeps = {
  client: LxdClient;
  costly: Pick<CostlyRequests, 'onProbeFailure'>;
  endpoints: Pick<Endpoints, 'relayOf' | 'setRelay'>;
  current: CurrentSnapshot;
  failures: PollFailures;
  candidates(): string[];
  onResponse(member: ListedMember, server: RespondingServer): void;
  onLost(member: ListedMember): void;
  clock: Clock;
  signal: AbortSignal;
};

export type RelayProbes = {
  /** Call after each direct probe that finds no route. */
  probeIfDue(member: ListedMember): void;
  /** Call when the member has a route, or has left the cluster. */
  forget(member: ListedMember): void;
  /** Call when the member's status has changed. A reboot must be known before the end of a restore. */
  probeSoon(member: ListedMember): void;
};

export function createRelayProbes(deps: RelayProbesDeps): RelayProbes {
  const { endpoints, current, clock, signal } = deps;
  /** By member URL. A probe that is in flight pauses the next one without a limit. */
  const pauses = new Map<string, { fromMs: number; ms: number; hasTimedOut?: boolean }>();

  const dropRelay = (member: ListedMember): void => {
    const origin = endpoints.relayOf(member);
    if (origin === undefined) return;
    deps.costly.onProbeFailure(origin, { kind: 'unreachable', message: 'no longer forwarded' });
    endpoints.setRelay(member, undefined);
    deps.onLost(member);
  };

  const forget = (member: ListedMember): void => {
    pauses.delete(member.url);
    dropRelay(member);
  };

  const probe = async (member: ListedMember, origin: string): Promise<void> => {
    const hadTimedOut = pauses.get(member.url)?.hasTimedOut === true;
    const inFlight = { fromMs: clock.nowMs(), ms: Infinity };
    pauses.set(member.url, inFlight);
    // The probes of a failed rack must not take the connections that the member list needs.
    const options = { deadlineMs: DEADLINE_MS, isCostly: true, signal };
    const response = await fromMember(member.server_name, fetchServer(deps.client, origin, options));
    if (signal.aborted || pauses.get(member.url) !== inFlight) return;
    const hasTimedOut = !response.ok && response.error.kind === 'timeout';
    pauses.set(member.url, {
      fromMs: clock.nowMs(),
      ms: PAUSE_MS[hasTimedOut && hadTimedOut ? 'frozen' : 'usual'],
      hasTimedOut,
    });
    if (response.ok) {
      endpoints.setRelay(member, origin);
      const { value: info, date, ms } = response.value;
      return deps.onResponse(member, { origin, info, date, ms });
    }
    dropRelay(member);
    // Every server has this poll, and it runs as soon as the member responds again.
    deps.failures.record('hardware', member.server_name, response);
  };

  return {
    probeIfDue(member) {
      // Forwarding needs the database, and fails for a member that the cluster has given up.
      if (current.get().parts.members.status !== 'ok' || current.member(member)?.status === 'Offline')
        return forget(member);
      const pause = pauses.get(member.url);
      if (pause !== undefined && isWithin(clock, pause.fromMs, pause.ms)) return;
      const [via] = deps.candidates();
      if (via !== undefined)
        void probe(member, endpoints.relayOf(member) ?? relayedOrigin(via, member.server_name));
    },
    forget,
    probeSoon: ({ url }) => void pauses.delete(url),
  };
}
