/** The pure state machine of a run: applies what the driver has observed or done. */

import type { Gate } from '#core/wire/maintenance-run.ts';
import type { MaintenanceStep } from '#core/wire/maintenance-summary.ts';
import type { Baseline, Reboot, InstanceReading } from './checks/types.ts';
import { remainingOverrides, withOverrides } from './overrides.ts';
import { underListedNames } from './renames.ts';
import { Draft, type ListedMember, type RollingRun, blockingGates, describeGates } from './run.ts';

export type RunEvent =
  | { kind: 'members-listed'; members: readonly ListedMember[] }
  /** The current member has become the database leader. */
  | { kind: 'became-leader' }
  /** With `isSettling`, blocking gates do not pause the run yet. */
  | { kind: 'gates-checked'; gates: Gate[]; isSettling: boolean }
  /** The gates of an evacuated member. If they block for `waitMs`, the run pauses. */
  | { kind: 'reboot-gates-checked'; gates: Gate[]; waitMs: number }
  | { kind: 'evacuation-requested'; id: string; gates: Gate[]; baseline: Baseline }
  | { kind: 'restore-requested'; id: string; reading: InstanceReading | null }
  /** The requested action was never stored, which proves that it was not sent. */
  | { kind: 'action-unsent' }
  | { kind: 'action-done'; reading: InstanceReading | null }
  | { kind: 'action-failed'; message: string; reading: InstanceReading | null }
  /** Another client has completed the evacuation that had failed. */
  | { kind: 'found-evacuated' }
  | { kind: 'found-restored' }
  | { kind: 'rebooted'; reboot: Reboot }
  | { kind: 'verified'; kernel: string | null }
  | { kind: 'member-removed' }
  | { kind: 'consent-lapsed'; reason: string }
  | { kind: 'halted'; reason: 'failure' | 'blocked'; message: string };

/** The steps in which each event can occur. Null stands for any step. */
const STEPS: Readonly<Record<RunEvent['kind'], readonly MaintenanceStep[] | null>> = {
  'members-listed': null,
  'became-leader': ['gates'],
  'gates-checked': ['gates'],
  'reboot-gates-checked': ['ready'],
  'evacuation-requested': ['gates'],
  'restore-requested': ['returning'],
  'action-unsent': ['evacuating', 'restoring'],
  'action-done': ['evacuating', 'restoring'],
  'action-failed': ['evacuating', 'restoring'],
  'found-evacuated': ['gates'],
  'found-restored': ['ready', 'returning'],
  rebooted: ['ready'],
  verified: ['verifying'],
  'member-removed': null,
  halted: null,
  'consent-lapsed': null,
};

const EVIDENCE: Readonly<Record<Reboot['evidence'], string>> = {
  uptime: 'has rebooted',
  kernel: 'has rebooted into a different kernel',
  'daemon-restart': 'has restarted its daemon. This server does not report whether the host rebooted',
};

/** Returns the next state. An event that does not apply changes nothing. */
export function transition(run: RollingRun, event: RunEvent, nowMs: number): RollingRun {
  const draft = Draft.of(run, nowMs);
  if (draft === null || !applies(draft, event)) return run;
  apply(draft, event);
  return draft.run;
}

function applies({ run, member }: Draft, { kind }: RunEvent): boolean {
  if (STEPS[kind]?.includes(member.step) === false) return false;
  // An action in progress finishes even if the run is paused.
  if (kind === 'action-unsent' || kind === 'action-done' || kind === 'action-failed')
    return run.request !== null;
  // Someone may still be working on the host while the run is paused.
  if (kind === 'reboot-gates-checked' || kind === 'members-listed') return true;
  if (kind === 'member-removed' && run.request !== null) return false;
  return run.pause === null || (kind === 'gates-checked' && run.pause.kind === 'gate');
}

function apply(draft: Draft, event: RunEvent): void {
  const { run, member, nowMs } = draft;
  const { name } = member;
  if ('reading' in event && event.reading !== null) member.turn?.sightings.push(event.reading);
  switch (event.kind) {
    case 'members-listed':
      return followRenames(draft, event.members);
    case 'became-leader':
      return postpone(draft);
    case 'reboot-gates-checked':
      return updateHold(draft, event.gates, event.waitMs);
    case 'gates-checked':
      member.overrides = remainingOverrides(member.overrides, event.gates);
      member.gates = withOverrides(event.gates, member.overrides);
      if (run.pause !== null) run.pause.message = describeGates(member);
      else if (blockingGates(member.gates).length > 0 && !event.isSettling)
        draft.pause('gate', describeGates(member));
      return;
    case 'evacuation-requested':
      return requestEvacuation(draft, event);
    case 'restore-requested':
      run.request = { id: event.id, atMs: nowMs, isFirstEvacuation: false };
      draft.log(`Restoring ${name}.`);
      return draft.enter('restoring');
    case 'action-unsent':
      if (run.request?.isFirstEvacuation === true) member.turn = null;
      run.request = null;
      draft.log(`The request for ${name} was not sent. The checks are repeated first.`);
      return draft.enter(member.step === 'evacuating' ? 'gates' : 'returning');
    case 'action-done':
      endAction(draft);
      if (member.step === 'evacuating') return becomeReady(draft);
      draft.log(`${name} is restored.`);
      return draft.enter('verifying');
    case 'action-failed':
      member.overrides = [];
      endAction(draft);
      return pauseAfterFailure(draft, event.message);
    case 'found-evacuated':
      return becomeReady(draft);
    case 'found-restored':
      if (member.step === 'returning') {
        draft.log(`${name} is not evacuated, so it needs no restore.`);
        return draft.enter('verifying');
      }
      draft.enter('gates');
      return draft.pause(
        'failure',
        `${name} was restored outside this run and is no longer ready for maintenance. Do not reboot it. Resume to evacuate it again, or skip it.`,
      );
    case 'rebooted':
      member.evidence = event.reboot.evidence;
      member.kernelAfter = event.reboot.kernel;
      draft.log(`${name} ${EVIDENCE[event.reboot.evidence]}.`);
      return draft.enter('returning');
    case 'verified':
      if (member.turn !== null) member.turn.verifiedAtMs = nowMs;
      member.kernelAfter = event.kernel ?? member.kernelAfter;
      draft.log(`${name} passed the verification.`);
      return draft.finishTurn(member.isSkipped ? 'skipped' : 'done');
    case 'member-removed':
      if (member.isSkipped) {
        draft.log(`${name} is no longer a member of the cluster.`);
        return draft.finishTurn('skipped');
      }
      return draft.pause(
        'failure',
        `${name} is no longer a member of the cluster. Skip it or abort the run.`,
      );
    case 'consent-lapsed':
      member.overrides = [];
      draft.pause('operator', `${event.reason} Check the cluster, then resume or abort the run.`);
      if (run.pause !== null) run.pause.needsConsent = true;
      return;
    case 'halted':
      return draft.pause(event.reason, event.message);
  }
}

