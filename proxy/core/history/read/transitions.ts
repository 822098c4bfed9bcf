/** Reads the stored disruptions and instance states. */

import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import { isDaemonOnly as isOfDaemon } from '#core/domain/disruptions/outage.ts';
import { isFirstStart } from '#core/domain/instances/downtime.ts';
import { compareInstances, instanceId } from '#core/domain/instances/instance.ts';
import {
  type Diagnosis,
  type InstanceRecord,
  diagnosisOf,
  isByHost,
  wasDownBeforeHost,
} from '#core/domain/instances/interruption.ts';
import { firstStopOf } from '#core/domain/instances/stop-evidence.ts';
import { OUTCOMES, type OutageResult, resultOf } from '#core/domain/instances/workloads.ts';
import type { AffectedInstance } from '#core/wire/review.ts';
import type { Fact } from '../store.ts';
import { MemberFact } from '../stored/member.ts';
import { type UnreadableRow, lazilyCompiled, readRow } from '../stored/read.ts';
import { InstanceStateFact } from '../stored/transitions.ts';

/** One interruption of an instance. */
export type Interruption = {
  /** The last version of its record. */
  record: InstanceRecord;
  /** When the instance was seen running again or deleted. Infinity if it has not been. */
  untilMs: number;
  /** Set if it had a problem of its own at any time. */
  diagnosis: Diagnosis | undefined;
};

const CompiledState = lazilyCompiled(InstanceStateFact);
const CompiledMember = lazilyCompiled(MemberFact);

/** Takes records of kind `instance-state`. Those of one instance must be added in time order. */
function collectInterruptions(unreadable: UnreadableRow[]): { add(fact: Fact): void; all(): Interruption[] } {
  const found = new Map<string, Interruption>();
  const latest = new Map<string, Interruption>();
  return {
    add(fact) {
      const previous = latest.get(fact.name);
      if (previous?.untilMs === Infinity) previous.untilMs = fact.fromMs;
      const record = fact.value === null ? undefined : readRow(CompiledState, fact, unreadable);
      if (record === undefined) return;
      const { state, noticedAtMs } = record;
      const id = `${fact.name} ${noticedAtMs}`;
      const interruption = {
        record,
        untilMs: state.is === 'running' || state.is === 'idle' ? state.atMs : Infinity,
        diagnosis: diagnosisOf(record) ?? found.get(id)?.diagnosis,
      };
      found.set(id, interruption);
      latest.set(fact.name, interruption);
    },
    all: () => [...found.values()],
  };
}

/** `facts` are of kind `instance-state`, sorted by name and time. */
export function interruptionsOf(facts: readonly Fact[], unreadable: UnreadableRow[]): Interruption[] {
  const interruptions = collectInterruptions(unreadable);
  for (const fact of facts) interruptions.add(fact);
  return interruptions.all();
}

export type Transitions = {
  interruptions: Interruption[];
  /** Every version of each member, oldest first. */
  members: { fromMs: number; member: MemberFact }[];
};

export async function transitionsOf(
  pages: AsyncIterable<readonly Fact[]>,
  unreadable: UnreadableRow[],
): Promise<Transitions> {
  const interruptions = collectInterruptions(unreadable);
  const members: Transitions['members'] = [];
  for await (const facts of pages)
    for (const fact of facts) {
      if (fact.kind === 'instance-state') interruptions.add(fact);
      const member =
        fact.kind === 'member' && fact.value !== null && readRow(CompiledMember, fact, unreadable);
      if (member) members.push({ fromMs: fact.fromMs, member });
    }
  return { interruptions: interruptions.all(), members };
}

export type Period = { fromMs: number; toMs: number };

/** Returns the time for which the instance is known to have been down with its host. */
export function hostDowntimeOf({ record, untilMs }: Interruption): Period[] {
  const { by, state, evidence } = record;
  if (by?.kind !== 'outage' || by.downSince === undefined) return [];
  const fromMs = by.downSince.atMs;
  const knownMs = Math.max(fromMs, evidence.seenDownAtMs ?? by.bootAtMs ?? 0);
  if (state.is !== 'running' || !state.since.witnessed) return [{ fromMs, toMs: Math.min(untilMs, knownMs) }];
  const { atMs } = state.since;
  return [{ fromMs, toMs: isFirstStart(record, atMs) ? atMs : Math.min(atMs, knownMs) }];
}

