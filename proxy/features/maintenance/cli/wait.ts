/** `rollcall maintenance wait`: polls a run until it needs the caller. */

import { setTimeout as sleep } from 'node:timers/promises';
import { createApiClient } from '#core/cli/api-client.ts';
import type { CommandArgs } from '#core/cli/command-line.ts';
import type { Connection } from '#core/cli/connection.ts';
import { EXIT, type Output, errorOutput } from '#core/cli/output.ts';
import { formatDuration } from '#core/config/values.ts';
import { formatLines } from '#core/util/escape-control-characters.ts';
import { withManualPaths } from '#core/util/manual.ts';
import type { MaintenanceReport, MaintenanceRun } from '#core/wire/maintenance-run.ts';
import { describeWait, formatJson, formatRun } from './format.ts';
import { findRun, readRun } from './runs-client.ts';

/** Only `ready` is 0, so that `while member=$(rollcall maintenance wait)` ends with the run. */
const EXIT_CODES = { ready: EXIT.ok, done: 3, paused: 4, aborted: 5, timeout: 6 } as const;
type WaitEnding = keyof typeof EXIT_CODES;

export type WaitOptions = {
  given: CommandArgs;
  timeoutMs: number;
  pollIntervalMs: number;
  /** Receives text for standard error while the command is running. */
  onProgress(text: string): void;
};

export async function waitForRun(
  connection: Connection,
  { given, timeoutMs, pollIntervalMs, onProgress }: WaitOptions,
): Promise<Output> {
  const deadline = AbortSignal.timeout(timeoutMs);
  const api = createApiClient(connection, deadline);
  const isJson = given.switches.has('json');
  // The path is resolved once, so that the command never switches to a later run.
  let path: Awaited<ReturnType<typeof findRun>> | undefined;
  let progress = `Rollcall is not responding at ${connection.url}`;
  let printed = '';
  while (!deadline.aborted) {
    if (!path?.ok) path = await findRun(api, given.values);
    const run = path.ok ? await readRun(api, path.value) : path;
    if (run.ok) {
      const outcome = outcomeOf(run.value);
      if (
        given.operand !== null &&
        run.value.state === 'running' &&
        !canBecomeReady(run.value, given.operand)
      )
        return errorOutput(
          `do not reboot ${given.operand}: the run is at ${describeWait(run.value)}`,
          EXIT.failed,
        );
      if (outcome !== null) return outputOf(outcome, run.value, isJson);
    } else if (run.error.kind !== 'unavailable') return errorOutput(run.error.message, EXIT.failed);
    if (deadline.aborted) break;
    progress = run.ok ? describeWait(run.value) : `${run.error.message}; retrying`;
    if (progress !== printed) onProgress(formatLines([withManualPaths(progress)]));
    printed = progress;
    await sleep(pollIntervalMs, null, { signal: deadline }).catch(() => null);
  }
  return {
    ...errorOutput(`timed out after ${formatDuration(timeoutMs)}: ${progress}`, EXIT_CODES.timeout),
    stdout: isJson ? formatJson({ outcome: 'timeout', member: null, run: null }) : '',
  };
}

const canBecomeReady = ({ members, current }: MaintenanceRun, member: string): boolean =>
  member === current &&
  members.some(({ name, step }) => name === member && ['gates', 'evacuating', 'ready'].includes(step));

function outcomeOf({ state, members, current }: MaintenanceRun): WaitEnding | null {
  if (state !== 'running') return state;
  return members.find(({ name }) => name === current)?.step === 'ready' ? 'ready' : null;
}

function outputOf(outcome: WaitEnding, run: MaintenanceReport, isJson: boolean): Output {
  const member = outcome === 'ready' ? run.current : null;
  const name = formatLines(member === null ? [] : [member]);
  return {
    exitCode: EXIT_CODES[outcome],
    stdout: isJson ? formatJson({ outcome, member, run }) : name,
    stderr: outcome === 'ready' ? '' : formatRun(run),
  };
}
