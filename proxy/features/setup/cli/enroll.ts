import { join, relative, resolve } from 'node:path';
import type { Readable } from 'node:stream';
import type { CommandArgs } from '#core/cli/command-line.ts';
import { EXIT, type Output, errorOutput } from '#core/cli/output.ts';
import { readPiped } from '#core/cli/secret-prompt.ts';
import * as environment from '#core/config/environment.ts';
import { systemFiles } from '#core/config/files.ts';
import { DEFAULT_FILE, parseConfig } from '#core/config/parse-config.ts';
import type { Result } from '#core/util/result.ts';
import { accept } from '../enroll/accept.ts';
import { SNAP_DIRECTORIES, findAdminClient } from '../enroll/admin/client.ts';
import { enrollActions } from '../enroll/enroll-actions.ts';
import { enrollMetrics } from '../enroll/enroll-metrics.ts';
import { enrollActionsWithClient, enrollWithClient, renewWithClient } from '../enroll/enroll-with-client.ts';
import { enroll } from '../enroll/enroll.ts';
import type { EnrollFailure } from '../enroll/failure.ts';
import type { EnrollFileSystem } from '../enroll/file-system.ts';
import { renew } from '../enroll/renew.ts';
import { installScriptletWithClient, prepareScriptlet } from '../enroll/scriptlet.ts';
import {
  type CommandText,
  formatAccepted,
  formatActionsEnrolled,
  formatClientEnrolled,
  formatEnrolled,
  formatMetricsEnrolled,
  formatRenewed,
  formatScriptlet,
} from './enroll-messages.ts';

export type EnrollCommand = {
  given: CommandArgs;
  env: environment.Environment;
  cwd: string;
  stdin: Readable;
  place: EnrollFileSystem;
  nowMs: number;
  pause(ms: number): Promise<void>;
};

const RENEW_WITH_NAME = '--renew already names the cluster; remove --name';

