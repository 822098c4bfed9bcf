/** Starts, lists and controls rolling maintenance runs. Only Pause and Abort apply before they are stored. */

import * as z from 'zod/mini';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { isFresh } from '#core/domain/freshness.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import { remedyFor } from '#core/history/remedy.ts';
import type { StoreFailure, StoreResult } from '#core/history/store.ts';
import type { Audit } from '#core/http/audit.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { badCursor } from '#core/http/request/list.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { ApiError } from '#core/wire/api.ts';
import type {
  MaintenanceCommand,
  MaintenancePlan,
  MaintenanceReport,
  MaintenanceRequest,
  MaintenanceRun,
} from '#core/wire/maintenance-run.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { unreachable } from '../actions/access.ts';
import type { Requester } from '../actions/stored-run.ts';
import { auditCommand, auditStart } from './audit.ts';
import { computeDowntime } from './checks/downtime.ts';
import { readerOf } from './checks/member-reads.ts';
import { outOfServiceWarnings } from './checks/out-of-service.ts';
import { buildPlan } from './checks/plan.ts';
import { acceptedCommands, applyCommand } from './commands.ts';
import { type ConsentDeps, withConsent } from './consent.ts';
import type { LatestRuns } from './latest-runs.ts';
import { namesOf, underListedNames } from './renames.ts';
import { type ListedMember, type RollingRun, currentMember, newRun } from './run.ts';
import type { RollingStore } from './store.ts';
import { turnsOf, viewOf } from './views.ts';
import { within } from './within.ts';

type Rejection = { status: 400 | 404 | 409 | 503; error: ApiError };
type MaintenanceResult<T> = Promise<Result<T, Rejection>>;

export type Maintenance = {
  plan(cluster: Cluster, members: string[]): MaintenanceResult<MaintenancePlan>;
  /** Repeating a request with the same `id` returns the existing run. */
  start(
    cluster: Cluster,
    request: MaintenanceRequest,
    requester: Requester,
  ): MaintenanceResult<MaintenanceRun>;
  /** Newest first. With `afterId`, returns only the runs that are older than that run. */
  list(cluster: Cluster, afterId?: string): MaintenanceResult<MaintenanceRun[]>;
  report(cluster: Cluster, id: string): MaintenanceResult<MaintenanceReport>;
  command(
    cluster: Cluster,
    id: string,
    command: MaintenanceCommand,
    requester: Requester,
  ): MaintenanceResult<MaintenanceRun>;
};

export type MaintenanceDeps = ConsentDeps & {
  clusters: Clusters;
  runs: LatestRuns;
  store: RollingStore;
  audit: Audit;
};

/** A write conflicts only if the driver or another command wrote at the same moment. */
const MAX_WRITE_ATTEMPTS = 5;
/** A store that hangs delays Pause and Abort only by this long. */
const STORE_WAIT_MS = 3 * SECOND_MS;
/** A cluster that hangs delays a command only by this long. */
const MEMBERS_WAIT_MS = 2 * SECOND_MS;
const NOT_STORED =
  'This state is not stored yet. It is in effect, but is lost if Rollcall restarts before it can write it to its database.';
const NOT_COMPARED =
  'Rollcall cannot read its database. This is the last known state of the run, and earlier runs are not listed.';

