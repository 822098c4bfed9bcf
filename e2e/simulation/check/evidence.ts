/** The input of the invariants, and the links between true outages and recorded incidents. */

import type { AccountProblem } from '#core/wire/account.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import type { Incident, Problem } from '#core/wire/incident.ts';
import type { RunLog } from '../checker.ts';
import { QUIET_FAULTS } from '../quiet/faults.ts';
import type { Setup } from '../scenario.ts';
import { type Frame, canReadInstance, canReadMember } from './observability.ts';
import type { Outage } from './outages.ts';
import { type Records, spanOf } from './records.ts';
import { between, endOfWait, overlaps } from './spans.ts';
import { ALERT_MS, ELECTION_MS, POOL_FULL_ALERT_MS, TICK_MS } from './tolerances.ts';
import type { View } from './views.ts';

export type Evidence = Records & {
  setup: Setup;
  log: RunLog;
  frames: readonly Frame[];
  views: readonly View[];
  outages: readonly Outage[];
};

/**
 * Counts one application of an invariant. `tag` is stable, so that violations can be tallied. `misled` returns the
 * frames in which a false OK or a silence lasted. Without it, a violation of class (a) counts as never corrected.
 */
export type Assert = (
  holds: boolean,
  tag: string,
  atMs: number,
  detail: string,
  misled?: () => Frame[],
) => void;

export type Invariant = (evidence: Evidence, assert: Assert) => void;

type Topic = Pick<Problem, 'subject' | 'cause'>;

export function hasSubject({ subject, cause }: Topic, { kind, names, member }: Outage): boolean {
  if (kind === 'quorum') return cause === 'quorum-lost';
  if (!names.includes(subject.name ?? '')) return false;
  if (kind === 'member') return cause === 'member-down';
  if (kind === 'instance')
    return subject.kind === 'instance' && cause !== 'instance-restart-loop' && !(cause in QUIET_FAULTS);
  return cause === kind && (subject.member ?? member) === member;
}

export const describes = (problem: Problem, outage: Outage): boolean =>
  hasSubject(problem, outage) &&
  overlaps(spanOf(problem), { fromMs: outage.fromMs, toMs: outage.toMs + TICK_MS });

/** Returns the incidents that list the outage, or the failure of the host that caused it. */
export function incidentsOf({ incidents, outages }: Evidence, outage: Outage): Incident[] {
  const { fromMs, toMs } = outage.unplanned ?? outage;
  const host =
    outage.cause === 'host' && !outage.isNotice
      ? outages.find(
          (each) =>
            each.kind === 'member' && each.member === outage.member && overlaps(each, { fromMs, toMs }),
        )
      : undefined;
  const isOfHost = (problem: Problem): boolean =>
    host !== undefined &&
    (describes(problem, host) ||
      (problem.cause === 'cluster-unreachable' && overlaps(spanOf(problem), host)));
  return incidents.filter(({ problems }) =>
    problems.some((each) => describes(each, outage) || isOfHost(each)),
  );
}

/** These problems say that Rollcall cannot tell the state of the members or of the database. */
export const admitsNoContact = ({ cause }: Topic): boolean =>
  ['cluster-unreachable', 'cluster-unreadable', 'cut-off'].includes(cause);

/** Whether the problem tells a user of the outage: it names the subject, its host, or why neither can be seen. */
function covers(problem: Topic, outage: Outage): boolean {
  const { cause, subject } = problem;
  if (hasSubject(problem, outage)) return true;
  if (outage.kind === 'quorum') return cause === 'database-down' || admitsNoContact(problem);
  if (outage.cause === 'upgrade' && cause === 'upgrade') return true;
  const isOfHost = subject.kind === 'member' && subject.name === outage.member;
  if (outage.kind === 'member')
    return (isOfHost && ['healed', 'rebooted'].includes(cause)) || admitsNoContact(problem);
  return outage.cause === 'host' && isOfHost && cause === 'workload-down';
}

/** Returns the incidents that had opened by `untilMs`, and cover the outage between its detection and that time. */
export const incidentsCovering = ({ incidents }: Evidence, outage: Outage, untilMs: number): Incident[] =>
  incidents.filter(
    ({ problems, history }) =>
      history.some(({ atMs }) => atMs <= untilMs) &&
      problems.some(
        (each) => covers(each, outage) && overlaps(spanOf(each), { fromMs: outage.dueMs, toMs: untilMs }),
      ),
  );

