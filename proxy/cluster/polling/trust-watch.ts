/**
 * Monitors the cluster's certificate and the permissions of the client certificate, at long intervals and on
 * demand.
 */
import { type Clock, isWithin } from '../../clock.ts';
import type { Authority } from '../../lxd/authority.ts';
import type { LxdClient } from '../../lxd/client.ts';
import type { Endpoints } from '../../lxd/endpoints.ts';
import { fetchGrant } from '../../lxd/read/grant.ts';
import type { LifecycleEvent } from '../../wire/event.ts';
import type { Grant } from '../../wire/grant.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import type { OtherCertificate, Trust } from '../../wire/trust.ts';
import { isOutOfReach } from '../../domain/witness.ts';
import { type SlowPoll, startSlowPoll } from './slow-poll.ts';
import { type Successor, findSuccessor } from './succession.ts';

/** Needed because open connections do not reveal which certificate a new connection would get. */
const LOOK_EVERY_MS = 60_000;
/**
 * Average time between two checks across all clusters. A check costs as much as 30 probes, and probes also
 * detect a new certificate.
 */
const LOOKS_APART_MS = 3000;
/** Permissions rarely change, and events signal a change if the certificate may receive them. */
const GRANT_EVERY_MS = 600_000;
const GRANT_COST_SHARE = 0.0005;
const DEADLINE_MS = 5000;
const LOOKS_AT_ONCE = 8;
/**
 * Rate limit for full checks, because a non-member server may present a different certificate indefinitely.
 */
const SUSPECT_EVERY_MS = 30_000;
/**
 * Rate limit for checks after an announcement. A new cluster certificate reaches all members almost
 * immediately.
 */
const TOLD_EVERY_MS = 5000;

export type TrustWatchDeps = {
  client: LxdClient;
  endpoints: Pick<Endpoints, 'wayTo'>;
  snapshot(): ClusterSnapshot;
  onNews(): void;
  /** Origins to query, best first. */
  candidates(): string[];
  /** API extensions of the server that responded last. Null before the first response. */
  extensions(): ReadonlySet<string> | null;
  /** Counts all clusters that this proxy polls. */
  countClusters(): number;
  /** The configured CA that may issue a replacement certificate, or null. */
  authority?: () => Authority | null;
  /**
   * Called with a certificate that should be pinned. Without this callback, the certificate is reported as
   * untrusted.
   */
  onSuccessor?: ((next: Successor) => void) | undefined;
  clock: Clock;
  random(): number;
  signal: AbortSignal;
};

export type TrustWatch = {
  heard(event: LifecycleEvent): void;
  /** Checks all members after one server presented a different certificate. */
  suspect(): void;
  /** Handles the fingerprint that a member reported over a connection that matched the pin. */
  told(fingerprint: string): void;
  trust(): Trust;
  /** Resets the state after the client certificate or pin changed. */
  forget(): void;
};

