/**
 * Infers from the cluster's state whether an action succeeded. Used when Rollcall missed the end of the
 * action's operation.
 */

import { shapeOf } from '#core/domain/members/member-status.ts';
import type { Action } from '#core/wire/action.ts';
import type { LxdMember } from '#core/wire/snapshot.ts';
import {
  type InstanceStates,
  type TrackedInstance,
  countedInstances,
  hasReachedOutcome,
  instanceKey,
} from './tracked-instances.ts';

export type Evidence = {
  /** The index of the current instance, for actions that run one operation per instance. */
  step: number;
  plan: readonly TrackedInstance[];
  members: readonly Pick<LxdMember, 'server_name' | 'status'>[];
  states: InstanceStates;
};

const RUNNING = ['Running', 'Ready'];
const STATUS_AFTER = { start: RUNNING, stop: ['Stopped'], freeze: ['Frozen'], unfreeze: RUNNING };

/** Returns whether the action succeeded, or null if the cluster's state is inconclusive. */
export function isDoneByNow(action: Action, { step, plan, members, states }: Evidence): boolean | null {
  const isPlanComplete = countedInstances(plan).every((each) => hasReachedOutcome(each, states));
  switch (action.kind) {
    case 'evacuate':
    case 'restore': {
      const member = members.find(({ server_name }) => server_name === action.member);
      if (member === undefined) return null;
      const isEvacuated = shapeOf(member.status) === 'evacuated';
      if (isEvacuated !== (action.kind === 'evacuate')) return false;
      // Check the instances too, because LXD reports the member as Evacuated as soon as an evacuation starts,
      // and LXD 6 keeps that status after a failure.
      const isLeftRunning = plan.some((each) => {
        const current = states.get(instanceKey(each));
        return current?.location === action.member && current.status !== 'Stopped';
      });
      if (isEvacuated && isLeftRunning) return false;
      // Likewise, LXD reports the member as Online as soon as a restore starts.
      const isLeftAway = countedInstances(plan).some((each) => {
        const current = states.get(instanceKey(each));
        return current !== undefined && current.location !== action.member;
      });
      if (!isEvacuated && isLeftAway) return false;
      // Incus 7.8 reports the member as Online after a failed restore, which can move an instance without starting it.
      const mayHaveFailed = !isEvacuated && plan.some(({ outcome }) => outcome === 'fails');
      return isPlanComplete && !mayHaveFailed ? true : null;
    }
    case 'move-back':
      return isPlanComplete;
    case 'change-instances': {
      const instance = action.instances[step];
      const current = instance && states.get(instanceKey(instance));
      // Stopping an ephemeral instance deletes it.
      if (current === undefined) return action.change === 'stop' ? true : null;
      // The status is inconclusive for a restart, because the instance is Running both before and after. The
      // status Error only means that its member is unreachable.
      return action.change === 'restart' || current.status === 'Error'
        ? null
        : STATUS_AFTER[action.change].includes(current.status);
    }
    case 'move-instances': {
      const instance = action.instances[step];
      const current = instance && states.get(instanceKey(instance));
      return current === undefined ? null : current.location === action.to;
    }
    default:
      return null;
  }
}
