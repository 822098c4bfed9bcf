import type { Problem } from '#core/wire/incident.ts';
import type { ReasonCode } from '#core/wire/verdict.ts';
import type { Assert, Evidence } from '../evidence.ts';
import { hasFault, mayBeCalledDown } from '../faults.ts';
import { isHealthy, memberIn, responds } from '../observability.ts';
import { spanOf } from '../records.ts';
import { recent } from '../spans.ts';
import { FRESH_MS, SERVER_STATUS_MS } from '../tolerances.ts';
import type { View } from '../views.ts';

const MEMBER_DOWN: readonly ReasonCode[] = ['offline', 'silent', 'evacuated-silent', 'down-for-maintenance'];
const INSTANCE_DOWN: readonly ReasonCode[] = ['instance-stopped', 'instance-not-restarted', 'instance-error'];

/** Each problem of an incident has a fault of its own subject, and nothing healthy and reachable is called down. */
export function noFalseAlarm(evidence: Evidence, assert: Assert): void {
  for (const problem of evidence.incidents.flatMap(({ problems }) => problems))
    isFounded(evidence, problem, assert);
  for (const view of evidence.views) blamesOnlyWhatIsDown(evidence, view, assert);
}

function isFounded(evidence: Evidence, problem: Problem, assert: Assert): void {
  const { cause, subject, startedAtMs, text } = problem;
  const isReal = hasFault(evidence, problem, spanOf(problem));
  assert(isReal, `needless-incident/${cause}`, startedAtMs, text);
  // `one-outage-one-incident` checks the starts of the other subjects.
  if (!isReal || subject.kind !== 'cluster') return;
  const hasBegun = hasFault(evidence, problem, { fromMs: startedAtMs, toMs: startedAtMs + FRESH_MS });
  assert(hasBegun, `before-fault/${cause}`, startedAtMs, `"${text}" starts while nothing was wrong`);
}

function blamesOnlyWhatIsDown(evidence: Evidence, { atMs, verdict, snapshot }: View, assert: Assert): void {
  for (const { code, members, subjects = [] } of verdict.reasons) {
    const tag = `called-down/${code}`;
    for (const name of MEMBER_DOWN.includes(code) ? members : []) {
      const wasDown = recent(evidence.frames, atMs, code === 'offline' ? SERVER_STATUS_MS : FRESH_MS).some(
        (frame) => {
          const member = memberIn(frame, name);
          return member === undefined || !(code.endsWith('silent') ? responds(member) : isHealthy(member));
        },
      );
      assert(wasDown, tag, atMs, `${name} is healthy and reachable`);
    }
    for (const { name } of INSTANCE_DOWN.includes(code) ? subjects : []) {
      const record = snapshot.problems?.findLast(
        (each) => each.code === code && each.subject.name === name && each.end === undefined,
      );
      const admitsDoubt = record?.since.witnessed === false;
      const wasDown = mayBeCalledDown(evidence, name, { fromMs: atMs, toMs: atMs }, admitsDoubt);
      assert(wasDown, tag, atMs, `${name} is running or was stopped on purpose`);
    }
  }
}
