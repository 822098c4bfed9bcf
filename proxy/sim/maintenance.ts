import { rulesOf } from './evacuation/context.ts';
import type { Context } from './evacuation/context.ts';
import { crashesDaemon, modeOf } from './evacuation/mode.ts';
import { reportProgress } from './evacuation/progress.ts';
import { operationDescriptions } from './evacuation/rejection.ts';
import type { MaintenanceAction } from './evacuation/rejection.ts';
import {
  evacuationStep,
  instancesToEvacuate,
  instancesToRestore,
  restoreStep,
  stopBeforeMoves,
} from './evacuation/steps.ts';
import type { Run } from './evacuation/steps.ts';
import { isUp } from './instances/instance.ts';
import type { Instance } from './instances/instance.ts';
import { showLiveMigration } from './instances/live-migration.ts';
import { isInMaintenance } from './member.ts';
import type { Member } from './member.ts';
import type { Requestor, Operation } from './operations.ts';
import type { Evacuation } from './status.ts';

const phases = {
  evacuate: { past: 'evacuated', during: 'evacuating', after: 'evacuated' },
  restore: { past: 'restored', during: 'restoring', after: 'none' },
} as const;

type Request = { mode?: string; client?: Requestor; atShutdown?: boolean };

/**
 * Starts an operation that evacuates or restores the member, one instance at a time. Call `rejectionOf`
 * first. If the member is already in the requested state, the operation is created and then fails, as on real
 * servers.
 */
export function maintain(
  action: MaintenanceAction,
  member: Member,
  context: Context,
  { mode = '', client, atShutdown = false }: Request = {},
): Operation {
  const { world, clock, operations } = context;
  const rules = rulesOf(context);
  const isModeRead = action === 'evacuate' ? rules.modes !== null : rules.canSkipRestore;
  const run: Run = { context, member, client, mode: isModeRead ? mode : '' };
  const operation = operations.start({
    description: operationDescriptions[action],
    location: member.name,
    ...(client ? { requestor: client } : {}),
  });
  const error = startError(action, run);
  if (error !== '') {
    operations.finish(operation.id, error);
    return operation;
  }
  world.setEvacuation(member, phases[action].during);
  world.reviewVotes();
  const queue = action === 'evacuate' ? instancesToEvacuate(run) : instancesToRestore(run);
  const startedAtMs = clock.nowMs();
  const job: Job = {
    action,
    run,
    atShutdown,
    operationId: operation.id,
    queue,
    startedAtMs,
    errors: [],
    stoppedEarly: new Set(),
  };
  // Defer the first step, so that the response is sent before the first progress event.
  clock.setTimeout(() => runStep(job, 0), 0);
  return operation;
}

function startError(action: MaintenanceAction, { context, member, mode }: Run): string {
  const { hasTransitionalStates, modes } = rulesOf(context);
  if (!hasTransitionalStates && isInMaintenance(member, context.world.version) === (action === 'evacuate'))
    return `Cluster member is already ${phases[action].past}`;
  const validModes = action === 'evacuate' ? (modes ?? ['']) : ['', 'skip'];
  return validModes.includes(mode) ? '' : `Invalid mode: "${mode}"`;
}

type Job = {
  action: MaintenanceAction;
  run: Run;
  atShutdown: boolean;
  operationId: string;
  queue: Instance[];
  startedAtMs: number;
  errors: string[];
  /** The IDs of the instances that an evacuation stopped before their turn. */
  stoppedEarly: Set<Instance['id']>;
};

/**
 * Each step schedules the next one, because timers that are scheduled up front may fire out of order when
 * they are late.
 */
