/** Performs the checks of a run's current step, and starts its action if one is due. */

import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { Cluster } from '#core/cluster/cluster.ts';
import { DEFAULT_MAINTENANCE_WAIT_MS } from '#core/config/options/maintenance-checks.ts';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { Action, Risks } from '#core/wire/action.ts';
import type { Actions } from '../actions/actions.ts';
import { assessAction } from '../actions/preview/preview.ts';
import { RETENTION_MS } from '../actions/stored-run.ts';
import { takeBaseline } from './checks/baseline.ts';
import { evaluateGates, isSettling, clearsByItself } from './checks/gates.ts';
import { takeInstanceReading } from './checks/instances.ts';
import { readerOf } from './checks/member-reads.ts';
import { checkReadiness } from './checks/readiness.ts';
import { detectReboot, readKernel } from './checks/reboot.ts';
import type { InstanceReading } from './checks/types.ts';
import { detectBlockingUpgrade } from './checks/upgrade.ts';
import { verifyMember } from './checks/verify.ts';
import { sponsorOf } from './consent.ts';
import type { HeartbeatWait } from './heartbeat-wait.ts';
import { isFullyEvacuated, isFullyRestored, readListing, readPlacement } from './member-state.ts';
import { underListedNames } from './renames.ts';
import { type ListedMember, type RollingMember, type RollingRun, uncoveredGates } from './run.ts';
import type { RunEvent } from './transition.ts';

export type StepContext = {
  run: RollingRun;
  member: RollingMember;
  cluster: Cluster;
  actions: Pick<Actions, 'start' | 'find'>;
  /** When this proxy took over the run, or 0 if it has always driven it. Timeouts restart then. */
  tookOverAtMs: number;
  heartbeatWait: HeartbeatWait;
  /** Returns why the run may no longer evacuate in its sponsor's name, or null if it may. */
  lostRole(): string | null;
  /** Applies the event and stores the result. False if that failed or the run has changed in the meantime. */
  record(event: RunEvent): Promise<boolean>;
  now(): number;
};

/** The event to record, or null if there is nothing new. */
type Observed = Promise<RunEvent | null>;

/** After a restore, a member takes about 10 s to vote again, and its operations are listed a little longer. */
export const SETTLE_MS = 45 * SECOND_MS;
/** The servers run short background operations at any time. */
export const MIN_SETTLE_MS = 5 * SECOND_MS;
/** Longer than a leader election, which the reboot of a member can cause. */
const READ_TIMEOUT_MS = MINUTE_MS;
/** An operator may continue while the host is still booting. */
const RETURN_TIMEOUT_MS = 15 * MINUTE_MS;
const VERIFY_TIMEOUT_MS = MINUTE_MS;
/** A request that was in flight when its proxy died may take this long to show in the cluster. */
const IN_FLIGHT_MS = 5 * SECOND_MS;

export const waitMsOf = (cluster: Cluster): number =>
  cluster.monitoring()?.maintenanceWaitMs ?? DEFAULT_MAINTENANCE_WAIT_MS;

export async function advance(context: StepContext): Observed {
  const { run, member, cluster, now } = context;
  const listed = await readMembersIfNeeded(context);
  if (listed !== null && hasOtherNames(run, listed)) return { kind: 'members-listed', members: listed };
  if (run.request !== null) return followAction(context, run.request);
  if (run.pause !== null && member.step !== 'gates') return null;
  if (run.pause !== null)
    return {
      kind: 'gates-checked',
      gates: await evaluateGates(cluster, member.name, now),
      isSettling: false,
    };
  const upgrade = detectBlockingUpgrade(cluster, now);
  if (upgrade !== null) return { kind: 'halted', reason: 'blocked', message: upgrade };
  if (listed?.every(({ server_name }) => server_name !== member.name) === true)
    return { kind: 'member-removed' };
  switch (member.step) {
    case 'gates':
      return passGates(context);
    case 'ready':
      return awaitWork(context);
    case 'returning':
      return restore(context);
    case 'verifying':
      return verify(context);
    default:
      return null;
  }
}

const failure = (message: string): RunEvent => ({ kind: 'halted', reason: 'failure', message });

/** Pauses the run if the step has lasted `timeoutMs`. Until then, the step is checked again. */
const failAfter = (
  { run, tookOverAtMs, now }: StepContext,
  timeoutMs: number,
  message: string,
): RunEvent | null =>
  now() - Math.max(run.attemptSinceMs, tookOverAtMs) >= timeoutMs ? failure(message) : null;

const polledStatus = ({ cluster, member }: Pick<StepContext, 'cluster' | 'member'>): string | undefined =>
  cluster.view().snapshot.members.find(({ server_name }) => server_name === member.name)?.status;

