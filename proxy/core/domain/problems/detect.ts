/** Runs the detection of every kind of problem on one snapshot. */

import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ReasonCode } from '#core/wire/verdict.ts';
import { UNAWAITED, countOf } from '../instances/instance-lists.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import type { Described, Detected, Finding } from './finding.ts';
import { NOTICE_PREFIX, isMemberOutage, isOpenProblem } from './record.ts';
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
  const prefix = level === 'notice' && notifies !== 'all' ? NOTICE_PREFIX : '';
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

/** Only a domain that is a part of the cluster says more than the names of its members do. */
function domainParams({ subject }: Detected, { snapshot, memberNamed }: Situation): Detected['params'] {
  const domain = memberNamed(subject.member)?.failure_domain ?? '';
  const domainSize = snapshot.members.filter((each) => each.failure_domain === domain).length;
  // A domain with the name of a member would read as that member.
  const hasOwnName = domain !== '' && domain !== 'default' && memberNamed(domain) === undefined;
  return hasOwnName && domainSize > 1 && domainSize < snapshot.members.length ? { domain, domainSize } : {};
}

/** The count outlasts the return of the instances, so that the resolution can account for them. */
function unawaitedParams({ key, subject }: Detected, { snapshot }: Situation): Detected['params'] {
  const recorded = snapshot.problems?.find((each) => each.key === key && isOpenProblem(each));
  const unawaitedCount = Math.max(
    recorded ? countOf(recorded, UNAWAITED) : 0,
    snapshot.instanceEvidence?.countUnawaited?.(subject.member ?? '') ?? 0,
  );
  return unawaitedCount === 0 ? {} : { unawaitedCount };
}

/** If several kinds report the same key, the first in the registry applies. */
export function detectProblems(situation: Situation): Map<string, Detected> {
  const found = new Map<string, Detected>();
  const { offlineThresholdMs } = situation.snapshot.cluster;
  for (const code of CODES) {
    for (const finding of KINDS[code].detect(situation)) {
      const problem = identify(code, finding);
      if (isMemberOutage(problem))
        problem.params = {
          ...problem.params,
          ...(offlineThresholdMs && { offlineThresholdMs }),
          ...domainParams(problem, situation),
          ...unawaitedParams(problem, situation),
        };
      if (!found.has(problem.key)) found.set(problem.key, problem);
    }
  }
  return found;
}
