/** Our own witness: asks each member at its own URL whether it is there, none of them twice at a time. */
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

/** Longer than any member that is well takes; short enough for "not answering us" within 5 s of the fault. */
const PROBE_DEADLINE_MS = 2000;
/**
 * Probes under way at a time. A thousand members that all hang are still through before the last word on any of them
 * is too old to stand; and no limit on open files is near.
 */
const MAX_PROBES = 400;

/**
 * Answers that come all at once wait for each other in this process, and the wait would pass for the members' latency:
 * with 60 members it came to 90 ms. But to wake up for each one costs more than the probe. So they start a few together,
 * this far apart, and more together where there are many: all of those that have a connection within half a second.
 */
const TOGETHER = 10;
const GAP_MS = 4;
const SPREAD_MS = 500;

type Target = Pick<Member, 'server_name' | 'url'>;

/** How it stands with one member. */
type Line = {
  /** A probe of it is under way, or waits for its turn. */
  isAsked: boolean;
  /** It answered last time. */
  isConnected: boolean;
  /** Of the probe that has been sent, until it is answered. */
  sent: { origin: string; answer: ReadResult<ServerInfo> } | null;
};

/** A server that answered, and where. */
export type Answering = { origin: string; info: ServerInfo };

export type Prober = {
  /** Probes every member that is not being probed already; resolves when those it started have ended. */
  probe(members: readonly Target[]): Promise<void>;
  /** The answer to the probe that is under way at `origin`; undefined: none is. */
  answerAt(origin: string): ReadResult<ServerInfo> | undefined;
};

export type ProberDeps = {
  client: LxdClient;
  endpoints: Pick<Endpoints, 'wayTo'>;
  /** `server`: who answered, when somebody did. */
  onFinding(member: Target, finding: ProbeFinding, server: Answering | null): void;
  /** Whether a member of this name is in the list now. */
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
        message: `"${member.url}" is not an address to connect to`,
      } as const;
      onFinding(member, { failure }, null);
      return;
    }
    let signMs: number | null = null;
    const asked = fetchServerOrSign(client, origin, {
      deadlineMs: PROBE_DEADLINE_MS,
      clock,
      turns,
      // After a stall of a second all would be asked as strangers at once. Those without a connection are apart already.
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
      // Ended early when everything ends, and then there is nothing left to ask.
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
 * A removed member's daemon keeps answering at its address, and an address may be given to another member. A name that
 * no member has is no other member: LXD 5.0 goes by its old name after a rename, until it is restarted.
 */
function judge(
  member: Target,
  info: ServerInfo,
  latencyMs: number,
  isListed: ProberDeps['isListed'],
): ProbeFinding {
  if (!info.clustered) {
    return {
      failure: { kind: 'not-clustered', message: `${info.serverName || 'the server'} is in no cluster` },
    };
  }
  if (info.serverName !== member.server_name && isListed(info.serverName)) {
    return { failure: { kind: 'other-member', message: `${info.serverName} answers there` } };
  }
  return { latencyMs, version: info.version };
}
