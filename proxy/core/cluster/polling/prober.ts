/**
 * Probes each member directly, independently of its reported status. A member has at most one probe in
 * flight.
 */

import type { LxdClient } from '#core/lxd/client.ts';
import type { Endpoints } from '#core/lxd/endpoints.ts';
import type { ServerInfo } from '#core/lxd/read/cluster.ts';
import { fetchServerWithLiveness } from '#core/lxd/read/liveness.ts';
import type { ReadResult } from '#core/lxd/read/read.ts';
import { createSemaphore } from '#core/lxd/semaphore.ts';
import { type Clock, sleep } from '#core/util/clock.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { ProbeFinding } from '../state/snapshot.ts';
import type { Spacing } from './spacing.ts';

/**
 * This timeout exceeds the response time of any healthy member, but is short enough to report a failure
 * within 5 s.
 */
const PROBE_DEADLINE_MS = 2000;
/**
 * Concurrency limit. It allows 1,000 hanging members to be probed before their previous results expire, and
 * stays far below the open file limit.
 */
const MAX_PROBES = 400;

/**
 * Probes start in batches, `GAP_MS` apart. Starting all at once would queue the responses in this process and
 * inflate the measured latency (by 90 ms with 60 members), while a timer per probe would cost more than the
 * probe. The batch size grows so that all probes of connected members start within `SPREAD_MS`.
 */
const MIN_BATCH_SIZE = 10;
const GAP_MS = 4;
const SPREAD_MS = 500;

type ProbeTarget = Pick<Member, 'server_name' | 'url'>;

type TargetState = {
  /** True while a probe is queued or in flight. */
  isPending: boolean;
  /** True if the last probe got a response. */
  isConnected: boolean;
  /** True if the last probe was slow, or was answered only without the client certificate. */
  wasSlow?: boolean;
  /** Gives the next anonymous request the whole deadline. */
  mayBeSlow?: boolean;
  /** The probe in flight, if any. */
  sent: { origin: string; response: ReadResult<ServerInfo> } | null;
};

export type RespondingServer = {
  origin: string;
  info: ServerInfo;
  date?: string | null | undefined;
  ms?: number;
};

export type Prober = {
  /** Probes the members that have no probe pending, and resolves when these probes have finished. */
  probe(members: readonly ProbeTarget[]): Promise<void>;
  /** Returns the pending response of the probe in flight to `origin`, if any. */
  responseAt(origin: string): ReadResult<ServerInfo> | undefined;
};

export type ProberDeps = {
  client: LxdClient;
  endpoints: Pick<Endpoints, 'originFor'>;
  /** Called with each probe result. `server` is null if the probe returned no server info. */
  onFinding(member: ProbeTarget, finding: ProbeFinding, server: RespondingServer | null): void;
  isListed(name: string): boolean;
  /** Whether the only member is a standalone server. Defaults to false. */
  isStandalone?: () => boolean;
  spacing: Spacing;
  clock: Clock;
  signal: AbortSignal;
};

