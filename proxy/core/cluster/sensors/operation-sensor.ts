/** Finds operations that report no progress. */

import { isFinal } from '#core/domain/activity/operation.ts';
import { isReadingFresh } from '#core/domain/freshness.ts';
import { CLUSTER } from '#core/domain/problems/kind.ts';
import { STALLED_AFTER_MS } from '#core/domain/problems/kinds/operation-stuck.ts';
import { byReading } from '#core/domain/problems/recovery.ts';
import type { Symptom } from '#core/domain/problems/sensor-reading.ts';
import type { ProblemSubject } from '#core/wire/incident.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { Sensor } from './sensor.ts';

/** Consoles, sessions and tokens last as long as their user wants. A command without WebSockets is a task. */
const shouldProgress = (operation: Operation): boolean =>
  !isFinal(operation) && operation.class === 'task' && operation.description !== 'Executing command';

function subjectOfOperation({ subjects, location, project = 'default' }: Operation): ProblemSubject {
  const member = location === '' ? null : location;
  const [name, ...others] = new Set(
    subjects.flatMap((path) => /^\/1\.0\/instances\/([^/?]+)/.exec(path)?.[1] ?? []),
  );
  if (name !== undefined && others.length === 0) return { kind: 'instance', name, project, member };
  return member === null ? CLUSTER : { kind: 'member', name: member, member };
}

export function createOperationSensor(): Sensor {
  /** The delay runs on Rollcall's clock, because the member's can be behind. */
  let updates = new Map<string, { updatedAtMs: number | null; seenAtMs: number }>();

  return ({ operations, members, rings: { operations: poll }, observedAtMs: nowMs }) => {
    const readAtMs = poll.status === 'ok' ? poll.observedAtMs : null;
    const isOffline = (name: string | null): boolean =>
      members.some(({ server_name, status }) => server_name === name && status === 'Offline');
    const previous = updates;
    updates = new Map();
    const symptoms: Symptom[] = [];
    for (const operation of operations.filter(shouldProgress)) {
      const { id, description, updatedAtMs, location } = operation;
      const before = previous.get(id);
      const seenAtMs = before?.updatedAtMs === updatedAtMs ? before.seenAtMs : nowMs;
      updates.set(id, { updatedAtMs, seenAtMs });
      if (nowMs - (updatedAtMs ?? 0) < STALLED_AFTER_MS) continue;
      if (!isReadingFresh(readAtMs, poll, nowMs) || isOffline(location)) continue;
      symptoms.push({
        subject: subjectOfOperation(operation),
        level: 'notice',
        params: { id, description },
        since: { atMs: seenAtMs, witnessed: false },
        isConfirmed: nowMs - seenAtMs >= STALLED_AFTER_MS,
      });
    }
    return {
      symptoms,
      recovery: ({ subject }) =>
        isOffline(subject.member) ? 'unobserved' : byReading(readAtMs, poll, nowMs),
    };
  };
}
