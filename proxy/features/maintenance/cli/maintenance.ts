/** `rollcall maintenance`: controls rolling maintenance through the HTTP API. */

import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod/mini';
import { type ApiClient, type ApiFailure, createApiClient } from '#core/cli/api-client.ts';
import type { CommandArgs } from '#core/cli/command-line.ts';
import type { CommandName } from '#core/cli/commands.ts';
import { type Connection, type ConnectionSources, resolveConnection } from '#core/cli/connection.ts';
import { EXIT, type Output, errorOutput, successOutput } from '#core/cli/output.ts';
import { isLoopback, parseDuration } from '#core/config/values.ts';
import { DAY_MS, MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import { formatLines } from '#core/util/escape-control-characters.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import type { Result } from '#core/util/result.ts';
import {
  type MaintenanceCommand,
  MaintenanceCommandName,
  MaintenanceRun,
} from '#core/wire/maintenance-run.ts';
import type { MaintenanceStep } from '#core/wire/maintenance-summary.ts';
import { formatJson, formatRun } from './format.ts';
import { findRun, readRun } from './runs-client.ts';
import { startRun } from './start.ts';
import { type WaitOptions, waitForRun } from './wait.ts';

/** Scripts send `continue` as soon as a host is back, when a Rollcall on that host is still starting. */
const CONTINUE_RETRY_MS = 2 * MINUTE_MS;

const PREFIX = 'maintenance ';
export type MaintenanceCliCommand = Extract<CommandName, `${typeof PREFIX}${string}`>;

type MaintenanceDeps = ConnectionSources & Pick<WaitOptions, 'onProgress'> & { pollIntervalMs?: number };

export async function maintenanceCommand(
  command: MaintenanceCliCommand,
  { onProgress, pollIntervalMs = SECOND_MS, ...sources }: MaintenanceDeps,
): Promise<Output> {
  const { given } = sources;
  const problem = optionProblem(command, given);
  if (problem !== null) return errorOutput(problem);
  const timeout = parseDuration(given.values.timeout ?? '1h', SECOND_MS, 7 * DAY_MS);
  if (!timeout.ok) return errorOutput(`--timeout: ${timeout.what}; ${timeout.remedy}`);
  const connection = resolveConnection(sources);
  if (!connection.ok) return errorOutput(connection.error);
  if (exposesToken(connection.value))
    onProgress(formatLines([`rollcall: warning: the token is sent unencrypted to ${connection.value.url}`]));

  if (command === 'maintenance wait')
    return waitForRun(connection.value, { given, timeoutMs: timeout.value, pollIntervalMs, onProgress });
  const api = createApiClient(connection.value);
  if (command === 'maintenance start') return startRun(api, given, splitList(given.values.members));
  const attempt = async (): Promise<Result<MaintenanceRun, ApiFailure>> => {
    const path = await findRun(api, given.values);
    if (!path.ok) return path;
    return command === 'maintenance status'
      ? readRun(api, path.value)
      : sendCommand(api, path.value, requestOf(command, given));
  };
  const deadlineMs = performance.now() + (command === 'maintenance continue' ? CONTINUE_RETRY_MS : 0);
  let run = await attempt();
  for (
    let isFirst = true;
    !run.ok && run.error.kind === 'unavailable' && performance.now() < deadlineMs;
    isFirst = false
  ) {
    if (isFirst) onProgress(formatLines([`${run.error.message}; retrying`]));
    await sleep(pollIntervalMs);
    run = await attempt();
  }
  if (!run.ok) return errorOutput(run.error.message, EXIT.failed);
  return successOutput((given.switches.has('json') ? formatJson : formatRun)(run.value));
}

const splitList = (text: string | undefined): string[] | null =>
  text === undefined ? null : [...new Set(text.split(',').map((item) => item.trim()))];

function optionProblem(command: MaintenanceCliCommand, { values, operand }: CommandArgs): string | null {
  if (values.run !== undefined && !z.uuid().safeParse(values.run).success)
    return `--run: not a UUID; use the ID that ${INVOCATION.command} maintenance status prints`;
  if (!['reboot', 'continue', undefined].includes(values['wait-for']))
    return '--wait-for: unknown value; use reboot or continue';
  for (const option of ['members', 'gates'] as const)
    if (splitList(values[option])?.includes('')) return `--${option}: a name is empty; use the form A,B`;
  if (operand === '') return `the MEMBER is empty; see ${INVOCATION.command} help ${command}`;
  if (command === 'maintenance override' && values.gates === undefined)
    return `${INVOCATION.command} maintenance override needs --gates; ${INVOCATION.command} maintenance status lists the gates that did not pass`;
  return null;
}

function exposesToken({ url, token }: Connection): boolean {
  const { protocol, hostname } = new URL(url);
  return token !== null && protocol === 'http:' && !isLoopback(hostname.replaceAll(/[[\]]/g, ''));
}

function requestOf(command: MaintenanceCliCommand, { operand, values }: CommandArgs): MaintenanceCommand {
  const gates = splitList(values.gates);
  return {
    command: MaintenanceCommandName.parse(command.slice(PREFIX.length)),
    ...(operand !== null && { member: operand }),
    ...(gates !== null && { gates }),
  };
}

const AFTER_READY: readonly MaintenanceStep[] = ['returning', 'restoring', 'verifying', 'done'];

async function sendCommand(
  api: ApiClient,
  path: string,
  request: MaintenanceCommand,
): Promise<Result<MaintenanceRun, ApiFailure>> {
  const response = await api.post(`${path}/commands`, request, MaintenanceRun);
  if (response.ok || response.error.kind !== 'conflict' || request.command !== 'continue') return response;
  // A script must not fail because Rollcall detected the reboot first, or because it repeated the command.
  const run = await readRun(api, path);
  const hasContinued =
    run.ok &&
    run.value.state !== 'aborted' &&
    run.value.members.some(({ name, step }) => name === request.member && AFTER_READY.includes(step));
  return hasContinued ? run : response;
}
