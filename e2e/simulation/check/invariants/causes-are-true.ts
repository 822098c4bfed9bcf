import type { ProblemRecord } from '#core/wire/problem.ts';
import type { InstanceTruth, StopCause } from '#e2e/simulation/truth.ts';
import type { Assert, Evidence } from '../evidence.ts';
import { framesShowing } from '../lapse.ts';
import { type Frame, canReadMember, idOf, instanceIn, isHostDown, memberIn } from '../observability.ts';
import { namesIn } from '../records.ts';
import { between, during, overlaps, recent } from '../spans.ts';
import { FIRST_ROUND_MS, FRESH_MS, TICK_MS } from '../tolerances.ts';
import type { View } from '../views.ts';

/** Whatever Rollcall says about why or how something happened is true. It may always say that it cannot tell. */
export function causesAreTrue(evidence: Evidence, assert: Assert): void {
  for (const view of evidence.views) {
    quorumIsTrue(evidence, view, assert);
    maintenanceIsPlanned(evidence, view, assert);
    survivorsAreRunning(evidence, view, assert);
  }
  // A claim counts even if Rollcall corrects it later.
  const shown = evidence.views.flatMap(({ atMs, snapshot: { problems = [] } }) =>
    problems.map((record) => ({ record, atMs })),
  );
  const claims = Map.groupBy(shown, ({ record: { key, seenAtMs, code, params } }) =>
    JSON.stringify([key, seenAtMs, code, params]),
  );
  for (const [first] of claims.values()) {
    if (first === undefined) continue;
    if (first.record.subject.kind === 'instance') stopCauseIsTrue(evidence, first, assert);
    else hostClaimsAreTrue(evidence, first, assert);
  }
}

/** `atMs` is when the record was first shown with these parameters. */
type Claim = { record: ProblemRecord; atMs: number };

function quorumIsTrue({ frames }: Evidence, view: View, assert: Assert): void {
  const { atMs, verdict } = view;
  const { state } = verdict.quorum;
  if (state === 'unknown') return;
  const past = recent(frames, atMs, state === 'holds' ? FRESH_MS : FIRST_ROUND_MS);
  const states = new Set(past.map(({ truth }) => truth.database));
  // A handover can be too short for a frame to show it.
  const leaders = new Set(past.map(({ truth }) => truth.members.find(({ isLeader }) => isLeader)?.name));
  const isTrue = {
    holds: states.has('ready') || states.has('electing'),
    electing: states.has('electing') || leaders.size > 1,
    lost: states.has('lost'),
  }[state];
  const misled = state === 'holds' ? (): Frame[] => framesShowing(frames, [view]) : undefined;
  assert(isTrue, `quorum/${state}`, atMs, `the database is really ${past.at(-1)?.truth.database}`, misled);
}

function maintenanceIsPlanned({ frames }: Evidence, view: View, assert: Assert): void {
  const { atMs, snapshot } = view;
  for (const { code, subject, planned, end } of snapshot.problems ?? []) {
    if (!planned || end !== undefined || !['evacuated', 'down-for-maintenance'].includes(code)) continue;
    const isHealed = recent(frames, atMs, FRESH_MS).every(
      (frame) => memberIn(frame, subject.name ?? '')?.evacuation === 'healed',
    );
    assert(!isHealed, 'maintenance', atMs, `${subject.name} failed and was healed`, () =>
      framesShowing(frames, [view]),
    );
  }
}

function survivorsAreRunning({ frames, outages }: Evidence, { atMs, page }: View, assert: Assert): void {
  for (const name of page.probablyRunning) {
    const outage = outages.findLast(({ label, fromMs }) => label === name && fromMs <= atMs);
    const off = between(frames, outage?.fromMs ?? atMs, atMs).filter((frame) => isHostDown(frame, name));
    const hasStopped = recent(frames, atMs, 0).every(({ truth }) =>
      truth.instances.some(({ member, stopped }) => member === name && stopped === 'host'),
    );
    const isFalse = hasStopped && off.length * TICK_MS > FRESH_MS;
    assert(!isFalse, 'probably-running', atMs, `the instances on ${name} stopped with their host`);
  }
}

