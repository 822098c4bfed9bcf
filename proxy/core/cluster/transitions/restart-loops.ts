/** Counts the restarts that instances perform without a request. */

import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { InstanceProblem, InstanceRef } from '#core/wire/instance-problem.ts';

/** This many restarts within the time are a loop. */
const LOOPS = [
  { restarts: 3, withinMs: 5 * MINUTE_MS },
  { restarts: 5, withinMs: HOUR_MS },
] as const;
const [FAST, SLOW] = LOOPS;

/** A loop has ended when three restarts at its own pace are missing. */
function quietMsOf(problem: InstanceProblem | undefined, lastMs: number): number {
  if (problem === undefined) return SLOW.withinMs;
  const paceMs = (lastMs - problem.since.atMs) / Math.max(1, (problem.restarts ?? 0) - 1);
  return Math.min(SLOW.withinMs, Math.max(FAST.withinMs, 3 * paceMs));
}

/** The keys are values of `instanceId`. */
export type RestartLoops = {
  problems: Map<string, InstanceProblem>;
  count(instance: InstanceRef & { member: string }, action: string, nowMs: number): void;
  forget(id: string): void;
  expire(nowMs: number): void;
};

/** Continues the loops among `stored`, as if each had last restarted at `startedAtMs`. */
export function createRestartLoops(stored: readonly InstanceProblem[], startedAtMs: number): RestartLoops {
  const problems = new Map(
    stored.filter(({ kind }) => kind === 'restart-loop').map((each) => [instanceId(each), each]),
  );
  const recent = new Map(Array.from(problems.keys(), (id) => [id, { times: [startedAtMs], action: '' }]));
  const forget = (id: string): void => {
    recent.delete(id);
    problems.delete(id);
  };
  return {
    problems,
    forget,
    count(instance, action, nowMs) {
      const id = instanceId(instance);
      const last = recent.get(id) ?? { times: [], action: '' };
      // A reboot from inside can send both `instance-started` and `instance-restarted`.
      if (
        last.action !== '' &&
        last.action !== action &&
        nowMs - (last.times.at(-1) ?? 0) < GRACE_MS.lateEvent
      ) {
        last.action = '';
        return;
      }
      const times = [...last.times, nowMs].slice(-SLOW.restarts);
      recent.set(id, { times, action });
      const problem = problems.get(id);
      const loop = LOOPS.find(
        ({ restarts, withinMs }) => nowMs - (times.at(-restarts) ?? -Infinity) < withinMs,
      );
      if (problem) problems.set(id, { ...problem, restarts: (problem.restarts ?? 0) + 1 });
      else if (loop) {
        const since = { atMs: times.at(-loop.restarts) ?? nowMs, witnessed: true };
        problems.set(id, {
          ...instance,
          kind: 'restart-loop',
          since,
          watched: false,
          restarts: loop.restarts,
        });
      }
    },
    expire(nowMs) {
      for (const [id, { times }] of recent) {
        const lastMs = times.at(-1) ?? 0;
        if (nowMs - lastMs >= quietMsOf(problems.get(id), lastMs)) forget(id);
      }
    },
  };
}
