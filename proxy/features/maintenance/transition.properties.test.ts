// Applies random events and commands to a run, including those that do not fit its state.

import { expect, it } from 'vitest';
import { StoredMaintenanceRun } from '#core/history/stored/maintenance-run.ts';
import { type Gate, MAINTENANCE_COMMANDS, type MaintenanceCommand } from '#core/wire/maintenance-run.ts';
import { type Random, seededRandom } from '#sim/random.ts';
import { acceptedCommands, applyCommand } from './commands.ts';
import { overridesFor } from './overrides.ts';
import { type RollingRun, blockingGates, currentMember, isFinished, newRun } from './run.ts';
import { type RunEvent, transition } from './transition.ts';

const NAMES: [string, ...string[]] = ['a', 'b', 'c'];
const GATES = ['incident', 'quorum'] as const;
const BASELINE = { takenAtMs: 0, kernel: '6.8', pid: 1, uptimeS: 100, running: [] };
const SEEDS = 60;
const MAX_CHANGES = 400;

const pick = <T>(random: Random, choices: readonly [T, ...T[]]): T =>
  choices[Math.floor(random() * choices.length)] ?? choices[0];

function randomEvent(random: Random): RunEvent {
  const gates = GATES.map((id): Gate => {
    const state = pick(random, ['passed', 'passed', 'passed', 'failed', 'unknown'] as const);
    return { id, label: id, state, message: '' };
  });
  return pick<RunEvent>(random, [
    { kind: 'became-leader' },
    { kind: 'gates-checked', gates, isSettling: random() < 0.3 },
    { kind: 'evacuation-requested', id: 'id', gates, baseline: BASELINE },
    { kind: 'restore-requested', id: 'id', reading: null },
    { kind: 'reboot-gates-checked', gates, waitMs: 10 },
    { kind: 'action-unsent' },
    { kind: 'action-done', reading: null },
    { kind: 'action-failed', message: 'failed', reading: null },
    { kind: 'found-evacuated' },
    { kind: 'found-restored' },
    { kind: 'rebooted', reboot: { evidence: 'uptime', kernel: '6.9' } },
    { kind: 'verified', kernel: null },
    random() < 0.2 ? { kind: 'member-removed' } : { kind: 'verified', kernel: '6.9' },
    { kind: 'halted', reason: 'blocked', message: 'blocked' },
  ]);
}

function randomCommand(random: Random): MaintenanceCommand {
  const command = pick(random, MAINTENANCE_COMMANDS);
  const isRare = (command === 'abort' && random() < 0.95) || (command === 'skip' && random() < 0.7);
  return { command: isRare ? 'resume' : command, member: pick(random, NAMES), gates: [pick(random, GATES)] };
}

/** Returns the rules that the change from `before` to `after` breaks. */
function violations(before: RollingRun, after: RollingRun, cause: RunEvent | MaintenanceCommand): string[] {
  const [was, member] = [currentMember(before), currentMember(after)];
  const isRequested = before.request === null && after.request !== null;
  const isEvent = 'kind' in cause;
  const isActing = member?.step === 'evacuating' || member?.step === 'restoring';
  const left = after.members.find(({ name }) => name === was?.name);
  const rules: Record<string, boolean> = {
    'keeps its members':
      after.members
        .map(({ name }) => name)
        .toSorted()
        .join() === NAMES.join(),
    'works on one member at a time': after.members.every(
      (each) => each === member || isFinished(each) || (each.step === 'waiting' && each.turn === null),
    ),
    'is done exactly when every turn has ended': (after.end?.state === 'done') === (member === undefined),
    'never changes a finished turn': before.members
      .filter(isFinished)
      .every(({ name, step }) => after.members.some((each) => each.name === name && each.step === step)),
    'requests nothing while paused': !isRequested || (before.pause === null && isEvent),
    'evacuates only through open gates':
      !isRequested || member?.step !== 'evacuating' || blockingGates(member.gates).length === 0,
    'passes a gate only by an override':
      !isRequested ||
      member?.step !== 'evacuating' ||
      member.gates.every(
        (gate) => gate.state === 'passed' || overridesFor(gate).every((key) => was?.overrides.includes(key)),
      ),
    'is ready only through open gates':
      after.end !== null ||
      member?.step !== 'ready' ||
      after.hold !== null ||
      blockingGates(member.gates).length === 0,
    'holds only an evacuated member': after.hold === null || member?.step === 'ready',
    'resumes only on a command': !isEvent || before.pause === null || after.pause !== null,
    'pauses after a failed action':
      !isEvent ||
      cause.kind !== 'action-failed' ||
      after.request !== null ||
      before.request === null ||
      after.pause?.kind === 'failure',
    'waits for an action only in its step': after.request === null || isActing,
    'cannot get stuck without a pause':
      after.end !== null || !isActing || after.request !== null || after.pause !== null,
    'leaves an evacuated member only after its restore':
      left === undefined ||
      left === member ||
      left.turn === null ||
      was?.step === 'verifying' ||
      (isEvent && cause.kind === 'member-removed'),
    'accepts only listed commands':
      isEvent || after === before || acceptedCommands(before).includes(cause.command),
    'only appends to its log': before.log.every(({ text }, index) => after.log[index]?.text === text),
  };
  return Object.keys(rules).filter((rule) => !rules[rule]);
}

it('keeps its invariants under any sequence of events and commands', () => {
  const reached = new Set<string>();
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const random = seededRandom(seed);
    const requester = { name: 'ana', by: 'account', address: '::1' } as const;
    let run = newRun('prod', { id: 'run', members: NAMES, waitFor: 'reboot' }, requester, 0);
    for (let nowMs = 1; nowMs <= MAX_CHANGES && run.end === null; nowMs += 1) {
      const cause = random() < 0.7 ? randomEvent(random) : randomCommand(random);
      const result = 'kind' in cause ? null : applyCommand(run, cause, 'ana', nowMs);
      const next: RollingRun =
        'kind' in cause ? transition(run, cause, nowMs) : result?.ok ? result.value : run;
      const broken = violations(run, next, cause);
      if (broken.length > 0) expect.fail(`seed ${seed}, ${JSON.stringify(cause)}: ${broken.join(', ')}`);
      run = next;
      reached.add(run.end?.state ?? currentMember(run)?.step ?? 'none');
    }
    expect(StoredMaintenanceRun.parse(JSON.parse(JSON.stringify(run)))).toEqual(run);
    if (run.end === null) continue;
    expect(transition(run, randomEvent(random), 0)).toBe(run);
    expect(applyCommand(run, randomCommand(random), null, 0).ok).toBe(false);
  }
  expect([...reached].toSorted()).toEqual(
    ['gates', 'evacuating', 'ready', 'returning', 'restoring', 'verifying', 'done', 'aborted'].toSorted(),
  );
});
