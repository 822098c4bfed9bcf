/** Sums up what became of the instances that a member ran when it became unreachable. */
import {
  type InstanceProblemEnd,
  MAX_LISTED_NAMES,
  type Workload,
  countOf,
  namesIn,
} from '../../domain/instances/instance-evidence.ts';
import { type Absence, bootedAtMs } from '../../domain/instances/instance-expectation.ts';
import { qualifiedName } from '../../domain/instances/instance-name.ts';
import { DETECTION_MS } from '../../domain/members/reboot.ts';
import type { ProblemRecord } from '../../wire/problem.ts';
import type { Member, Since } from '../../wire/snapshot.ts';

const RESULTS = ['restarted', 'keptRunning', 'healed', 'removed', 'failed'] as const;
type WorkloadResult = (typeof RESULTS)[number];

export type Workloads = {
  /** Counts an instance as pending until the next `collect`. */
  awaits(absence: Absence, isSeenDown: boolean): void;
  /** `started` says where and since when the instance is back. */
  settle(absence: Absence, result: WorkloadResult, started?: { member: string; at: Since }): void;
  /** A workload without pending instances is returned one last time, with its end. */
  collect(members: ReadonlyMap<string, Member>): Map<string, Workload>;
};

type Tally = Workload & { pending: string[]; unknownCount: number; lastStart?: Since };

function add(tally: Tally, list: string, name: string): void {
  tally.params[`${list}Count`] = countOf(tally, list) + 1;
  tally.params[list] = [...namesIn(tally, list), name].toSorted().slice(0, MAX_LISTED_NAMES);
}

function hasRebooted(tally: Tally, member: Member | undefined): boolean | null {
  if (countOf(tally, 'keptRunning') > 0) return false;
  if (member?.probe.state !== 'answering') return null;
  const bootMs = bootedAtMs(member);
  const isCurrent = (member.vitals.stateAtMs ?? 0) >= Math.max(member.probe.since.atMs, tally.since.atMs);
  if (bootMs === null || !isCurrent) return null;
  if (bootMs > tally.since.atMs - DETECTION_MS) return true;
  // An outage whose start was not observed can have begun before the boot.
  return tally.since.witnessed ? false : null;
}

function endOf(tally: Tally): InstanceProblemEnd {
  const has = (result: WorkloadResult): boolean => countOf(tally, result) > 0;
  if (has('failed')) return { outcome: 'superseded' };
  if (has('restarted') || has('keptRunning') || (has('healed') && !has('removed')))
    return { outcome: 'recovered', ...(tally.lastStart && { at: tally.lastStart }) };
  return { outcome: has('removed') ? 'removed' : 'stopped' };
}

/** Continues from the open records, which hold the results so far. */
export function createWorkloads(recorded: readonly ProblemRecord[]): Workloads {
  const tallies = new Map<string, Tally>();
  const open = (member: string, since: Since, params: Workload['params']): Tally => {
    const tally = { since, params: { ...params }, pending: [], unknownCount: 0 };
    tallies.set(member, tally);
    return tally;
  };
  for (const { code, subject, since, params, end } of recorded)
    if (code === 'workload-down' && end === undefined) open(subject.member ?? '', since, params);
  const noResults: Workload['params'] = {};
  for (const result of RESULTS) Object.assign(noResults, { [result]: [], [`${result}Count`]: 0 });

  return {
    awaits(absence, isSeenDown) {
      if (absence.outage === undefined) return;
      const { member, since } = absence.outage;
      const tally = tallies.get(member) ?? open(member, since, noResults);
      tally.pending.push(qualifiedName(absence));
      if (!isSeenDown) tally.unknownCount += 1;
    },
    settle(absence, result, started) {
      const tally = absence.outage && tallies.get(absence.outage.member);
      if (tally === undefined) return;
      add(tally, result, qualifiedName(absence));
      if (started === undefined) return;
      if (started.at.atMs > (tally.lastStart?.atMs ?? 0)) tally.lastStart = started.at;
      if (result !== 'healed') return;
      tally.params['healedAfterMs'] = (tally.lastStart ?? started.at).atMs - tally.since.atMs;
      if (!namesIn(tally, 'healedTo').includes(started.member)) add(tally, 'healedTo', started.member);
    },
    collect(members) {
      const workloads = new Map<string, Workload>();
      for (const [name, tally] of tallies) {
        const { since, params, pending, unknownCount } = tally;
        Object.assign(params, {
          pending: pending.toSorted().slice(0, MAX_LISTED_NAMES),
          pendingCount: pending.length,
          unknownCount,
          hostRebooted: params['hostRebooted'] === true || hasRebooted(tally, members.get(name)),
        });
        workloads.set(name, {
          since,
          params: { ...params },
          ...(pending.length === 0 && { end: endOf(tally) }),
        });
        if (pending.length === 0) tallies.delete(name);
        else open(name, since, params);
      }
      return workloads;
    },
  };
}
