/**
 * Starts each requested action once and tracks it until it ends, even if the client disconnects. One
 * execution of an action is called a run.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { FastifyBaseLogger } from 'fastify';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import type { Audit } from '#core/http/audit.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { Action, ActionRequest, ActionRun, ActionStarted } from '#core/wire/action.ts';
import type { ApiError } from '#core/wire/api.ts';
import { writeAudit } from './audit.ts';
import { findConflict } from './conflicts.ts';
import { Execution } from './execution.ts';
import { joinTokenOf } from './join-token.ts';
import { outcomeOfFailure } from './outcome.ts';
import { type Peers, createOwnership } from './ownership.ts';
import { type PreparedAction, type Rejection, prepare } from './prepare.ts';
import { type RunStoreDeps, createRunStore } from './run-store.ts';
import { hasStepPerInstance } from './steps.ts';
import type { Requester, StoredRun } from './stored-run.ts';
import { countedInstances } from './tracked-instances.ts';
import { createRunPublisher } from './visible-runs.ts';

type StartResult = Result<ActionStarted, Rejection>;

/** The rolling maintenance run that starts an action. */
type ParentRun = {
  id: string;
  /** Called after the checks, just before the action is stored and sent. False cancels the action. */
  confirm(): Promise<boolean>;
};

export type Actions = {
  /** Lists a cluster's running actions and those that ended in the last day, newest first. */
  runs(cluster: string): ActionRun[];
  /** Repeating a request with the same `id` returns the existing run. */
  start(
    cluster: Cluster,
    request: ActionRequest,
    requester: Requester,
    parent?: ParentRun,
  ): Promise<StartResult>;
  /** Returns null if the store has no such action, and an error if the store cannot be read. */
  find(id: string): Promise<Result<ActionRun | null, string>>;
  /**
   * Returns a `busy` error if a running action involves the same member, group or instance, or if the action
   * would interfere with rolling maintenance.
   */
  conflictWith(cluster: string, action: Action): ApiError | null;
  /** Lets rolling maintenance reject the manual actions that would interfere with it. */
  setMaintenanceCheck(check: Actions['conflictWith']): void;
  /** Loads the stored runs, resumes the unfinished ones and starts publishing their progress. */
  startTracking(): Promise<void>;
  stop(): void;
};

export type ActionsDeps = {
  clusters: Clusters;
  store: RunStoreDeps['store'];
  audit: Audit;
  log: Pick<FastifyBaseLogger, 'error' | 'info'>;
  now(): number;
  /** The other Rollcall processes that share the database. Null if the database is not shared. */
  peers: Peers | null;
};

const POLL_INTERVAL_MS = SECOND_MS;
/**
 * How long to wait for a member removal before responding, so that an immediate failure is included in the
 * response.
 */
const REMOVAL_GRACE_MS = 2 * SECOND_MS;

