/**
 * Probes each member directly, independently of its reported status. A member has at most one probe in
 * flight.
 */
import { type Clock, sleep } from '../../clock.ts';
import type { LxdClient } from '../../lxd/client.ts';
import type { Endpoints } from '../../lxd/endpoints.ts';
import type { ReadResult } from '../../lxd/read/read.ts';
import type { ServerInfo } from '../../lxd/read/roll-call.ts';
import { fetchServerOrSign } from '../../lxd/read/sign-of-life.ts';
import { createTurns } from '../../lxd/turns.ts';
import type { Member } from '../../wire/snapshot.ts';
import type { ProbeFinding } from '../state/snapshot.ts';
import type { Spacing } from './spacing.ts';

/** Longer than any healthy member takes, but short enough to report a failure within 5 s. */
const PROBE_DEADLINE_MS = 2000;
/**
 * Concurrency limit. It allows 1,000 hanging members to be probed before their previous results expire, and
 * stays far below the open file limit.
 */
const MAX_PROBES = 400;

/**
 * Simultaneous responses queue in this process, which inflates the measured latency (by 90 ms with 60
 * members), but waking up for each probe costs more than the probe. Probes therefore start in batches,
 * `GAP_MS` apart. Batches grow so that all connected members start within `SPREAD_MS`.
 */
const TOGETHER = 10;
const GAP_MS = 4;
const SPREAD_MS = 500;

type Target = Pick<Member, 'server_name' | 'url'>;

type Line = {
  /** True while a probe is queued or in flight. */
  isAsked: boolean;
  /** True if the last probe got a response. */
  isConnected: boolean;
  /** The probe in flight, if any. */
  sent: { origin: string; answer: ReadResult<ServerInfo> } | null;
};

export type Answering = { origin: string; info: ServerInfo };

export type Prober = {
  /** Probes the members that have no probe pending, and resolves when these probes have finished. */
  probe(members: readonly Target[]): Promise<void>;
  /** Returns the pending response of the probe in flight to `origin`, if any. */
  answerAt(origin: string): ReadResult<ServerInfo> | undefined;
};

export type ProberDeps = {
  client: LxdClient;
  endpoints: Pick<Endpoints, 'wayTo'>;
  /** `server` is null if the probe returned no server info. */
  onFinding(member: Target, finding: ProbeFinding, server: Answering | null): void;
  isListed(name: string): boolean;
  spacing: Spacing;
  clock: Clock;
  signal: AbortSignal;
};

export function createProber(deps: ProberDeps): Prober {
  const { client, endpoints, onFinding, isListed, spacing, clock, signal } = deps;
  const turns = createTurns(MAX_PROBES);
  const lines = new Map<string, Line>();
  const lineTo = ({ url }: Target): Line => {
    const line = lines.get(url) ?? { isAsked: false, isConnected: false, sent: null };
    lines.set(url, line);
    return line;
  };

  const probeOne = async (member: Target, line: Line): Promise<void> => {
    if (signal.aborted) return;
    const origin = endpoints.wayTo(member);
    if (origin === null) {
      const failure = {
        kind: 'unreachable',
        message: `"${member.url}" is not a usable address`,
      } as const;
      onFinding(member, { failure }, null);
      return;
    }
    let signMs: number | null = null;
    const asked = fetchServerOrSign(client, origin, {
      deadlineMs: PROBE_DEADLINE_MS,
      clock,
      turns,
      // After a one-second stall, all anonymous checks would start at once. Probes of unconnected members are
      // already spaced out.
      spacing: line.isConnected ? spacing : undefined,
      signal,
      onSign(ms) {
        signMs = ms;
      },
    });
    line.sent = { origin, answer: asked };
    const answer = await asked;
    line.sent = null;
    if (signal.aborted) return;
    line.isConnected = answer.ok;
    if (!answer.ok) {
      onFinding(
        member,
        signMs === null ? { failure: answer.error } : { latencyMs: signMs, version: null },
        null,
      );
      return;
    }
    const { value: info, ms } = answer.value;
    onFinding(member, judge(member, info, ms, isListed), { origin, info });
  };

  const probeInTurn = async (member: Target): Promise<void> => {
    if (!turns.enterNow()) await turns.enter();
    const line = lineTo(member);
    await probeOne(member, line);
    turns.leave();
    line.isAsked = false;
  };

  const probeConnected = async (members: readonly Target[]): Promise<void> => {
    const together = Math.max(TOGETHER, Math.ceil((members.length * GAP_MS) / SPREAD_MS));
    const started: Promise<void>[] = [];
    for (const [place, member] of members.entries()) {
      // The sleep ends early on abort, and the remaining probes then return immediately.
      if (place > 0 && place % together === 0) await sleep(clock, GAP_MS, signal);
      started.push(probeInTurn(member));
    }
    await Promise.all(started);
  };

  const probeUnconnected = async (members: readonly Target[]): Promise<void> => {
    const started: Promise<void>[] = [];
    for (const member of members) {
      if (!signal.aborted) await spacing();
      started.push(probeInTurn(member));
    }
    await Promise.all(started);
  };

  return {
    answerAt: (origin) => [...lines.values()].find(({ sent }) => sent?.origin === origin)?.sent?.answer,
    async probe(members) {
      const due = members.filter((member) => !lineTo(member).isAsked);
      const warm: Target[] = [];
      const cold: Target[] = [];
      for (const member of due) {
        const line = lineTo(member);
        line.isAsked = true;
        (line.isConnected ? warm : cold).push(member);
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
function judge(
  member: Target,
  info: ServerInfo,
  latencyMs: number,
  isListed: ProberDeps['isListed'],
): ProbeFinding {
  if (!info.clustered) {
    return {
      failure: { kind: 'not-clustered', message: `${info.serverName || 'the server'} is not in a cluster` },
    };
  }
  if (info.serverName !== member.server_name && isListed(info.serverName)) {
    return { failure: { kind: 'other-member', message: `${info.serverName} responds at this address` } };
  }
  return { latencyMs, version: info.version };
}
