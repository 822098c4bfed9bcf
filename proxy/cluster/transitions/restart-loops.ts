/** Counts the restarts that instances perform without a request. */
import { GRACE_MS } from '../../domain/disruptions/grace.ts';
import { instanceId } from '../../domain/instances/instance.ts';
import { MINUTE_MS } from '../../domain/time.ts';
import type { InstanceProblem, InstanceRef } from '../../wire/instance-problem.ts';

/** This many restarts within `LOOP_WINDOW_MS` are a loop. It ends after the same time without a restart. */
const LOOP_RESTARTS = 3;
const LOOP_WINDOW_MS = 5 * MINUTE_MS;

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
      const times = [...last.times.filter((atMs) => nowMs - atMs < LOOP_WINDOW_MS), nowMs].slice(
        -LOOP_RESTARTS,
      );
      recent.set(id, { times, action });
      const problem = problems.get(id);
      const since = { atMs: times[0] ?? nowMs, witnessed: true };
      if (problem) problems.set(id, { ...problem, restarts: (problem.restarts ?? 0) + 1 });
      else if (times.length === LOOP_RESTARTS)
        problems.set(id, {
          ...instance,
          kind: 'restart-loop',
          since,
          watched: false,
          restarts: LOOP_RESTARTS,
        });
    },
    expire(nowMs) {
      for (const [id, { times }] of recent) if (nowMs - (times.at(-1) ?? 0) >= LOOP_WINDOW_MS) forget(id);
    },
  };
}
