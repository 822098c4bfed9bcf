/** Drives the active runs. If several proxies share a database, the one that holds a run's claim drives it. */

import { isDeepStrictEqual } from 'node:util';
import type { FastifyBaseLogger } from 'fastify';
import type { Clusters } from '#core/cluster/clusters.ts';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { Peers } from '../actions/ownership.ts';
import { SETTLE_MS, type StepContext, advance } from './advance.ts';
import { type ConsentDeps, describeAbsence, describeLostRole } from './consent.ts';
import { type HeartbeatWait, createHeartbeatWait } from './heartbeat-wait.ts';
import type { LatestRuns } from './latest-runs.ts';
import { ReadyWatch } from './ready-watch.ts';
import { type RollingRun, currentMember } from './run.ts';
import { type RunEvent, transition } from './transition.ts';

export type DriverDeps = ConsentDeps & {
  runs: LatestRuns;
  actions: StepContext['actions'];
  clusters: Clusters;
  peers: Peers | null;
  log: Pick<FastifyBaseLogger, 'error'>;
};

/** This proxy's bookkeeping for one active run. None of it is needed to continue after a restart. */
type Seat = {
  isChecking: boolean;
  /** The state after the last check, or null before the first. A change makes the next check due at once. */
  checked: { phase: string; tick: number } | null;
  /** When this proxy started, or last saw another proxy hold the claim. 0 if neither applies to the run. */
  tookOverAtMs: number;
  /** Since when the cluster or its actions certificate has been missing from the configuration. */
  unconfiguredSinceMs: number | null;
  heartbeatWait: HeartbeatWait;
  /** Whether this proxy held the claim when it last asked. Null before that. */
  isDriver: boolean | null;
  /** Set during the step `ready`. */
  ready: { phase: string; watch: ReadyWatch; isChecking: boolean; tick: number } | null;
};

/** Intervals are counted in ticks, so that a clock that is set backwards cannot delay a check. */
const TICK_MS = 250;
const CHECK_TICKS = 4;
const PAUSED_CHECK_TICKS = 20;
/** A configuration reload removes a cluster briefly if its endpoints change. */
const UNCONFIGURED_GRACE_MS = 5 * SECOND_MS;

const claimOf = ({ cluster, id }: RollingRun): string => `maintenance ${cluster} ${id}`;
const phaseOf = (run: RollingRun): string => `${run.attemptSinceMs} ${currentMember(run)?.step}`;

