import type { Problem } from '#core/wire/incident.ts';
import { type Assert, type Evidence, admitsNoContact, isSilenced } from '../evidence.ts';
import { type Frame, canReadMember, isHealthy, isHostDown, isVisible, memberIn } from '../observability.ts';
import { countedTime, spanOf } from '../records.ts';
import { type Span, between, endOfWait, overlaps, seconds, spansWhere } from '../spans.ts';
import { AFTERMATH_MS, ALERT_MS, FRESH_MS, SERVER_STATUS_MS, TICK_MS } from '../tolerances.ts';

/** From the failure of a host to its boot. `before` is the last frame in which it was up. */
type Reboot = Span & { member: string; before: Frame };

/** An unplanned reboot is recorded and notified, even if it was short or took Rollcall with it. */
export function rebootsAreReported(evidence: Evidence, assert: Assert): void {
  const { frames, incidents, log } = evidence;
  const bootMs = (evidence.setup.disorder?.bootS ?? 0) * 1000;
  for (const reboot of detectableReboots(evidence)) {
    const { member, fromMs, toMs, before } = reboot;
    const span = { fromMs, toMs: toMs + FRESH_MS };
    const isAbout = (problem: Problem): boolean =>
      (problem.subject.name === member || problem.cause === 'cluster-down' || admitsNoContact(problem)) &&
      overlaps(spanOf(problem), span);
    const ids = incidents.filter(({ problems }) => problems.some(isAbout)).map(({ id }) => id);
    assert(ids.length > 0, 'no-incident', toMs, `no incident has the reboot of ${member}`);
    if (ids.length === 0) continue;
    if (!between(frames, fromMs, toMs + AFTERMATH_MS).some(({ atMs }) => isSilenced(log, reboot, atMs))) {
      const isNotified = log.messages.some(({ message }) => ids.includes(message.incident?.id ?? ''));
      assert(isNotified, 'not-notified', toMs, `no message about the reboot of ${member}`);
    }
    const { ownHost } = frames.find(({ atMs }) => atMs === fromMs)?.truth ?? {};
    if (ownHost?.member === member && ownHost.stopped === 'abruptly' && before.view !== null)
      powerLossIsMeasured(evidence, reboot, assert);
    else if (log.steps.length === 1 && toMs - fromMs + bootMs < ALERT_MS - 2 * FRESH_MS)
      isNotifiedOnce(evidence, reboot, assert);
  }
  for (const problem of incidents.flatMap(({ problems }) => problems))
    reallyHappened(evidence, problem, assert);
}

function reallyHappened({ frames }: Evidence, problem: Problem, assert: Assert): void {
  const { fromMs, toMs } = spanOf(problem);
  const during = between(frames, fromMs - FRESH_MS, toMs + TICK_MS);
  if (problem.cause === 'rebooted') {
    const name = problem.subject.name ?? '';
    const wasDown = during.some((frame) => isHostDown(frame, name));
    assert(wasDown, 'false-reboot', fromMs, `${name} did not reboot`);
  } else if (problem.cause === 'cluster-down') {
    const wasDown = during.some(({ truth }) => truth.database === 'lost');
    assert(wasDown, 'false-cluster-down', fromMs, 'the cluster kept quorum');
  }
}

/** problems.md, Reboots. An uptime shows only the latest boot, so it must be read before the next one. */
function detectableReboots({ setup, frames }: Evidence): Reboot[] {
  const members = frames.at(-1)?.truth.members.map(({ name }) => name) ?? [];
  return members
    .filter((member) => setup.version !== 'lxd-5.0' || member === setup.runsOn)
    .flatMap((member) =>
      spansWhere(frames, (frame) => isHostDown(frame, member)).flatMap((span, index, spans) => {
        const before = frames.findLast(({ atMs }) => atMs < span.fromMs);
        const after = between(frames, span.toMs, spans[index + 1]?.fromMs ?? Infinity);
        const readAtMs = endOfWait(after, (frame) =>
          canReadMember(frame, member) ? SERVER_STATUS_MS : null,
        );
        const isUnplanned = before !== undefined && memberIn(before, member)?.evacuation !== 'done';
        return isUnplanned && readAtMs < Infinity ? { ...span, member, before } : [];
      }),
    );
}

/** The data gap and the uptimes give the length of the outage, for the host and for the whole cluster. */
function powerLossIsMeasured({ frames, incidents, uptime }: Evidence, reboot: Reboot, assert: Assert): void {
  const { member, fromMs, toMs, before } = reboot;
  // Otherwise the outage continues an earlier one, or Rollcall has moved and observes the rest of it.
  const down = between(frames, fromMs, toMs);
  if (!before.truth.members.every(isHealthy) || down.some(({ view }) => view !== null)) return;
  const problems = incidents.flatMap((incident) => incident.problems);
  // The server can still report a member that has just returned as offline. That problem then covers the reboot.
  const hasJustReturned = between(frames, fromMs - SERVER_STATUS_MS, before.atMs).some(({ truth }) =>
    truth.members.some((each) => each.name === member && !isHealthy(each)),
  );
  const check = (cause: string, name: string | null, endMs: number): void => {
    const hasStart = (problem: Problem): boolean =>
      problem.cause === cause
        ? Math.abs(problem.startedAtMs - fromMs) <= FRESH_MS
        : name !== null && hasJustReturned && problem.startedAtMs < fromMs;
    const isBounded = problems.some(
      (problem) =>
        (name === null || problem.subject.name === name) &&
        hasStart(problem) &&
        (problem.endedAfterMs ?? spanOf(problem).toMs) <= endMs + FRESH_MS &&
        spanOf(problem).toMs >= endMs - FRESH_MS,
    );
    const outage = `${name ?? 'the cluster'} had no power for ${seconds(endMs - fromMs)}`;
    assert(isBounded, `bounds/${cause}`, toMs, `${outage}, and no problem has these bounds`);
    const countedMs = countedTime(uptime, name).downMs;
    const detail = `${outage}, and its availability counts ${seconds(countedMs)}`;
    assert(countedMs >= endMs - fromMs - FRESH_MS, `availability/${cause}`, toMs, detail);
  };
  check('rebooted', member, toMs);
  const hasUptimes = before.view?.snapshot.rings.state.status === 'ok';
  const isTotal = down.every(({ truth }) => truth.members.every(({ isHostUp }) => !isHostUp));
  const voters = before.truth.members.filter(({ isVoter }) => isVoter).map(({ name }) => name);
  // Hosts boot one after another, and the cluster stays down until most of its voters have.
  const powered = frames.find(
    (frame) =>
      frame.atMs >= toMs && 2 * voters.filter((name) => !isHostDown(frame, name)).length > voters.length,
  );
  if (hasUptimes && isTotal && powered && before.truth.members.length > 1)
    check('cluster-down', null, powered.atMs);
}

/** Applies to a short reboot without other faults, whose messages could not be told apart from its own. */
function isNotifiedOnce({ setup, log }: Evidence, { member, toMs }: Reboot, assert: Assert): void {
  const starts = log.messages.filter(({ message }) => message.kind !== 'ended');
  assert(starts.length === 1, 'not-once', toMs, `${starts.length} messages about the reboot of ${member}`);
  for (const instance of setup.instances) {
    if (instance.member !== member || instance.autostart === false || !isVisible(setup, instance)) continue;
    const isListed = starts.some(({ message }) => message.text.includes(instance.id));
    assert(isListed, 'instance-omitted', toMs, `the message omits the restart of ${instance.id}`);
  }
}