export function createProber(deps: ProberDeps): Prober {
  const { client, endpoints, onFinding, spacing, clock, signal } = deps;
  const semaphore = createSemaphore(MAX_PROBES);
  const states = new Map<string, TargetState>();
  const stateFor = ({ url }: ProbeTarget): TargetState =>
    states.getOrInsert(url, { isPending: false, isConnected: false, sent: null });

  const probeOne = async (member: ProbeTarget, state: TargetState): Promise<void> => {
    if (signal.aborted) return;
    const origin = endpoints.originFor(member);
    if (origin === null) {
      const failure = {
        kind: 'unreachable',
        message: `"${member.url}" is not a usable address`,
      } as const;
      onFinding(member, { failure }, null);
      return;
    }
    let anonymousLatencyMs: number | null = null;
    const pending = fetchServerWithLiveness(client, origin, {
      deadlineMs: PROBE_DEADLINE_MS,
      clock,
      semaphore,
      mayBeSlow: state.mayBeSlow ?? false,
      // Stagger the anonymous liveness requests, which would all start at once after a one-second stall.
      // Probes of unconnected members are already staggered.
      spacing: state.isConnected ? spacing : undefined,
      signal,
      onAlive(ms) {
        anonymousLatencyMs = ms;
      },
    });
    state.sent = { origin, response: pending };
    const response = await pending;
    state.sent = null;
    // Discard the result if the member's address changed during the probe.
    if (signal.aborted || endpoints.originFor(member) !== origin) return;
    state.isConnected = response.ok;
    state.wasSlow = response.ok ? response.value.ms > PROBE_DEADLINE_MS / 4 : anonymousLatencyMs !== null;
    if (!response.ok) {
      onFinding(
        member,
        anonymousLatencyMs === null
          ? { failure: response.error }
          : { latencyMs: anonymousLatencyMs, version: null },
        null,
      );
      return;
    }
    const { value: info, ms, date } = response.value;
    onFinding(member, classifyResponse(member, info, ms, deps), { origin, info, date, ms });
  };

  const probeWithLimit = async (member: ProbeTarget): Promise<void> => {
    if (!semaphore.tryAcquire()) await semaphore.acquire();
    const state = stateFor(member);
    await probeOne(member, state);
    semaphore.release();
    state.isPending = false;
  };

  const probeConnected = async (members: readonly ProbeTarget[]): Promise<void> => {
    const batchSize = Math.max(MIN_BATCH_SIZE, Math.ceil((members.length * GAP_MS) / SPREAD_MS));
    const started: Promise<void>[] = [];
    for (const [index, member] of members.entries()) {
      // The sleep ends early on abort, and the remaining probes then return immediately.
      if (index > 0 && index % batchSize === 0) await sleep(clock, GAP_MS, signal);
      started.push(probeWithLimit(member));
    }
    await Promise.all(started);
  };

  const probeUnconnected = async (members: readonly ProbeTarget[]): Promise<void> => {
    const started: Promise<void>[] = [];
    for (const member of members) {
      if (!signal.aborted) await spacing();
      started.push(probeWithLimit(member));
    }
    await Promise.all(started);
  };

  return {
    responseAt: (origin) => [...states.values()].find(({ sent }) => sent?.origin === origin)?.sent?.response,
    async probe(members) {
      const due = members.filter((member) => !stateFor(member).isPending);
      const warm: ProbeTarget[] = [];
      const cold: ProbeTarget[] = [];
      // A member that returns to a slow cluster is probably slow too.
      const isAnySlow = members.some((member) => stateFor(member).wasSlow);
      for (const member of due) {
        const state = stateFor(member);
        state.mayBeSlow = state.isConnected ? state.wasSlow === true : isAnySlow;
        state.isPending = true;
        (state.isConnected ? warm : cold).push(member);
      }
      await Promise.all([probeConnected(warm), probeUnconnected(cold)]);
    },
  };
}

/**
 * Checks that the response came from the expected member: a removed member's daemon continues to respond, and
 * addresses can be reassigned. An unlisted name is accepted, because a renamed LXD 5.0 server reports its old
 * name until it restarts.
 */
function classifyResponse(
  member: ProbeTarget,
  info: ServerInfo,
  latencyMs: number,
  { isListed, isStandalone }: Pick<ProberDeps, 'isListed' | 'isStandalone'>,
): ProbeFinding {
  if (!info.clustered && isStandalone?.() !== true) {
    return {
      failure: { kind: 'not-clustered', message: `${info.serverName || 'the server'} is not in a cluster` },
    };
  }
  if (info.serverName !== member.server_name && isListed(info.serverName)) {
    return { failure: { kind: 'other-member', message: `${info.serverName} responds at this address` } };
  }
  return { latencyMs, version: info.version };
}