/** Whether an incident that has opened covers the outage at this time. */
export const isCoveredAt = (evidence: Evidence, outage: Outage, atMs: number): boolean =>
  incidentsCovering(evidence, { ...outage, dueMs: atMs }, atMs).length > 0;

/** A message has the key and code of a problem, and an incident its cause. These are the ones that differ. */
const CAUSES: Readonly<Record<string, string>> = {
  'cluster/upgrade': 'upgrade',
  'database-silent': 'database-down',
  'quorum-recovering': 'electing',
  waiting: 'cluster-unreadable',
  unreachable: 'cluster-unreachable',
  'not-trusted': 'cluster-unreadable',
  'not-clustered': 'cluster-unreadable',
  'list-failing': 'cluster-unreadable',
};

export const causeOf = ({ key, code, subject }: AccountProblem): string =>
  key.startsWith('member-down/') || (code === 'unreachable' && subject.member !== null)
    ? 'member-down'
    : (CAUSES[key] ?? CAUSES[code] ?? code);

/** Whether one problem of a message tells its reader of the outage. */
function tells(problem: AccountProblem, outage: Outage): boolean {
  const topic = { subject: problem.subject, cause: causeOf(problem) };
  // This code reads "the cluster database is not responding".
  if (outage.kind === 'quorum' && problem.code === 'electing') return true;
  // An instance that stopped with its host needs no message of its own.
  const host: Outage = { ...outage, kind: 'member', names: [outage.member ?? ''] };
  return covers(topic, outage) || (outage.cause === 'host' && covers(topic, host));
}

/**
 * Whether the messages up to `untilMs` tell of the outage: one that was sent during it, or the last one before it,
 * which left the same problem open. Later changes of the incident do not matter.
 */
export function isToldBy(messages: readonly AlertMessage[], outage: Outage, untilMs: number): boolean {
  const sent = messages
    .filter(({ atMs, kind, account }) => atMs <= untilMs && kind !== 'acknowledged' && account !== undefined)
    .toSorted((a, b) => a.atMs - b.atMs);
  const lastBefore = sent.findLast(({ atMs }) => atMs < outage.fromMs);
  return sent.some(
    (message) =>
      (message.atMs >= outage.fromMs || message === lastBefore) &&
      [...(message.account?.open ?? []), ...(message.account?.ended ?? [])].some(
        (each) =>
          tells(each, outage) &&
          ((each.endedAtMs ?? Infinity) >= outage.fromMs ||
            (each.flapping === true && message.incident?.endedAtMs === null)),
      ),
  );
}

function looksLikeElection({ truth }: Frame): boolean {
  const voters = truth.members.filter(({ isVoter }) => isVoter);
  return voters.filter(({ isDaemonUp, isBlocked }) => isDaemonUp && !isBlocked).length > voters.length / 2;
}

/** Returns the time by which the outage must be in an incident, or Infinity if it ends too soon. */
export function alertDueMs(
  { frames }: Evidence,
  { kind, label, member, dueMs, unplanned, isNotice }: Outage,
  isExcused: (frame: Frame) => boolean = () => false,
): number {
  if (isNotice) return Infinity;
  const canObserve = (frame: Frame): boolean => {
    if (kind === 'instance') return canReadInstance(frame, label);
    return kind === 'member' || member === null ? frame.view !== null : canReadMember(frame, member);
  };
  const delayMs = kind === 'pool-full' ? POOL_FULL_ALERT_MS : ALERT_MS;
  return endOfWait(between(frames, dueMs, unplanned?.toMs ?? 0), (frame) =>
    canObserve(frame) && !isExcused(frame)
      ? delayMs + (kind === 'quorum' && looksLikeElection(frame) ? ELECTION_MS : 0)
      : null,
  );
}

export const isFlapping = ({ problems }: Incident): boolean =>
  problems.some(({ flaps }) => flaps !== undefined);

export const isSilenced = ({ steps }: RunLog, { member }: Pick<Outage, 'member'>, atMs: number): boolean =>
  steps.some(
    ({ step, fromMs }) =>
      step.kind === 'silence' &&
      (step.member === null || step.member === member) &&
      atMs >= fromMs &&
      atMs <= fromMs + step.forS * 1000,
  );
