/** Runs the detection of every kind of problem on one snapshot. */

import type { ProblemRecord } from '../../wire/problem.ts';
import type { ReasonCode } from '../../wire/verdict.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import type { Described, Detected, Finding } from './finding.ts';
import { isMemberOutage } from './record.ts';
import { CODES, KINDS } from './registry.ts';
import type { Situation } from './situation.ts';

function defaultKey({ code, subject: { kind, name, project, member } }: Described): string {
  if (name === null) return `cluster/${code}`;
  if (kind === 'member') return `${code}/${name}`;
  return `${code}/${qualifiedName({ name, project: project ?? 'default' })}/${member ?? ''}`;
}

export function identify(code: ReasonCode, finding: Finding): Detected {
  const { subject, level, since, params = {}, state = 'present', isPlanned } = finding;
  const { key: keyOf = defaultKey, notifies } = KINDS[code];
  // A notice is an interval of its own, so a pool that is merely filling up does not extend a fault.
  const prefix = level === 'notice' && notifies !== 'all' ? 'notice/' : '';
  return {
    key: prefix + keyOf({ code, subject, params }),
    code,
    subject,
    level,
    params,
    members: finding.members ?? (subject.member === null ? [] : [subject.member]),
    since,
    state,
    ...(isPlanned === true && { planned: true }),
  };
}

export const detectPastProblems = (situation: Situation): ProblemRecord[] =>
  CODES.flatMap((code) =>
    (KINDS[code].detectPast?.(situation) ?? []).map(({ since, end, causedBy, ...finding }) => ({
      ...identify(code, finding),
      since,
      seenAtMs: situation.nowMs,
      end,
      ...(causedBy !== undefined && { causedBy }),
    })),
  );

/** If several kinds report the same key, the first in the registry applies. */
export function detectProblems(situation: Situation): Map<string, Detected> {
  const found = new Map<string, Detected>();
  const { offlineThresholdMs } = situation.snapshot.cluster;
  for (const code of CODES) {
    for (const finding of KINDS[code].detect(situation)) {
      const problem = identify(code, finding);
      if (offlineThresholdMs && isMemberOutage(problem))
        problem.params = { ...problem.params, offlineThresholdMs };
      if (!found.has(problem.key)) found.set(problem.key, problem);
    }
  }
  return found;
}
