/** Decides whether the operator's decision to run still applies. */

import { createHash } from 'node:crypto';
import type { Tokens } from '#core/auth/tokens.ts';
import { canSeeCluster } from '#core/auth/viewer.ts';
import type { Config } from '#core/config/config.ts';
import { MAX_REBOOT_MS } from '#core/domain/maintenance/maintenance-run.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import type { ReloadProblem } from '#core/wire/settings.ts';
import type { Requester } from '../actions/stored-run.ts';
import type { RollingRun } from './run.ts';
import type { Latest } from './store.ts';

export type ConsentDeps = {
  config: Pick<Config, 'access'>;
  tokens: Pick<Tokens, 'list'> | null;
  reloadProblem(): Pick<ReloadProblem, 'atMs' | 'suspendedAccounts'> | null;
  now(): number;
};

/** Rollcall may run on the host that reboots. */
const MAX_ABSENCE_MS = MAX_REBOOT_MS;

/** The user in whose name the run acts. */
export const sponsorOf = (run: RollingRun): Requester => run.consent?.requester ?? run.requester;

export const withConsent = (
  run: RollingRun,
  requester: Requester,
  { config, now }: ConsentDeps,
): RollingRun => ({
  ...run,
  consent: { requester, atMs: now(), rules: rulesOf(requester, config) },
  drivenAtMs: now(),
});

/** Returns null unless no proxy has driven the run for a long time. */
export function describeAbsence({ run, revision }: Latest, nowMs: number): string | null {
  // A revision is the time of its write.
  const absentMs = nowMs - (run?.drivenAtMs ?? revision ?? nowMs);
  return absentMs > MAX_ABSENCE_MS
    ? `Rollcall has no record of this run for the last ${formatDuration(absentMs)}.`
    : null;
}

/** Returns null if the sponsor may still evacuate members of the cluster. */
export function describeLostRole(
  run: RollingRun,
  allowsAnonymous: boolean,
  { config, tokens, reloadProblem, now }: ConsentDeps,
): string | null {
  const sponsor = sponsorOf(run);
  const { name, by } = sponsor;
  const { access } = config;
  if (by === 'open')
    return access === null && allowsAnonymous
      ? null
      : 'The run was confirmed without a login, which actions now require.';
  if (by === 'oidc' || by === 'header') {
    if (by === 'header' && access?.header?.operators.includes(name ?? '') === true) return null;
    const rules = rulesOf(sponsor, config);
    return rules !== null && (run.consent === null || rules === run.consent.rules)
      ? null
      : `The settings that made ${name} an operator have changed.`;
  }
  const consentAtMs = run.consent?.atMs ?? run.startedAtMs;
  const problem = reloadProblem();
  // An edit that cannot be applied locks the accounts that it removes, but `config` still lists them.
  if (by === 'account' && problem !== null && problem.suspendedAccounts > 0 && problem.atMs > consentAtMs)
    return `A configuration change has locked accounts since ${name} confirmed this run.`;
  const issued = tokens === null ? [] : tokens.list();
  if (by === 'token' && issued === null)
    return `The token ${name}, which confirmed this run, cannot be checked.`;
  // A later token with the same name is a different credential.
  const valid = issued?.filter(
    ({ madeAtMs, revokedAtMs, expiresAtMs, isSuspended }) =>
      madeAtMs <= consentAtMs && revokedAtMs === null && !isSuspended && now() < (expiresAtMs ?? Infinity),
  );
  const holder = (by === 'token' ? valid : access?.accounts)?.find(
    (each) => each.name === name && each.role === 'operator',
  );
  return holder !== undefined && canSeeCluster(holder.clusters ?? 'all', run.cluster)
    ? null
    : `The ${by} ${name}, which confirmed this run, is no longer an operator of this cluster.`;
}

/** The groups of an external user are known only at login, so a change of the rules stands for a lost role. */
function rulesOf({ by }: Requester, { access }: ConsentDeps['config']): string | null {
  const { oidc, header } = access ?? {};
  if (by === 'oidc' && oidc)
    return digestOf([oidc.issuer, oidc.clientId, oidc.rolesClaim, oidc.roles.operator.toSorted()]);
  if (by === 'header' && header)
    return digestOf([header.operators.toSorted(), header.operatorGroups.toSorted()]);
  return null;
}

const digestOf = (rules: unknown[]): string =>
  createHash('sha256').update(JSON.stringify(rules)).digest('base64url');
