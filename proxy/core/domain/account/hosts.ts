/** Says what happened to a host, so that titles, messages and summaries agree on it. */

import type { Account, AccountProblem } from '#core/wire/account.ts';
import type { Span } from '#core/wire/span.ts';
import { isMemberOutage } from '../problems/record.ts';
import { isClusterOutage } from './seriousness.ts';

export const isHostOutage = (problem: AccountProblem): boolean =>
  isMemberOutage(problem) || problem.code === 'rebooted';

export const isShutdown = ({ params }: AccountProblem): boolean => params.isShutdown === true;

export const hasRebooted = ({ subject }: AccountProblem, { rebooted }: Account): boolean =>
  rebooted.includes(subject.member ?? '');

/** Whether Rollcall runs on the host, and went down with it. */
export const isOwnReboot = ({ params }: AccountProblem): boolean => typeof params.gapFromMs === 'number';

/** Whether an outage that the uptimes revealed was still going on when Rollcall started and found another one. */
export const revealsStartOf = (
  past: Pick<Span, 'startedAtMs' | 'endedAtMs'>,
  found: Pick<Span, 'startedAtMs' | 'witnessed'>,
): boolean =>
  !found.witnessed &&
  past.startedAtMs <= found.startedAtMs &&
  found.startedAtMs <= (past.endedAtMs ?? Infinity);

/**
 * Whether `past` can have been going on when Rollcall started and found an outage of the cluster. It counts from its
 * earliest start, because an unseen reboot is dated by the boot, which can come after Rollcall's start.
 */
export const explainsClusterOutage = (
  past: Pick<Span, 'startedAtMs' | 'startedAfterMs' | 'endedAtMs'>,
  found: Pick<AccountProblem, 'key' | 'subject' | 'severity' | 'startedAtMs' | 'witnessed'>,
): boolean =>
  isClusterOutage(found) &&
  revealsStartOf({ ...past, startedAtMs: past.startedAfterMs ?? past.startedAtMs }, found);

/** Unless one of the `reboots` preceded Rollcall's start, it may have been only Rollcall's network that was down. */
export const isPartOfFoundOutage = (
  reboot: Span,
  found: Parameters<typeof explainsClusterOutage>[1],
  reboots: readonly Span[],
): boolean => explainsClusterOutage(reboot, found) && reboots.some((each) => revealsStartOf(each, found));

/** A host has failed only if it fell silent without stopping its instances, or took Rollcall down uncleanly. */
export function hostEventOf(problem: AccountProblem, account: Account): 'rebooted' | 'shut down' | 'failed' {
  // A problem that has recurred describes only its last outage, which the instances may have survived.
  if (isShutdown(problem) || account.shutDown?.includes(problem.subject.member ?? ''))
    return hasRebooted(problem, account) ? 'rebooted' : 'shut down';
  return hasRebooted(problem, account) && !problem.witnessed ? 'rebooted' : 'failed';
}

/** Whether the title of a resolution calls the outage a reboot. One that was found afterward has had no other name. */
export const isNamedReboot = (problem: AccountProblem, account: Account): boolean =>
  problem.code === 'rebooted' || hostEventOf(problem, account) === 'rebooted';
