/** Success messages of `rollcall enroll`. */
import { toDay } from '../config/certificates.ts';
import type { Accepted } from '../features/enroll/accept.ts';
import type { ActionsEnrolled } from '../features/enroll/enroll-actions.ts';
import type { Enrolled } from '../features/enroll/enroll.ts';
import type { Renewed } from '../features/enroll/renew.ts';
import { adviceFor, listOf } from '../features/enroll/words.ts';
import { legible } from '../escape-control-characters.ts';
import { grantWords } from '../domain/grant.ts';
import type { Output } from './output.ts';

export type CommandText = Pick<Output, 'stdout' | 'stderr'>;
type Near = (path: string) => string;

const PRODUCTS = { lxd: 'LXD', incus: 'Incus' } as const;
const lines = (...texts: readonly string[]): string => `${texts.map(legible).join('\n')}\n`;

export function enrolledWords(enrolled: Enrolled, near: Near): CommandText {
  const { name, product, version, endpoints, grant, rights, files } = enrolled;
  const refused = listOf(rights.reads, 'refused');
  const advice = adviceFor(enrolled);
  return {
    stdout: lines(
      `Added ${name}: ${PRODUCTS[product]} ${version}, ${endpoints.length === 1 ? 'one server' : `${endpoints.length} members`}.`,
      `certificate  ${grantWords(grant)}`,
      `can read     ${listOf(rights.reads, 'allowed')}`,
      ...(refused === 'nothing' ? [] : [`cannot read  ${refused}`]),
      `can change   ${listOf(rights.writes, 'allowed')}`,
      `written      ${Object.values(files).map(near).join(', ')}`,
      ...(advice.better === null ? [] : ['', advice.better]),
      '',
      'If Rollcall is running, the cluster appears within seconds. If not, start it: npx rollcall start',
    ),
    stderr: advice.warning === null ? '' : `rollcall: warning: ${legible(advice.warning)}\n`,
  };
}

export function actionsEnrolledWords(
  { name, rights, mayMaintain, files }: ActionsEnrolled,
  near: Near,
): CommandText {
  const changes = listOf(rights.writes, 'allowed');
  return {
    stdout: lines(
      `Logged-in operators can now run actions on ${name}.`,
      `can change   ${changes}`,
      `written      ${Object.values(files).map(near).join(', ')}`,
      '',
      'If Rollcall is running, this takes effect within seconds.',
    ),
    stderr: mayMaintain
      ? ''
      : `rollcall: warning: this certificate cannot modify cluster members: ${name} will reject evacuate and restore actions\n`,
  };
}

export function renewedWords(renewed: Renewed, near: Near): CommandText {
  const { name, by, grant, notAfterMs, fingerprint, oldFingerprint, files } = renewed;
  return {
    stdout: lines(
      `${name} has a new key and certificate${by === 'earlier' ? ': an earlier renewal is now complete' : ''}.`,
      `certificate  ${grantWords(grant)}, valid until ${toDay(notAfterMs)}`,
      `sha256       ${fingerprint}`,
      `written      ${Object.values(files).map(near).join(', ')}`,
      ...(by === 'token' && oldFingerprint !== null
        ? [
            '',
            'The cluster may still trust the old certificate. To remove it, run this on a member:',
            `  lxc config trust remove ${oldFingerprint.slice(0, 12)}     (Incus: incus config trust remove)`,
          ]
        : []),
      '',
      RUNNING,
    ),
    stderr: '',
  };
}

/** A running server checks its files for changes every few seconds. */
const RUNNING = 'If Rollcall is running, it uses the new certificate within seconds and logs the change.';

export function acceptedWords(accepted: Accepted, near: Near): CommandText {
  const { name, fingerprint, oldFingerprint, presenting, silent, file } = accepted;
  return {
    stdout: lines(
      `${name}: new cluster certificate accepted.`,
      `sha256       ${fingerprint}`,
      `previous     ${oldFingerprint}`,
      `presented    by ${presenting.join(', ')}`,
      ...(silent.length === 0 ? [] : [`no response  from ${silent.join(', ')}`]),
      `written      ${near(file)}`,
      '',
      RUNNING,
    ),
    stderr: '',
  };
}
