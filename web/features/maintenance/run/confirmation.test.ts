import { expect, it } from 'vitest';
import type { MaintenanceCommand, MaintenanceRun, RunMember } from '~wire/maintenance-run.ts';
import { confirmationOf, refreshed } from './confirmation.ts';

type Step = RunMember['step'];
type PauseKind = NonNullable<MaintenanceRun['pause']>['kind'];

const memberAt = (name: string, step: Step): RunMember => ({
  name,
  status: step === 'ready' ? 'Evacuated' : 'Online',
  step,
  stepSinceMs: 0,
  gates: [],
  evidence: null,
  kernelBefore: null,
  kernelAfter: null,
});

/** A run of the members a and b, which are at these steps. */
const runAt = (a: Step, b: Step, kind?: PauseKind): MaintenanceRun => ({
  id: 'run',
  by: 'ana',
  state: kind === undefined ? 'running' : 'paused',
  waitFor: 'reboot',
  startedAtMs: 0,
  endedAtMs: null,
  pause: kind === undefined ? null : { kind, message: '', atMs: 0 },
  current: a === 'done' ? 'b' : 'a',
  members: [memberAt('a', a), memberAt('b', b)],
  commands: [],
  log: [],
});

it.each<[MaintenanceCommand, string]>([
  [{ command: 'skip', member: 'b' }, 'Make sure that no work is in progress on the host.'],
  [{ command: 'abort' }, 'b stays evacuated'],
])('an open dialog for %o follows the run to the next member', (command, effect) => {
  const opened = confirmationOf(runAt('ready', 'waiting'), command);
  expect(opened?.effects.join(' ')).not.toContain(effect);
  expect(opened && refreshed(opened, runAt('done', 'ready')).effects.join(' ')).toContain(effect);
});

it.each<[string, PauseKind, string]>([
  ['a', 'operator', 'stays paused'],
  ['b', 'failure', 'stays paused'],
  ['a', 'failure', 'continues'],
])('skipping %s during a pause of the kind %s says that the run %s', (member, kind, effect) => {
  const skip = confirmationOf(runAt('ready', 'waiting', kind), { command: 'skip', member });
  expect(skip?.effects.at(-1)).toContain(effect);
});

it('does not say that a member stays evacuated if it was restored by hand', () => {
  const members = [{ ...memberAt('a', 'ready'), status: 'Online' }];
  const abort = confirmationOf({ ...runAt('ready', 'waiting', 'operator'), members }, { command: 'abort' });
  expect(abort?.effects.join(' ')).not.toContain('a stays evacuated');
});
