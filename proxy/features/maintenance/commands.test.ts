import { describe, expect, it } from 'vitest';
import type { MaintenanceCommand } from '#core/wire/maintenance-run.ts';
import { applyCommand } from './commands.ts';
import { type ListedMember, type RollingRun, newRun } from './run.ts';
import { type RunEvent, transition } from './transition.ts';

const BASELINE = { takenAtMs: 0, kernel: '6.8', pid: 1, uptimeS: 100, running: [] };
const ANA = { name: 'ana', by: 'account', address: '::1' } as const;

/** Each entry is a name and a status. Its position is its address, and null is a removed member. */
const list = (...entries: (string | null)[]): ListedMember[] =>
  entries.flatMap((entry, index) => {
    if (entry === null) return [];
    const [server_name = '', status = 'Online'] = entry.split(' ');
    return { server_name, status, url: `https://10.0.0.${index}:8443` };
  });

const after = (run: RollingRun, ...events: RunEvent[]): RollingRun =>
  events.reduce((each, event) => transition(each, event, 1), run);

const STARTED = after(newRun('prod', { id: 'run', members: ['a', 'b'], waitFor: 'reboot' }, ANA, 0), {
  kind: 'members-listed',
  members: list('a', 'b', 'c'),
});
const READY = after(
  STARTED,
  { kind: 'evacuation-requested', id: 'id', gates: [], baseline: BASELINE },
  { kind: 'action-done', reading: null },
);

function apply(run: RollingRun, command: MaintenanceCommand, members: ListedMember[] | null): RollingRun {
  const result = applyCommand(run, command, 'ana', 2, members);
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

describe('abort', () => {
  it.each([
    ['nothing is evacuated', STARTED, list('a', 'b', 'c'), 'The run left no member evacuated.'],
    ['a waiting member was evacuated by hand', STARTED, list('a', 'b Evacuated', 'c'), 'b is evacuated.'],
    ['the member was renamed', READY, list('x Evacuated', 'b', 'c'), 'x is still evacuated.'],
    ['two members swapped names', READY, list('b Evacuated', 'a', 'c'), 'b is still evacuated.'],
    ['the member was restored by hand', READY, list('a', 'b', 'c'), 'a is restored'],
    ['the member was removed', READY, list(null, 'b', 'c'), 'a is no longer a member'],
    ['the cluster does not respond', READY, null, 'Check whether a is still evacuated.'],
  ])('reports the status if %s', (_title, run, members, text) => {
    expect(apply(run, { command: 'abort' }, members).log.at(-1)?.text).toContain(`Aborted the run. ${text}`);
  });
});

describe('skip', () => {
  it.each([
    ['a', list('a Evacuated', 'b', 'c'), 'Skipped a. It is restored first.'],
    ['a', list('x Evacuated', 'b', 'c'), 'Skipped x. It is restored first.'],
    ['a', list('b Evacuated', 'a', 'c'), 'Skipped a.'],
    ['a', list('a', 'b', 'c'), 'Skipped a.'],
    ['a', list(null, 'b', 'c'), 'Skipped a.'],
    ['a', null, 'Skipped a. If it is still evacuated, it is restored first.'],
    ['b', list('a Evacuated', 'b Evacuated', 'c'), 'Skipped b. It stays evacuated.'],
  ])('promises a restore only if one follows (%#)', (member, members, text) => {
    expect(apply(READY, { command: 'skip', member }, members).log.at(-1)?.text).toBe(text);
  });

  it('says that the restore waits for the end of a pause', () => {
    const members = list('a Evacuated', 'b', 'c');
    const paused = apply(READY, { command: 'pause' }, members);
    expect(apply(paused, { command: 'skip', member: 'a' }, members).log.at(-1)?.text).toContain('resumed');
  });
});

it('forgets a former name that another member has taken', () => {
  const renamed = after(READY, { kind: 'members-listed', members: list('x', 'b', 'c') });
  expect(renamed.members[0]?.formerNames).toEqual(['a']);
  const taken = after(renamed, { kind: 'members-listed', members: list('x', 'b', 'a') });
  expect(taken.members[0]).toMatchObject({ name: 'x', formerNames: [] });
});
