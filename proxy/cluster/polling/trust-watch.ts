/** Which certificate the cluster presents, and what ours may: looked at seldom, and at once when there is reason to. */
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

/** Connections are kept for as long as they are used, and tell nothing of what would be presented to a new one. */
const LOOK_EVERY_MS = 60_000;
/** The average time between two looks, over all clusters. A look costs as much as thirty probes, and probes report a new certificate, too. */
const LOOKS_APART_MS = 3000;
/** It changes when an administrator changes it; events tell of that, where we are told of them. */
const GRANT_EVERY_MS = 600_000;
const GRANT_COST_SHARE = 0.0005;
const DEADLINE_MS = 5000;
const LOOKS_AT_ONCE = 8;
/** A server that is no member may present what it likes for ever: that is no reason to look at all again and again. */
const SUSPECT_EVERY_MS = 30_000;
/** A new certificate of the cluster is at all members within a moment. */
const TOLD_EVERY_MS = 5000;

export type TrustWatchDeps = {
  client: LxdClient;
  endpoints: Pick<Endpoints, 'wayTo'>;
  snapshot(): ClusterSnapshot;
  /** Something of it is new. */
  onNews(): void;
  /** Whom to ask, best first. */
  candidates(): string[];
  /** What the cluster's servers offer, by the one that answered last; null: none has. */
  extensions(): ReadonlySet<string> | null;
  /** Of all that are polled from here. */
  countClusters(): number;
  /** The authority that may vouch for another certificate, by the settings; null: there is none. */
  authority?: () => Authority | null;
  /** The cluster is to be known by this certificate from now on. Where nobody takes it up, it is shown as a stranger. */
  onSuccessor?: ((next: Successor) => void) | undefined;
  clock: Clock;
  random(): number;
  signal: AbortSignal;
};

export type TrustWatch = {
  heard(event: LifecycleEvent): void;
  /** A server presented another certificate: whether the others do, too, tells what that means. */
  suspect(): void;
  /** A member told which certificate it presents, over a connection that matched the pin. */
  told(fingerprint: string): void;
  /** As far as it is known now. */
  trust(): Trust;
  /** Another certificate or pin is in use: what was known of the one before is nothing any more. */
  forget(): void;
};

export function watchTrust(deps: TrustWatchDeps): TrustWatch {
  const { client, endpoints, snapshot, onNews, candidates, extensions, onSuccessor, clock, random, signal } =
    deps;
  const now = clock.nowMs;
  let grant: Grant | null = null;
  /** By fingerprint, when it was first seen. */
  const sinceMs = new Map<string, number>();
  let turn = 0;
  let lookingAtAll = false;
  let suspectedAtMs = Number.NEGATIVE_INFINITY;
  let toldAtMs = Number.NEGATIVE_INFINITY;
  /** Kept, as the connection over which it was told may end before everybody presents it. */
  let announced: string | null = null;
  let successor: Successor | null = null;
  /** What is shown while it is not known yet whether it succeeds. */
  let shown: OtherCertificate[] = [];

  const memberOrigins = (): Map<string, string> =>
    new Map(
      snapshot().members.flatMap((member) => {
        // Whoever is met at the address of one that is out of reach is somebody else.
        const origin = isOutOfReach(member.probe) ? null : endpoints.wayTo(member);
        return origin === null ? [] : [[origin, member.server_name] as const];
      }),
    );

  /** Where the list is known, of its members alone: one that has left presents a certificate of its own. */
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
    // A server may present a new one with each connection.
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
    // Somebody may have accepted it meanwhile.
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
