import { resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { CommandArgs } from '../../../core/cli/command-line.ts';
import { probeHealth } from '../../../core/cli/health.ts';
import { EXIT, type Output, errorOutput, successOutput } from '../../../core/cli/output.ts';
import { FILE_CHECK_INTERVAL_MS } from '../../../core/cluster/reload.ts';
import type { Environment } from '../../../core/config/environment.ts';
import { type Files, systemFiles } from '../../../core/config/files.ts';
import { type ConfigResult, DEFAULT_FILE } from '../../../core/config/parse-config.ts';
import { formatProblem } from '../../../core/config/problems.ts';
import { formatLines } from '../../../core/util/escape-control-characters.ts';
import { INVOCATION } from '../../../core/util/invocation.ts';
import { SNAP_DIRECTORIES, findAdminClient } from '../enroll/admin/client.ts';
import { systemFileSystem } from '../enroll/system-file-system.ts';
import { type UnenrollPlan, applyUnenroll, planUnenroll } from '../enroll/unenroll/unenroll.ts';
import { enrollFailureOutput } from './enroll.ts';

type UnenrollCommand = {
  given: CommandArgs;
  env: Environment;
  cwd: string;
  stdin: NodeJS.ReadStream;
  stdout: NodeJS.WriteStream;
  readSettings: (files?: Files) => ConfigResult;
};

/** A running Rollcall may notice the edit only at its next periodic read, and then needs a moment to stop polling. */
const RELOAD_WAIT_MS = FILE_CHECK_INTERVAL_MS + 2000;

/** Runs `rollcall unenroll`: prints the plan, asks, and applies it. */
export async function unenrollCommand({
  given,
  env,
  cwd,
  stdin,
  stdout,
  readSettings,
}: UnenrollCommand): Promise<Output> {
  const { remote = null, client = null, config = DEFAULT_FILE } = given.values;
  if (given.switches.has('local') && remote !== null)
    return errorOutput('use either --local or --remote NAME');
  const withoutClient = 'install one and use --remote NAME, or see "Remove a cluster" in docs/enrollment.md';
  const admin = await findAdminClient({ remote, client, env, fallbacks: SNAP_DIRECTORIES, withoutClient });
  if (!admin.ok) return enrollFailureOutput(admin.error);
  const settings = readSettings();
  const { dataDir, listen, tls } = settings.ok ? settings.config : settings.partial;
  const configPath = resolve(cwd, config);
  const choice = { place: systemFileSystem, configPath, dataDir, name: given.operand };
  const planned = await planUnenroll(admin.value, choice);
  if (!planned.ok) return enrollFailureOutput(planned.error);
  const plan = planned.value;
  const after = readSettings({
    ...systemFiles,
    read: (path) => (path === configPath && plan.config !== null ? plan.config.text : systemFiles.read(path)),
  });
  if (settings.ok && !after.ok)
    return errorOutput(
      `nothing was changed, because the configuration would be invalid without ${plan.name}: ${after.problems.map(formatProblem).join('; ')}`,
    );
  if (!after.ok && (await probeHealth(listen, tls !== null)).ok)
    return errorOutput(
      `nothing was changed, because the running Rollcall cannot load the configuration and would keep monitoring ${plan.name}; correct the errors that ${INVOCATION.command} check reports, or stop Rollcall`,
    );

  stdout.write(formatPlan(plan, configPath));
  if (!given.switches.has('yes')) {
    if (!stdin.isTTY || !stdout.isTTY) return errorOutput('nothing was changed; to remove these, pass --yes');
    const { confirm } = await import('@clack/prompts');
    const answer = await confirm({
      message: 'Remove these?',
      initialValue: false,
      input: stdin,
      output: stdout,
    });
    if (answer !== true) return errorOutput('nothing was changed', EXIT.failed);
    if (!isDeepStrictEqual(await planUnenroll(admin.value, choice), planned))
      return errorOutput(
        'the cluster or the configuration changed in the meantime, so nothing was removed; run the command again',
        EXIT.failed,
      );
  }
  const applied = await applyUnenroll(admin.value, choice, plan, () => {
    stdout.write('Waiting a few seconds, so that a running Rollcall stops monitoring first.\n');
    return pause(RELOAD_WAIT_MS);
  });
  if (!applied.ok) return enrollFailureOutput(applied.error);
  const demo = plan.config?.isLastCluster
    ? ' No cluster is left, so Rollcall shows the demo when it next starts.'
    : '';
  return successOutput(
    formatLines([`Removed ${plan.name}. Its history was not deleted.${demo}`, ...plan.followUp]),
  );
}

function formatPlan({ name, removals, config, files, kept }: UnenrollPlan, configPath: string): string {
  const section = (title: string, items: readonly string[]): string[] =>
    items.length === 0 ? [] : [`${title}:`, ...items.map((item) => `  ${item}`)];
  return formatLines([
    ...section(
      `Remove from the cluster ${name}`,
      removals.map(({ label }) => label),
    ),
    ...section(`Remove from ${configPath}`, config?.labels ?? []),
    ...section('Delete', files),
    ...section('Keep', kept),
  ]);
}
