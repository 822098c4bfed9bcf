/**
 * Limits the requests that make a server run a program, read a disk or call an agent. The server does not stop
 * that work when its client hangs up, so repeating such a request after a timeout piles up work on a member that
 * is already in trouble. All clients of a cluster share one instance.
 */

import type { Clock } from '../util/clock.ts';
import { type Result, err, ok } from '../util/result.ts';
import type { Failure } from '../wire/snapshot.ts';
import type { GetOptions, LxdClient } from './client.ts';
import { atDeadline } from './deadline.ts';
import type { LxdResponse } from './exchange.ts';

/** A request stays open this long, whatever the deadline of its caller. A Ceph client gives up after the same time. */
export const MAX_OPEN_MS = 300_000;
/** A member with this many late requests gets no further ones about its instances and volumes. */
const MAX_LATE_PER_MEMBER = 4;
/** The pause exceeds `ms` only to stay within `costShare`, so that a pool that hangs is normally found in time. */
const LONG_PAUSE = { ms: 65_000, costShare: 0.05 } as const;

/**
 * `costShare` is the fraction of one core of the member, as for the lists in `list-schedules.ts`. The requests
 * about single instances and volumes have no pause, because their poll has one budget for all of them.
 */
const KINDS = {
  // Both run `ceph df`, `zfs get`, `lvs` or `vgs`. The state covers every pool, so they are not polled together.
  state: { path: /^\/1\.0\/cluster\/members\/[^/?]+\/state$/, costShare: 0.007 },
  pool: { path: /^\/1\.0\/storage-pools\/[^/?]+\/resources(?:\?|$)/, costShare: 0.007 },
  // Opens every block device, and can run `nvidia-container-cli` and `lshw`.
  hardware: { path: /^\/1\.0\/resources(?:\?|$)/, costShare: 0.001 },
  // Reads the file systems of every container, and calls the agent of every VM.
  metrics: { path: /^\/1\.0\/metrics(?:\?|$)/, costShare: 0.002 },
  // Loads all instances of the cluster for each interface of the host, which has one for every running VM.
  networks: { path: /^\/1\.0\/networks\?recursion=1/, costShare: 0.001 },
  // Measures disks with `rbd du`, `zfs get` or `lvs`, and calls the agent of a VM.
  instance: { path: /^\/1\.0\/instances\/[^/?]+\/(?:state|snapshots\/[^/?]+)(?:\?|$)/, costShare: Infinity },
  volume: { path: /^\/1\.0\/storage-pools\/[^/?]+\/volumes\/[^?]+\/state(?:\?|$)/, costShare: Infinity },
} as const;
export type CostlyKind = keyof typeof KINDS;

const KIND_NAMES = Object.keys(KINDS).filter((name): name is CostlyKind => name in KINDS);

export const costlyKindOf = (path: string): CostlyKind | undefined =>
  KIND_NAMES.find((name) => KINDS[name].path.test(path));

type Reader = Pick<LxdClient, 'get'>;
type Response = Result<LxdResponse, Failure>;

type OpenRequest = {
  origin: string;
  response: Promise<Response>;
  controller: AbortController;
  /** Set once the deadline of its caller has passed. */
  late: Failure | null;
  /** Whether the daemon has responded to a probe since, which shows that it is the work that takes so long. */
  isWorking: boolean;
};

/** What the responses about one subject of one member have shown. */
type Budget = {
  kind: CostlyKind;
  lastMs: number;
  /** The shorter of the last two durations, so that one delayed response causes no long pause. */
  costMs: number;
  /** Answers further requests until the pause has ended. */
  kept?: { response: LxdResponse; atMs: number; sender: Reader };
  /** The clients whose own last request succeeded. They may also see a response that another one received. */
  permitted: WeakSet<Reader>;
};

export type CostlyRequests = {
  /** Returns a client that applies the limits. Other requests pass through unchanged. */
  limit<Client extends Reader>(client: Client): Client;
  /** The time that should pass between two requests of this kind to the member. */
  pauseMs(origin: string, kind: CostlyKind): number;
  /** Call with each response to a probe. `daemon` identifies the process that responded. */
  onProbeResponse(origin: string, daemon: unknown, latencyMs?: number): void;
  onProbeFailure(origin: string, failure: Failure): void;
  /** Call when the member cannot serve even cheap requests. Its slow responses then show no cost. */
  onStall(origin: string): void;
};

export type CostlyRequestsDeps = {
  clock: Clock;
  /** Returns true while an outage can explain a slow response, which then does not count as cost. */
  mayStall?: () => boolean;
};

function pauseOf({ kind, costMs }: Budget): number {
  const { costShare } = KINDS[kind];
  if (costShare === Infinity) return 0;
  const pauseMs = Math.max(Math.min(costMs / costShare, LONG_PAUSE.ms), costMs / LONG_PAUSE.costShare);
  return Math.min(pauseMs, MAX_OPEN_MS);
}

/** Any member can forward a request whose path names its subject, and all have the same managed networks. */
const subjectOf = (kind: CostlyKind, origin: string, path: string): string =>
  kind === 'state' || kind === 'instance' || kind === 'networks' || path.includes('target=')
    ? path
    : origin + path;

