import type { Assert, Evidence } from '../evidence.ts';
import { instanceIn, memberIn } from '../observability.ts';
import { between } from '../spans.ts';

/** A plan warns that it interrupts Rollcall, and a run never leaves Rollcall stopped on an evacuated member. */
export function maintenanceSparesRollcall({ frames, log }: Evidence, assert: Assert): void {
  for (const { observedAtMs, members } of log.plans) {
    const own = frames.findLast(({ atMs }) => atMs <= observedAtMs)?.truth.ownHost;
    // Whether an instance is interrupted depends on how it moves.
    if (own?.instance !== undefined) continue;
    for (const { name, warning } of members) {
      const isRight = (warning !== undefined) === (name === own?.member);
      assert(isRight, 'plan-warning', observedAtMs, `the warning for ${name} is "${warning ?? ''}"`);
    }
  }
  for (const { step, fromMs, toMs } of log.steps) {
    if (step.kind !== 'maintenance') continue;
    const stranded = between(frames, fromMs, toMs ?? Infinity).find((frame) => {
      const { member, instance = '' } = frame.truth.ownHost ?? {};
      return (
        instanceIn(frame, instance)?.stopped === 'planned' &&
        memberIn(frame, member)?.evacuation === 'done' &&
        !log.steps.some((other) => other.step.kind === 'evacuate' && other.step.member === member)
      );
    });
    assert(!stranded, 'stranded', stranded?.atMs ?? fromMs, "the run stopped Rollcall's own instance");
  }
}
