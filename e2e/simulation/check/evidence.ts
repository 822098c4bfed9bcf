/** The input of the invariants, and the links between true outages and recorded incidents. */
import type { RunLog } from '../checker.ts';
import { QUIET_FAULTS } from '../quiet/faults.ts';
import type { Setup } from '../scenario.ts';
import { type Frame, canReadMember, isWatched } from './observability.ts';
import type { Outage } from './outages.ts';
import { type RecordedIncident, type RecordedProblem, type Records, spanOf } from './records.ts';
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

/** Counts one application of an invariant. `tag` is stable, so that violations can be tallied. */
export type Assert = (holds: boolean, tag: string, atMs: number, detail: string) => void;

export type Invariant = (evidence: Evidence, assert: Assert) => void;

export function hasSubject({ subject, cause }: RecordedProblem, { kind, names, member }: Outage): boolean {
  if (kind === 'quorum') return cause === 'quorum-lost';
  if (!names.includes(subject.name ?? '')) return false;
  if (kind === 'member') return cause === 'member-down';
  if (kind === 'instance')
    return subject.kind === 'instance' && cause !== 'instance-restart-loop' && !(cause in QUIET_FAULTS);
  return cause === kind && (subject.member ?? member) === member;
}

export const describes = (problem: RecordedProblem, outage: Outage): boolean =>
  hasSubject(problem, outage) &&
  overlaps(spanOf(problem), { fromMs: outage.fromMs, toMs: outage.toMs + TICK_MS });

/** The server restarts an instance with default settings, so its host is not back without it. */
const isWorkload = ({ instance }: Outage): boolean =>
  instance !== undefined && (isWatched(instance) || (instance.watch === null && instance.autostart === null));

/** Returns the incidents that list the outage, or the failure of the host that caused it. */
export function incidentsOf({ incidents, outages }: Evidence, outage: Outage): RecordedIncident[] {
  const { fromMs, toMs } = outage.unplanned ?? outage;
  const host =
    outage.cause === 'host' && isWorkload(outage)
      ? outages.find(
          (each) =>
            each.kind === 'member' && each.member === outage.member && overlaps(each, { fromMs, toMs }),
        )
      : undefined;
  const isOfHost = (problem: RecordedProblem): boolean =>
    host !== undefined &&
    (describes(problem, host) ||
      (problem.cause === 'cluster-unreachable' && overlaps(spanOf(problem), host)));
  return incidents.filter(({ problems }) =>
    problems.some((each) => describes(each, outage) || isOfHost(each)),
  );
}

function looksLikeElection({ truth }: Frame): boolean {
  const voters = truth.members.filter(({ isVoter }) => isVoter);
  return voters.filter(({ isDaemonUp, isBlocked }) => isDaemonUp && !isBlocked).length > voters.length / 2;
}

/** Returns the time by which the outage must be in an incident, or Infinity if it ends too soon. */
export function alertDueMs(
  { frames }: Evidence,
  { kind, member, dueMs, unplanned }: Outage,
  isExcused: (frame: Frame) => boolean = () => false,
): number {
  const canObserve = (frame: Frame): boolean =>
    kind === 'member' || member === null ? frame.view !== null : canReadMember(frame, member);
  const delayMs = kind === 'pool-full' ? POOL_FULL_ALERT_MS : ALERT_MS;
  return endOfWait(between(frames, dueMs, unplanned?.toMs ?? 0), (frame) =>
    canObserve(frame) && !isExcused(frame)
      ? delayMs + (kind === 'quorum' && looksLikeElection(frame) ? ELECTION_MS : 0)
      : null,
  );
}

export const isFlapping = ({ problems }: RecordedIncident): boolean =>
  problems.some(({ flaps }) => flaps !== undefined);

export const isSilenced = ({ steps }: RunLog, { member }: Pick<Outage, 'member'>, atMs: number): boolean =>
  steps.some(
    ({ step, fromMs }) =>
      step.kind === 'silence' &&
      (step.member === null || step.member === member) &&
      atMs >= fromMs &&
      atMs <= fromMs + step.forS * 1000,
  );
