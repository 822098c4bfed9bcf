/**
 * Monitors the cluster's certificate and the permissions of the client certificate, at long intervals and on
 * demand.
 */

import { hasNoRoute } from '#core/domain/members/member-status.ts';
import type { Authority } from '#core/lxd/authority.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import type { Endpoints } from '#core/lxd/endpoints.ts';
import { fetchGrant } from '#core/lxd/read/grant.ts';
import { type Clock, isWithin } from '#core/util/clock.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Grant } from '#core/wire/grant.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { OtherCertificate, Trust } from '#core/wire/trust.ts';
import { type RotatedCertificate, findRotatedCertificate } from './certificate-rotation.ts';
import type { PollFailures } from './poll-failures.ts';
import { type SlowPoll, startSlowPoll } from './slow-poll.ts';

/**
 * The certificate is checked periodically, because open connections do not reveal which certificate a new
 * connection would get.
 */
const CHECK_INTERVAL_MS = 60_000;
/**
 * Average time between two certificate checks across all clusters. Checks are rare because each costs as much
 * as 30 probes, and probes also detect a new certificate.
 */
const CHECK_SPACING_MS = 3000;
/**
 * The interval is long, because permissions rarely change and an event reports the change if the
 * certificate may receive events.
 */
const GRANT_EVERY_MS = 600_000;
const GRANT_COST_SHARE = 0.0005;
const DEADLINE_MS = 5000;
const MAX_CONCURRENT_CHECKS = 8;
/**
 * Minimum time between checks of all members after a mismatch. A server outside the cluster may present a
 * different certificate indefinitely.
 */
const MISMATCH_THROTTLE_MS = 30_000;
/**
 * Minimum time between checks after a member reports a new cluster certificate. It is short because the
 * certificate reaches all members almost immediately.
 */
const ANNOUNCEMENT_THROTTLE_MS = 5000;

/**
 * Enabling clustering replaces the certificate without an event, so a new connection can see it before the
 * next probe returns the announcement. While the only member still responds, a mismatch is reported after
 * this delay.
 */
const ANNOUNCEMENT_GRACE_MS = 5000;

export type TrustWatchDeps = {
  client: LxdClient;
  endpoints: Pick<Endpoints, 'originFor'>;
  snapshot(): ClusterSnapshot;
  onChange(): void;
  /** Returns the server origins to query, in order of preference. */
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
  onSuccessor?: ((next: RotatedCertificate) => void) | undefined;
  clock: Clock;
  random(): number;
  failures: PollFailures;
  signal: AbortSignal;
};

export type TrustWatch = {
  onEvent(event: LifecycleEvent): void;
  /** Checks all members after one server presented a different certificate. */
  onMismatch(): void;
  /** Handles the fingerprint that a member reported over a connection that matched the pin. */
  onAnnounced(fingerprint: string): void;
  /** Reads the permissions of the client certificate again. */
  refreshGrant(): void;
  trust(): Trust;
  /** Resets the state after the client certificate or pin changed. */
  reset(): void;
};

