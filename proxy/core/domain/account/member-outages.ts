/** Lists the outages and the maintenance of one member, from the records that incidents are made of. */

import type { Account, AccountProblem } from '#core/wire/account.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Span } from '#core/wire/span.ts';
import { byStart, overlaps, pastClause } from '../problems/interval.ts';
import { endOf, isMemberOutage, isOpenProblem } from '../problems/record.ts';
import { withoutRepeats } from '../problems/repeats.ts';
import { spanBetween } from '../summary/incident-span.ts';
import { SECOND_MS } from '../time.ts';
import { accountOf, isOpenSpan } from './account.ts';
import { hasRebooted, isShutdown } from './hosts.ts';
import { describeOtherInstances, lostInstances } from './instance-counts.ts';
import { tally } from './instance-groups.ts';
import { lossesOf } from './losses.ts';
import { fromRecord, listsInstances } from './recorded.ts';
import { formatLongest, isNotResponding } from './topics.ts';

/** `instances` says how the member's instances fared. It is empty if nothing is recorded about them. */
export type MemberOutage = { span: Span; isPlanned: boolean; event: string; instances: string };

/** One phase of maintenance is detected up to a poll after the previous one has ended. */
const SAME_WORK_MS = 30 * SECOND_MS;

function describeEvent(problem: AccountProblem, record: ProblemRecord, account: Account): string {
  const { code, params } = problem;
  const isReboot = hasRebooted(problem, account);
  if (isShutdown(problem)) return isReboot ? 'Shut down and rebooted' : 'Shut down';
  if (code === 'rebooted')
    return params.isUnclean === true ? 'Rebooted without a clean shutdown' : 'Rebooted';
  if (isReboot) return 'Stopped responding, then rebooted';
  if (!isNotResponding(problem)) return pastClause(record);
  return params.isDaemonOnly === true ? 'The daemon stopped, but the host stayed up' : 'Stopped responding';
}

function describeInstances(account: Account): string {
  const { groups: lost } = lossesOf(account);
  const down = lostInstances(account).filter((each) => !lost.includes(each));
  const { total } = tally(down);
  const parts = [
    ...(lost.length === 0 ? [] : [`${tally(lost).total} lost`]),
    ...(total === 0 ? [] : [`${total} down${down.some(isOpenSpan) ? '' : ` for ${formatLongest(down)}`}`]),
    ...describeOtherInstances(account),
  ];
  return parts.join(', ');
}

/** `all` are the records about the member and its instances. */
function outageOf(
  record: ProblemRecord,
  next: ProblemRecord | undefined,
  all: readonly ProblemRecord[],
): MemberOutage {
  const isRelated = (each: ProblemRecord): boolean => {
    const isDuring = each.since.atMs <= endOf(record);
    if (each.subject.kind !== 'instance') return isDuring && (listsInstances(each) || each.code === 'healed');
    // After a data gap, the cause of a stop can be unknown although the host has rebooted.
    return (
      each.params.causeMember === record.subject.member ||
      (isDuring && !each.since.witnessed && !record.since.witnessed)
    );
  };
  const related = all.filter(
    (each) =>
      each.key !== record.key &&
      !each.planned &&
      overlaps(each, record.since.atMs, next?.since.atMs ?? Infinity) &&
      isRelated(each),
  );
  const problem = fromRecord(record);
  const account = accountOf([problem, ...related.map(fromRecord)]);
  return {
    span: spanBetween(record.since, record.end),
    isPlanned: false,
    event: `${describeEvent(problem, record, account)}${problem.state === 'removed' ? ', and was removed' : ''}`,
    instances: describeInstances(account),
  };
}

function maintenanceOf(phases: readonly ProblemRecord[]): MemberOutage[] {
  const [first] = phases;
  const last = phases.toSorted((a, b) => endOf(a) - endOf(b)).at(-1);
  if (first === undefined || last === undefined) return [];
  const down = phases.filter((each) => each.code === 'down-for-maintenance' || isMemberOutage(each));
  const away = down.some(isOpenProblem) ? 'down' : `down for ${formatLongest(down.map(fromRecord))}`;
  const event = down.length === 0 ? 'Maintenance' : `Maintenance, with the member ${away}`;
  return [{ span: spanBetween(first.since, last.end), isPlanned: true, event, instances: '' }];
}

/** `own` are the records about one member. */
export const hostOutagesOf = (own: readonly ProblemRecord[]): ProblemRecord[] =>
  withoutRepeats(own).filter((each) => !each.planned && (isMemberOutage(each) || each.code === 'rebooted'));

/** `records` must be in their most serious phase. Returns the oldest first. */
export function memberOutagesOf(member: string, records: readonly ProblemRecord[]): MemberOutage[] {
  const all = records.filter(({ subject }) => subject.member === member).toSorted(byStart);
  const own = all.filter(({ subject }) => subject.kind === 'member');
  const outages = hostOutagesOf(own);
  const work: ProblemRecord[][] = [];
  for (const phase of own.filter(({ planned }) => planned)) {
    const current = work.at(-1);
    if (current?.some((each) => phase.since.atMs <= endOf(each) + SAME_WORK_MS)) current.push(phase);
    else work.push([phase]);
  }
  // The restore after a healing ends an outage, and is no maintenance of its own.
  const isMaintenance = (phases: readonly ProblemRecord[]): boolean =>
    phases.some(({ code }) => code !== 'restoring');
  return [
    ...outages.map((each, index) => outageOf(each, outages[index + 1], all)),
    ...work.filter(isMaintenance).flatMap(maintenanceOf),
  ].toSorted((a, b) => a.span.startedAtMs - b.span.startedAtMs);
}