const hasOtherNames = ({ members }: RollingRun, listed: readonly ListedMember[]): boolean =>
  !isDeepStrictEqual(underListedNames(members, listed), members);

/**
 * Polling can lag behind a rename, so a step that acts on the member's name reads the list first. A run that only
 * waits does so if polling shows a change. Returns null if the list was not read.
 */
async function readMembersIfNeeded(context: StepContext): Promise<readonly ListedMember[] | null> {
  const { run, member, cluster } = context;
  const isWaiting =
    run.pause !== null ||
    run.request !== null ||
    (member.step === 'ready' && polledStatus(context) !== undefined);
  if (isWaiting && !hasOtherNames(run, cluster.view().snapshot.members)) return null;
  const listed = await readerOf(cluster).members();
  return listed.ok ? listed.value : null;
}

async function passGates(context: StepContext): Observed {
  const { run, member, cluster, now } = context;
  const { name, turn } = member;
  const lostRole = context.lostRole();
  if (lostRole !== null) return { kind: 'consent-lapsed', reason: lostRole };
  if (turn !== null) {
    const placement = await readPlacement(cluster, member);
    if (placement.ok && isFullyEvacuated(placement.value)) return { kind: 'found-evacuated' };
  }
  const action: Action = {
    kind: 'evacuate',
    member: name,
    mode: 'auto',
    ...(turn !== null && { retry: true }),
  };
  // Take the preview first, so that the accepted risks cannot include a change that the gates have not seen.
  const assessment = await assessAction(cluster, action, now);
  const gates = await evaluateGates(cluster, name, now);
  const listing = await readListing(cluster, name);
  if (turn === null && listing.ok && listing.value?.status === 'Evacuated')
    return failure(`${name} was evacuated outside this run. Restore it and resume, or skip it.`);
  const canPostpone = turn === null && run.members.some(({ step }) => step === 'waiting');
  if (canPostpone && listing.ok && listing.value?.isLeader === true) return { kind: 'became-leader' };

  const blocking = uncoveredGates(gates, member);
  if (blocking.length > 0) {
    const lastTurnMs = Math.max(...run.members.map((each) => each.turn?.verifiedAtMs ?? 0));
    const settledAtMs = Math.max(
      Math.max(lastTurnMs, context.tookOverAtMs) + SETTLE_MS,
      run.attemptSinceMs + MIN_SETTLE_MS,
    );
    const isRecovering =
      now() - Math.max(run.attemptSinceMs, context.tookOverAtMs) < waitMsOf(cluster) &&
      blocking.every(clearsByItself);
    // A proxy that has just started has no current data yet.
    const isWarmingUp =
      now() - context.tookOverAtMs < SETTLE_MS && blocking.every(({ state }) => state === 'unknown');
    return {
      kind: 'gates-checked',
      gates,
      isSettling: isWarmingUp || isRecovering || (now() < settledAtMs && isSettling(blocking)),
    };
  }
  const notRead = (reason: string): RunEvent | null =>
    failAfter(
      context,
      READ_TIMEOUT_MS,
      `${name} was not evacuated because its state could not be read: ${reason}`,
    );
  if (!listing.ok) return notRead(listing.error.message);
  if (!assessment.ok) return notRead(assessment.error.message);
  // Another evacuation or restore ended after the preview, which refused the action and so lists no risks.
  if (assessment.value.blocker === 'busy' && !gates.some(({ causes }) => causes?.includes('busy')))
    return null;
  const baseline = await takeBaseline(cluster, name, now, turn?.baseline);
  if (!baseline.ok) return notRead(baseline.error);
  const id = actionId(run, action);
  const { risks } = assessment.value.preview;
  return startAction(
    context,
    action,
    { kind: 'evacuation-requested', id, gates, baseline: baseline.value },
    risks,
  );
}

/** Returns the event that ends the step `ready`, if one has occurred. */
export async function awaitWork(context: Pick<StepContext, 'run' | 'member' | 'cluster' | 'now'>): Observed {
  const { run, member, cluster, now } = context;
  if (run.waitFor === 'reboot' && member.turn !== null) {
    const reboot = await detectReboot(cluster, member.name, member.turn.baseline, now);
    if (reboot !== null) return { kind: 'rebooted', reboot };
  }
  if (polledStatus(context) !== 'Online') return null;
  const listing = await readListing(cluster, member.name);
  return listing.ok && listing.value?.status === 'Online' ? { kind: 'found-restored' } : null;
}

