import { QUIET_FAULTS } from '#e2e/simulation/quiet/faults.ts';
import type { Assert, Evidence } from '../evidence.ts';
import { type Frame, canReadMember, hasPromptLists, instanceIn, isHealthy } from '../observability.ts';
import { between, endOfWait } from '../spans.ts';
import { QUIET_TIMES } from '../tolerances.ts';

const isCalm = ({ truth, view }: Frame): boolean =>
  view?.snapshot.maintenanceRun === undefined &&
  truth.members.every((member) => isHealthy(member) && member.evacuation === 'none');

/** A quiet failure is reported after its delay, ends after the recovery and never appears without its fault. */
export function quietFailuresAreReported({ log, frames, views }: Evidence, assert: Assert): void {
  for (const [code, fault] of Object.entries(QUIET_TIMES)) {
    const entry = log.steps.find(({ step }) => step.kind === 'quiet' && step.code === code);
    const reports = views.flatMap(({ atMs, verdict }) =>
      verdict.reasons.filter((reason) => reason.code === code).map((reason) => ({ ...reason, atMs })),
    );
    const firstMs = reports[0]?.atMs ?? Infinity;
    if (entry?.step.kind !== 'quiet') {
      assert(reports.length === 0, `no-fault/${code}`, firstMs, 'reported without its fault');
      continue;
    }
    const { step, fromMs } = entry;
    const toMs = entry.toMs ?? Infinity;
    const isOfMember = QUIET_FAULTS[step.code].subject === 'member';
    const canObserve = (frame: Frame): boolean => {
      const instance = instanceIn(frame, step.instance);
      return isOfMember
        ? canReadMember(frame, step.member)
        : instance?.stopped === null && hasPromptLists(frame) && canReadMember(frame, instance.member);
    };
    const dueMs = (startMs: number, endMs: number, waitMs: number): number =>
      endOfWait(between(frames, startMs, endMs), (frame) =>
        isCalm(frame) && canObserve(frame) ? waitMs : null,
      );

    // A failure that maintenance explains is shown as planned work at once.
    const isPlanned =
      views
        .find(({ atMs }) => atMs === firstMs)
        ?.snapshot.problems?.some((each) => each.code === code && each.planned) === true;
    assert(
      isPlanned || firstMs >= fromMs + fault.earliestMs,
      `early/${code}`,
      firstMs,
      'reported before its delay',
    );
    const names = new Set(frames.map((frame) => instanceIn(frame, step.instance)?.name));
    for (const { atMs, members, subjects = [] } of reports) {
      const isRight = isOfMember
        ? members.every((name) => name === step.member)
        : subjects.every(({ name }) => names.has(name));
      assert(isRight, `wrong-subject/${code}`, atMs, 'reported for a subject without the fault');
    }
    const reportedMs = dueMs(fromMs, toMs, fault.reportedWithinMs);
    if (reportedMs < Infinity)
      assert(
        firstMs <= reportedMs,
        `${firstMs < toMs ? 'late' : 'missed'}/${code}`,
        reportedMs,
        'not reported in time',
        () => between(frames, reportedMs, Math.min(firstMs, toMs)),
      );
    const resolvedMs = Math.min(dueMs(toMs, Infinity, fault.resolvedWithinMs), views.at(-1)?.atMs ?? 0);
    const isResolved = reports.every(({ atMs }) => atMs < resolvedMs);
    assert(isResolved, `unresolved/${code}`, resolvedMs, 'still reported after the recovery');
  }
}