export function createDriver(deps: DriverDeps): { start(): Promise<void>; stop(): void } {
  const { runs, actions, clusters, peers, log, now } = deps;
  const createdAtMs = now();
  const seats = new Map<string, Seat>();
  let tick = 0;
  let timer: NodeJS.Timeout | undefined;
  let isStopped = false;

  const check = async (key: string, seat: Seat): Promise<void> => {
    const basedOn = runs.get(key);
    const { run } = basedOn;
    const member = run === null ? undefined : currentMember(run);
    if (run === null || member === undefined) return;
    const record = async (event: RunEvent): Promise<boolean> => {
      const next = transition(run, event, now());
      if (isStopped || isDeepStrictEqual(next, run)) return false;
      // A change that was imposed during the write, such as a pause, cancels the request.
      return (await runs.commit(next, basedOn)).ok && !runs.isUnsaved(key);
    };
    const cluster = clusters.get(key);
    if (cluster === undefined || cluster.actor() === null) {
      seat.unconfiguredSinceMs ??= now();
      // Leave the run to a proxy that still has the configuration.
      peers?.claims.release(claimOf(run));
      const isOverdue = now() - seat.unconfiguredSinceMs >= UNCONFIGURED_GRACE_MS;
      if (run.pause !== null || !isOverdue || (await peers?.claims.claim(claimOf(run))) === false) return;
      await record({ kind: 'halted', reason: 'failure', message: cluster ? NO_CERTIFICATE : NO_CLUSTER });
      return;
    }
    seat.unconfiguredSinceMs = null;
    seat.isDriver = (await peers?.claims.claim(claimOf(run))) !== false;
    if (!seat.isDriver) {
      seat.tookOverAtMs = now();
      return;
    }
    const isHeartbeatDue = run.pause === null && Math.abs(now() - (run.drivenAtMs ?? 0)) >= MINUTE_MS;
    if (isHeartbeatDue && (await runs.commit({ ...run, drivenAtMs: now() }, basedOn)).ok) return;
    const event = await advance({
      run,
      member,
      cluster,
      actions,
      tookOverAtMs: seat.tookOverAtMs,
      heartbeatWait: seat.heartbeatWait,
      lostRole: () => describeLostRole(run, cluster.actor()?.withoutLogIn === true, deps),
      record,
      now,
    });
    if (event === null || (await record(event)) || isStopped || member.step !== 'ready') return;
    // Every event in this step ends "ready", which must not wait for the store.
    const atMs = now();
    runs.impose(run, (current) =>
      phaseOf(current) === phaseOf(run) ? transition(current, event, atMs) : current,
    );
  };

  const checkIfDue = async (run: RollingRun, seat: Seat): Promise<void> => {
    // The gates list every instance, which is too expensive to repeat every second for minutes.
    const isWaitingLong = currentMember(run)?.step === 'gates' && now() - run.attemptSinceMs > SETTLE_MS;
    const interval = run.pause?.kind === 'gate' || isWaitingLong ? PAUSED_CHECK_TICKS : CHECK_TICKS;
    const phase = phaseOf(run);
    const isDue = seat.checked?.phase !== phase || tick - seat.checked.tick >= interval;
    if (seat.isChecking || !isDue) return;
    seat.isChecking = true;
    try {
      await check(run.cluster, seat);
    } catch (error) {
      log.error({ cluster: run.cluster, err: error }, 'a step of a maintenance run could not be checked');
    }
    seat.checked = { phase, tick };
    seat.isChecking = false;
  };

  const watchIfReady = async (run: RollingRun, seat: Seat): Promise<void> => {
    const member = currentMember(run);
    const cluster = clusters.get(run.cluster);
    const phase = phaseOf(run);
    if (seat.ready?.phase !== phase) {
      seat.ready?.watch.stop();
      seat.ready = null;
    }
    if (member?.step !== 'ready' || cluster === undefined || cluster.actor() === null) return;
    const ready = (seat.ready ??= {
      phase,
      watch: new ReadyWatch(runs, now),
      isChecking: false,
      tick: -Infinity,
    });
    if (seat.isDriver === null || ready.isChecking || tick - ready.tick < CHECK_TICKS) return;
    ready.isChecking = true;
    ready.tick = tick;
    try {
      await ready.watch.check(cluster, member.name, seat.isDriver);
    } catch (error) {
      log.error({ cluster: run.cluster, err: error }, 'the gates of a ready member could not be checked');
    }
    ready.isChecking = false;
  };

  const pauseAfterAbsence = (run: RollingRun): void => {
    const atMs = now();
    const reason = run.pause === null ? describeAbsence(runs.get(run.cluster), atMs) : null;
    if (reason === null) return;
    // If only this proxy was cut off from the store, another one has kept driving the run.
    runs.impose(run, (current) =>
      current.drivenAtMs === run.drivenAtMs
        ? transition(current, { kind: 'consent-lapsed', reason }, atMs)
        : current,
    );
  };

  const onTick = (): void => {
    tick += 1;
    runs.active().forEach(pauseAfterAbsence);
    const active = new Map(runs.active().map((run) => [claimOf(run), run]));
    if (tick % CHECK_TICKS === 0) {
      // A notification from another proxy can be lost, so reload regularly while a run is active.
      if (runs.needsReload() || (peers !== null && active.size > 0)) void runs.reload();
      void runs.saveImposed();
      runs.publish();
    }
    for (const claim of seats.keys()) {
      if (active.has(claim)) continue;
      seats.delete(claim);
      peers?.claims.release(claim);
    }
    for (const [claim, run] of active) {
      const tookOverAtMs = run.startedAtMs < createdAtMs ? now() : 0;
      const seat = seats.get(claim) ?? {
        isChecking: false,
        checked: null,
        tookOverAtMs,
        unconfiguredSinceMs: null,
        heartbeatWait: createHeartbeatWait(),
        isDriver: peers === null ? true : null,
        ready: null,
      };
      seats.set(claim, seat);
      void watchIfReady(run, seat);
      void checkIfDue(run, seat);
    }
  };

  return {
    async start() {
      await runs.reload();
      runs.active().forEach(pauseAfterAbsence);
      peers?.listen('records', runs.reload);
      timer = setInterval(onTick, TICK_MS);
    },
    stop() {
      isStopped = true;
      clearInterval(timer);
      for (const { ready } of seats.values()) ready?.watch.stop();
      for (const claim of seats.keys()) peers?.claims.release(claim);
    },
  };
}

const NO_CLUSTER = 'The cluster was removed from the configuration during the run. Resume or abort the run.';
const NO_CERTIFICATE =
  'The actions certificate was removed from the configuration. Add it again and resume, or abort the run.';