/** Returns the times in which the last reading had become wrong, at a moment that no event gave. */
export function doubtsOf({ record, untilMs }: Interruption): Period[] {
  const { state, evidence, lastRunningAtMs } = record;
  const wasDown =
    (state.is === 'running' && state.result !== 'keptRunning') ||
    (evidence.stop ?? evidence.seenDownAtMs) !== undefined;
  if (!wasDown || lastRunningAtMs === null) return [];
  // An instance can have failed without an event before its host did.
  const stoppedAtMs = firstStopOf(evidence)?.seenAtMs ?? lastRunningAtMs;
  const periods = [
    { fromMs: stoppedAtMs, toMs: evidence.seenDownAtMs ?? untilMs },
    ...(state.is === 'running' ? [{ fromMs: state.afterMs, toMs: state.atMs }] : []),
  ];
  // Every reading takes a moment to follow its event.
  return periods.filter(({ fromMs, toMs }) => toMs - fromMs > GRACE_MS.lateEvent);
}

/** Whether the instance had failed by itself when its host went down. */
export const failedBeforeHost = ({ record, diagnosis }: Interruption): boolean =>
  diagnosis !== undefined && diagnosis.cause === undefined && wasDownBeforeHost(record);

function resultOfOutage({ record, diagnosis }: Interruption): OutageResult {
  if (diagnosis) return 'failed';
  const result = resultOf(record);
  // A reboot can be found after the instance was read as running.
  return result === 'keptRunning' && isByHost(record) ? 'restarted' : result;
}

export type MemberImpact = {
  member: string;
  /** Whether the member refused connections, which means that its host was up. */
  isDaemonOnly: boolean;
  /** Null if unknown. */
  hostRebooted: boolean | null;
  instances: AffectedInstance[];
};

export type Downtime = Period & { member: string };

/** Returns undefined if the history has no disruption for this time. `versions` are those of the member. */
export function impactOf(
  { member, fromMs, toMs }: Downtime,
  versions: Transitions['members'],
  interruptions: readonly Interruption[],
): MemberImpact | undefined {
  const all = new Map(
    versions.flatMap((each) => each.member.disruption?.outage ?? []).map((each) => [each.since.atMs, each]),
  );
  const outages = [...all.values()].filter(
    ({ lastSeenAtMs, backAtMs }) => lastSeenAtMs <= toMs && (backAtMs ?? Infinity) >= fromMs,
  );
  if (outages.length === 0) return undefined;
  const isDaemonOnly = outages.every(isOfDaemon);
  const startMs = Math.min(...outages.map(({ since }) => since.atMs));
  const lastMs = Math.max(...outages.map(({ since }) => since.atMs));
  const instances = interruptions.flatMap((interruption): AffectedInstance[] => {
    const { project, name, by, evidence } = interruption.record;
    if (
      by?.kind !== 'outage' ||
      by.member !== member ||
      by.outageAtMs < startMs ||
      by.since.atMs > Math.max(lastMs, toMs) ||
      failedBeforeHost(interruption)
    )
      return [];
    const result = resultOfOutage(interruption);
    const effect = evidence.stop ? 'stopped' : isDaemonOnly ? 'probably-running' : 'unknown';
    return [
      {
        project,
        name,
        member,
        effect,
        ...(result !== 'pending' && result !== 'stopped' && { outcome: result }),
      },
    ];
  });
  const rankOf = ({ outcome }: AffectedInstance): number =>
    outcome ? OUTCOMES.indexOf(outcome) : OUTCOMES.length;
  const worst = new Map(
    instances.toSorted((a, b) => rankOf(a) - rankOf(b)).map((each) => [instanceId(each), each]),
  );
  const hasSurvivor = [...worst.values()].some(({ outcome }) => outcome === 'keptRunning');
  const hostRebooted =
    outages.some(({ rebooted }) => rebooted) || (outages.at(-1)?.rebooted ?? (hasSurvivor ? false : null));
  return { member, isDaemonOnly, hostRebooted, instances: [...worst.values()].toSorted(compareInstances) };
}
