/** Starts, lists and controls rolling maintenance runs. A change is acknowledged only after it is stored. */
import * as z from 'zod/mini';
import type { Cluster } from '../../../cluster/cluster.ts';
import type { StoreFailure } from '../../../history/store.ts';
import type { Audit } from '../../../http/audit.ts';
import { apiError } from '../../../http/plugins/errors.ts';
import { type Result, err, ok } from '../../../result.ts';
import type { ApiError } from '../../../wire/api.ts';
import type {
  MaintenanceCommand,
  MaintenancePlan,
  MaintenanceReport,
  MaintenanceRequest,
  MaintenanceRun,
} from '../../../wire/maintenance-run.ts';
import { unreachable } from '../access.ts';
import type { Requester } from '../stored-run.ts';
import { auditCommand, auditStart } from './audit.ts';
import { computeDowntime } from './checks/downtime.ts';
import { buildPlan } from './checks/plan.ts';
import { applyCommand } from './commands.ts';
import type { LatestRuns } from './latest-runs.ts';
import { type RollingRun, newRun } from './run.ts';
import type { RollingStore } from './store.ts';
import { turnsOf, viewOf } from './views.ts';

type Rejection = { status: 400 | 404 | 409 | 503; error: ApiError };
type Outcome<T> = Promise<Result<T, Rejection>>;

export type Maintenance = {
  plan(cluster: Cluster, members: string[]): Outcome<MaintenancePlan>;
  /** Repeating a request with the same `id` returns the existing run. */
  start(cluster: Cluster, request: MaintenanceRequest, requester: Requester): Outcome<MaintenanceRun>;
  /** Newest first. */
  list(cluster: Cluster): Outcome<MaintenanceRun[]>;
  report(cluster: Cluster, id: string): Outcome<MaintenanceReport>;
  command(
    cluster: Cluster,
    id: string,
    command: MaintenanceCommand,
    requester: Requester,
  ): Outcome<MaintenanceRun>;
};

export type MaintenanceDeps = { runs: LatestRuns; store: RollingStore; audit: Audit; now(): number };

/** A write conflicts only if the driver or another command wrote at the same moment. */
const MAX_WRITE_ATTEMPTS = 5;

export function createMaintenance({ runs, store, audit, now }: MaintenanceDeps): Maintenance {
  const activeRun = ({ key }: Cluster): RollingRun | undefined =>
    runs.active().find(({ cluster }) => cluster === key);

  /** Reads from the store, because another proxy may have just changed the run. */
  const find = async (cluster: Cluster, id: string): Outcome<RollingRun | undefined> => {
    if (!z.uuid().safeParse(id).success) return ok(undefined);
    const reloaded = await runs.reload();
    if (!reloaded.ok) return err(notRead(reloaded.error));
    const active = activeRun(cluster);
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
      return isSameRequest(existing.value, request)
        ? ok(viewOf(runs.displayed(existing.value)))
        : err(ID_TAKEN);
    return activeRun(cluster) === undefined ? null : err(ACTIVE);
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
      const written = await runs.commit(run, basedOn);
      if (written.ok) {
        auditStart(audit, run);
        return ok(viewOf(run));
      }
      if (written.error.kind !== 'conflict') return err(notRecorded('run', written.error));
      return (await existingOutcome(cluster, request)) ?? err(ACTIVE);
    },
    async list(cluster) {
      const reloaded = await runs.reload();
      const active = activeRun(cluster);
      const finished = reloaded.ok ? await store.readFinished(cluster.key) : reloaded;
      if (!finished.ok) return err(notRead(finished.error));
      const isStillActive = active !== undefined && !finished.value.some(({ id }) => id === active.id);
      return ok([...(isStillActive ? [runs.displayed(active)] : []), ...finished.value].map(viewOf));
    },
    async report(cluster, id) {
      const found = await find(cluster, id);
      if (!found.ok) return found;
      const run = found.value;
      if (run === undefined) return err(NOT_FOUND);
      const downtime =
        run.end === null
          ? ok(await computeDowntime(cluster, turnsOf(run), null, now))
          : await store.readDowntime(cluster.key, id);
      if (!downtime.ok) return err(notRead(downtime.error));
      return ok({ ...viewOf(runs.displayed(run)), downtime: downtime.value });
    },
    async command(cluster, id, command, requester) {
      for (let attempt = 1; ; attempt += 1) {
        const found = await find(cluster, id);
        if (!found.ok) return found;
        if (found.value === undefined) return err(NOT_FOUND);
        const basedOn = runs.get(cluster.key);
        const run = basedOn.run?.id === id ? basedOn.run : found.value;
        const next = applyCommand(run, command, requester.name, now());
        if (!next.ok) return err({ status: 409, error: apiError('not-applicable', next.error) });
        const written = await runs.commit(next.value, basedOn);
        if (written.ok) {
          auditCommand(audit, run, command, requester);
          return ok(viewOf(runs.displayed(next.value)));
        }
        if (written.error.kind !== 'conflict' || attempt === MAX_WRITE_ATTEMPTS)
          return err(notRecorded('command', written.error));
      }
    },
  };
}

const isSameRequest = (run: RollingRun, { members, waitFor }: MaintenanceRequest): boolean =>
  run.waitFor === waitFor &&
  run.members.length === members.length &&
  run.members.every(({ name }) => members.includes(name));

const notRead = ({ message }: StoreFailure): Rejection => ({
  status: 503,
  error: apiError('history-unavailable', `The maintenance runs could not be read: ${message}`, 'Try again.'),
});
const notRecorded = (subject: 'run' | 'command', { message }: StoreFailure): Rejection => ({
  status: 503,
  error: apiError('history-unavailable', `The ${subject} could not be recorded: ${message}`, 'Try again.'),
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
