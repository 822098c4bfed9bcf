import { resolve } from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { isDeepStrictEqual } from 'node:util';
import type { CommandArgs } from '#core/cli/command-line.ts';
import { probeHealth } from '#core/cli/health.ts';
import { EXIT, type Output, errorOutput, successOutput } from '#core/cli/output.ts';
import { FILE_CHECK_INTERVAL_MS } from '#core/cluster/reload.ts';
import type { Environment } from '#core/config/environment.ts';
import { type Files, systemFiles } from '#core/config/files.ts';
import { type ConfigResult, DEFAULT_FILE } from '#core/config/parse-config.ts';
import { formatProblem } from '#core/config/problems.ts';
import { formatLines } from '#core/util/escape-control-characters.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { type AdminClient, SNAP_DIRECTORIES, findAdminClient } from '../enroll/admin/client.ts';
import type { ClusterChoice } from '../enroll/enroll-with-client.ts';
import type { EnrollFailure } from '../enroll/failure.ts';
import { systemFileSystem } from '../enroll/system-file-system.ts';
import {
  type UnenrollPlan,
  applyUnenroll,
  planUnenroll,
  planWithoutServer,
} from '../enroll/unenroll/unenroll.ts';
import { enrollFailureOutput } from './enroll.ts';

type UnenrollCommand = {
  given: CommandArgs;
  env: Environment;
  cwd: string;
  stdin: Readable & { isTTY: boolean };
  stdout: Writable & { isTTY: boolean };
  readSettings: (files?: Files) => ConfigResult;
  pause: (ms: number) => Promise<void>;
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
  pause,
}: UnenrollCommand): Promise<Output> {
  const { remote, config = DEFAULT_FILE } = given.values;
  if (given.switches.has('local') && remote !== undefined)
    return errorOutput('use either --local or --remote NAME');
  const settings = readSettings();
  const { dataDir, listen, tls } = settings.ok ? settings.config : settings.partial;
  const configPath = resolve(cwd, config);
  const choice = { place: systemFileSystem, configPath, dataDir, name: given.operand };
  const asks = stdin.isTTY && stdout.isTTY && !given.switches.has('yes');
  const selected = await selectRemoval({ given, env, stdout }, choice, asks);
  if (!selected.ok) return enrollFailureOutput(selected.error);
  const { admin, plan } = selected.value;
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
    if (!asks) return errorOutput('nothing was changed; to remove these, pass --yes');
    const { confirm } = await import('@clack/prompts');
    const answer = await confirm({
      message:
        admin === null
          ? 'Is the cluster gone for good? Remove these without revoking anything?'
          : 'Remove these?',
      initialValue: false,
      input: stdin,
      output: stdout,
    });
    if (answer !== true) return errorOutput('nothing was changed', EXIT.failed);
    const latest = admin === null ? planWithoutServer(choice) : await planUnenroll(admin, choice);
    if (!isDeepStrictEqual(latest, ok(plan)))
      return errorOutput(
        'the cluster or the configuration changed in the meantime, so nothing was removed; run the command again',
        EXIT.failed,
      );
  }
  const applied = await applyUnenroll(admin, choice, plan, () => {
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

/** `admin` is null if the cluster is only removed from this host. */
type SelectedRemoval = { admin: AdminClient | null; plan: UnenrollPlan };

/** An outage may be brief, so only `--no-revoke` or the answer to a question can skip the revocation. */
async function selectRemoval(
  { given, env, stdout }: Pick<UnenrollCommand, 'given' | 'env' | 'stdout'>,
  choice: ClusterChoice,
  asks: boolean,
): Promise<Result<SelectedRemoval, EnrollFailure>> {
  const local = planWithoutServer(choice);
  if (given.switches.has('no-revoke')) return local.ok ? ok({ admin: null, plan: local.value }) : local;
  const full = await planWithClient(given, env, choice);
  if (full.ok) return full;
  const { kind, what, remedy } = full.error;
  // Any other failure may be a mistyped option.
  if (local.ok && asks && kind === 'server') {
    stdout.write(
      formatLines([`The certificates of ${local.value.name} cannot be revoked: ${what}; ${remedy}.`]),
    );
    return ok({ admin: null, plan: local.value });
  }
  if (!local.ok && choice.name !== null) return full;
  const subject = local.ok
    ? `${local.value.name} is gone for good, pass`
    : 'a cluster is gone for good, pass its name and';
  return err({
    ...full.error,
    remedy: `${remedy}; if ${subject} --no-revoke, which leaves Rollcall's certificates trusted there`,
  });
}

async function planWithClient(
  { values: { remote, client } }: CommandArgs,
  env: Environment,
  choice: ClusterChoice,
): Promise<Result<SelectedRemoval, EnrollFailure>> {
  const admin = await findAdminClient({
    remote: remote ?? null,
    client: client ?? null,
    env,
    fallbacks: SNAP_DIRECTORIES,
    withoutClient: 'install one and use --remote NAME',
  });
  if (!admin.ok) return admin;
  const plan = await planUnenroll(admin.value, choice);
  return plan.ok ? ok({ admin: admin.value, plan: plan.value }) : plan;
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