function runStep(job: Job, index: number): void {
  const { action, run, operationId, queue, startedAtMs, errors } = job;
  const { world, clock, operations, instances } = run.context;
  const durationMs = world.timings.evacuationMs / (queue.length + 1);
  const endsAtMs = startedAtMs + ((index + 1) * world.timings.evacuationMs) / (queue.length + 1);
  const queued = queue[index];
  const lookUp = (): Instance | undefined =>
    queued && operations.isRunning(operationId) ? instances.find(queued.project, queued.name) : undefined;
  const next = lookUp();
  if (next && action === 'evacuate') for (const id of stopBeforeMoves(next, run)) job.stoppedEarly.add(id);
  const instance = lookUp();
  const step =
    instance &&
    (action === 'evacuate'
      ? evacuationStep(instance, run, errors.length > 0, job.stoppedEarly.has(instance.id))
      : restoreStep(run));
  if (instance && step) reportProgress({ operationId, instance, target: step.target, durationMs }, run);
  if (
    instance &&
    step?.target &&
    isUp(instance) &&
    modeOf(instance, run.mode, run.context) === 'live-migrate'
  )
    showLiveMigration(instance, durationMs, run.context);
  clock.setTimeout(
    () => {
      const isCompleted = action === 'restore' && rulesOf(run.context).completesRestore;
      if (!queued) return errors.length > 0 && !isCompleted ? fail(job) : finish(job);
      const current = lookUp();
      if (current && action === 'evacuate' && crashesDaemon(current, run.context)) {
        // When the real daemon panics, Go's deferred calls still roll back the member's state.
        settle(job, 'none', 'failed');
        return run.context.crash(run.member);
      }
      const error = current && step ? step.apply(current) : '';
      if (error !== '') errors.push(error);
      // A restore starts the member's own instances first, and most servers give up if one of them fails.
      const isLocalStart = action === 'restore' && !isCompleted && current?.memberId === run.member.id;
      return error !== '' && (isLocalStart || rulesOf(run.context).afterError === 'skip')
        ? fail(job)
        : runStep(job, index + 1);
    },
    Math.max(0, endsAtMs - clock.nowMs()),
  );
}

function finish(job: Job): void {
  const { action, run, operationId } = job;
  const { world, events, operations } = run.context;
  if (!operations.isRunning(operationId)) {
    // A killed daemon does not roll back the member's state, and most versions set the member to Online when
    // a restore starts.
    const isOnline =
      action === 'restore' && !world.version.extensions.includes('cluster_evacuating_restoring');
    return settle(job, isOnline ? 'none' : 'evacuated', 'failed');
  }
  settle(job, phases[action].after, job.errors.length > 0 ? 'failed' : 'done');
  if (world.version.name !== 'lxd-5.0') {
    const { name } = run.member;
    const source = `/1.0/cluster/members/${name}`;
    const requestor = job.atShutdown ? null : run.client;
    events.lifecycle(`cluster-member-${phases[action].past}`, source, name, { requestor });
  }
  operations.finish(operationId, job.errors.join('\n'));
}

function fail(job: Job): void {
  const { context } = job.run;
  const staysEvacuated = job.action === 'restore' || rulesOf(context).staysEvacuatedAfterFailure;
  settle(job, staysEvacuated ? 'evacuated' : 'none', 'failed');
  context.operations.finish(job.operationId, job.errors.join('\n'));
}

/**
 * Sets the member's final state. Versions without the Evacuating and Restoring states write it when an
 * operation starts, so if two operations overlap, the later one takes precedence.
 */
function settle(job: Job, state: Evacuation, result: 'done' | 'failed'): void {
  const { action } = job;
  const { context, member } = job.run;
  member.evacuationResult = result;
  if (result === 'failed' || action === 'restore') markLeftStopped(job);
  if (rulesOf(context).hasTransitionalStates || member.evacuation === phases[action].during)
    context.world.setEvacuation(member, state);
  context.world.reviewVotes();
}

/** Records which instances the job has left stopped. Those on other evacuated members still await a restore. */
function markLeftStopped({ queue, run: { context, member } }: Job): void {
  const queued = new Set(queue.map(({ id }) => id));
  // If no other member is evacuated, no later restore can start the instances that are still stopped.
  const areOthersInService = context.world
    .members()
    .every((each) => each === member || each.evacuation === 'none');
  for (const instance of context.instances.list()) {
    if (instance.stopCause !== 'planned') continue;
    const host = context.world.get(instance.memberId);
    if (areOthersInService || host === member || (queued.has(instance.id) && host?.evacuation === 'none'))
      context.instances.update(instance, { stopCause: 'failed-work' });
  }
}