export function createActions(deps: ActionsDeps): Actions {
  const { clusters, audit, log, now, peers } = deps;
  const stopping = new AbortController();
  const runs = createRunStore(deps);
  /**
   * Start requests that are still being processed, by run ID. They already block conflicting actions, but are
   * not listed until they are stored.
   */
  const starting = new Map<string, { stored: StoredRun; result: Promise<StartResult> }>();
  const publishRuns = createRunPublisher(now);

  const publish = (): void => {
    const byCluster = Map.groupBy(runs.list(), ({ cluster }) => cluster);
    for (const cluster of clusters.all()) publishRuns(cluster, byCluster.get(cluster.key) ?? []);
  };
  const ownership = createOwnership({
    runs,
    peers,
    log,
    onSynced: publish,
    resumeRun: (stored) => void executionOf(stored).resume(),
  });
  const executionOf = (stored: StoredRun): Execution =>
    new Execution(stored, {
      cluster: () => clusters.get(stored.cluster),
      isOwner: () => ownership.owns(stored),
      onChange() {
        publish();
        if (peers !== null && stored.run.endedAtMs === null) void ownership.saveRun(stored);
      },
      onEnd() {
        if (ownership.owns(stored)) writeAudit(audit, stored);
      },
      save: () => ownership.saveRun(stored),
      log,
      now,
      pollIntervalMs: POLL_INTERVAL_MS,
      signal: stopping.signal,
    });
  const actionConflict: Actions['conflictWith'] = (cluster, action) =>
    findConflict([...runs.list(), ...[...starting.values()].map(({ stored }) => stored)], cluster, action);
  let maintenanceConflict: Actions['conflictWith'] | undefined;
  const conflictWith: Actions['conflictWith'] = (cluster, action) =>
    maintenanceConflict?.(cluster, action) ?? actionConflict(cluster, action);

  const startRun = async (
    cluster: Cluster,
    request: ActionRequest,
    stored: StoredRun,
    parent: ParentRun | undefined,
  ): Promise<StartResult> => {
    const { action } = request;
    const prepared = await prepare(cluster, request, now);
    if (!prepared.ok) return prepared;
    if ((await parent?.confirm()) === false) return err(NOT_CONFIRMED);
    const { steps, plan, failure } = prepared.value;
    stored.plan = plan;
    stored.run = { ...stored.run, progress: initialProgress(action, prepared.value) };
    const rejection = await ownership.claimRun(stored);
    if (rejection !== null) return err(rejection);
    publish();
    writeAudit(audit, stored);
    const execution = executionOf(stored);
    let joinToken: string | null = null;
    if (failure !== undefined) await execution.finish(outcomeOfFailure(failure));
    else if (action.kind === 'add-member') joinToken = joinTokenOf((await execution.start(steps))?.metadata);
    else if (action.kind === 'remove-member')
      await Promise.race([execution.start(steps), sleep(REMOVAL_GRACE_MS, undefined, { ref: false })]);
    else await execution.start(steps);
    return ok({ ...stored.run, joinToken });
  };

  let timer: NodeJS.Timeout | undefined;

  return {
    runs: (key) => runs.list().flatMap(({ cluster, run }) => (cluster === key ? run : [])),
    conflictWith,
    async find(id) {
      const known = runs.get(id);
      if (known !== undefined) return ok(known.run);
      const stored = await runs.loadRun(id);
      if (!stored.ok) return stored;
      // The notification about this action was lost, and its process may have died since.
      if (stored.value !== null) await ownership.syncRuns();
      return ok(stored.value?.run ?? null);
    },
    async start(cluster, request, requester, parent) {
      const { id } = request;
      const action = withoutSecrets(request.action, cluster);
      const pending = starting.get(id);
      const existing = runs.get(id) ?? pending?.stored;
      if (existing !== undefined) {
        if (existing.cluster !== cluster.key || !isDeepStrictEqual(existing.run.action, action))
          return err(ID_TAKEN);
        const first = await pending?.result;
        return first?.ok === false ? first : ok({ ...existing.run, joinToken: null });
      }
      const conflict = (parent === undefined ? conflictWith : actionConflict)(cluster.key, action);
      if (conflict !== null) return err({ status: 409, error: conflict });
      const stored = newRun(cluster.key, { ...request, action }, requester, now());
      if (parent !== undefined) stored.run.maintenanceRun = parent.id;
      const result = startRun(cluster, request, stored, parent).finally(() => starting.delete(id));
      starting.set(id, { stored, result });
      return result;
    },
    setMaintenanceCheck(check) {
      maintenanceConflict = check;
    },
    async startTracking() {
      await ownership.syncRuns();
      peers?.listen('records', ownership.syncRuns);
      timer = setInterval(() => {
        publish();
        void ownership.retryFailed();
        if (ownership.hasForeignRuns()) void ownership.syncRuns();
      }, POLL_INTERVAL_MS);
    },
    stop() {
      stopping.abort();
      clearInterval(timer);
    },
  };
}

/** A run is stored, and every viewer can read it. */
const withoutSecrets = (action: Action, cluster: Cluster): Action =>
  action.kind === 'edit-member' && action.config !== undefined
    ? { ...action, config: cluster.userKeys().hide(action.config) }
    : action;

function newRun(
  cluster: string,
  { id, action }: ActionRequest,
  requester: Requester,
  nowMs: number,
): StoredRun {
  const run: ActionRun = {
    id,
    action,
    by: requester.name,
    startedAtMs: nowMs,
    endedAtMs: null,
    state: 'running',
    operation: null,
    progress: null,
    moving: null,
    instances: null,
    stopped: [],
    message: null,
  };
  return { cluster, run, requester, plan: [], stepsLeft: 0, memberStatus: null };
}

/**
 * Returns null (progress unknown) for an empty plan, because the plan is also empty if the instances could
 * not be read.
 */
function initialProgress(action: Action, { steps, plan }: PreparedAction): ActionRun['progress'] {
  if (hasStepPerInstance(action)) return { done: 0, total: steps.length };
  return plan.length === 0 ? null : { done: 0, total: countedInstances(plan).length };
}

const NOT_CONFIRMED: Rejection = {
  status: 409,
  error: apiError('busy', 'The action was not started because its maintenance run has changed.'),
};
const ID_TAKEN: Rejection = {
  status: 409,
  error: apiError('id-taken', 'This ID is already used by a different action.', 'Send a new id.'),
};