export function watchTrust(deps: TrustWatchDeps): TrustWatch {
  const { client, endpoints, snapshot, onNews, candidates, extensions, onSuccessor, clock, random, signal } =
    deps;
  const now = clock.nowMs;
  let grant: Grant | null = null;
  /** When each fingerprint was first seen. */
  const sinceMs = new Map<string, number>();
  let turn = 0;
  let lookingAtAll = false;
  let suspectedAtMs = Number.NEGATIVE_INFINITY;
  let toldAtMs = Number.NEGATIVE_INFINITY;
  /** Stored because the announcing connection may close before all members present the certificate. */
  let announced: string | null = null;
  let successor: Successor | null = null;
  /** The result to report while a check is in progress. */
  let shown: OtherCertificate[] = [];

  const memberOrigins = (): Map<string, string> =>
    new Map(
      snapshot().members.flatMap((member) => {
        // A server at the address of an unreachable member is a different machine.
        const origin = isOutOfReach(member.probe) ? null : endpoints.wayTo(member);
        return origin === null ? [] : [[origin, member.server_name] as const];
      }),
    );

  /**
   * Includes only current members once the list is known, because a removed member has its own certificate.
   */
  const others = (): OtherCertificate[] => {
    if (client.strangers().size === 0) {
      sinceMs.clear();
      return [];
    }
    const names = memberOrigins();
    const seen = [...client.strangers().values()].filter(
      ({ origin }) => names.size === 0 || names.has(origin),
    );
    const groups = Map.groupBy(seen, ({ fingerprint }) => fingerprint);
    // Prune, because a server could present a new certificate on every connection.
    for (const gone of sinceMs.keys()) if (!groups.has(gone)) sinceMs.delete(gone);
    return [...groups]
      .map(([fingerprint, presented]): OtherCertificate => {
        const firstMs = sinceMs.get(fingerprint) ?? now();
        sinceMs.set(fingerprint, firstMs);
        const notAfterMs = presented[0]?.notAfterMs ?? null;
        const by = presented.map(({ origin }) => names.get(origin) ?? origin).toSorted();
        return { fingerprint, notAfterMs, by, sinceMs: firstMs };
      })
      .toSorted((a, b) => b.by.length - a.by.length);
  };

  const lookAtAll = async (): Promise<void> => {
    if (lookingAtAll || signal.aborted) return;
    shown = others();
    lookingAtAll = true;
    const seen = new Map<string, string>();
    const members = [...memberOrigins().keys()];
    const queue = (members.length === 0 ? candidates() : members).values();
    const worker = async (): Promise<void> => {
      for (const origin of queue) {
        const fingerprint = signal.aborted ? null : await client.look(origin);
        if (fingerprint !== null) seen.set(origin, fingerprint);
      }
    };
    await Promise.all(Array.from({ length: LOOKS_AT_ONCE }, worker));
    const pin = client.pin();
    const next =
      onSuccessor &&
      (await findSuccessor({ client, seen, announced, authority: deps.authority?.() ?? null }));
    lookingAtAll = false;
    if (signal.aborted) return;
    // A user may have accepted the certificate in the meantime.
    if (next && client.pin() === pin) {
      successor = next;
      onSuccessor(next);
    } else onNews();
  };

  const grantRing: SlowPoll = startSlowPoll({
    everyMs: () => GRANT_EVERY_MS,
    costShare: GRANT_COST_SHARE,
    ready: () => extensions() !== null && snapshot().parts.server.status === 'ok',
    async ask() {
      const [origin] = candidates();
      if (origin === undefined) return null;
      const of = { fingerprint: client.clientFingerprint(), extensions: extensions() ?? new Set<string>() };
      const answer = await fetchGrant(client, origin, of, { deadlineMs: DEADLINE_MS, signal });
      if (signal.aborted || !answer.ok) return null;
      grant = answer.value.value;
      onNews();
      return answer.value.ms;
    },
    onPause: () => {},
    clock,
    random,
    signal,
  });

  let cancelLook = (): void => {};
  const lookLater = (): void => {
    cancelLook = clock.setTimeout(
      () => {
        const order = candidates();
        const origin = order[turn % Math.max(1, order.length)];
        turn += 1;
        if (origin === undefined) lookLater();
        else
          void client.look(origin).then(() => {
            if (signal.aborted) return;
            if (client.strangers().has(origin)) void lookAtAll();
            lookLater();
          });
      },
      Math.max(LOOK_EVERY_MS, deps.countClusters() * LOOKS_APART_MS) * (0.95 + random() / 10),
    );
  };
  lookLater();
  signal.addEventListener('abort', () => cancelLook());

  return {
    heard({ action }) {
      if (action === 'cluster-certificate-updated') void lookAtAll();
      if (/^(?:certificate|identity|auth-group)-updated$/.test(action)) grantRing.refreshSoon();
    },
    suspect() {
      if (isWithin(clock, suspectedAtMs, SUSPECT_EVERY_MS)) return;
      suspectedAtMs = now();
      void lookAtAll();
    },
    told(fingerprint) {
      if (fingerprint === '' || fingerprint === client.pin()) return;
      announced = fingerprint;
      if (isWithin(clock, toldAtMs, TOLD_EVERY_MS)) return;
      toldAtMs = now();
      void lookAtAll();
    },
    trust() {
      const pin = client.pin();
      const isUnderWay = lookingAtAll || (successor !== null && successor.fingerprint !== pin);
      return {
        pin,
        grant,
        others: isUnderWay ? shown : others(),
        ...(successor?.fingerprint === pin ? { pinBy: successor.by } : {}),
      };
    },
    forget() {
      grant = null;
      sinceMs.clear();
      suspectedAtMs = Number.NEGATIVE_INFINITY;
      toldAtMs = Number.NEGATIVE_INFINITY;
      announced = null;
      shown = [];
      if (successor?.fingerprint !== client.pin()) successor = null;
      grantRing.refreshSoon();
    },
  };
}
