/** Success messages of `rollcall enroll`. */

import { X509Certificate } from 'node:crypto';
import { EXIT, type Output, errorOutput } from '#core/cli/output.ts';
import { toDay } from '#core/config/certificates.ts';
import { DEFAULT_FILE } from '#core/config/parse-config.ts';
import { idFromName } from '#core/config/values.ts';
import {
  describeGrant,
  joinViewersAdvice,
  metricsCommand,
  scriptletUpdateAdvice,
} from '#core/domain/access/grant.ts';
import { shellArg } from '#core/domain/text/shell.ts';
import { escapeControlCharacters } from '#core/util/escape-control-characters.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import type { AcceptedCertificate } from '../enroll/accept.ts';
import { adviceFor, describeUnresolved, listOf } from '../enroll/advice.ts';
import type { ActionsEnrolled } from '../enroll/enroll-actions.ts';
import type { MetricsEnrolled } from '../enroll/enroll-metrics.ts';
import type { ClientEnrolled } from '../enroll/enroll-with-client.ts';
import type { Enrolled } from '../enroll/enroll.ts';
import type { RenewedCertificate } from '../enroll/renew.ts';
import type { PreparedScriptlet } from '../enroll/scriptlet.ts';
import { CONFIG_FILE } from '../service/unit.ts';

export type CommandText = Pick<Output, 'stdout' | 'stderr'> & { exitCode?: number };
type PathFormatter = (path: string) => string;

const PRODUCTS = { lxd: 'LXD', incus: 'Incus' } as const;
const lines = (...texts: readonly string[]): string => `${texts.map(escapeControlCharacters).join('\n')}\n`;

export function formatEnrolled(
  enrolled: Enrolled,
  displayPath: PathFormatter,
  {
    details = [],
    advice = adviceFor(enrolled),
  }: { details?: string[]; advice?: ReturnType<typeof adviceFor> } = {},
): CommandText {
  const { name, product, version, endpoints, grant, rights, files } = enrolled;
  const refused = listOf(rights.reads, 'refused');
  return {
    stdout: lines(
      `Added ${name}: ${PRODUCTS[product]} ${version}, ${endpoints.length === 1 ? 'one server' : `${endpoints.length} members`}.`,
      `certificate  ${describeGrant(grant)}`,
      `can read     ${listOf(rights.reads, 'allowed')}`,
      ...(refused === 'nothing' ? [] : [`cannot read  ${refused}`]),
      `can change   ${listOf(rights.writes, 'allowed')}`,
      `written      ${Object.values(files).map(displayPath).join(', ')}`,
      ...details,
      ...(advice.better === null ? [] : ['', advice.better]),
      '',
      `If Rollcall is running, the cluster appears within seconds. If not, ${startAdvice(files.config, displayPath)}`,
    ),
    stderr: [advice.warning, describeUnresolved(enrolled.unresolved)]
      .flatMap((warning) => (warning === null ? [] : lines(`rollcall: warning: ${warning}`)))
      .join(''),
  };
}

/** `rollcall start` ignores the service's configuration, and would serve the demo instead. */
export function startAdvice(configPath: string, displayPath: PathFormatter): string {
  if (INVOCATION.supervisor === 'container') return 'start its container.';
  if (configPath === CONFIG_FILE) return 'start it: sudo systemctl start rollcall';
  const shown = displayPath(configPath);
  return `start it: ${INVOCATION.command} start${shown === DEFAULT_FILE ? '' : ` --config ${shellArg(shown, 'FILE')}`}`;
}

export function formatClientEnrolled(enrolled: ClientEnrolled, displayPath: PathFormatter): CommandText {
  const { name, product, trustName, metrics } = enrolled;
  const details = [`trusted as   ${trustName}`];
  const advice = adviceFor(enrolled);
  if (metrics?.ok === true) {
    const files = metrics.value.written.filter((path) => path !== enrolled.files.config).map(displayPath);
    details.push(`metrics      ${files.join(', ')} (CPU and memory of running instances)`);
    // Older LXD versions offer nothing beyond the metrics certificate.
    if (product === 'lxd') advice.better = null;
  }
  const { stdout, stderr } = formatEnrolled(enrolled, displayPath, { details, advice });
  if (metrics === null || (metrics.ok && metrics.value.isTrusted)) return { stdout, stderr };
  const problem = metrics.ok ? 'could not be verified' : `was not added: ${metrics.error.what}`;
  const warning = `rollcall: warning: the metrics certificate ${problem}; run: ${metricsCommand(idFromName(name), INVOCATION.command)}`;
  return { stdout, stderr: stderr + lines(warning) };
}

