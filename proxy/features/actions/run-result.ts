/** Reads the state of the cluster after an action has ended. */

import { setTimeout as pause } from 'node:timers/promises';
import { memberOfAction } from '#core/domain/activity/action.ts';
import { type Result, ok } from '#core/util/result.ts';
import type { ActionRun } from '#core/wire/action.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { Acting } from './acting.ts';
import { isDoneByNow } from './done-by-now.ts';
import type { ActionOutcome } from './outcome.ts';
import type { StoredRun } from './stored-run.ts';
import {
  type InstanceState,
  type InstanceStates,
  countChanges,
  countedInstances,
  hasReachedOutcome,
  indexStates,
  instanceKey,
  isMaintenance,
  placementsAfter,
  stoppedInstances,
  withLastSeen,
} from './tracked-instances.ts';

const MAX_STOPPED_NAMES = 20;

export type RunResult = Partial<Pick<ActionRun, 'instances' | 'stopped' | 'progress' | 'placements'>> & {
  memberStatus?: string;
};

/** Long enough for a round of heartbeats. */
const REREAD = { times: 15, pauseMs: 1000 };

/** Just after an election, the server lists the instances of a healthy member as Error. */
export async function readInstances<T extends InstanceState>(
  list: () => Promise<Result<T[], Failure>>,
  plan: readonly InstanceState[],
  isResponding: (member: string) => boolean,
): Promise<Result<T[], Failure>> {
  for (let count = 0; ; count += 1) {
    const listed = await list();
    if (!listed.ok || count === REREAD.times) return listed;
    const states = indexStates(listed.value);
    const isHidden = plan.some((before) => {
      const current = states.get(instanceKey(before));
      return before.status !== 'Error' && current?.status === 'Error' && isResponding(current.location);
    });
    if (!isHidden) return listed;
    await pause(REREAD.pauseMs);
  }
}

/** Fields that could not be read are omitted. */
export async function readResult(
  acting: Acting,
  { run, plan }: StoredRun,
  { state }: ActionOutcome,
  lastSeen: InstanceStates,
  isResponding: (member: string) => boolean,
): Promise<RunResult> {
  const { action } = run;
  const succeeded = state === 'done';
  if (!isMaintenance(action) || (succeeded && plan.length === 0)) return {};
  const [listed, members] = await Promise.all([
    readInstances(() => acting.instances(), plan, isResponding),
    succeeded ? null : acting.members(),
  ]);
  const member =
    members?.ok === true && members.value.find(({ server_name }) => server_name === action.member);
  const result: RunResult = member ? { memberStatus: member.status } : {};
  if (!listed.ok) return result;
  if (!succeeded) result.placements = placementsAfter(action, plan, listed.value);
  const counted = countedInstances(plan);
  if (run.operation === null || plan.length === 0) return result;
  const states = withLastSeen(indexStates(listed.value), lastSeen);
  const changes = countChanges(plan, states);
  if (counted.length > 0 || Object.values(changes).some((count) => count > 0)) result.instances = changes;
  result.stopped = stoppedInstances(plan, states).slice(0, MAX_STOPPED_NAMES);
  // Count the finished instances again, because the last polled count may be out of date.
  if (!succeeded)
    result.progress = {
      done: counted.filter((each) => hasReachedOutcome(each, states)).length,
      total: counted.length,
    };
  return result;
}

/**
 * Infers from the cluster's state whether the run's current operation succeeded. Returns null if the state is
 * inconclusive.
 */
export async function inferSuccess(
  acting: Acting,
  { run, plan }: StoredRun,
): Promise<Result<boolean | null, Failure>> {
  // Only member actions need the member list, which a standalone server does not have.
  const members = memberOfAction(run.action) === null ? ok([]) : await acting.members();
  if (!members.ok) return members;
  const needsInstances = memberOfAction(run.action) === null || plan.length > 0;
  const instances = needsInstances ? await acting.instances() : ok([]);
  if (!instances.ok) return instances;
  const states = indexStates(instances.value);
  return ok(isDoneByNow(run.action, { step: run.progress?.done ?? 0, plan, members: members.value, states }));
}
