/** The state of a rolling maintenance run, and the changes that events and commands share. */

import type { StoredMaintenanceRun } from '#core/history/stored/maintenance-run.ts';
import type { Gate, MaintenanceRequest } from '#core/wire/maintenance-run.ts';
import type { MaintenancePause, MaintenanceStep } from '#core/wire/maintenance-summary.ts';
import type { LxdMember } from '#core/wire/snapshot.ts';
import { withOverrides } from './overrides.ts';

export type RollingRun = StoredMaintenanceRun;
export type RollingMember = RollingRun['members'][number];

export type ListedMember = Pick<LxdMember, 'server_name' | 'url' | 'status'>;

export const isFinished = ({ step }: RollingMember): boolean => step === 'done' || step === 'skipped';

/** The member whose turn it is, or whose turn it was when the run was aborted. */
export const currentMember = (run: RollingRun): RollingMember | undefined =>
  run.members.find((member) => !isFinished(member));

export const blockingGates = (gates: readonly Gate[]): Gate[] =>
  gates.filter(({ state }) => state === 'failed' || state === 'unknown');

/** The gates that block the member despite its overrides. */
export const uncoveredGates = <G extends Gate>(gates: readonly G[], { overrides }: RollingMember): G[] =>
  gates.filter((gate) => blockingGates(withOverrides([gate], overrides)).length > 0);

export function describeGates({ name, step, gates }: RollingMember): string {
  if (step === 'ready')
    return blockingGates(gates).length === 0
      ? `The gates for ${name} pass again. Resume the run before you reboot it.`
      : `The gates for ${name} did not pass in time. Fix the cause, then resume the run.`;
  const reasons = blockingGates(gates).map(({ label, message }) => `${label}: ${message}`);
  return reasons.length === 0
    ? `The gates for ${name} no longer block the run. Resume it to evacuate ${name}.`
    : `${name} cannot be evacuated yet. ${reasons.join(' ')}`;
}

/** `request.members` must be in the planned order. */
export function newRun(
  cluster: string,
  { id, members, waitFor }: MaintenanceRequest,
  requester: RollingRun['requester'],
  nowMs: number,
): RollingRun {
  return {
    cluster,
    id,
    requester,
    consent: null,
    drivenAtMs: nowMs,
    waitFor,
    startedAtMs: nowMs,
    end: null,
    pause: null,
    hold: null,
    attemptSinceMs: nowMs,
    request: null,
    endedActions: 0,
    members: members.map((name, index) => ({
      name,
      step: index === 0 ? 'gates' : 'waiting',
      stepSinceMs: nowMs,
      gates: [],
      overrides: [],
      evidence: null,
      kernelBefore: null,
      kernelAfter: null,
      isSkipped: false,
      turn: null,
    })),
    log: [{ atMs: nowMs, by: requester.name, text: `Started maintenance of ${members.join(', ')}.` }],
  };
}

/** A copy of a run that is being changed. The original is not modified. */
export class Draft {
  readonly run: RollingRun;
  /** The member whose turn it was before the change. */
  readonly member: RollingMember;
  readonly nowMs: number;

  /** Returns null if the run has ended. */
  static of(original: RollingRun, nowMs: number): Draft | null {
    const run = structuredClone(original);
    const member = currentMember(run);
    return run.end !== null || member === undefined ? null : new Draft(run, member, nowMs);
  }

  private constructor(run: RollingRun, member: RollingMember, nowMs: number) {
    this.run = run;
    this.member = member;
    this.nowMs = nowMs;
  }

  log(text: string, by: string | null = null): void {
    this.run.log.push({ atMs: this.nowMs, by, text });
  }

  enter(step: MaintenanceStep, member: RollingMember = this.member): void {
    if (member.step === 'ready' && step !== 'ready') {
      this.run.hold = null;
      member.overrides = [];
      member.gates = member.gates.filter(({ state }) => state === 'passed' || state === 'overridden');
    }
    // Only a new check of the gates makes the member ready.
    if (step === 'ready') this.run.hold = { reason: null, sinceMs: this.nowMs };
    if (member.step !== step) member.stepSinceMs = this.nowMs;
    member.step = step;
    if (member === currentMember(this.run)) this.run.attemptSinceMs = this.nowMs;
  }

  pause(kind: MaintenancePause['kind'], message: string): void {
    this.run.pause = { kind, message, atMs: this.nowMs };
    this.log(`Paused. ${message}`);
  }

  /** Ends the current member's turn, and starts the next turn or ends the run. */
  finishTurn(step: 'done' | 'skipped'): void {
    this.enter(step);
    const next = currentMember(this.run);
    if (next === undefined) this.end('done', 'The run is complete.');
    else this.enter('gates', next);
  }

  end(state: 'done' | 'aborted', text: string, by: string | null = null): void {
    this.run.end = { state, atMs: this.nowMs };
    this.run.pause = null;
    this.run.hold = null;
    this.log(text, by);
  }
}