async function restore(context: StepContext): Observed {
  const { run, member, cluster } = context;
  const { name, formerNames = [] } = member;
  const notYet = (reason: string): RunEvent | null =>
    failAfter(context, Math.max(RETURN_TIMEOUT_MS, waitMsOf(cluster)), reason);
  const readiness = await checkReadiness(cluster, name, formerNames);
  if (!readiness.ok) {
    context.heartbeatWait.reset();
    return readiness.needsOperator === true ? failure(readiness.message) : notYet(readiness.message);
  }
  const attempt = `${name} ${run.attemptSinceMs}`;
  if (!(await context.heartbeatWait.isOver(cluster, attempt, context.now()))) return null;
  const placement = await readPlacement(cluster, member);
  if (!placement.ok) return notYet(`The state of ${name} could not be read: ${placement.error.message}`);
  if (placement.value.isBusy)
    return notYet(`${name} was not restored because another evacuation or restore is still running.`);
  if (isFullyRestored(placement.value) && member.turn?.wasEvacuated === true)
    return { kind: 'found-restored' };
  const target = { member: name, ...(formerNames.length > 0 && { formerNames }) };
  // Some servers set a member back to Online after a failed evacuation, and then reject a restore.
  const action: Action = placement.value.isEvacuated
    ? { kind: 'restore', ...target, moveBack: true }
    : { kind: 'move-back', ...target };
  const reading = await takeReading(context);
  return startAction(context, action, { kind: 'restore-requested', id: actionId(run, action), reading });
}

const takeReading = async ({
  member: { turn },
  cluster,
  now,
}: StepContext): Promise<InstanceReading | null> =>
  turn === null ? null : takeInstanceReading(cluster, turn.baseline, now);

async function verify(context: StepContext): Observed {
  const { member, cluster } = context;
  if (member.turn === null) return null;
  const outcome = await verifyMember(cluster, member.name, member.turn.baseline);
  if (!outcome.ok) return failAfter(context, VERIFY_TIMEOUT_MS, outcome.message);
  return { kind: 'verified', kernel: await readKernel(cluster, member.name) };
}

/** Every proxy derives the same ID for the same attempt, so the action engine starts it at most once. */
function actionId({ cluster, id, endedActions }: RollingRun, action: Action): string {
  const hex = createHash('sha256')
    .update(JSON.stringify([cluster, id, endedActions, action]))
    .digest('hex');
  return hex.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*$/, '$1-$2-8$3-8$4-$5');
}

async function startAction(
  context: StepContext,
  action: Action,
  requested: Extract<RunEvent, { id: string }>,
  acceptedRisks?: Risks,
): Observed {
  const { run, cluster, actions, record } = context;
  let wasAsked = false;
  const confirm = (): Promise<boolean> => {
    wasAsked = true;
    return record(requested);
  };
  const request = { id: requested.id, action, ...(acceptedRisks && { acceptedRisks }) };
  const started = await actions.start(cluster, request, sponsorOf(run), { id: run.id, confirm });
  // From here on, the stored request and the stored action determine the next step.
  if (wasAsked) return null;
  // A proxy that lost the run has started this action after all.
  if (started.ok) return requested;
  const { status, error } = started.error;
  const reason = [error.message, error.remedy].filter((text) => text !== null).join(' ');
  const message = `${context.member.name} was not ${action.kind === 'evacuate' ? 'evacuated' : 'restored'}. ${reason}`;
  return status === 503 ? failAfter(context, READ_TIMEOUT_MS, message) : failure(message);
}

async function followAction(context: StepContext, request: NonNullable<RollingRun['request']>): Observed {
  const { member, cluster, actions, now } = context;
  const found = await actions.find(request.id);
  if (!found.ok) return null;
  const action = found.value;
  if (action === null && now() - request.atMs < RETENTION_MS) return { kind: 'action-unsent' };
  if (action?.state === 'running') return null;
  const done = async (): Observed => ({
    kind: 'action-done',
    reading: member.step === 'evacuating' ? await takeReading(context) : null,
  });
  if (action?.state === 'done') return done();
  const message = action?.message ?? 'Its result is no longer stored.';
  // An instance that moved and then failed to start may send no event from its new member.
  const failed = async (): Observed => ({
    kind: 'action-failed',
    message,
    reading: await takeReading(context),
  });
  if (action?.state === 'failed') return failed();

  // The result is unknown, so the action must not be sent again. The cluster's state decides.
  const placement = await readPlacement(cluster, member);
  if (placement.ok && placement.value.isBusy) return null;
  const isComplete = member.step === 'evacuating' ? isFullyEvacuated : isFullyRestored;
  if (placement.ok && isComplete(placement.value)) return done();
  const waitedMs = now() - Math.max(action?.endedAtMs ?? 0, context.tookOverAtMs);
  return waitedMs < (placement.ok ? IN_FLIGHT_MS : READ_TIMEOUT_MS) ? null : failed();
}