/** Runs `rollcall enroll`, in all of its modes. */
export async function enrollCommand({
  given: commandArgs,
  env,
  cwd,
  stdin,
  place,
  ...clock
}: EnrollCommand): Promise<Output> {
  const inEnvironment = environment.clusterVariablesIn(env);
  if (inEnvironment.length > 0) {
    const what = `${inEnvironment.join(', ')} define a cluster in the environment, which cannot be combined with clusters in a file`;
    return errorOutput(`${what}; unset them`);
  }
  const { name, renew: renewed, accept: accepted, config } = commandArgs.values;
  const configPath = resolve(cwd, config ?? DEFAULT_FILE);
  // New keys get the owner of the configuration file, even if its directory belongs to root.
  const create: EnrollFileSystem['create'] = (path, content) => place.create(path, content, configPath);
  const deps = { ...clock, place: { ...place, create } };
  const read = parseConfig({
    env,
    flags: { config: configPath },
    cwd,
    files: systemFiles,
    nowMs: deps.nowMs,
  });
  const { dataDir } = read.ok ? read.config : read.partial;
  const piped = commandArgs.operand === '-' ? await readPiped(stdin) : null;
  if (piped?.ok === false) return errorOutput(piped.error);
  const token = piped?.value ?? commandArgs.operand;
  const displayPath = (path: string): string => {
    const shown = relative(cwd, path);
    return shown.startsWith('..') ? path : join(shown);
  };
  const { switches } = commandArgs;
  const hasOtherMode = token !== null || accepted !== undefined || switches.has('actions');
  const { remote = null, client = null } = commandArgs.values;
  if (switches.has('actions') && (renewed ?? accepted) !== undefined)
    return errorOutput('--actions cannot be combined with --renew or --accept');
  const isScriptlet = switches.has('scriptlet');
  if (isScriptlet && (name === undefined || hasOtherMode || renewed !== undefined || switches.has('metrics')))
    return errorOutput(
      '--scriptlet requires --name NAME and cannot be combined with a token or another mode',
    );
  if (switches.has('local') || remote !== null) {
    if (switches.has('local') && remote !== null) return errorOutput('use either --local or --remote NAME');
    if (token !== null || accepted !== undefined || switches.has('metrics'))
      return errorOutput(
        '--local and --remote take no token, and cannot be combined with a mode other than --renew, --actions or --scriptlet',
      );
    if (renewed !== undefined && name !== undefined) return errorOutput(RENEW_WITH_NAME);
    const withoutClient = 'omit --local and --remote, and run the printed script on a member';
    const choice = { remote, client, env, fallbacks: SNAP_DIRECTORIES };
    const admin = await findAdminClient(
      isScriptlet ? { ...choice, client: client ?? 'incus', withoutClient } : choice,
    );
    if (!admin.ok) return enrollFailureOutput(admin.error);
    const request = { ...deps, configPath, dataDir };
    if (isScriptlet && name !== undefined) {
      const outcome = await installScriptletWithClient(admin.value, { ...request, name });
      return outputOf(outcome, (stdout) => ({ stdout, stderr: '' }));
    }
    if (renewed !== undefined) {
      const outcome = await renewWithClient(admin.value, { ...request, name: renewed });
      return outputOf(outcome, (value) => formatRenewed(value, displayPath));
    }
    if (switches.has('actions')) {
      const outcome = await enrollActionsWithClient(admin.value, { ...request, name: name ?? null });
      return outputOf(outcome, (value) => formatActionsEnrolled(value, displayPath));
    }
    const outcome = await enrollWithClient(admin.value, { ...request, name: name ?? null });
    return outputOf(outcome, (value) => formatClientEnrolled(value, displayPath));
  }
  if (client !== null) return errorOutput('--client requires --local or --remote NAME');
  if (isScriptlet && name !== undefined)
    return outputOf(await prepareScriptlet({ ...deps, configPath, dataDir, name }), formatScriptlet);
  if (switches.has('metrics')) {
    const cluster = name ?? renewed;
    if (cluster === undefined || hasOtherMode || (name !== undefined && renewed !== undefined))
      return errorOutput('--metrics requires either --name NAME or --renew NAME, and takes no token');
    const request = { ...deps, configPath, dataDir, name: cluster, renew: renewed !== undefined };
    return outputOf(await enrollMetrics(request), (value) => formatMetricsEnrolled(value, displayPath));
  }
  if (accepted !== undefined) {
    if (renewed !== undefined || token !== null || name === undefined)
      return errorOutput('--accept requires --name NAME and cannot be combined with --renew or a token');
    const outcome = await accept({ ...deps, configPath, dataDir, name, fingerprint: accepted });
    return outputOf(outcome, (value) => formatAccepted(value, displayPath));
  }
  if (renewed !== undefined) {
    if (name !== undefined) return errorOutput(RENEW_WITH_NAME);
    const outcome = await renew({ ...deps, configPath, dataDir, name: renewed, token });
    return outputOf(outcome, (value) => formatRenewed(value, displayPath));
  }
  if (switches.has('actions')) {
    if (name === undefined) return errorOutput('--actions requires --name NAME to select the cluster');
    const outcome = await enrollActions({ ...deps, configPath, dataDir, name, token: token ?? '' });
    return outputOf(outcome, (value) => formatActionsEnrolled(value, displayPath));
  }
  const outcome = await enroll({ ...deps, token: token ?? '', configPath, name: name ?? null });
  return outputOf(outcome, (value) => formatEnrolled(value, displayPath));
}

function outputOf<T>(outcome: Result<T, EnrollFailure>, format: (value: T) => CommandText): Output {
  if (!outcome.ok) return enrollFailureOutput(outcome.error);
  return { exitCode: EXIT.ok, ...format(outcome.value) };
}

export function enrollFailureOutput({ kind, what, remedy }: EnrollFailure): Output {
  return errorOutput(`${what}; ${remedy}`, kind === 'settings' ? EXIT.wrongSettings : EXIT.failed);
}
