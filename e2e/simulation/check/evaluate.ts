/** Applies one invariant to the evidence of a run. */

import type { InvariantResult, Violation } from '../checker.ts';
import type { Evidence, Invariant } from './evidence.ts';
import { harmOf } from './harm.ts';
import { lapseOf } from './lapse.ts';
import type { Frame } from './observability.ts';

/** A violation that repeats is reported once, with the time of all repetitions. */
export function evaluate(name: string, invariant: Invariant, evidence: Evidence): InvariantResult {
  const { frames, log } = evidence;
  let applied = 0;
  const violations = new Map<string, Violation>();
  const misledFrames = new Map<string, Frame[]>();
  const restOfRun = (fromMs: number): Frame[] =>
    frames.filter((frame) => frame.atMs >= fromMs || frame === frames.at(-1));
  invariant(evidence, (holds, tag, atMs, detail, misled) => {
    applied += 1;
    if (holds) return;
    const message = `${tag}: ${detail}`;
    const violation = violations.get(message) ?? { kind: `${name}/${tag}`, atMs, message };
    violations.set(message, violation);
    if (misled === undefined && harmOf(violation.kind) !== 'a') return;
    const all = [...(misledFrames.get(message) ?? []), ...(misled?.() ?? restOfRun(atMs))];
    misledFrames.set(message, all);
    violation.lapse = lapseOf(all, frames, log);
  });
  return {
    invariant: name,
    applied,
    violations: [...violations.values()].toSorted((a, b) => a.atMs - b.atMs),
  };
}