export function formatActionsEnrolled(
  { name, id, rights, mayMaintain, scriptlet, files }: ActionsEnrolled,
  displayPath: PathFormatter,
): CommandText {
  if (scriptlet === 'denies') {
    const what = `the actions certificate was added to ${name}, but the authorization scriptlet denies it`;
    return errorOutput(`${what}; ${scriptletUpdateAdvice(id, INVOCATION.command)}`, EXIT.failed);
  }
  const changes = listOf(rights.writes, 'allowed');
  return {
    stdout: lines(
      changes === 'nothing'
        ? `Added an actions certificate to ${name}.`
        : `Logged-in operators can now run actions on ${name}.`,
      `can change   ${changes}`,
      ...(scriptlet === 'updated' ? ['scriptlet    updated to allow this certificate'] : []),
      `written      ${Object.values(files).map(displayPath).join(', ')}`,
      '',
      'If Rollcall is running, this takes effect within seconds.',
    ),
    stderr: mayMaintain
      ? ''
      : `rollcall: warning: this certificate cannot modify cluster members: ${name} will reject evacuate and restore actions\n`,
  };
}

/** The script goes to standard output, so that it can be redirected to a file. */
export function formatScriptlet({ installer, seesRestrictions, hasRouting }: PreparedScriptlet): CommandText {
  return {
    stdout: installer,
    stderr: lines(
      'Save this script, review it, and run it as root on one member: sh rollcall-access.sh',
      `The scriptlet authorizes ${hasRouting ? 'every restricted certificate' : 'every remote client'} and applies their project restrictions.`,
      'rollcall: warning: the script contains a copy of the trust store. Generate and install it again whenever you add or',
      `edit ${hasRouting ? 'a restricted' : 'any'} certificate, or change the features of its projects. Until then, a new certificate has no projects`,
      seesRestrictions
        ? 'and an edited one keeps its old rights in requests that are forwarded between members or use a bearer token.'
        : 'and an edited one KEEPS ITS OLD RIGHTS.',
      ...(hasRouting ? [] : ['Do not use it with core.trust_ca_certificates.']),
      'Limits: docs/enrollment.md#incus-authorization-scriptlet',
    ),
  };
}

export function formatMetricsEnrolled(
  { id, product, certPem, isTrusted, written }: MetricsEnrolled,
  displayPath: PathFormatter,
): CommandText {
  if (isTrusted) return { stdout: lines(`${id} accepts Rollcall's metrics certificate.`), stderr: '' };
  const trust = product === 'incus' ? 'incus config trust add-certificate' : 'lxc config trust add';
  return {
    stdout: lines(
      ...(written.length === 0
        ? [`${id} has a metrics certificate, but could not be read with it.`]
        : [
            `Created a metrics certificate for ${id}.`,
            `written      ${written.map(displayPath).join(', ')}`,
          ]),
      '',
      'To trust it, run this on a member:',
      '',
      "cat > rollcall-metrics.crt <<'EOF'",
      // Only the certificate itself is printed, in case its file also contains the key.
      ...new X509Certificate(certPem).toString().trim().split('\n'),
      'EOF',
      `${trust} rollcall-metrics.crt --type=metrics`,
      '',
      `Then verify it: ${metricsCommand(id, INVOCATION.command)}`,
    ),
    stderr: '',
  };
}

export function formatRenewed(renewed: RenewedCertificate, displayPath: PathFormatter): CommandText {
  const { name, by, grant, notAfterMs, fingerprint, oldFingerprint, files } = renewed;
  return {
    stdout: lines(
      `${name} has a new key and certificate${by === 'earlier' ? ': an earlier renewal is now complete' : ''}.`,
      `certificate  ${describeGrant(grant)}, valid until ${toDay(notAfterMs)}`,
      `sha256       ${fingerprint}`,
      `written      ${Object.values(files).map(displayPath).join(', ')}`,
      ...(grant?.kind === 'identity' && grant.groups.length === 0
        ? ['', `On ${name}, ${joinViewersAdvice(grant)}`]
        : []),
      ...(by === 'token' && oldFingerprint !== null
        ? [
            '',
            'The cluster may still trust the old certificate. To remove it, run this on a member:',
            `  lxc config trust remove ${oldFingerprint.slice(0, 12)}     (Incus: incus config trust remove)`,
            'If it was an identity on LXD, run this instead:',
            `  lxc auth identity delete tls/${oldFingerprint}`,
          ]
        : []),
      ...(renewed.scriptletCommand === null
        ? []
        : [
            '',
            'An authorization scriptlet applies to one certificate. If you use one, generate it again and run it with --replace:',
            `  ${renewed.scriptletCommand}`,
          ]),
      '',
      RELOAD_NOTE,
    ),
    stderr: '',
  };
}

/** A running server checks its files for changes every few seconds. */
const RELOAD_NOTE = 'If Rollcall is running, it uses the new certificate within seconds and logs the change.';

export function formatAccepted(accepted: AcceptedCertificate, displayPath: PathFormatter): CommandText {
  const { name, fingerprint, oldFingerprint, presenting, unreachable, former, file } = accepted;
  return {
    stdout: lines(
      `${name}: new cluster certificate accepted.`,
      `sha256       ${fingerprint}`,
      `previous     ${oldFingerprint}`,
      `presented    by ${presenting.join(', ')}`,
      ...(unreachable.length === 0 ? [] : [`no response  from ${unreachable.join(', ')}`]),
      ...former.map(
        (origin) =>
          `not a member ${origin} has another certificate; replace it in the configuration with a current member`,
      ),
      `written      ${displayPath(file)}`,
      '',
      RELOAD_NOTE,
    ),
    stderr: '',
  };
}
