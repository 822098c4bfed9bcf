import type { ReasonCode } from '../../../../proxy/wire/verdict.ts';
import type { MemberTruth } from '../../truth.ts';
import { type Assert, type Evidence, hasSubject } from '../evidence.ts';
import {
  type Frame,
  canReadMember,
  instanceIn,
  isHealthy,
  memberIn,
  receivesEvents,
} from '../observability.ts';
import type { Outage } from '../outages.ts';
import { spanOf } from '../records.ts';
import { type Span, between, endOfWait, overlaps } from '../spans.ts';
import {
  AFTERMATH_MS,
  FRESH_MS,
  INSTANCE_EVENT_MS,
  INSTANCE_POLL_MS,
  SERVER_STATUS_MS,
  TICK_MS,
} from '../tolerances.ts';
import type { View } from '../views.ts';

const MEMBER_DOWN: readonly ReasonCode[] = ['offline', 'silent', 'evacuated-silent', 'down-for-maintenance'];
const INSTANCE_DOWN: readonly ReasonCode[] = ['instance-stopped', 'instance-not-restarted', 'instance-error'];

/** Planned work opens no incident, and nothing healthy and reachable is called down. */
export function noFalseAlarm(evidence: Evidence, assert: Assert): void {
  for (const incident of evidence.incidents) {
    const { fromMs, toMs } = spanOf(incident);
    const tag = `needless-incident/${incident.problems[0]?.cause}`;
    const awaitsOperator =
      incident.problems.every(({ cause }) => cause === 'maintenance-failed') &&
      wasRunDisturbed(evidence, fromMs);
    // `quiet-failures-are-reported` checks the times and the subject of these.
    const isQuietFailure = evidence.log.steps.some(
      ({ step }) => step.kind === 'quiet' && incident.problems.every(({ cause }) => cause === step.code),
    );
    assert(
      awaitsOperator || isQuietFailure || hasFault(evidence, { fromMs: fromMs - AFTERMATH_MS, toMs }),
      tag,
      fromMs,
      incident.title,
    );
    for (const problem of incident.problems.filter(({ cause }) => cause === 'member-down')) {
      const span = { ...spanOf(problem), fromMs: problem.startedAtMs - SERVER_STATUS_MS };
      const wasDown = evidence.outages.some(
        (outage) => hasSubject(problem, outage) && overlaps(span, outage),
      );
      assert(wasDown, 'called-down/member-down', problem.startedAtMs, `${problem.subject.name} was healthy`);
    }
  }
  const excuses = evidence.outages.map((outage) => ({ ...outage, toMs: excusedUntilMs(evidence, outage) }));
  for (const view of evidence.views) blamesOnlyWhatIsDown(evidence, excuses, view, assert);
}

function blamesOnlyWhatIsDown(
  { frames }: Evidence,
  excuses: Outage[],
  { atMs, verdict }: View,
  assert: Assert,
): void {
  const recent = (ms: number): Frame[] => between(frames, atMs - ms - TICK_MS, atMs + TICK_MS);
  for (const { code, members, subjects = [] } of verdict.reasons) {
    const tag = `called-down/${code}`;
    for (const name of MEMBER_DOWN.includes(code) ? members : []) {
      const wasDown = recent(code === 'offline' ? SERVER_STATUS_MS : FRESH_MS).some((frame) => {
        const member = memberIn(frame, name);
        return member === undefined || !isHealthy(member);
      });
      assert(wasDown, tag, atMs, `${name} is healthy and reachable`);
    }
    for (const { name } of INSTANCE_DOWN.includes(code) ? subjects : []) {
      const wasDown = excuses.some(
        (each) => each.names.includes(name) && each.fromMs <= atMs && atMs <= each.toMs,
      );
      assert(wasDown, tag, atMs, `${name} is running or was stopped on purpose`);
    }
    if (code === 'electing')
      assert(!hasStableLeader(recent(SERVER_STATUS_MS)), tag, atMs, 'the leader did not change');
    if (code !== 'quorum-lost') continue;
    const mayBeLost = recent(SERVER_STATUS_MS).some(
      ({ truth }) => truth.database !== 'ready' || !truth.members.some(isHealthy),
    );
    assert(mayBeLost, tag, atMs, 'the database has quorum and is reachable');
  }
}

const hasStableLeader = (frames: readonly Frame[]): boolean =>
  frames.every(({ truth }) => truth.database === 'ready' && truth.members.every(isHealthy)) &&
  new Set(frames.map(({ truth }) => truth.members.find(({ isLeader }) => isLeader)?.name)).size === 1;

/** Returns the time until which a stopped instance may be reported. Without its event, any stop may be. */
function excusedUntilMs({ frames }: Evidence, { instance, unplanned, fromMs, toMs }: Outage): number {
  if (instance === undefined || (unplanned === null && receivesEvents(frames, fromMs))) return 0;
  const waitMs = receivesEvents(frames, toMs) ? INSTANCE_EVENT_MS : INSTANCE_POLL_MS;
  return endOfWait(between(frames, toMs, Infinity), (frame) => {
    const member = instanceIn(frame, instance.id)?.member ?? frame.truth.members.find(isHealthy)?.name;
    return canReadMember(frame, member) ? waitMs : null;
  });
}

/** A run verifies that the same instances run on the member as before, even if a user has changed them. */
const wasRunDisturbed = ({ log, frames }: Evidence, beforeMs: number): boolean =>
  log.steps.some(
    ({ step, fromMs }) =>
      ['stop', 'delete', 'rename', 'move'].includes(step.kind) &&
      fromMs < beforeMs &&
      between(frames, fromMs + FRESH_MS, beforeMs).every(
        ({ view }) => view === null || view.snapshot.maintenanceRun !== undefined,
      ),
  );

const isFaulty = (member: MemberTruth): boolean =>
  member.fullPools.length + member.unavailablePools.length > 0 ||
  ['failed', 'healed'].includes(member.evacuation) ||
  (!isHealthy(member) && member.evacuation !== 'done');

function hasFault(evidence: Evidence, span: Span): boolean {
  const { frames, outages, log } = evidence;
  const isDisturbed = ({ truth, view }: Frame): boolean =>
    truth.members.some(isFaulty) ||
    truth.isCertificateRejected ||
    truth.areResponsesSlow ||
    truth.database === 'lost' ||
    (truth.database === 'electing' && view?.snapshot.maintenanceRun === undefined);
  const reboots = log.steps.filter(({ step }) => step.kind === 'instance-reboots');
  return (
    between(frames, span.fromMs, span.toMs).some(isDisturbed) ||
    outages.some((outage) => overlaps(span, { ...outage, toMs: excusedUntilMs(evidence, outage) })) ||
    // Three reboots are a restart loop, and can be too short for the truth to show them.
    reboots.slice(2).some(({ fromMs }) => overlaps(span, { fromMs, toMs: fromMs }))
  );
}