function followRenames(draft: Draft, listed: readonly ListedMember[]): void {
  const followed = underListedNames(draft.run.members, listed);
  for (const [index, member] of draft.run.members.entries()) {
    const { name } = member;
    Object.assign(member, followed[index]);
    if (member.name !== name) draft.log(`${name} was renamed to ${member.name}.`);
  }
}

function postpone(draft: Draft): void {
  const { run, member } = draft;
  const next = run.members.find(({ step }) => step === 'waiting');
  if (member.turn !== null || next === undefined) return;
  run.members = [...run.members.filter((each) => each !== member), member];
  member.gates = [];
  member.overrides = [];
  draft.enter('waiting');
  draft.enter('gates', next);
  draft.log(`${member.name} is now the database leader and goes last.`);
}

function requestEvacuation(
  draft: Draft,
  { id, gates, baseline }: Extract<RunEvent, { kind: 'evacuation-requested' }>,
): void {
  const { run, member, nowMs } = draft;
  const checked = withOverrides(gates, member.overrides);
  if (blockingGates(checked).length > 0) return;
  member.gates = checked;
  member.overrides = remainingOverrides(member.overrides, gates);
  run.request = { id, atMs: nowMs, isFirstEvacuation: member.turn === null };
  member.turn ??= { baseline, startedAtMs: nowMs, sightings: [], wasEvacuated: false, verifiedAtMs: null };
  member.turn.baseline = baseline;
  member.turn.wasEvacuated = false;
  member.kernelBefore ??= baseline.kernel;
  draft.log(`Evacuating ${member.name}.`);
  draft.enter('evacuating');
}

function endAction({ run }: Draft): void {
  run.request = null;
  run.endedActions += 1;
}

function becomeReady(draft: Draft): void {
  const { member } = draft;
  if (member.turn === null) return;
  member.turn.wasEvacuated = true;
  draft.log(`${member.name} is evacuated.`);
  draft.enter('ready');
}

function updateHold(draft: Draft, gates: Gate[], waitMs: number): void {
  const { run, member, nowMs } = draft;
  const checked = withOverrides(gates, member.overrides);
  // Overrides of the evacuation stay in the report.
  const earlier = member.gates.filter(
    ({ id, state }) =>
      state === 'overridden' && !checked.some((gate) => gate.id === id && gate.state !== 'passed'),
  );
  member.gates = [...checked.filter(({ id }) => !earlier.some((gate) => gate.id === id)), ...earlier];
  member.overrides = remainingOverrides(member.overrides, gates);
  if (run.pause?.kind === 'gate') run.pause.message = describeGates(member);
  const blocking = blockingGates(checked);
  if (blocking.length > 0) {
    const reason = blocking.map(({ message }) => message).join(' ');
    if (run.hold === null || run.hold.reason === null) {
      run.hold = { reason, sinceMs: nowMs };
      draft.log(`Do not reboot ${member.name}. ${reason}`);
    }
    run.hold.reason = reason;
    if (run.pause === null && nowMs - run.hold.sinceMs >= waitMs) draft.pause('gate', describeGates(member));
  } else if (run.hold !== null && run.pause !== null) run.hold.reason = null;
  else if (run.hold !== null) {
    run.hold = null;
    member.stepSinceMs = nowMs;
    draft.log(`${member.name} is ready for maintenance.`);
  }
}

function pauseAfterFailure({ run, member: { name, step }, nowMs: atMs }: Draft, error: string): void {
  const [effect, nextStep] =
    step === 'evacuating'
      ? [
          `The evacuation of ${name} did not complete`,
          `Resume to try again, or skip ${name} to bring its instances back.`,
        ]
      : [`The restore of ${name} did not complete`, 'Resume to try again.'];
  const reason = /[.!?]$/.test(error) ? error : `${error}.`;
  run.pause = { kind: 'failure', message: `${effect}: ${reason} ${nextStep}`, atMs, error };
  run.log.push({ atMs, by: null, text: `Paused. ${effect}.`, error });
}
