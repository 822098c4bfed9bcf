import { countOf, namesIn } from '~domain/instances/instance-evidence.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import type { Member } from '~wire/snapshot.ts';

/** The record lists only the instances that must come back. The outage also affects the others that were running. */
export function affectedBy(
  workload: ProblemRecord,
  members: readonly Member[],
): { count: number; names: string[] } {
  const host = members.find(({ server_name }) => server_name === workload.subject.member);
  const running = host?.vitals.instances?.lastKnown?.running ?? 0;
  return { count: Math.max(countOf(workload, 'pending'), running), names: namesIn(workload, 'pending') };
}