const STOP_CAUSES: Readonly<Record<string, readonly StopCause[]>> = {
  outage: ['host'],
  healing: ['host'],
  evacuate: ['planned', 'failed-work'],
  restore: ['planned', 'failed-work'],
};

function stopCauseIsTrue({ frames, outages }: Evidence, { record, atMs }: Claim, assert: Assert): void {
  const { code, params, subject, since } = record;
  const claimed = params.cause ?? (code === 'instance-not-restarted' ? 'outage' : '');
  const accepted = STOP_CAUSES[claimed];
  if (accepted === undefined) return;
  const id = idOf(frames, subject.name ?? '');
  const causes = outages
    .filter((each) => each.label === id && overlaps(each, { fromMs: since.atMs, toMs: atMs }))
    .flatMap((each) => during(frames, each).flatMap((frame) => instanceIn(frame, id)?.stopped ?? []));
  const isTrue = causes.some((cause) => accepted.includes(cause));
  assert(isTrue, `stopped-by/${claimed}`, atMs, `the true cause for ${id} is "${causes[0] ?? 'none'}"`);
}

const SHUTDOWN_CODES: ReadonlySet<string> = new Set(['shutting-down']);

function hostClaimsAreTrue(
  { frames, outages, log }: Evidence,
  { record, atMs }: Claim,
  assert: Assert,
): void {
  const { code, params, subject, since } = record;
  const name = subject.name ?? '';
  const outage = outages.findLast(({ label, fromMs }) => label === name && fromMs <= since.atMs + FRESH_MS);
  // The claim covers the time since Rollcall could last read the member.
  const startMs = Math.min(since.atMs, outage?.fromMs ?? Infinity) - FRESH_MS;
  const seen = frames.findLast((frame) => frame.atMs <= startMs && canReadMember(frame, name));
  const period = between(frames, seen?.atMs ?? 0, atMs + TICK_MS);
  const check = (tag: string, test: (frame: Frame) => boolean, detail: string): void =>
    assert(period.some(test), tag, atMs, detail);
  if (params['hostRebooted'] === true)
    check('rebooted', (frame) => isHostDown(frame, name), `${name} did not reboot`);
  if (params['isShutdown'] === true || SHUTDOWN_CODES.has(code)) {
    const isOrderly = log.steps.some(
      ({ step, fromMs, toMs }) =>
        step.kind === 'reboot' && step.member === name && fromMs <= atMs && (toMs ?? Infinity) >= since.atMs,
    );
    assert(isOrderly, 'shut-down', atMs, `${name} did not shut down in order`);
  }
  if (code === 'healed' || params['isHealed'] === true)
    check('healed', (frame) => memberIn(frame, name)?.evacuation === 'healed', `${name} was not healed`);
  for (const [list, isTrue] of Object.entries(OUTCOMES))
    for (const listed of namesIn(record, list)) {
      const id = idOf(frames, listed);
      const relevant =
        list === 'keptRunning' ? between(frames, since.atMs, Math.min(atMs, outage?.toMs ?? atMs)) : period;
      const states = relevant.flatMap((frame) => instanceIn(frame, id) ?? []);
      assert(isTrue(states), `outcome/${list}`, atMs, `this is not what happened to ${id}`);
    }
}

const varies = (states: InstanceTruth[], field: 'run' | 'member'): boolean =>
  new Set(states.map((state) => state[field])).size > 1;

/** The lists in which a member's problem sorts its instances. */
const OUTCOMES: Readonly<Record<string, (states: InstanceTruth[]) => boolean>> = {
  // The claim is that the process survived its member's outage, which a hung one does.
  keptRunning: (states) =>
    !varies(states, 'run') && states.every(({ stopped }) => stopped === null || stopped === 'hung'),
  restarted: (states) => varies(states, 'run'),
  healed: (states) => varies(states, 'member'),
  failed: (states) => states.some(({ stopped }) => stopped !== null),
};
