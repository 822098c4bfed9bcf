import type { ProblemSubject } from '#core/wire/incident.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ReasonCode } from '#core/wire/verdict.ts';
import { identify } from '../problems/detect.ts';

/** Returns a problem with an observed start and end. A string names a member. */
export function problemInterval(
  code: ReasonCode,
  of: ProblemSubject | string,
  fromMs: number,
  toMs: number | null,
  overrides: Partial<ProblemRecord> = {},
): ProblemRecord {
  const subject: ProblemSubject = typeof of === 'string' ? { kind: 'member', name: of, member: of } : of;
  return {
    ...identify(code, { subject, level: overrides.level ?? 'degraded' }),
    since: { atMs: fromMs, witnessed: true },
    seenAtMs: fromMs,
    ...(toMs !== null && { end: { atMs: toMs, outcome: 'recovered' } }),
    ...overrides,
  };
}