export function watchTrust(deps: TrustWatchDeps): TrustWatch {
  const {
    client,
    endpoints,
    snapshot,
    onChange,
    candidates,
    extensions,
    onSuccessor,
    clock,
    random,
    signal,
  } = deps;
  const now = clock.nowMs;
  let grant: Grant | null = null;
  /** The number of API extensions when the grant was read. An upgrade can change what a scriptlet allows. */
  let grantExtensions = 0;
  /** When each fingerprint was first seen. */
  const sinceMs = new Map<string, number>();
  let checkCount = 0;
  let isCheckingAll = false;
  let suspectedAtMs = Number.NEGATIVE_INFINITY;
  let announcedAtMs = Number.NEGATIVE_INFINITY;
  /**
   * The new fingerprint that a member reported. It is stored because that connection may close before all
   * members present the new certificate.
   */
  let announced: string | null = null;
  let successor: RotatedCertificate | null = null;
  /** The previous list of mismatching certificates, which is reported while a check is in progress. */
  let shown: OtherCertificate[] = [];

  const memberOrigins = (): Map<string, string> =>
    new Map(
      snapshot().members.flatMap((member) => {
        // If this host has no route to the member, a server that responds at its address is a different
        // machine.
        const origin = hasNoRoute(member.probe) ? null : endpoints.originFor(member);
        return origin === null ? [] : [[origin, member.server_name] as const];
      }),
    );

  /**
   * Returns the certificates that do not match the pinned one. Once the member list is known, only current
   * members count, because a removed member has its own certificate.
   */
  const others = (): OtherCertificate[] => {
    if (client.pinMismatches().size === 0) {
      sinceMs.clear();
      return [];
    }
    const names = memberOrigins();
    const seen = [...client.pinMismatches().values()].filter(
      ({ origin }) => names.size === 0 || names.has(origin),
    );
    const groups = Map.groupBy(seen, ({ fingerprint }) => fingerprint);
    // Delete unused entries, because a server could present a new certificate on every connection.
    for (const gone of sinceMs.keys()) if (!groups.has(gone)) sinceMs.delete(gone);
    return [...groups]
      .map(([fingerprint, presented]): OtherCertificate => {
        const firstMs = sinceMs.getOrInsert(fingerprint, now());
        const notAfterMs = presented[0]?.notAfterMs ?? null;
        const by = presented.map(({ origin }) => names.get(origin) ?? origin).toSorted();
        return { fingerprint, notAfterMs, by, sinceMs: firstMs };
      })
      .toSorted((a, b) => b.by.length - a.by.length);
  };

  const checkAll = async (): Promise<void> => {
    if (isCheckingAll || signal.aborted) return;
    shown = others();
    isCheckingAll = true;
    const seen = new Map<string, string>();
    const members = [...memberOrigins().keys()];
    const queue = (members.length === 0 ? candidates() : members).values();
    const worker = async (): Promise<void> => {
      for (const origin of queue) {
        const fingerprint = signal.aborted ? null : await client.fetchFingerprint(origin);
        if (fingerprint !== null) seen.set(origin, fingerprint);
      }
    };
    await Promise.all(Array.from({ length: MAX_CONCURRENT_CHECKS }, worker));
    const pin = client.pin();
    const next =
      onSuccessor &&
      (await findRotatedCertificate({ client, seen, announced, authority: deps.authority?.() ?? null }));
    isCheckingAll = false;
    if (signal.aborted) return;
    // A user may have accepted the certificate in the meantime.
    if (next && client.pin() === pin) {
      successor = next;
      onSuccessor(next);
    } else onChange();
  };

  const grantPoll: SlowPoll = startSlowPoll({
    everyMs: () => GRANT_EVERY_MS,
    maxMs: () => GRANT_EVERY_MS,
    costShare: GRANT_COST_SHARE,
    ready: () => extensions() !== null && snapshot().parts.server.status === 'ok',
    async run() {
      const [origin] = candidates();
      if (origin === undefined) return null;
      const of = { fingerprint: client.clientFingerprint(), extensions: extensions() ?? new Set<string>() };
      const response = await deps.failures.watch(
        'grant',
        '',
        fetchGrant(client, origin, of, { deadlineMs: DEADLINE_MS, signal }),
      );
      if (signal.aborted || !response.ok) return null;
      grant = response.value.value;
      grantExtensions = of.extensions.size;
      onChange();
      return response.value.ms;
    },
    onInterval: () => {},
    clock,
    random,
    signal,
  });

  let cancelCheck = (): void => {};
  const scheduleCheck = (): void => {
    cancelCheck = clock.setTimeout(
      () => {
        if (grant?.scriptlet && extensions()?.size !== grantExtensions) grantPoll.refreshSoon();
        const order = candidates();
        const origin = order[checkCount % Math.max(1, order.length)];
        checkCount += 1;
        if (origin === undefined) scheduleCheck();
        else
          void client.fetchFingerprint(origin).then(() => {
            if (signal.aborted) return;
            if (client.pinMismatches().has(origin)) void checkAll();
            scheduleCheck();
          });
      },
      Math.max(CHECK_INTERVAL_MS, deps.countClusters() * CHECK_SPACING_MS) * (0.95 + random() / 10),
    );
  };
  scheduleCheck();
  signal.addEventListener('abort', () => cancelCheck());

  return {
    onEvent({ action }) {
      if (action === 'cluster-certificate-updated') void checkAll();
      if (/^(?:certificate|identity|auth-group)-updated$/.test(action)) grantPoll.refreshSoon();
      if (action === 'config-updated' && grant?.scriptlet) grantPoll.refreshSoon();
    },
    refreshGrant: grantPoll.refreshSoon,
    onMismatch() {
      if (isWithin(clock, suspectedAtMs, MISMATCH_THROTTLE_MS)) return;
      suspectedAtMs = now();
      void checkAll();
    },
    onAnnounced(fingerprint) {
      if (fingerprint === '' || fingerprint === client.pin()) return;
      announced = fingerprint;
      if (isWithin(clock, announcedAtMs, ANNOUNCEMENT_THROTTLE_MS)) return;
      announcedAtMs = now();
      void checkAll();
    },
    trust() {
      const pin = client.pin();
      const isPending = isCheckingAll || (successor !== null && successor.fingerprint !== pin);
      const { members, parts } = snapshot();
      const mayBeAnnounced = (other: OtherCertificate): boolean =>
        members.length === 1 &&
        parts.server.status === 'ok' &&
        isWithin(clock, other.sinceMs, ANNOUNCEMENT_GRACE_MS);
      return {
        pin,
        grant,
        others: (isPending ? shown : others()).filter((other) => !mayBeAnnounced(other)),
        ...(successor?.fingerprint === pin ? { pinBy: successor.by } : {}),
      };
    },
    reset() {
      grant = null;
      sinceMs.clear();
      suspectedAtMs = Number.NEGATIVE_INFINITY;
      announcedAtMs = Number.NEGATIVE_INFINITY;
      announced = null;
      shown = [];
      if (successor?.fingerprint !== client.pin()) successor = null;
      grantPoll.refreshSoon();
    },
  };
}
