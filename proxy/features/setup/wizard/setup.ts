/** `rollcall setup`: asks its questions, shows the missing changes, applies them and reports the result. */

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { configErrorOutput } from '#core/cli/check.ts';
import { EXIT, type Output, errorOutput, successOutput } from '#core/cli/output.ts';
import { clusterVariablesIn } from '#core/config/environment.ts';
import { DEFAULT_FILE } from '#core/config/parse-config.ts';
import { isLoopback } from '#core/config/values.ts';
import { type Installation, providesService } from '../service/installation.ts';
import {
  checkAddress,
  checkCoverage,
  checkScheme,
  readHostAddresses,
  setupCommandFor,
} from '../service/public-url.ts';
import { CONFIG_FILE } from '../service/unit.ts';
import { planActions } from './actions.ts';
import { planChannel, planHeartbeat } from './alerts.ts';
import { usesSelfSigned } from './certificate.ts';
import { type Change, applyChanges, showChanges } from './changes.ts';
import { type Setup, readConfig, readSettings } from './context.ts';
import { readCoverage } from './coverage.ts';
import { createPlainDialog, createTerminalDialog } from './dialog.ts';
import { SetupError } from './error.ts';
import { planInstances } from './instances.ts';
import { planNetwork } from './network.ts';
import { planOperator } from './operator.ts';
import { describeNextStep, ensureServing } from './service.ts';
import { describeSelfSigned, describeUpstream, summarize } from './summary.ts';
import { type Target, askName, enrolled, planEnrollment, selectTarget } from './target.ts';

type SetupRequest = Pick<Setup, 'given' | 'env' | 'cwd' | 'configCwd'> & {
  installation: Installation;
  streams: Pick<NodeJS.Process, 'stdin' | 'stdout' | 'stderr'>;
};

export async function setupCommand({ installation, streams, ...request }: SetupRequest): Promise<Output> {
  const { given, cwd } = request;
  const { stdin, stdout, stderr } = streams;
  const configPath = resolve(cwd, given.values.config ?? DEFAULT_FILE);
  const isService =
    configPath === CONFIG_FILE && providesService(installation) && existsSync('/run/systemd/system');
  const prompts = stdin.isTTY && stdout.isTTY && !given.switches.has('yes');
  const dialog = prompts ? await createTerminalDialog() : createPlainDialog(stdout, stderr);
  return runSetup({ ...request, configPath, isService, dialog });
}

export async function runSetup(setup: Setup): Promise<Output> {
  try {
    return checkConfiguration(setup) ?? (await planAndApply(setup));
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    return { exitCode: error.exitCode, stdout: '', stderr: `rollcall: ${error.message}\n` };
  }
}

function checkConfiguration(setup: Setup): Output | null {
  const variables = clusterVariablesIn(setup.env).join(', ');
  if (variables !== '')
    return errorOutput(`${variables} define a cluster, which setup cannot edit; unset them`);
  const settings = readSettings(setup);
  if (settings.ok) return null;
  // Setup can replace a damaged or missing certificate.
  const replacesTls = usesSelfSigned(setup) || 'tls-cert' in setup.given.values;
  // The warnings describe a server that runs without setup's changes.
  return replacesTls && settings.problems.every(({ key }) => key.startsWith('tls.'))
    ? null
    : configErrorOutput({ ...settings, warnings: [] });
}

async function planAndApply(setup: Setup): Promise<Output> {
  const { dialog, given } = setup;
  const target = await selectTarget(setup);
  const changes = await plan(setup, target);
  showChanges(dialog, changes);
  if (
    given.switches.has('dry-run') ||
    (changes.length > 0 && !(await dialog.confirm('Apply these changes?', true)))
  ) {
    reportUrl(setup);
    dialog.close('Nothing was changed.');
    return successOutput('');
  }
  const oldCertificate = readConfig(setup).tls?.pair.certPem;
  const hadCertificate = oldCertificate !== undefined || usesSelfSigned(setup);
  const failures = await applyChanges(dialog, changes);
  if (setup.isService && (await ensureServing(setup))) dialog.done('Restarted Rollcall.');
  else if (changes.length === 0) dialog.done('Nothing was changed.');
  await report(setup, target, hadCertificate && readConfig(setup).tls?.pair.certPem !== oldCertificate);
  return failures === 0
    ? successOutput('')
    : errorOutput(
        `${failures} of ${changes.length} changes failed; correct the errors above and run setup again`,
        EXIT.failed,
      );
}

async function plan(setup: Setup, target: Target): Promise<Change[]> {
  const name = await askName(setup, target);
  const { changes: instances, options } = await planInstances(setup, target);
  const enrollment = planEnrollment(setup, target, { name, options });
  const operator = await planOperator(setup);
  const network = await planNetwork(setup);
  const actions = await planActions(setup, target);
  const alerts = [...(await planChannel(setup)), ...(await planHeartbeat(setup))];
  // The scriptlet copies the trust store, so it follows the actions certificate.
  const others = [...operator, ...actions, ...instances, ...alerts];
  // The network change opens the address and restarts the service, so it comes last. If it does neither, it precedes
  // the login, so that an interruption cannot leave a Rollcall that starts and accepts passwords over HTTP.
  return setup.isService || isLoopback(readConfig(setup).listen.host)
    ? [...enrollment, ...others, ...network]
    : [...enrollment, ...network, ...others];
}

async function report(setup: Setup, target: Target, isCertificateReplaced: boolean): Promise<void> {
  const { dialog } = setup;
  const [config, cluster] = [readConfig(setup), enrolled(setup, target)];
  const { monitored, missing } = summarize(
    config,
    cluster,
    await readCoverage(cluster, config.dataDir),
    target.admin !== null,
  );
  dialog.section('Monitored', monitored);
  if (missing.length > 0) dialog.section('Not monitored', missing);
  if (config.tls !== null && usesSelfSigned(setup))
    dialog.section('Self-signed certificate', describeSelfSigned(setup, config.tls));
  if (isLoopback(config.listen.host)) dialog.section('Reverse proxy', describeUpstream(config));
  if (isCertificateReplaced)
    dialog.section('The certificate was replaced', [
      'Programs and kiosks that trust only the old one need the new one.',
    ]);
  const { isUrlOutdated } = reportUrl(setup);
  dialog.close(
    isUrlOutdated ? 'Run the command above to update the address.' : describeNextStep(setup, config),
  );
}

/** Setup only names the command, because a new URL can replace the certificate that kiosks trust. */
function reportUrl(setup: Setup): { isUrlOutdated: boolean } {
  const config = readConfig(setup);
  const command = setupCommandFor(config, setup.given.values.config);
  const address = checkAddress(config, readHostAddresses(), command);
  for (const concern of [address, checkCoverage(config, command), checkScheme(config)])
    if (concern !== null) setup.dialog.section('Check the address', [`${concern.what};`, concern.remedy]);
  return { isUrlOutdated: address?.level === 'warning' };
}