export function createCostlyRequests({ clock, mayStall = () => false }: CostlyRequestsDeps): CostlyRequests {
  const open = new Map<string, OpenRequest>();
  /** By origin, then by path. */
  const budgets = new Map<string, Map<string, Budget>>();
  const daemons = new Map<string, unknown>();
  /** The time that even a probe takes, as on a slow network, is no work of a request. */
  const latencies = new Map<string, number>();

  const openAt = (origin: string): OpenRequest[] =>
    [...open.values()].filter((each) => each.origin === origin);

  const budgetOf = (kind: CostlyKind, origin: string, path: string): Budget => {
    const own = budgets.get(origin) ?? new Map<string, Budget>();
    const budget = own.get(path) ?? { kind, lastMs: 0, costMs: 0, permitted: new WeakSet() };
    if (KINDS[kind].costShare !== Infinity) budgets.set(origin, own.set(path, budget));
    return budget;
  };

  const reuse = (budget: Budget, client: Reader): Response | null => {
    if (budget.kept === undefined) return null;
    const { response, atMs, sender } = budget.kept;
    const ageMs = clock.nowMs() - atMs;
    const maySee = sender === client || (response.status === 200 && budget.permitted.has(client));
    return maySee && ageMs >= 0 && ageMs < pauseOf(budget) ? ok({ ...response, ageMs }) : null;
  };

  const dropExpired = (origin: string): void => {
    for (const budget of budgets.get(origin)?.values() ?? [])
      if (budget.kept && clock.nowMs() - budget.kept.atMs >= pauseOf(budget)) delete budget.kept;
  };

  const send = (client: Reader, kind: CostlyKind, origin: string, path: string, options: GetOptions) => {
    const subject = subjectOf(kind, origin, path);
    const [sentAtMs, wasStalled, controller] = [clock.nowMs(), mayStall(), new AbortController()];
    const own = { ...options, deadlineMs: MAX_OPEN_MS, signal: controller.signal, isCostly: true };
    const response = client.get(origin, path, own).then((result) => {
      open.delete(subject);
      if (result.ok) {
        const budget = budgetOf(kind, origin, path);
        const ownMs = Math.max(0, result.value.ms - (latencies.get(origin) ?? 0));
        const workMs = wasStalled || mayStall() ? Math.min(budget.costMs, ownMs) : ownMs;
        [budget.costMs, budget.lastMs] = [Math.min(budget.lastMs, workMs), workMs];
        if (result.value.status === 200) budget.permitted.add(client);
        else budget.permitted.delete(client);
        // A late response is only known to be newer than its request.
        const atMs = request.late === null ? clock.nowMs() : sentAtMs;
        // A shortener has consumed the body.
        if (options.shortener === undefined) budget.kept = { response: result.value, atMs, sender: client };
        if (request.late !== null) options.onLateResponse?.();
      }
      return result;
    });
    const request: OpenRequest = { origin, response, controller, late: null, isWorking: false };
    open.set(subject, request);
    return request;
  };

  /** Requests for one subject take turns. Those behind a late one fail at once. */
  const get = (client: Reader, kind: CostlyKind, origin: string, path: string, options: GetOptions) => {
    const { promise, resolve } = Promise.withResolvers<Response>();
    const { deadlineMs, signal } = options;
    const timeout = (reason: string): Failure => ({ kind: 'timeout', message: `GET ${path}: ${reason}` });
    let own: OpenRequest | undefined;
    let isSettled = false;
    const settle = (result: Response): void => {
      isSettled = true;
      cancelDeadline();
      signal?.removeEventListener('abort', onAbort);
      resolve(result);
    };
    const giveUp = (failure: Failure): void => {
      if (own !== undefined) own.late = failure;
      settle(err(failure));
    };
    const onAbort = (): void => giveUp(timeout('request canceled'));
    const onDeadline = (): void => giveUp(timeout(`no response within ${Math.round(deadlineMs)} ms`));
    const cancelDeadline = atDeadline(deadlineMs, onDeadline, clock);

    const takeTurn = (): void => {
      if (isSettled) return;
      const other = open.get(subjectOf(kind, origin, path));
      if (other?.late) return settle(err(other.late));
      if (other) return void other.response.then(takeTurn);
      const kept = reuse(budgetOf(kind, origin, path), client);
      if (kept !== null) return settle(kept);
      const isOneOfMany = KINDS[kind].costShare === Infinity;
      if (isOneOfMany && openAt(origin).filter(({ late }) => late !== null).length >= MAX_LATE_PER_MEMBER)
        return settle(err(timeout('not sent, because the member is still working on earlier requests')));
      own = send(client, kind, origin, path, options);
      void own.response.then(settle);
    };
    signal?.addEventListener('abort', onAbort);
    if (signal?.aborted === true) onAbort();
    takeTurn();
    return promise;
  };

  /** The member is read at once when it returns. */
  const forget = (origin: string, isLost: (request: OpenRequest) => boolean): void => {
    for (const request of openAt(origin)) if (isLost(request)) request.controller.abort();
    for (const budget of budgets.get(origin)?.values() ?? []) delete budget.kept;
  };

  return {
    limit: (client) => ({
      ...client,
      get(origin: string, path: string, options: GetOptions) {
        const kind = costlyKindOf(path);
        return kind === undefined
          ? client.get(origin, path, options)
          : get(client, kind, origin, path, options);
      },
    }),
    pauseMs: (origin, kind) =>
      Math.max(
        0,
        ...[...(budgets.get(origin)?.values() ?? [])].filter((each) => each.kind === kind).map(pauseOf),
      ),
    onProbeResponse(origin, daemon, latencyMs = 0) {
      latencies.set(origin, latencyMs);
      if (daemons.has(origin) && daemons.get(origin) !== daemon) forget(origin, () => true);
      daemons.set(origin, daemon);
      for (const request of openAt(origin)) request.isWorking = true;
      dropExpired(origin);
    },
    onStall: (origin) => void budgets.delete(origin),
    // An overloaded daemon misses probes too, and still has the work. One that refuses connections has ended.
    onProbeFailure: (origin, { kind }) => forget(origin, ({ isWorking }) => !isWorking || kind === 'refused'),
  };
}