export function createMaintenance(deps: MaintenanceDeps): Maintenance {
  const { runs, store, audit, now } = deps;
  const activeRun = ({ key }: Cluster): RollingRun | undefined =>
    runs.active().find(({ cluster }) => cluster === key);

  /** The run that this proxy can show and stop without the store. */
  const cachedRun = ({ key }: Cluster): RollingRun | undefined => {
    const { run } = runs.get(key);
    return run !== null && (run.end === null || runs.isUnsaved(key)) ? run : undefined;
  };

  const show = (run: RollingRun): MaintenanceRun => {
    const { cluster, id } = run;
    const isUnsaved =
      runs.isUnsaved(cluster) &&
      (run.end !== null || runs.hasFailedWrite(cluster)) &&
      runs.get(cluster).run?.id === id;
    const snapshot = deps.clusters.get(cluster)?.view().snapshot;
    const view = viewOf(
      runs.displayed(run),
      snapshot && run.end === null ? polledMembers(snapshot, now()) : null,
    );
    const summary = snapshot?.maintenanceRun;
    const warnings = snapshot && view.current !== null ? outOfServiceWarnings(snapshot, view.current) : [];
    // The snapshot can be one step behind or ahead of `run`.
    const isReady =
      view.state === 'running' &&
      summary?.id === id &&
      view.members.some(({ name, step }) => name === summary.member && step === 'ready');
    // A run that only looks paused because of the store must still offer Pause.
    return {
      ...view,
      ...(isReady && summary.host && { host: summary.host }),
      ...(warnings.length > 0 && { warnings }),
      commands: acceptedCommands(run),
      ...(isUnsaved && { storeWarning: NOT_STORED }),
    };
  };

  /** Another proxy may have changed the run, so its member is not shown as ready. */
  const showCached = (run: RollingRun): MaintenanceRun => {
    const isReady = run.end === null && run.hold === null && currentMember(run)?.step === 'ready';
    const hold = isReady ? { reason: null, sinceMs: run.attemptSinceMs } : run.hold;
    return {
      ...show({ ...run, hold }),
      storeWarning: runs.isUnsaved(run.cluster) ? NOT_STORED : NOT_COMPARED,
    };
  };

  const reload = async (cluster: Cluster): StoreResult<void> =>
    cachedRun(cluster) === undefined
      ? runs.reload()
      : ((await within(STORE_WAIT_MS, runs.reload())) ??
        err({ kind: 'failed', message: 'the database is not responding' }));

  /** Reads from the store, because another proxy may have just changed the run. */
  const find = async (cluster: Cluster, id: string): MaintenanceResult<RollingRun | undefined> => {
    if (!z.uuid().safeParse(id).success) return ok(undefined);
    const reloaded = await reload(cluster);
    if (!reloaded.ok) return err(notRead(reloaded.error));
    const active = cachedRun(cluster);
    if (active?.id === id) return ok(active);
    const finished = await store.readFinished(cluster.key, id);
    return finished.ok ? ok(finished.value[0]) : err(notRead(finished.error));
  };

  const plan: Maintenance['plan'] = async (cluster, members) => {
    const built = await buildPlan(cluster, members, now);
    if (!built.ok) return err({ status: 503, error: unreachable(built.error) });
    return ok(
      activeRun(cluster) === undefined ? built.value : { ...built.value, refusal: ACTIVE.error.message },
    );
  };

  /** Returns the response if the request must not create a run, and otherwise null. */
  const existingOutcome = async (
    cluster: Cluster,
    request: MaintenanceRequest,
  ): Promise<Result<MaintenanceRun, Rejection> | null> => {
    const existing = await find(cluster, request.id);
    if (!existing.ok) return existing;
    if (existing.value !== undefined)
      return isSameRequest(existing.value, request) ? ok(show(existing.value)) : err(ID_TAKEN);
    return activeRun(cluster) === undefined ? null : err(ACTIVE);
  };

  const storeCommand = async (
    cluster: Cluster,
    id: string,
    command: MaintenanceCommand,
    requester: Requester,
    listed: readonly ListedMember[] | null,
  ): MaintenanceResult<RollingRun> => {
    for (let attempt = 1; ; attempt += 1) {
      const found = await find(cluster, id);
      if (!found.ok) return found;
      if (found.value === undefined) return err(NOT_FOUND);
      const basedOn = runs.get(cluster.key);
      const run = basedOn.run?.id === id ? basedOn.run : found.value;
      const next = applyCommand(run, command, requester.name, now(), listed);
      if (!next.ok) return err(notApplicable(next.error));
      const isResumed = run.pause !== null && next.value.pause === null;
      const written = await runs.commit(
        isResumed ? withConsent(next.value, requester, deps) : next.value,
        basedOn,
      );
      if (written.ok) return next;
      if (written.error.kind !== 'conflict' || attempt === MAX_WRITE_ATTEMPTS)
        return err(notRecorded('command', written.error));
    }
  };

  return {
    plan,
    async start(cluster, request, requester) {
      const early = await existingOutcome(cluster, request);
      if (early !== null) return early;
      const basedOn = runs.get(cluster.key);
      if (basedOn.run?.end === null) return (await existingOutcome(cluster, request)) ?? err(ACTIVE);
      const planned = await buildPlan(cluster, request.members, now);
      if (!planned.ok) return err({ status: 503, error: unreachable(planned.error) });
      const { refusal, members } = planned.value;
      if (refusal !== null) return err({ status: 400, error: apiError('not-offered', refusal) });
      const run = newRun(
        cluster.key,
        { ...request, members: members.map(({ name }) => name) },
        requester,
        now(),
      );
      run.members = underListedNames(run.members, cluster.view().snapshot.members);
      const written = await runs.commit(withConsent(run, requester, deps), basedOn);
      if (written.ok) {
        auditStart(audit, run);
        return ok(show(run));
      }
      if (written.error.kind !== 'conflict') return err(notRecorded('run', written.error));
      return (await existingOutcome(cluster, request)) ?? err(ACTIVE);
    },
    async list(cluster, afterId) {
      const reloaded = await reload(cluster);
      const active = cachedRun(cluster);
      const finished = reloaded.ok ? await store.readFinished(cluster.key) : reloaded;
      if (!finished.ok)
        return active === undefined || afterId !== undefined
          ? err(notRead(finished.error))
          : ok([showCached(active)]);
      const isStillActive = active !== undefined && !finished.value.some(({ id }) => id === active.id);
      const all = [...(isStillActive ? [active] : []), ...finished.value];
      const index = all.findIndex(({ id }) => id === afterId);
      if (afterId !== undefined && index === -1) return err({ status: 400, error: badCursor() });
      return ok(all.slice(index + 1).map(show));
    },
    async report(cluster, id) {
      const found = await find(cluster, id);
      const cached = cachedRun(cluster);
      if (!found.ok) return cached?.id === id ? ok({ ...showCached(cached), downtime: [] }) : found;
      const run = found.value;
      if (run === undefined) return err(NOT_FOUND);
      const downtime =
        run.end === null || cached?.id === id
          ? ok(await computeDowntime(cluster, turnsOf(run), null, now))
          : await store.readDowntime(cluster.key, id);
      if (!downtime.ok) return err(notRead(downtime.error));
      // "Ready" may have been withdrawn while the downtime was computed.
      const latest = runs.get(cluster.key).run;
      return ok({ ...show(latest?.id === id ? latest : run), downtime: downtime.value });
    },
    async command(cluster, id, command, requester) {
      const listed = await readMembersFor(command, cluster);
      const before = cachedRun(cluster);
      const canImpose = before?.id === id && (command.command === 'pause' || command.command === 'abort');
      const storing = storeCommand(cluster, id, command, requester, listed);
      const stored = canImpose ? await within(STORE_WAIT_MS, storing) : await storing;
      if (stored?.ok === true) {
        auditCommand(audit, stored.value, command, requester);
        return ok(show(stored.value));
      }
      if (stored !== undefined && (!canImpose || stored.error.status !== 503)) return stored;
      const { run } = runs.get(cluster.key);
      if (run?.id !== id) return err(NOT_FOUND);
      const atMs = now();
      const next = applyCommand(run, command, requester.name, atMs, listed);
      if (!next.ok) return err(notApplicable(next.error));
      runs.impose(run, (current) => {
        const applied = applyCommand(current, command, requester.name, atMs, listed);
        return applied.ok ? applied.value : current;
      });
      auditCommand(audit, run, command, requester);
      return ok({ ...show(next.value), storeWarning: NOT_STORED });
    },
  };
}

const polledMembers = (snapshot: ClusterSnapshot, nowMs: number): readonly ListedMember[] | null =>
  isFresh(snapshot.parts.members, snapshot, nowMs) ? snapshot.members : null;

/** Asks the cluster, because a script can send its command before polling has seen the script's last change. */
async function readMembersFor(
  { command, member }: MaintenanceCommand,
  cluster: Cluster,
): Promise<readonly ListedMember[] | null> {
  if (command !== 'abort' && member === undefined) return null;
  const listed = await within(MEMBERS_WAIT_MS, readerOf(cluster).members());
  return listed?.ok === true ? listed.value : null;
}

const isSameRequest = (run: RollingRun, { members, waitFor }: MaintenanceRequest): boolean =>
  run.waitFor === waitFor &&
  run.members.length === members.length &&
  run.members.every((member) => namesOf(member).some((name) => members.includes(name)));

const notRead = (failure: StoreFailure): Rejection => ({
  status: 503,
  error: apiError(
    'history-unavailable',
    `The maintenance runs could not be read: ${failure.message}`,
    remedyFor(failure, 'Try again.'),
  ),
});
const notRecorded = (subject: 'run' | 'command', failure: StoreFailure): Rejection => ({
  status: 503,
  error: apiError(
    'history-unavailable',
    `The ${subject} could not be recorded: ${failure.message}`,
    remedyFor(failure, 'Try again.'),
  ),
});
const notApplicable = (reason: string): Rejection => ({
  status: 409,
  error: apiError('not-applicable', reason),
});
const NOT_FOUND: Rejection = {
  status: 404,
  error: apiError('not-found', 'This cluster has no maintenance run with that ID.'),
};
const ACTIVE: Rejection = {
  status: 409,
  error: apiError(
    'busy',
    'Another maintenance run is active in this cluster.',
    'Wait for it to end, or abort it.',
  ),
};
const ID_TAKEN: Rejection = {
  status: 409,
  error: apiError('id-taken', 'This ID is already used by a different run.', 'Send a new id.'),
};
